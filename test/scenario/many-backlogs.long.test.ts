import { PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { expect, test, vi } from "vitest";

const MEGABYTE = new Uint8Array(1_000_000);

test.each(["Exclusive", "Shared"] as const)("one connection drains the backlogs of 30 consumers: %s", async (type) => {
  await using cluster = await startCluster();
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl, logger });
  const options = Array.from({ length: 30 }, (_, i) => ({ topic: "backlog", subscription: `s${i}`, type }));
  for (const one of options) await (await client.subscribe(one)).close();
  const producer = await client.createProducer({ topic: "backlog" });
  const sent: string[] = [];
  while (sent.length < 15) sent.push(String(await producer.send(MEGABYTE)));
  await producer.close();
  // Empties the cache of the broker.
  const unloaded = await fetch(`${cluster.adminUrl}/admin/v2/persistent/public/default/backlog/unload`, {
    method: "PUT",
  });
  expect(unloaded.status).toBe(204);
  const started = new Set();
  await Promise.all(
    options.map(async (one) => {
      const consumer = await client.subscribe(one);
      for (const id of sent) {
        expect(String((await consumer.receive()).messageId)).toBe(id);
        started.add(consumer);
      }
      // The consumers take turns.
      expect(started.size).toBe(options.length);
    }),
  );
  expect(logger.warn).not.toHaveBeenCalled();
});
