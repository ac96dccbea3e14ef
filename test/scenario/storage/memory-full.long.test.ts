import { PulsarClient } from "@pulsewire/client";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { expect, it } from "vitest";
import { startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";

const MESSAGE_BYTES = 1_000_000;

it("a full server without a disk rejects messages with a clear error until some are consumed", async () => {
  const { openScratchFile: _, ...withoutDisk } = createNodeRuntime();
  await using cluster = await startRunningCluster({ runtime: withoutDisk, memoryLimitBytes: 64 * 1024 * 1024 });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const consumer = await client.subscribe({ topic: "t", subscription: "s", receiverQueueSize: 1 });
  const send = async (): Promise<number> => {
    let sent = 0;
    try {
      await using producer = await client.createProducer({ topic: "t", batchingEnabled: false });
      for (; ; sent++) await producer.send({ data: new Uint8Array(MESSAGE_BYTES) });
    } catch (error) {
      expect(error).toMatchObject({ code: "ProducerBlockedQuotaExceededException" });
      expect(String(error)).toContain("memoryLimitBytes");
    }
    return sent;
  };
  const stored = await send();
  expect(stored).toBeGreaterThan(25);
  expect(stored).toBeLessThan(40);

  for (let i = 0; i < stored; i++) await consumer.acknowledge(await consumer.receive());
  await expect.poll(send, { timeout: 20_000 }).toBeGreaterThan(0);
});
