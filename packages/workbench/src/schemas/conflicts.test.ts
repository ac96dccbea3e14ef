import { expect, it } from "vitest";
import { conflictsOf } from "./conflicts.ts";

const record = (...names: string[]) => ({
  type: "AVRO",
  schema: JSON.stringify({ type: "record", name: "P", fields: names.map((name) => ({ name, type: "int" })) }),
  properties: {},
});
const versions = (...all: object[]) => all.map((own, version) => ({ ...own, version }));

it("names the latest version that conflicts in each direction, with at most three fields", () => {
  expect(conflictsOf(record("a", "b", "c", "d"), versions(record("x"), record(), record("a", "b", "c", "d")))).toEqual([
    expect.stringMatching(/^It cannot read messages of version 1: in the field a, [^;]*;[^;]*; in the field c, [^;]*$/),
    expect.stringMatching(/^Version 0 cannot read its messages: in the field x, /),
  ]);
  expect(conflictsOf(record("a"), versions(record("a")))).toEqual([]);
  expect(conflictsOf(record("a"), versions({ type: "STRING" }, record()))).toEqual(["Version 0 has the type STRING."]);
});
