// The judges are the writers of `Buffer` for numbers, and `Temporal` for times.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { autoConsumeSchema } from "./auto-schemas.ts";
import { keyValueSchema } from "./key-value-schema.ts";
import * as primitives from "./primitive-schemas.ts";
import { schemaInfoOf, schemaMessage } from "./schema-info.ts";
import * as times from "./time-schemas.ts";

const DAY_NANOS = 86_400_000_000_000n;

const hexOf = (value: number | bigint, bytes: number): string =>
  BigInt.asUintN(8 * bytes, BigInt(value))
    .toString(16)
    .padStart(2 * bytes, "0");
const within = (min: bigint, max: bigint, ...edges: bigint[]) =>
  fc.oneof(fc.constantFrom(min, max, 0n, ...edges), fc.bigInt(min, max));
const signed = (bytes: number) => within(-(2n ** BigInt(8 * bytes - 1)), 2n ** BigInt(8 * bytes - 1) - 1n, -1n);
const integers = (bytes: number) => signed(bytes).map((n) => [bytes < 8 ? Number(n) : n, hexOf(n, bytes)]);
const reals = (values: fc.Arbitrary<number>, Type) =>
  fc.oneof(fc.constantFrom(0, -0, Infinity), values).map((n) => [n, Buffer.from(Type.of(n).buffer).reverse().toHex()]);
const dates = within(-(864n * 10n ** 13n), 864n * 10n ** 13n, -1n).map((ms) => [new Date(Number(ms)), hexOf(ms, 8)]);

/** The edges are the last day of the years -1, 1969 and 9999, the days after them, and 29 February 2000. */
const day = within(-99_999_999n, 99_999_999n, -719_529n, -719_528n, -1n, 2_932_896n, 2_932_897n, 11_016n);
const nanos = within(0n, DAY_NANOS - 1n, 1n, 10n ** 8n, 10n ** 9n, 60n * 10n ** 9n);
const instantOf = (day: bigint, nanos: bigint): string => String(new Temporal.Instant(day * DAY_NANOS + nanos));
const moments = (sample: (text: string, day: bigint, nanos: bigint) => [string, string]) =>
  fc.tuple(day, nanos).map(([day, nanos]) => sample(instantOf(day, nanos), day, nanos));

/** The type of each schema, and its values with their bytes in hexadecimal. */
const SAMPLES: Record<string, [type: string, samples: fc.Arbitrary<[unknown, string]>]> = {
  bytesSchema: ["BYTES", fc.uint8Array({ maxLength: 2 }).map((bytes) => [bytes, bytes.toHex()])],
  stringSchema: [
    "STRING",
    fc.constantFrom("", "null", "\ufeff", "ü😀").map((text) => [text, Buffer.from(text).toHex()]),
  ],
  booleanSchema: ["BOOLEAN", fc.constantFrom([false, "00"], [true, "01"])],
  int8Schema: ["INT8", integers(1)],
  int16Schema: ["INT16", integers(2)],
  int32Schema: ["INT32", integers(4)],
  int64Schema: ["INT64", integers(8)],
  floatSchema: ["FLOAT", reals(fc.float({ noNaN: true }), Float32Array)],
  doubleSchema: ["DOUBLE", reals(fc.double({ noNaN: true }), Float64Array)],
  dateSchema: ["DATE", dates],
  timeSchema: ["TIME", dates],
  timestampSchema: ["TIMESTAMP", dates],
  localDateSchema: ["LOCAL_DATE", moments((text, day) => [text.split("T")[0], hexOf(day, 8)])],
  localTimeSchema: ["LOCAL_TIME", moments((text, _, nanos) => [text.split(/[TZ]/)[1], hexOf(nanos, 8)])],
  localDateTimeSchema: [
    "LOCAL_DATE_TIME",
    moments((text, day, ns) => [text.slice(0, -1), hexOf(day, 8) + hexOf(ns, 8)]),
  ],
  instantSchema: [
    "INSTANT",
    moments((text, day, ns) => [text, hexOf(day * 86_400n + ns / 10n ** 9n, 8) + hexOf(ns % 10n ** 9n, 4)]),
  ],
};
const FACTORIES = { ...primitives, ...times };

/** Returns the schema's own reader, and the one of a consumer that gets the schema from the broker. */
function readersOf(schema) {
  const registered = schemaMessage(schema.info);
  const auto = autoConsumeSchema().readerFor(registered && schemaInfoOf(registered));
  return [schema.decode, (...message) => auto.decode(...message).nativeValue];
}

/** Returns bytes that do not start their buffer, as those of a message. */
const payloadOf = (hex: string): Uint8Array => Uint8Array.fromHex(`ff${hex}`).subarray(1);

it.each(Object.keys(FACTORIES))("%s writes and reads the bytes of its type", async (name) => {
  const [type, samples] = SAMPLES[name];
  const schema = FACTORIES[name]();
  expect(schema.info?.type ?? "BYTES").toBe(type);
  const readers = readersOf(schema);
  const property = fc.property(samples, ([value, hex]) => {
    expect([schema.encode(value).toHex(), ...readers.map((read) => read(payloadOf(hex)))]).toEqual([hex, value, value]);
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});

it("a pair keeps both parts in either encoding, and tells an empty part from a missing one", async () => {
  const part = fc
    .constantFrom("stringSchema", "bytesSchema", "booleanSchema", "int16Schema", "instantSchema")
    .chain((name) => fc.oneof(SAMPLES[name][1], fc.constant([null, undefined])).map((sample) => [name, ...sample]));
  const sized = (hex: string | undefined): string => (hex === undefined ? "ffffffff" : hexOf(hex.length / 2, 4) + hex);
  const property = fc.property(part, part, ([keyName, key, keyHex], [valueName, value, hex]) => {
    const schemaOf = (encoding) => keyValueSchema(FACTORIES[keyName](), FACTORIES[valueName](), { encoding });
    const [inline, separated, pair] = [schemaOf("INLINE"), schemaOf("SEPARATED"), { key, value }];
    expect(inline.encode(pair).toHex()).toBe(sized(keyHex) + sized(hex));
    for (const read of readersOf(inline)) expect(read(payloadOf(sized(keyHex) + sized(hex)))).toEqual(pair);
    expect([separated.keyOf(pair)?.toHex(), separated.encode(pair)?.toHex()]).toEqual([keyHex, hex]);
    const message = [payloadOf(hex ?? ""), key === null ? undefined : payloadOf(keyHex), value === null];
    for (const read of readersOf(separated)) expect(read(...message)).toEqual(pair);
  });
  await fc.assert(property, { seed: 1, numRuns: 50 });
});
