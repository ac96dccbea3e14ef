import { SOURCE_POSITION } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { deduplicationIdOf, orderOf, propertiesOf, sequenceIdsOf } from "./deduplication-ids.ts";

const WEST = "pulsar.repl.west-->east";
const properties = [{ key: SOURCE_POSITION, value: "4:9" }];

it("orders replicated messages by their ledger first, and then by their entry", () => {
  expect(orderOf(4, 10)).toBeGreaterThan(orderOf(4, 9));
  expect(orderOf(5, 0)).toBeGreaterThan(orderOf(4, 2n ** 63n - 1n));
});

it.each([
  ["a message by its sequence id", {}, 3],
  ["a batch by its last sequence id", { highestSequenceId: 7 }, 7],
  ["the last chunk by its sequence id", { metadata: { chunkId: 2, numChunksFromMsg: 3 } }, 3],
  ["a chunk without a total as the only one", { metadata: { chunkId: 0 } }, 3],
  ["no earlier chunk", { metadata: { chunkId: 1, numChunksFromMsg: 3 } }, undefined],
  ["each chunk on request", { metadata: { chunkId: 1, numChunksFromMsg: 3 }, checksEachChunk: true }, 3],
  ["a replicated message by its position", { remoteCluster: "west", metadata: { properties } }, orderOf(4, 9)],
  ["no replicated message without a position", { remoteCluster: "west" }, undefined],
  ["no replicated marker", { remoteCluster: "west", metadata: { properties, markerType: 10 } }, undefined],
])("identifies %s", (_, { remoteCluster, checksEachChunk = false, ...more }, id) => {
  const publication = { producer: { remoteCluster }, sequenceId: 3, highestSequenceId: 0, metadata: {}, ...more };
  expect(deduplicationIdOf(publication, checksEachChunk)).toBe(id);
});

it("stores sequence ids in Pulsar's properties, and restores them exactly", () => {
  const ids = new Map([
    ["p", 7],
    ["large", 2n ** 63n - 1n],
    ["named_LID", 1],
    [WEST, orderOf(4, 9)],
  ]);
  const stored = { p: "7", large: "9223372036854775807", named_LID: "1", [`${WEST}_LID`]: "4", [`${WEST}_EID`]: "9" };
  expect(propertiesOf(ids)).toEqual(stored);
  expect(sequenceIdsOf(stored)).toEqual(ids);
});

it("restores a replicator without a stored entry id at the start of its ledger", () => {
  expect(sequenceIdsOf({ [`${WEST}_LID`]: "4" })).toEqual(new Map([[WEST, orderOf(4, 0)]]));
});
