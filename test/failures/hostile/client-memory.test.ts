import { PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { expect, test } from "vitest";
import { collectGarbage } from "../../../protocol/src/memory-fixture.ts";
import { isFull } from "./full-size.ts";

const MIB = 1024 * 1024;
const MESSAGES = isFull ? 15 : 8;
const MESSAGE_BYTES = (isFull ? 100 : 2) * MIB;

/** Returns the memory used by payloads, in bytes. */
function payloadBytes(): number {
  collectGarbage();
  return process.memoryUsage().arrayBuffers;
}

test("an idle consumer does not decompress messages that expand a thousandfold", async () => {
  await using cluster = await startCluster();
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl, memoryLimitBytes: MIB });
  const consumer = await client.subscribe({ topic: "bombs", subscription: "s" });
  const producer = await client.createProducer({ topic: "bombs", compressionType: "ZSTD", blockIfQueueFull: true });
  const payload = new Uint8Array(MESSAGE_BYTES);
  // This message loads the codec, which has memory of its own.
  await producer.send("small");
  const before = payloadBytes();
  for (let i = 0; i < MESSAGES; i++) {
    payload[0] = i;
    await producer.send(payload);
  }
  // Its receipt arrives after the earlier messages.
  await producer.send("last");
  expect(consumer.queuedMessages).toBe(1);
  expect(payloadBytes() - before).toBeLessThan(2 * MESSAGE_BYTES);

  expect((await consumer.receive(5000)).text()).toBe("small");
  const numbers: (number | undefined)[] = [];
  for (let i = 0; i < MESSAGES; i++) {
    const message = await consumer.receive(5000);
    numbers.push(message.data[0]);
    expect(message.data.length).toBe(MESSAGE_BYTES);
  }
  expect(numbers).toEqual(Array.from({ length: MESSAGES }, (_, i) => i));
  expect((await consumer.receive(5000)).text()).toBe("last");
});
