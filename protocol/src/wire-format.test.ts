// The judge is protobufjs, which reads PulsarApi.proto itself. The framing around its bytes is written out here.
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import protobuf from "protobufjs";
import { expect, it } from "vitest";
import {
  asciiKeyOf,
  crc32c,
  createFrameDecoder,
  decodeBatch,
  decodeBatchedMetadata,
  decodeMarker,
  encodeBatch,
  encodeEntry,
  encodeFrame,
  encodeMarker,
  joinLengthPrefixed,
  MarkerType,
  parseBrokerEntryMetadata,
  parseEntry,
  parseMetadata,
  splitLengthPrefixed,
  verifyChecksum,
  withBrokerEntryMetadata,
  withoutBrokerEntryMetadata,
} from "./index.ts";

const { root } = protobuf.parse(readFileSync(new URL("../PulsarApi.proto", import.meta.url), "utf8"));
root.resolveAll();
const typeOf = (name: string): protobuf.Type => root.lookupType(`pulsar.proto.${name}`);

/** The numbers around each step of a varint, and around the two halves of a long. */
const around = (...bits: number[]): number[] => bits.flatMap((bit) => [2 ** bit - 1, 2 ** bit, 2 ** bit + 1]);
const INTS = [0, 1, ...around(7, 14, 21, 28), 2 ** 31 - 1];
const LONGS = [...INTS, ...around(31, 32, 35, 42, 49), 2 ** 53 - 1];
const long = fc.oneof(fc.constantFrom(...LONGS, -1, -(2 ** 32), -(2 ** 32) - 1), fc.maxSafeInteger());
const text = fc.constantFrom("", "a", "ab", "ü😀", "\ufeff", "\0", "x".repeat(127), "é".repeat(64), "y".repeat(256));
const bytes = fc
  .tuple(fc.constantFrom(0, 1, 2, 127, 128, 255, 256), fc.nat(255))
  .map(([length, first]) => Uint8Array.from({ length }, (_, i) => first + i));
const SCALARS = {
  bool: fc.boolean(),
  string: text,
  bytes,
  double: fc.constantFrom(0, -0, 1e-7, -1.5, 1e300),
  uint32: fc.constantFrom(...INTS, 2 ** 32 - 1),
  int32: fc.constantFrom(...INTS, -1, -(2 ** 31)),
  uint64: long,
  int64: long,
};
const EXACT = /^(request|watcher|watch|session|sequence|highestSequence|lastSequence)Id$/;
const half = fc.constantFrom(0, 1, 2 ** 28, 2 ** 31, 0xdeadbeef, 2 ** 32 - 1);

function valuesOf(type: protobuf.Type, outer: protobuf.Type[] = []): fc.Arbitrary<object> {
  const single = ({ name, type: scalar, resolvedType }: protobuf.Field): fc.Arbitrary<unknown> => {
    if (resolvedType instanceof protobuf.Enum) return fc.constantFrom(...Object.values(resolvedType.values));
    if (resolvedType) return outer.includes(type) ? fc.constant(undefined) : valuesOf(resolvedType, [...outer, type]);
    if (name === "ackSet") return fc.record({ low: half, high: half });
    return EXACT.test(name) ? fc.oneof(long, fc.constantFrom(2n ** 53n + 1n, -(2n ** 63n))) : SCALARS[scalar];
  };
  const fields = type.fieldsArray.map((field) => {
    const values = single(field);
    if (field.repeated) return [field.name, fc.array(values, { maxLength: 3 })];
    return [field.name, field.required ? values : fc.option(values, { nil: undefined })];
  });
  return fc.record(Object.fromEntries(fields), { noNullPrototype: true }).map((message) => {
    const surplus = type.oneofsArray.flatMap(({ oneof }) =>
      oneof.filter((name) => message[name] !== undefined).slice(1),
    );
    return { ...message, ...Object.fromEntries(surplus.map((name) => [name, undefined])) };
  });
}

