import { MessageId, PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";

test("a bookie that has lost all data gets its entries back", async () => {
  await using cluster = await startCluster({ settings: { openLedgerRereplicationGracePeriod: 100 } });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  // This subscription retains the full ledgers.
  await using _keeper = await client.subscribe({ topic: "t", subscription: "keeper" });
  const producer = await client.createProducer({ topic: "t", batchingEnabled: false });
  const sent: string[] = [];
  const ledgers = new Set<string>();
  const send = async (): Promise<void> => {
    const text = `message ${sent.length}`;
    const { ledgerId } = await producer.send(text);
    sent.push(text);
    ledgers.add(String(ledgerId));
  };
  const inDoubt = async (): Promise<number> => {
    const damage = await (await fetch(`${cluster.adminUrl}/api/v1/bookie/damage`)).json();
    return (damage as Record<string, { ledgersInLimbo: number }>)["127.0.0.1:3181"]?.ledgersInLimbo ?? -1;
  };
  for (let i = 0; i < 50; i++) await send();
  // Auto-recovery could otherwise end the limbo before the test has seen it.
  await cluster.recovery.setEnabled(false);
  await cluster.faults.bookie(0).restart({ wipe: true });
  expect(await inDoubt()).toBeGreaterThan(0);
  await cluster.recovery.setEnabled(true);
  while ((await inDoubt()) > 0) await send();
  for (let i = 0; i < 50; i++) await send();
  expect(ledgers.size).toBeGreaterThan(1);
  // Another bookie can now lose its data. Unloading the topic empties the broker's cache.
  await cluster.recovery.checkAllLedgers();
  await expect.poll(async () => (await cluster.recovery.progress()).underReplicated).toEqual([]);
  await cluster.faults.bookie(1).restart({ wipe: true });
  await fetch(`${cluster.adminUrl}/admin/v2/persistent/public/default/t/unload`, { method: "PUT" });
  const reader = await client.createReader({ topic: "t", startMessageId: MessageId.earliest });
  const got: string[] = [];
  while (await reader.hasMessageAvailable()) got.push((await reader.readNext(10_000)).text());
  expect([...new Set(got)]).toEqual(sent);
});

test("checkAllLedgers finds a damaged copy in the middle of each closed ledger, on each bookie", async () => {
  await using t = await startTestCluster({ network: "memory", clock: "virtual" });
  await t.admin.subscriptions.create("t", "keeper");
  for (const bookie of [0, 1, 2]) {
    const producer = await t.client.createProducer({ topic: "t" });
    const ids = [];
    for (const text of "abcde") ids.push(await producer.send(text));
    await producer.close();
    await t.admin.topics.unload("t");
    expect(await t.cluster.faults.bookie(bookie).corrupt(Number(ids[2].ledgerId), 2)).toBe(true);
  }
  await t.cluster.recovery.checkAllLedgers();
  expect(await t.admin.request("GET", "/metrics/")).toMatch(/^auditor_NUM_UNDER_REPLICATED_LEDGERS\S* 3\b/m);
});
