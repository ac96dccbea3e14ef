import { MessageId, PulsarClient, type ServiceUrlControl } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it, onTestFinished } from "vitest";

/** Starts two clusters whose first messages have the same id, and receives that of the first cluster. */
async function start(options = {}) {
  const east = await startTestCluster();
  const west = await startTestCluster();
  let control: ServiceUrlControl;
  const serviceUrlProvider = {
    initial: { serviceUrl: east.serviceUrl },
    start: (given) => (control = given),
    close: () => undefined,
  };
  const client = new PulsarClient({ serviceUrlProvider });
  onTestFinished(async () => {
    await client.close();
    await Promise.all([east.close(), west.close()]);
  });
  expect(await east.client.send("t", "east")).toEqual(await west.client.send("t", "west"));
  const consumer = await client.subscribe({ topic: "t", subscription: "s", initialPosition: "Earliest", ...options });
  const old = await consumer.receive();
  const backlogOf = async (cluster) => {
    await consumer.getLastMessageIds();
    await consumer.close();
    return (await cluster.admin.topics.stats("t")).subscriptions.s.msgBacklog;
  };
  return {
    east,
    west,
    client,
    consumer,
    old,
    backlogOf,
    switchTo: ({ serviceUrl }) => control.switchTo({ serviceUrl }),
  };
}

it("drops unsent acknowledgements and stored ids when the client switches clusters", async () => {
  const { west, consumer, old, switchTo, backlogOf } = await start();
  void consumer.acknowledge(old);
  switchTo(west);
  await consumer.acknowledge(MessageId.fromBytes(old.messageId.toBytes()));
  expect(await backlogOf(west)).toBe(1);
});

it("applies no late acknowledgement to the other cluster's message with the same id", async () => {
  const { west, client, consumer, old, switchTo, backlogOf } = await start({ retryEnable: true });
  switchTo(west);
  expect((await consumer.receive()).text()).toBe("west");
  for (const target of [old, old.messageId]) {
    await consumer.acknowledge(target);
    await consumer.acknowledgeCumulative(target);
  }
  await consumer.reconsumeLater(old);
  const transaction = await client.newTransaction();
  await expect(consumer.acknowledge(old, { transaction })).rejects.toThrow("switched to another cluster");
  await expect(transaction.commit()).rejects.toMatchObject({ code: "TransactionHasFailedOperation" });
  expect(await backlogOf(west)).toBe(1);
});

it("fails an open transaction at a switch, and commits a new one", async () => {
  const { west, client, consumer, switchTo, backlogOf } = await start();
  const open = await client.newTransaction();
  switchTo(west);
  await expect(open.commit()).rejects.toThrow("switched to another cluster");
  const transaction = await client.newTransaction();
  await consumer.acknowledge(MessageId.fromBytes((await consumer.receive()).messageId.toBytes()), { transaction });
  await transaction.commit();
  expect(await backlogOf(west)).toBe(0);
});

it("rejects an acknowledgement that awaits a receipt from the previous cluster", async () => {
  const { west, consumer, old, switchTo } = await start({ ackReceiptEnabled: true });
  switchTo(west);
  await expect(consumer.acknowledge(old)).rejects.toMatchObject({ code: "ConnectionClosed" });
});

it("keeps acknowledgements if the address stays the same", async () => {
  const { east, consumer, old, switchTo, backlogOf } = await start();
  switchTo({ serviceUrl: `${east.serviceUrl}/` });
  await consumer.acknowledge(old);
  expect(await backlogOf(east)).toBe(0);
});

it("sends no message of a transaction to the other cluster, wherever it waits", async () => {
  const { east, west, client, switchTo } = await start();
  const producer = await client.createProducer({ topic: "out", maxPendingMessages: 1, blockIfQueueFull: true });
  const transaction = await client.newTransaction();
  const send = () => producer.send({ data: "old", transaction }).catch(({ message }) => message);
  await send();
  using _paused = east.cluster.faults.broker(0).pause();
  const sends = [send(), send()];
  await new Promise(setImmediate);
  sends.push(send());
  const plain = producer.send("plain");
  switchTo(west);
  expect(await Promise.all(sends)).toEqual(Array(3).fill(expect.stringContaining("switched to another cluster")));
  await plain;
  expect((await west.messages("out")).map((message) => message.text())).toEqual(["plain"]);
});
