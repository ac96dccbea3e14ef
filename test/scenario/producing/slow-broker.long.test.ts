import { expect, it } from "vitest";
import { range } from "../service-fixture.ts";
import { outcome, start } from "./waiting-places.ts";

/** Starts a cluster whose topics take `rate` messages a second in each partition. */
async function startThrottled(rate: number, partitions = 0) {
  const s = await start();
  const publishRate = { publishThrottlingRateInMsg: rate, publishThrottlingRateInByte: -1 };
  await s.t.admin.namespaces.setPolicy("public/default", "publishRate", publishRate);
  if (partitions > 0) await s.t.admin.topics.createPartitioned("orders", partitions);
  await s.t.admin.subscriptions.create("orders", "s", "earliest");
  return { ...s, stored: async () => (await s.t.messages("orders")).map((message) => Number(message.text())) };
}

it.each([
  ["without partitions", 0, {}],
  ["to three partitions", 3, {}],
  ["without batches", 3, { batchingEnabled: false }],
])("confirms a whole throttled burst with blockIfQueueFull, %s", async (_, partitions, options) => {
  const { t, client, logs, stored } = await startThrottled(200, partitions);
  const limits = { blockIfQueueFull: true, sendTimeoutMs: 3000 };
  const producer = await client.createProducer({ topic: "orders", ...limits, ...options });
  const sends = range(5000).map((index) => outcome(producer.send(`${index}`, { key: `k${index % 100}` })));
  for (const _ of range(30)) await t.time.advance(1000);
  expect(new Set(await Promise.all(sends))).toEqual(new Set(["resolved"]));
  expect((await stored()).sort((a, b) => a - b)).toEqual(range(5000));
  expect(logs).toEqual([]);
});

it("ends each send of an overloaded producer within its timeout without blockIfQueueFull", async () => {
  const { t, client } = await startThrottled(50);
  const producer = await client.createProducer({ topic: "orders", sendTimeoutMs: 10_000 });
  const open = new Map<number, number>();
  for (const second of range(40)) {
    for (const index of range(100).map((at) => 100 * second + at)) {
      open.set(index, second);
      void outcome(producer.send(`${index}`)).then(() => open.delete(index));
    }
    await t.time.advance(1000);
    expect(Math.min(second, ...open.values())).toBeGreaterThanOrEqual(second - 10);
  }
});

it("writes most of a repeated burst before its first receipt, also after an idle time", async () => {
  const { t, client } = await start();
  const producer = await client.createProducer({ topic: "metrics" });
  await t.admin.subscriptions.create("metrics", "s", "earliest");
  const burst = () => Promise.all(range(16_000).map(() => outcome(producer.send("x"))));
  for (const _ of range(3)) {
    await burst();
    await t.time.advance(10_000);
  }
  t.cluster.faults.commands.drop("SEND_RECEIPT");
  void burst();
  await t.time.advance(1000);
  expect((await t.admin.topics.stats("metrics")).msgInCounter - 48_000).toBeGreaterThanOrEqual(8000);
  await t.time.advance(30_000);
});