/** Gives each long the two halves that protobufjs expects. */
function forJudge(type: protobuf.Type, message: object): object {
  const convert = ({ type: scalar, resolvedType }: protobuf.Field, value: unknown): unknown => {
    if (resolvedType instanceof protobuf.Type) return forJudge(resolvedType, value);
    if (!scalar.endsWith("int64") || typeof value === "object") return value;
    return { low: Number(BigInt.asIntN(32, BigInt(value))), high: Number(BigInt.asIntN(32, BigInt(value) >> 32n)) };
  };
  const fields = type.fieldsArray.filter(({ name }) => message[name] !== undefined);
  return Object.fromEntries(
    fields.map((field) => {
      const value = message[field.name];
      return [field.name, field.repeated ? value.map((item) => convert(field, item)) : convert(field, value)];
    }),
  );
}

const join = (...parts: ArrayLike<number>[]): Uint8Array =>
  new Uint8Array(Buffer.concat(parts.map((p) => Buffer.from(p))));
const uint32 = (value: number): number[] => [24, 16, 8, 0].map((shift) => (value >>> shift) & 255);
const sized = (part: Uint8Array): Uint8Array => join(uint32(part.length), part);
const judged = (type: protobuf.Type, message: object): Uint8Array => type.encode(forJudge(type, message)).finish();

/** Compares as text, which is much faster than a deep comparison of bytes. */
function expectSame(actual: unknown, expected: unknown): void {
  const [a, b] = [actual, expected].map((value) =>
    JSON.stringify(value, function (key, part) {
      if (this[key] instanceof Uint8Array) return `0x${this[key].toHex()}`;
      // The order of the fields has no meaning.
      if (part === Object(part) && !Array.isArray(part))
        return Object.fromEntries(Object.entries(part).sort(([x], [y]) => (x < y ? -1 : 1)));
      return typeof part === "bigint" || Object.is(part, -0) ? `${typeof part} ${part}` : part;
    }),
  );
  expect(a).toBe(b);
}

/** Returns the size and the message that `bytes` start with, in the judge's order of fields, and the rest unchanged. */
function reordered(type: protobuf.Type, bytes: Uint8Array): Uint8Array {
  const end = 4 + Buffer.from(bytes).readUInt32BE();
  return join(bytes.subarray(0, 4), type.encode(type.decode(bytes.subarray(4, end))).finish(), bytes.subarray(end));
}

it("exchanges the frames of every command with protobufjs, wherever a stream is cut", async () => {
  const base = typeOf("BaseCommand");
  const cuts = fc.array(fc.constantFrom(1, 3, 4, 5, 8, 100, 5000), { minLength: 3 });
  const check = (sent, sizes): void => {
    const frames = sent.map(({ command: { type, body }, entry }) => {
      const frame = sized(join(sized(judged(base, { type, [base.fieldsById[type].name]: body })), entry));
      const head = encodeFrame({ type, body }, entry.length);
      // The judge needs time to prepare a decoder, and most commands already have its order.
      if (Buffer.compare(join(head, entry), frame) !== 0)
        expectSame(join(head.subarray(0, 4), reordered(base, head.subarray(4)), entry), frame);
      return frame;
    });
    const stream = join(...frames);
    const seen = [];
    const decoder = createFrameDecoder({ onFrame: (command, entry) => seen.push({ command, entry }) });
    for (let at = 0, i = 0; at < stream.length; at += sizes[i++ % sizes.length])
      decoder.push(stream.slice(at, at + sizes[i % sizes.length]));
    expect([seen.length, decoder.bufferedBytes]).toEqual([sent.length, 0]);
    for (const [i, { command, entry }] of sent.entries())
      expectSame(seen[i], { command, entry: entry.length > 0 ? entry : undefined });
  };
  for (const type of Object.values(base.lookupEnum("Type").values)) {
    const command = fc.record({ type: fc.constant(type), body: valuesOf(base.fieldsById[type].resolvedType) });
    const frame = fc.record({ command, entry: bytes });
    await fc.assert(fc.property(fc.tuple(frame, frame), cuts, check), { seed: 1, numRuns: 2 });
  }
});

