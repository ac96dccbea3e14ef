import { parseAvro } from "@pulsewire/schemas";
import { expect, it } from "vitest";
import { avroTypes } from "./avro-types.ts";
import { declarationCode, referencesOf } from "./declarations.ts";
import { dialectWarnings } from "./json-dialect.ts";

const ID = { type: "record", name: "Id", fields: [{ name: "n", type: "int" }] };

it("names the fields that annotations in Java can change", () => {
  const types = {
    state: { type: "enum", name: "S", symbols: ["A"] },
    day: { type: "int", logicalType: "date" },
    id: ID,
  };
  const fields = Object.entries(types).map(([name, type]) => ({ name, type: ["null", type] }));
  const root = parseAvro(JSON.stringify({ type: "record", name: "R", fields }));
  const patterns = [/enum.*: R.state$/, /pattern.*: R.day$/, /lack it: Id.n$/, /@JsonUnwrapped.*: R.id$/];
  expect(dialectWarnings(root, "java")).toEqual(patterns.map((pattern) => expect.stringMatching(pattern)));
  expect(dialectWarnings(root, "plain")).toEqual([]);
});

it("declares the other keys of a record", () => {
  const { received } = avroTypes(parseAvro(JSON.stringify({ ...ID, otherKeys: true })), "plain");
  expect(referencesOf(received).map((declaration) => declarationCode(declaration, () => "Id"))).toEqual([
    "export interface Id {\n  n: number;\n  [key: string]: unknown;\n}",
  ]);
});
