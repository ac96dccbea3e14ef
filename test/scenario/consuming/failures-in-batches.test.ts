import { expect, it } from "vitest";
import { orders, startService } from "../service-fixture.ts";

const BILLING = { topic: orders, subscription: "billing", negativeAckRedeliveryDelayMs: 1000 } as const;

it.each(["Exclusive", "Key_Shared"])(
  "on %s, runBatches repeats the rest of a key whose rejected message is a dead letter before the call ends",
  async (type) => {
    const { t, client, place, backlog } = await startService();
    const consumer = await client.subscribe({ ...BILLING, type, deadLetterPolicy: { maxRedeliverCount: 1 } });
    await place("aaab");
    const stored = [];
    void consumer.runBatches(async (messages) => {
      const bad = messages.find(({ value }) => value.amount === 0);
      if (bad !== undefined) consumer.negativeAcknowledge(bad);
      for (const { key, value } of messages) if (key !== bad?.key) stored.push(value.amount);
      await new Promise((resolve) => client.runtime.clock.setTimer(3000, resolve));
    });
    await t.time.advance(20_000);
    expect([stored, await backlog()]).toEqual([[3, 1, 2], 0]);
  },
);

it.each(["Shared", "Key_Shared"])(
  "on %s, a retry does not take back a message of its batch that the application is going to commit",
  async (type) => {
    const { t, client, place, backlog } = await startService();
    const consumer = await client.subscribe({ ...BILLING, type });
    await place("aaa");
    const commit = async (message) => {
      const transaction = await client.newTransaction();
      await consumer.acknowledge(message, { transaction });
      await transaction.commit();
    };
    const [first, failed, slow] = await consumer.batchReceive({ maxNumMessages: 3 });
    await commit(first);
    consumer.negativeAcknowledge(failed);
    await t.time.advance(5000);
    expect(consumer.queuedMessages).toBe(0);
    await commit(slow);
    await t.time.advance(1000);
    const again = await consumer.receive();
    await commit(again);
    await t.settle();
    expect([slow.messageId.batchIndex, again.value.amount, await backlog()]).toEqual([2, 1, 0]);
  },
);

it("a retry does not wait for a message of its batch while the application waits for the retry", async () => {
  const { t, client, place, done } = await startService();
  const consumer = await client.subscribe({ ...BILLING, type: "Shared" });
  await place("aaa");
  const [first, failed] = await consumer.batchReceive({ maxNumMessages: 3 });
  const transaction = await client.newTransaction();
  await consumer.acknowledge(first, { transaction });
  await done(transaction.commit());
  consumer.negativeAcknowledge(failed);
  const [again] = await Promise.all([consumer.receive(1500), t.time.advance(2000)]);
  expect(again.value.amount).toBe(1);
});