it("exchanges entries with protobufjs, with and without a checksum and the metadata of a broker", async () => {
  const [type, brokerType] = [typeOf("MessageMetadata"), typeOf("BrokerEntryMetadata")];
  const recent = [];
  const stamps = valuesOf(brokerType);
  const property = fc.property(valuesOf(type), bytes, stamps, stamps, (metadata, payload, earlier, stamp) => {
    const bare = join(sized(judged(type, metadata)), payload);
    const entry = encodeEntry(metadata, payload);
    expectSame(reordered(type, entry.subarray(6)), bare);
    expectSame(entry.subarray(0, 6), join([0x0e, 1], uint32(crc32c(entry.subarray(6)))));
    const stamped = withBrokerEntryMetadata(withBrokerEntryMetadata(entry, earlier), stamp);
    expectSame(stamped, join([0x0e, 2], sized(judged(brokerType, stamp)), entry));
    for (const [stored, brokerEntryMetadata] of [[bare], [entry], [stamped, stamp]]) {
      expectSame(parseEntry(stored), { metadata, payload, brokerEntryMetadata });
      expectSame([parseMetadata(stored, recent), parseBrokerEntryMetadata(stored)], [metadata, brokerEntryMetadata]);
      expectSame(withoutBrokerEntryMetadata(stored), stored === bare ? bare : entry);
      const damaged = stored.with(-1, stored.at(-1) ^ 1);
      expect([verifyChecksum(stored), verifyChecksum(damaged)]).toEqual([true, stored === bare]);
    }
    const { partitionKey: key, partitionKeyB64Encoded } = metadata;
    const isAscii = key !== undefined && Buffer.byteLength(key) === key.length && !partitionKeyB64Encoded;
    const keyed = encodeEntry({ ...metadata, orderingKey: undefined }, payload);
    expectSame(asciiKeyOf(keyed), isAscii ? Buffer.from(key) : undefined);
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});

it("exchanges batches with protobufjs", async () => {
  const type = typeOf("SingleMessageMetadata");
  const message = fc
    .tuple(valuesOf(type), bytes)
    .map(([metadata, payload]) => ({ metadata: { ...metadata, payloadSize: payload.length }, payload }));
  const property = fc.property(fc.array(message, { maxLength: 4 }), (messages) => {
    const parts = messages.map(({ metadata, payload }) => join(sized(judged(type, metadata)), payload));
    const batch = join(...parts);
    expectSame(encodeBatch(messages), batch);
    expectSame(decodeBatch(batch, messages.length), messages);
    for (const [i, { metadata }] of messages.entries())
      expectSame(decodeBatchedMetadata(batch, join(...parts.slice(0, i)).length), metadata);
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});

it("reads back each marker of replicated subscriptions", async () => {
  const position = fc.record({ ledgerId: long, entryId: long });
  const positions = fc.array(fc.tuple(text, position), { maxLength: 3 }).map((pairs) => new Map(pairs));
  const markers = fc.record({
    REPLICATED_SUBSCRIPTION_SNAPSHOT_REQUEST: fc.record({ name: text, sourceCluster: text }),
    REPLICATED_SUBSCRIPTION_SNAPSHOT_RESPONSE: fc.record({ name: text, positions }),
    REPLICATED_SUBSCRIPTION_SNAPSHOT: fc.record({ name: text, localPosition: position, positions }),
    REPLICATED_SUBSCRIPTION_UPDATE: fc.record({ name: text, positions }),
  });
  const property = fc.property(markers, (all) => {
    for (const [name, marker] of Object.entries(all)) {
      const type = MarkerType[name];
      expect(decodeMarker(type, encodeMarker(type, marker))).toEqual({ positions: new Map(), ...marker });
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
});

it("tells an empty part from a missing one where each part has its length before it", async () => {
  const property = fc.property(fc.array(fc.option(bytes, { freq: 3 }), { maxLength: 3 }), (parts) => {
    const joined = join(...parts.map((part) => (part === null ? uint32(-1) : sized(part))));
    expectSame(joinLengthPrefixed(parts), joined);
    expectSame(splitLengthPrefixed(join([9], joined).subarray(1), parts.length), parts);
    expect(() => splitLengthPrefixed(join(joined, [0]), parts.length)).toThrow(RangeError);
    if (parts.length > 0) expect(() => splitLengthPrefixed(joined.subarray(0, -1), parts.length)).toThrow(RangeError);
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});
