import { encodeEntry, murmur3Hash } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { Entry } from "../../../managed-ledger/position.ts";
import {
  autoSplitHash,
  entryHash,
  HASH_RANGE_SIZE,
  hashesIn,
  keyHash,
  stickyHash,
  storedKeyHash,
} from "./sticky-key.ts";

it("finds the hashes in ranges that overlap, are invalid or exceed the possible hashes", () => {
  const hashes = hashesIn([
    { start: 2, end: 4 },
    { start: 4, end: 5 },
    { start: 9, end: 7 },
    { start: 5, end: 1 },
    { start: 11, end: 11 },
    { start: -9, end: -3 },
    { start: -5, end: 0 },
    { start: HASH_RANGE_SIZE - 1, end: HASH_RANGE_SIZE + 7 },
    { start: HASH_RANGE_SIZE, end: HASH_RANGE_SIZE + 1 },
  ]);
  expect([...hashes.keys()].filter((hash) => hashes[hash] === 1)).toEqual([0, 2, 3, 4, 5, 11, HASH_RANGE_SIZE - 1]);
});

it.each([
  ["its ordering key first", { orderingKey: new TextEncoder().encode("order"), partitionKey: "key" }, "order"],
  ["its partition key", { partitionKey: "a2V5" }, "a2V5"],
  ["a partition key beyond ASCII", { partitionKey: "schlüssel" }, "schlüssel"],
  ["the bytes of a key in base64", { partitionKey: "a2V5", partitionKeyB64Encoded: true }, "key"],
  ["the text of a key in invalid base64", { partitionKey: "not base64!", partitionKeyB64Encoded: true }, "not base64!"],
  ["its producer and sequence id without a key", {}, "p-7"],
])("hashes an entry by %s", (_, more, key) => {
  const metadata = { producerName: "p", sequenceId: 7, publishTime: 1, ...more };
  const entry = new Entry(0, 0, encodeEntry(metadata, new Uint8Array(1)));
  expect([keyHash(metadata), entryHash(metadata), storedKeyHash(entry)]).toEqual(Array(3).fill(murmur3Hash(key)));
});

it("takes the bucket of an entry from its lowest hash, even if that is 0", () => {
  expect(entryHash({ partitionKey: "key", entryHashMin: 0 })).toBe(0);
});

it("maps no key to the hash 0", () => {
  const hashes = [0, 5, 65534, 65535, 65536, 65541];
  expect(hashes.map(stickyHash)).toEqual([1, 5, 65534, 65535, 1, 5]);
  expect(hashes.map(autoSplitHash)).toEqual([1, 6, 65535, 1, 2, 7]);
});
