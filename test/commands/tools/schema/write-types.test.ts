import { existsSync, readFileSync, symlinkSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { record, useScratch } from "./schema-fixture.ts";

const files = useScratch();
const types = (...args: string[]): Promise<[code: number, output: string]> => runCli("schema", "types", ...args);
const field = (name: string, type: unknown): object => ({ name, type });
const ORDER = record("Order", [field("id", "string")], { doc: "Größe" });
const PROTO = 'syntax = "proto3";\n// Größe\nmessage Order {\n  string id = 1; // The id.\n}\n';

async function declaredIn(...args: string[]): Promise<string[]> {
  const [code, output] = await types(...args);
  expect([code, output]).toEqual([0, expect.stringMatching(/^\/\/ Generated/)]);
  return output.match(/(?<=^export \w+ )\w+/gm) ?? [];
}

describe("the file of schema types", () => {
  it("is outdated if it is missing or differs, but not because of its line breaks", async () => {
    const args = [files.write("order.avsc", ORDER), "--out", files.path("new/folder/order.ts")];
    expect(await types(...args, "--check")).toEqual([1, expect.stringContaining("does not exist")]);
    expect(await types(...args)).toEqual([0, expect.stringContaining("Wrote")]);
    const checkedOut = readFileSync(files.path("new/folder/order.ts"), "utf8").replaceAll("\n", "\r\n");
    files.write("new/folder/order.ts", checkedOut);
    expect(await types(...args, "--check")).toEqual([0, expect.stringContaining("is up to date")]);
    files.write("order.avsc", record("Order", []));
    expect(await types(...args, "--check")).toEqual([1, expect.stringContaining("is outdated")]);
    expect(readFileSync(files.path("new/folder/order.ts"), "utf8")).toBe(checkedOut);
    files.write("order.avsc", "{");
    expect(await types(...args, "--check")).toEqual([2, expect.stringContaining("line 1, column 2")]);
  });

  it.each([
    ["go", "features.(pb.go).api_level = API_OPAQUE"],
    ["java", "features.(pb.java).legacy_closed_enum = true"],
    ["cpp", "features.(pb.cpp).string_type = VIEW"],
  ])("needs no copy of Protobuf's features for %s", async (language, option) => {
    const text = `edition = "2023"; import "google/protobuf/${language}_features.proto"; option ${option}; message Rack { int32 row = 1; }`;
    expect(await declaredIn(files.write(`${language}.proto`, text))).toContain("Rack");
  });

  it("never replaces a file that the command did not generate", async () => {
    const source = files.write("order.avsc", ORDER);
    for (const out of [files.write("own.ts", "export const mine = 1;\n"), source]) {
      const before = readFileSync(out, "utf8");
      expect(await types(source, "--out", out)).toEqual([1, expect.stringContaining("was not generated")]);
      expect(readFileSync(out, "utf8")).toBe(before);
    }
  });

  it.each(["o.js", "o.mjs", "o.cjs", "o.d.ts"])("cannot be named %s", async (name) => {
    const result = await types(files.write("order.avsc", ORDER), "--out", files.path(name));
    expect(result).toEqual([1, expect.stringContaining("the output is TypeScript source")]);
    expect(existsSync(files.path(name))).toBe(false);
  });

  it("has dates and strings for logical types on request", async () => {
    const at = field("at", { type: "long", logicalType: "timestamp-millis" });
    const price = field("price", { type: "bytes", logicalType: "decimal", precision: 9, scale: 2 });
    const source = files.write("paid.avsc", record("Paid", [at, price]));
    expect((await types(source))[1]).toMatch(/at: bigint;.*price: Uint8Array;/s);
    expect((await types(source, "--logical-types"))[1]).toMatch(
      /at: globalThis.Date;.*price: string;.*logicalTypes: true/s,
    );
  });

  it("comes with a warning for a default that does not fit", async () => {
    const source = files.write("unfit.avsc", record("R", [{ name: "n", type: "int", default: "1" }]));
    expect(await types(source)).toEqual([0, expect.stringMatching(/Warning: .*invalid default for field n/)]);
  });

  it("imports the client under the name that the project has installed", async () => {
    files.write("project/package.json", { dependencies: { pulsewire: "git+file:///pulsewire" } });
    await types(files.write("order.avsc", ORDER), "--out", files.path("project/src/order.ts"));
    expect(readFileSync(files.path("project/src/order.ts"), "utf8")).toContain('"pulsewire/client/avro"');
  });

  it.each([
    ["order.avsc", `// First\n${JSON.stringify(ORDER, undefined, 2)}\n// Last\n/* End */\n`],
    ["order.proto", PROTO],
  ])("is the same for every encoding and line break of %s", async (name, text) => {
    const expected = await types(files.write(name, text));
    expect(expected).toEqual([0, expect.stringContaining("/** Größe */")]);
    const windows = `\ufeff${text.replaceAll("\n", "\r\n")}`;
    const utf16 = Buffer.from(windows, "utf16le");
    for (const variant of [windows, text.replaceAll("\n", "\r"), utf16, Buffer.from(utf16).swap16()]) {
      expect(await types(files.write(name, variant))).toEqual(expected);
    }
  });
});

describe("the names of schema types", () => {
  const address = (...more: object[]): object => record("Address", [field("city", "string"), ...more]);

  it("declares a shared type once, whatever the order of the arguments", async () => {
    const paths = ["User", "Shop"].map((name) => files.write(`${name}.avsc`, record(name, [field("at", address())])));
    expect(await declaredIn(...paths)).toEqual(["Shop", "Address", "User", "shopSchema", "userSchema"]);
    expect(await types(...paths.toReversed())).toEqual(await types(...paths));
  });

  it("tells a later type apart by its namespace, its notation or a number", async () => {
    const value = (table: string): string => files.write(`${table}.avsc`, record(`db.${table}.Value`, []));
    expect(await declaredIn(value("users"), value("items"))).toEqual([
      "ItemsValue",
      "Value",
      "itemsSchema",
      "usersSchema",
    ]);
    const old = files.write("old.avsc", record("User", [field("at", address())]));
    const next = files.write("next.avsc", record("User", [field("at", address(field("zip", "int")))]));
    expect(await declaredIn(old, next)).toEqual(["User2", "Address2", "User", "Address", "nextSchema", "oldSchema"]);
    expect(await declaredIn(files.write("day.avsc", record("Date", [])))).toEqual(["DateAvro", "daySchema"]);
  });

  it("keeps every name when a source is added at the end", async () => {
    const order = record("shop.Order", [field("total", "long")]);
    const properties = { "key.schema.type": "STRING", "value.schema.type": "AVRO" };
    const sources = [
      files.write("orders.avsc", order),
      files.write("kv.json", { type: "KEY_VALUE", schema: { key: "", value: order }, properties }),
      files.write("p.proto", 'syntax = "proto3"; package shop; message Order { string id = 1; }'),
      files.write("a/orders.avsc", record("OrderInput", [])),
    ];
    const expected = [
      "ordersSchema: Schema<OrderInput, Order>",
      "kvSchema: Schema<KeyValue<string, OrderInput>, KeyValue<string, Order>>",
      "orderSchema: Schema<OrderProtoInput, OrderProto>",
      "aOrdersSchema: Schema<OrderInput2>",
    ];
    for (let count = 1; count <= sources.length; count++) {
      const [, output] = await types(...sources.slice(0, count));
      expect(output.match(/(?<=^export const ).*(?= =)/gm)?.sort()).toEqual(expected.slice(0, count).sort());
    }
  });
});

describe("a folder", () => {
  it("includes its subfolders once, but not node_modules, hidden folders or those above it", async () => {
    const paths = { "z.avsc": "Z", "a/b/refund.avsc": "Refund", "node_modules/x.avsc": "X", ".git/y.avsc": "Y" };
    for (const [path, name] of Object.entries(paths)) files.write(`tree/in/${path}`, record(name, []));
    files.write("tree/outside.avsc", record("Outside", []));
    for (const [link, target] of Object.entries({ "a/loop": "..", up: "..", again: "a", self: "self" })) {
      symlinkSync(target, files.path(`tree/in/${link}`));
    }
    expect(await declaredIn(files.path("tree/in"))).toEqual(["Refund", "Z", "refundSchema", "zSchema"]);
  });

  it("rejects files of two subfolders with one name, unless one of them is named first", async () => {
    files.write("clash/v1/order.avsc", record("Order", []));
    const second = files.write("clash/v2/order.avsc", ORDER);
    const message = expect.stringMatching(/v1.order.avsc and .*v2.order.avsc would both export orderSchema/);
    expect(await types(files.path("clash"))).toEqual([1, message]);
    expect(await declaredIn(second, files.path("clash"))).toEqual(
      expect.arrayContaining(["orderSchema", "v1OrderSchema"]),
    );
  });

  it("names the supported endings for another kind of file", async () => {
    const path = files.write("idl/order.avdl", "record Order {}");
    for (const source of [path, files.path("idl"), "order.avdl", "idl/*.avdl", "README.md"]) {
      expect(await types(source)).toEqual([1, expect.stringMatching(/\.avsc(,| or) \.proto/)]);
    }
  });
});

describe("files that refer to each other", () => {
  it("finds Avro types in the same folder and in included ones, also in a cycle", async () => {
    files.write("lib/currency.avsc", { type: "enum", name: "Currency", namespace: "money", symbols: ["EUR"] });
    files.write(
      "shop/customer.avsc",
      record("shop.Customer", [field("last", ["null", "Order"]), field("in", "money.Currency")]),
    );
    files.write("shop/draft.avsc", "not finished");
    const order = files.write(
      "shop/order.avsc",
      record("shop.Order", [field("by", { type: "Customer" }), field("in", "money.Currency")]),
    );
    expect(await types(order)).toEqual([1, expect.stringContaining("the type money.Currency is not defined")]);
    expect(await declaredIn(order, "-I", files.path("lib"))).toEqual(["Order", "Customer", "Currency", "orderSchema"]);
    expect(await declaredIn(order, files.path("lib/currency.avsc"))).toEqual([
      "Currency",
      "Order",
      "Customer",
      "orderSchema",
    ]);
  });

  it("rejects an Avro type that two files define differently", async () => {
    files.write("twice/a.avsc", record("Line", []));
    files.write("twice/b.avsc", record("Line", [field("n", "int")]));
    const order = files.write("twice/order.avsc", record("Order", [field("line", "Line")]));
    expect(await types(order)).toEqual([1, expect.stringContaining("Line is ambiguous")]);
  });

  it("gives each record of a list its own schema", async () => {
    const list = files.write("list.avsc", [record("Line", []), record("Order", [field("line", "Line")])]);
    expect(await declaredIn(list)).toEqual(["Line", "Order", "lineSchema", "orderSchema"]);
    expect(await declaredIn(list, "--root", "Order")).toEqual(["Order", "Line", "orderSchema"]);
  });

  it("follows the imports of a .proto file, also in a cycle", async () => {
    const head = 'syntax = "proto3"; package shop; import "google/protobuf/descriptor.proto";';
    files.write("protos/shop/line.proto", `${head} import "shop/order.proto"; message Line { Order of = 1; }`);
    const order = files.write(
      "protos/shop/order.proto",
      `${head} import "shop/line.proto"; message Order { Line line = 1; }`,
    );
    expect(await declaredIn(order)).toEqual(["Order", "Line", "OrderInput", "LineInput", "orderSchema"]);
  });
});

describe("bad input of schema types", () => {
  const chain = Array.from({ length: 1100 }, (_, n) => record(`R${n}`, n === 1099 ? [] : [field("next", `R${n + 1}`)]));

  it.each([
    ["empty.avsc", "", "the file is empty"],
    ["comma.avsc", '{\n"type": "record",\n}', "line 3, column 1"],
    ["deep.avsc", "[".repeat(100_000), "more than 1000 levels"],
    ["chain.avsc", JSON.stringify(chain), "more than 500 levels"],
    ["arrays.avsc", `${'{"type":"array","items":'.repeat(999)}"Missing"${"}".repeat(999)}`, "more than 500 levels"],
    [
      "wide.avsc",
      JSON.stringify([
        record("Big", [], { doc: "x".repeat(1e6) }),
        ...chain.map((_, n) => record(`R${n}`, [field("big", "Big")])),
      ]),
      "larger than 8 MB",
    ],
    ["huge.avsc", " ".repeat(5_000_000), "larger than 4 MB"],
    ["name.avsc", JSON.stringify(record("a\u001bb", [])), "a\\u001bb"],
    ["draft.json", '{"type":"object","properties":{}}', "is JSON Schema"],
    ["type.json", '{"type":"AUTO","schema":""}', "no schema of the type AUTO"],
    ["native.json", '{"type":"PROTOBUF_NATIVE","schema":"{}"}', "fileDescriptorSet"],
    ["older.json", JSON.stringify({ type: "PROTOBUF", schema: ORDER }), "Name the .proto file with --proto"],
    ["syntax.proto", 'syntax = "proto3";\nmessage A { string = 1; }', "line 2"],
    ["import.proto", 'import "missing.proto";', "cannot find the import missing.proto"],
    ["features.proto", 'import "shop/go_features.proto";', "cannot find the import shop/go_features.proto"],
    ["unknown.proto", 'syntax = "proto3"; message A { B b = 1; }', "'B'"],
    ["name.proto", 'syntax = "proto3"; // __proto__\nmessage A { string __proto__ = 1; }', "__proto__ (line 2)"],
    ["deep.proto", "message A {".repeat(50_000), "32 levels"],
  ])("reports %s in one line", async (name, content, message) => {
    const [code, output] = await types(files.write(`bad/${name}/${name}`, content));
    expect([code, output]).toEqual([1, expect.stringContaining(message)]);
    expect(output).toMatch(new RegExp(`^[^\n]*${name}[^\n]*$`));
  });
});
