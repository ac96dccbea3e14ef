import { encodeBatch } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { BatchReader } from "./batch-reader.ts";
import { type EntryContext, ReceivedMessage } from "./received-message.ts";

/** Returns a small message that follows a large one in its batch. */
function batched(properties: { key: string; value: string }[]): ReceivedMessage {
  const batch = encodeBatch([
    { metadata: { payloadSize: 5000 }, payload: new Uint8Array(5000) },
    { metadata: { payloadSize: 2, properties }, payload: Uint8Array.of(1, 2) },
  ]);
  const reader = new BatchReader(batch);
  reader.next();
  reader.next();
  const entry = { batch, owner: { generation: 0 }, metadata: { schemaVersion: batch.subarray(0, 8) } } as EntryContext;
  return new ReceivedMessage(entry, 1, reader.start, reader.payloadEnd, reader.payloadEnd - reader.metadataEnd);
}

it("another delivery has the received payload, and keeps only its own bytes in memory", () => {
  const first = batched([{ key: "a", value: "b" }]);
  first.data.fill(0);
  const { data, size, properties, payload, entry } = first.again(1).again(2);
  expect([data, size, properties]).toEqual([Uint8Array.of(1, 2), 2, { a: "b" }]);
  for (const bytes of [payload, entry.batch, entry.metadata.schemaVersion])
    expect(bytes?.buffer.byteLength).toBeLessThan(50);
});

it("keeps properties that have the names of inherited members", () => {
  const names = ["a", "__proto__", "toString"];
  expect(Object.keys(batched(names.map((key) => ({ key, value: "v" }))).properties)).toEqual(names);
});
