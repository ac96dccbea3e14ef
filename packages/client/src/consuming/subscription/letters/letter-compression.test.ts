import { deflateSync, inflateSync } from "node:zlib";
import { CompressionType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { startFixture } from "../../../testing/fixture.ts";

const TEXT = "row,1,2,3\n".repeat(500);
const COMPRESSED = { compression: CompressionType.ZLIB, uncompressedSize: TEXT.length };

/** Delivers an entry, and returns the entry of its retry letter. */
async function letterOf(metadata, payload: Uint8Array) {
  const { client, broker } = await startFixture();
  const consumer = await client.subscribe({
    topic: "t",
    subscription: "s",
    type: "Shared",
    retryEnable: true,
    cryptoFailureAction: "CONSUME",
  });
  broker.deliverEntry(0, { producerName: "p", sequenceId: 0, publishTime: 1, ...metadata }, payload);
  await consumer.reconsumeLater(await consumer.receive());
  return broker.sent[0].entry;
}

it("compresses a letter with the codec of its message", async () => {
  const { metadata, payload } = await letterOf(COMPRESSED, deflateSync(TEXT));
  expect(metadata).toMatchObject(COMPRESSED);
  expect(inflateSync(payload).toString()).toBe(TEXT);
});

it.each([16, 2000])("does not compress %i bytes again that the consumer cannot decrypt", async (length) => {
  const sealed = new Uint8Array(length).fill(7);
  const seal = { encryptionKeys: [{ key: "app", value: Uint8Array.of(1) }], encryptionParam: new Uint8Array(12) };
  const { metadata, payload } = await letterOf({ ...COMPRESSED, ...seal }, sealed);
  expect(metadata).toMatchObject(COMPRESSED);
  expect(payload.toHex()).toBe(sealed.toHex());
});
