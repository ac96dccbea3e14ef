import type { PulsarError } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";

test("a producer that a quota has blocked for minutes still reports the quota, and continues later", async () => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  const quota = { limitSize: 1000, limitTime: -1, policy: "producer_exception" } as const;
  await t.admin.namespaces.setBacklogQuota("public/default", quota);
  const producer = await t.client.createProducer({ topic: "t", sendTimeoutMs: 5000 });
  await t.admin.subscriptions.create("t", "s", "earliest");
  await producer.send("x".repeat(2000));
  await t.time.advance(180_000);
  for (let i = 0; i < 3; i++) {
    const result = producer.send("more").catch((error: PulsarError) => error.code);
    await t.time.advance(10_000);
    expect(await result).toBe("ProducerBlockedQuotaExceededException");
  }
  await t.admin.subscriptions.delete("t", "s");
  await t.time.advance(70_000);
  await expect(producer.send("again")).resolves.toBeDefined();
});
