import { murmur3Hash } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { fingerprintOf } from "../consuming/partition/entries/fingerprint.ts";
import type { StartPosition } from "../consuming/partition/position/start-position.ts";
import { MessageId } from "../messages/message-id.ts";
import { formatPosition, parsePosition } from "./stored-position.ts";

const TOPIC = "persistent://public/default/büro";
const chunks = [
  { ledgerId: 6, entryId: 9 },
  { ledgerId: 7, entryId: 1 },
];
const POSITIONS = new Map<number, StartPosition>([
  [
    0,
    {
      kind: "id",
      id: new MessageId(5, 2, 0, 1, 3, undefined),
      inclusive: false,
      witness: { ledgerId: 5, entryId: 2, fingerprint: 77 },
    },
  ],
  [1, { kind: "id", id: new MessageId(7, 1, 1, -1, 0, undefined, chunks), inclusive: true }],
  [2, { kind: "time", timestampMs: 1000, witness: { ledgerId: 8, entryId: -1, lastAtMs: 2000 } }],
  [3, { kind: "id", id: MessageId.earliest, inclusive: false }],
  [4, { kind: "id", id: MessageId.latest, inclusive: false }],
]);
const VERSION_1 =
  "pw1.WyJwZXJzaXN0ZW50Oi8vcHVibGljL2RlZmF1bHQvYsO8cm8iLFswLFs1LDIsMSwzLDBdLFs1LDIsNzddXSxbMSxbNywxLC0xLDAsMSw2LDldXSxbMiwxMDAwLFs4LC0xLC0xLDIwMDBdXSxbMywiZWFybGllc3QiXSxbNCwiZW5kIl1d.md5t5u";

it("reads and writes version 1", () => {
  expect(parsePosition(VERSION_1, TOPIC)).toEqual(POSITIONS);
  expect(formatPosition(TOPIC, parsePosition(VERSION_1, TOPIC))).toBe(VERSION_1);
  expect(formatPosition(TOPIC, POSITIONS)).toBe(VERSION_1);
});

it("reads back the position of each partition", async () => {
  const number = fc.oneof(fc.constantFrom(0, 1, 2 ** 32, 2 ** 53 - 1), fc.nat());
  const place = fc.record({ ledgerId: number, entryId: number });
  const witness = fc.record(
    { ledgerId: number, entryId: fc.oneof(number, fc.constant(-1)), fingerprint: number, lastAtMs: number },
    { requiredKeys: ["ledgerId", "entryId"] },
  );
  const startOf = (partition: number) => {
    const id = fc
      .tuple(place, fc.constantFrom([-1, 0], [0, 1], [2, 5]), fc.option(place, { nil: undefined, freq: 2 }))
      .map(
        ([last, batch, first]) =>
          new MessageId(last.ledgerId, last.entryId, partition, ...batch, undefined, first && [first, last]),
      );
    const start = fc.oneof(
      fc.record({ kind: fc.constant("id"), id, inclusive: fc.boolean() }),
      fc.record({ kind: fc.constant("time"), timestampMs: number }),
      fc.constantFrom(MessageId.earliest, MessageId.latest).map((id) => ({ kind: "id", id, inclusive: false })),
    );
    return fc
      .tuple(start, fc.option(witness, { nil: undefined }))
      .map(([start, witness]) => [partition, { ...start, witness }]);
  };
  // An id has private parts, which a deep comparison would skip.
  const partsOf = (all) => [...all].map(([index, start]) => [index, start, start.id?.batchSize, start.id?.chunks]);
  const topic = fc.constantFrom("", "a", '"', "???>>>").map((end) => TOPIC + end);
  const known = new WeakMap();
  const property = fc.property(topic, fc.tuple(...[10, -1, 0, 1].map(startOf)), (topic, starts) => {
    const text = formatPosition(topic, new Map(starts), known);
    expect(text).toMatch(/^[\w.-]+$/);
    expect(partsOf(parsePosition(text, topic))).toEqual(partsOf(starts));
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});

it("keeps the fingerprints of version 1", () => {
  const metadata = { producerName: "p-1", sequenceId: 7, publishTime: 1_800_000_000_000 };
  expect([metadata, { ...metadata, replicatedFrom: "east" }].map(fingerprintOf)).toEqual([409947166, 970954377]);
});

it("reads a position that an editor has saved", () => {
  expect(parsePosition(`\uFEFF${VERSION_1}\r\n`, TOPIC)).toEqual(POSITIONS);
});

it("rejects each cut and each changed character", () => {
  for (let at = 0; at < VERSION_1.length; at++) {
    const cut = VERSION_1.slice(0, at);
    const changed = cut + (VERSION_1[at] === "A" ? "B" : "A") + VERSION_1.slice(at + 1);
    for (const text of [cut, changed]) expect(() => parsePosition(text, TOPIC)).toThrow("startPosition is damaged");
  }
});

it.each([null, [TOPIC, 1], [TOPIC, [0, [1, 2]]], [TOPIC, [0, 1e300]]].map((body) => [body]))(
  "rejects %j with a right checksum",
  (content) => {
    const body = Buffer.from(JSON.stringify(content)).toString("base64url");
    expect(() => parsePosition(`pw1.${body}.${murmur3Hash(body).toString(36)}`, TOPIC)).toThrow(
      "startPosition is damaged",
    );
  },
);

it("names another topic and a later version", () => {
  expect(() => parsePosition(VERSION_1, "persistent://public/default/t")).toThrow(`belongs to the topic "${TOPIC}"`);
  expect(() => parsePosition("pw2.x", TOPIC)).toThrow("later version");
});
