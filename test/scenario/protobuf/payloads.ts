// A message with every kind of field in each syntax, its values, and how protobufjs reads them.
import * as fc from "fast-check";
import protobuf from "protobufjs";

const integers = (bits: bigint, isSigned: boolean) =>
  fc.bigInt(isSigned ? -(2n ** (bits - 1n)) : 0n, 2n ** (isSigned ? bits - 1n : bits) - 1n);
const SCALARS = {
  ...Object.fromEntries(
    ["int", "sint", "sfixed", "uint", "fixed"].flatMap((name, i) => [
      [`${name}32`, integers(32n, i < 3).map(Number)],
      [`${name}64`, integers(64n, i < 3).map(String)],
    ]),
  ),
  float: fc.float(),
  double: fc.double(),
  bool: fc.boolean(),
  string: fc.string({ unit: "binary" }),
  bytes: fc.uint8Array(),
  Kind: fc.constantFrom("A", "B"),
};

function protoOf(head: string, label: string, more: string): string {
  const fields = Object.keys(SCALARS).map(
    (type, i) =>
      `${label} ${type} one${i} = ${10 + i}; repeated ${type} list${i} = ${30 + i}; map<string, ${type}> map${i} = ${50 + i};`,
  );
  return `${head}; package p; option java_package = "a.b"; option optimize_for = CODE_SIZE; enum Kind { A = 0; B = -2; }
    service S { rpc Get (M) returns (stream M); }
    message M { ${fields.join(" ")} ${label} M child = 1 [deprecated = true]; map<sint64, M> children = 2;
      oneof either { string text = 3; M other = 536870911; } reserved 90 to 95; ${more} }`;
}

export const FILES = {
  proto3: protoOf('syntax = "proto3"', "", "message Part { optional int32 n = 1; } Part part = 5;"),
  proto2: protoOf(
    'syntax = "proto2"',
    "optional",
    "optional group Part = 5 { required int32 n = 1; optional Kind k = 2 [default = B]; }",
  ),
  edition: protoOf(
    'edition = "2023"',
    "",
    "message Part { int32 n = 1; } Part part = 5 [features.message_encoding = DELIMITED];",
  ),
};

export function values(depth: number): fc.Arbitrary<object> {
  const fields = Object.values(SCALARS).flatMap((value, i) => [
    { [`one${i}`]: value },
    { [`list${i}`]: fc.array(value) },
    { [`map${i}`]: fc.dictionary(fc.string(), value, { maxKeys: 2 }) },
  ]);
  const own = fc
    .array(fc.oneof(...fields.map((field) => fc.record(field))))
    .map((parts) => Object.assign({}, ...parts));
  if (depth === 0) return own;
  const child = values(depth - 1);
  const children = fc.dictionary(SCALARS.sint64, child, { maxKeys: 2 });
  const nested = fc.record({ child, children, part: fc.record({ n: SCALARS.int32 }) }, { requiredKeys: [] });
  const either = fc.oneof(fc.record({ text: fc.string() }), fc.record({ other: child }));
  return fc.tuple(own, nested, either).map((parts) => Object.assign({}, ...parts));
}

/** Removes the scalars that protobufjs has filled in. */
function withoutUnset(filled, sent): unknown {
  const isScalar = (part): boolean => typeof part !== "object" || part instanceof Uint8Array;
  if (sent === undefined || isScalar(filled) || Array.isArray(filled)) return filled;
  const kept = Object.entries(filled).filter(([name, part]) => Object.hasOwn(sent, name) || !isScalar(part));
  return Object.fromEntries(kept.map(([name, part]) => [name, withoutUnset(part, sent[name])]));
}

export const typeIn = (file: string): protobuf.Type => protobuf.parse(file).root.lookupType("p.M");

/** Returns a function that decodes a payload with protobufjs, to the form of our values. */
export function judgeOf(syntax: string): (bytes: Uint8Array) => unknown {
  const type = typeIn(FILES[syntax]);
  return (bytes) => {
    const plain = (defaults: boolean) => type.toObject(type.decode(bytes), { enums: String, defaults, longs: BigInt });
    return syntax === "proto3" ? plain(true) : withoutUnset(plain(true), plain(false));
  };
}
