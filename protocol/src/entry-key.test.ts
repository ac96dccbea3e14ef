import { expect, it } from "vitest";
import { asciiKeyOf, encodeEntry, ProtocolError, withBrokerEntryMetadata } from "./index.ts";

const entryOf = (fields) =>
  encodeEntry(
    { producerName: "p", sequenceId: 2 ** 40, publishTime: 1, properties: [{ key: "a", value: "b" }], ...fields },
    Uint8Array.of(50, 1, 120),
  );

it.each([
  [{ partitionKey: "key" }, "key"],
  [{ partitionKey: "" }, ""],
  [{ partitionKey: "k".repeat(300), partitionKeyB64Encoded: false }, "k".repeat(300)],
  [{}, undefined],
  [{ partitionKey: "é" }, undefined],
  [{ partitionKey: "AQI=", partitionKeyB64Encoded: true }, undefined],
  [{ partitionKey: "key", orderingKey: Uint8Array.of(1) }, undefined],
])("finds the key of an entry with %j", (fields, expected) => {
  for (const entry of [entryOf(fields), withBrokerEntryMetadata(entryOf(fields), { brokerTimestamp: 5 })]) {
    const key = asciiKeyOf(entry);
    expect(key && new TextDecoder().decode(key)).toBe(expected);
  }
});

it("rejects metadata that is cut off", () => {
  expect(() => asciiKeyOf(entryOf({ partitionKey: "key" }).subarray(0, 20))).toThrow(ProtocolError);
});
