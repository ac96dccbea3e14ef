import { randomBytes } from "node:crypto";
import { CompressionType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { start } from "../../testing/producer-fixture.ts";
import { COMPRESSION, SEALER } from "./send-frame.ts";

const seal = { keys: [], param: new Uint8Array(0) };
const sealer = { largestSeal: seal, seal: (pieces) => pieces.map((bytes) => ({ bytes, seal })) };

it.each([
  ["a message with the producer's codec", {}, 1024, "LZ4"],
  ["a message with its own codec", { [COMPRESSION]: "SNAPPY" }, 1024, "SNAPPY"],
  ["a message that asks for no codec", { [COMPRESSION]: "NONE" }, 1024, undefined],
  ["a small message", { [COMPRESSION]: "SNAPPY" }, 1023, undefined],
  ["a small sealed message", { [COMPRESSION]: "SNAPPY", [SEALER]: sealer }, 1, "SNAPPY"],
  ["an empty sealed message", { [COMPRESSION]: "SNAPPY", [SEALER]: sealer }, 0, undefined],
])("labels %s as it is stored", async (_, own, length, codec) => {
  const { broker, producer } = await start({ batchingEnabled: false, compressionType: "LZ4" });
  const data = "x".repeat(length);
  await producer.send({ data, ...own });
  const { metadata, payload } = broker.sent[0].entry;
  expect([metadata.compression, metadata.uncompressedSize]).toEqual([CompressionType[codec], codec && length]);
  expect(payload.length === length).toBe(codec === undefined);
});

it("measures a message after its own compression", async () => {
  const { broker, producer } = await start({ batchingEnabled: false });
  await producer.send({ data: new Uint8Array(5 * 1024 * 1024 + 1), [COMPRESSION]: "LZ4" });
  expect(broker.sent[0].entry.payload.length).toBeLessThan(100_000);
});

it("sends a payload as it is if only its compressed form exceeds the limit", async () => {
  const { broker, producer } = await start({ batchingEnabled: false, compressionType: "LZ4" });
  const data = randomBytes(5 * 1024 * 1024 + 1);
  await expect(producer.send(data)).rejects.toMatchObject({ code: "MessageTooBig" });
  await producer.send(data.subarray(1));
  const { metadata, payload } = broker.sent[0].entry;
  expect([metadata.compression, payload.length]).toEqual([undefined, data.length - 1]);
});
