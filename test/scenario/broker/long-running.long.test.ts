// What a server does over hours and days.
import { MessageId } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it, onTestFinished } from "vitest";

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const ORDERS = { topic: "orders", subscription: "s", ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 0 };

async function start(settings = {}) {
  const t = await startTestCluster({ clock: "virtual", settings });
  onTestFinished(() => t.close());
  t.clientOptions.runtime.clock.stopsMax = 40;
  return t;
}

async function sendOnce(t, message, producerName?) {
  await using producer = await t.client.createProducer({ topic: "orders", producerName });
  await producer.send(message);
}

async function stored(t) {
  await using reader = await t.client.createReader({ topic: "orders", startMessageId: MessageId.earliest });
  const texts = [];
  while (await reader.hasMessageAvailable()) texts.push((await reader.readNext()).text());
  return texts;
}

const post = (t, path, body) =>
  fetch(`${t.cluster.adminUrl}/${path}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(body),
  });

it("forgets a producer six hours after it has left, also across an unload, and never a connected one", async () => {
  const t = await start({ brokerDeduplicationEnabled: true });
  await t.admin.subscriptions.create("orders", "s");
  const connected = await t.client.createProducer({ topic: "orders", producerName: "service" });
  await connected.send({ data: "service", sequenceId: 1 });
  for (const [data, hours] of [
    ["first", 5],
    ["repeated", 5],
    ["repeated", 7],
  ]) {
    await sendOnce(t, { data, sequenceId: 1 }, "job");
    await t.time.advance(hours * HOUR);
  }
  await connected.close();
  await t.admin.topics.unload("orders");
  await sendOnce(t, { data: "repeated", sequenceId: 1 }, "service");
  await sendOnce(t, { data: "new", sequenceId: 1 }, "job");
  expect(await stored(t)).toEqual(["service", "first", "new"]);
});

it("counts the retention from the end of a ledger, also after an unload", async () => {
  const t = await start({ defaultRetentionTimeInMinutes: 60, defaultRetentionSizeInMB: -1 });
  await sendOnce(t, "old");
  await t.time.advance(3 * HOUR);
  await sendOnce(t, "new");
  await t.admin.topics.unload("orders");
  await t.admin.topics.trim("orders");
  expect(await stored(t)).toEqual(["old", "new"]);
});

it("keeps a topic whose producers connect only between the checks for inactivity", async () => {
  const t = await start({
    brokerDeleteInactiveTopicsEnabled: true,
    defaultRetentionTimeInMinutes: 60,
    defaultRetentionSizeInMB: -1,
  });
  for (const text of ["a", "b"]) {
    await sendOnce(t, text);
    await t.time.advance(40 * MINUTE);
  }
  expect(await stored(t)).toEqual(["a", "b"]);
});

it("waits the whole period after a crash before a subscription expires", async () => {
  const t = await start({ subscriptionExpirationTimeMinutes: 30 });
  const consumer = await t.client.subscribe(ORDERS);
  await t.time.advance(HOUR);
  await t.cluster.faults.broker(0).kill();
  await consumer.close();
  await t.cluster.faults.broker(0).restart();
  await sendOnce(t, "order");
  await t.time.advance(29 * MINUTE);
  expect(await t.admin.subscriptions.list("orders")).toEqual(["s"]);
  await t.time.advance(10 * MINUTE);
  expect(await t.admin.subscriptions.list("orders")).toEqual([]);
});

it.each(["metadata store", "bookie"])("rolls an old ledger over once the %s is back", async (what) => {
  const t = await start();
  const { faults } = t.cluster;
  await sendOnce(t, "x");
  await t.time.advance(4 * HOUR - 2 * MINUTE);
  {
    using _ = what === "bookie" ? faults.bookie(0).pause() : faults.metadata.unavailable();
    await t.time.advance(10 * MINUTE);
  }
  await t.time.advance(5 * MINUTE);
  expect((await t.admin.topics.stats("orders")).storageSize).toBe(0);
});

it("deletes the earlier states of an idle subscription, and keeps its last one", async () => {
  const t = await start();
  const consumer = await t.client.subscribe(ORDERS);
  for (let i = 0; i < 100; i++) {
    await t.client.send("orders", "x");
    const message = await consumer.receive();
    if (i % 2 === 0) await consumer.acknowledge(message);
  }
  const lastEntry = async () => (await t.admin.topics.internalStats("orders")).cursors.s.cursorLedgerLastEntry;
  expect(await lastEntry()).toBeGreaterThan(40);
  await t.time.advance(15 * MINUTE);
  expect(await lastEntry()).toBe(0);
  await t.cluster.restore(await t.cluster.snapshot());
  expect((await t.admin.topics.stats("orders")).subscriptions.s.msgBacklog).toBe(50);
});

it.each(["persistent", "non-persistent"])("limits a message over REST as clients do, on a %s topic", async (domain) => {
  const t = await start({ maxMessageSize: 20_000 });
  const consumer = await t.client.subscribe({ topic: `${domain}://public/default/t`, subscription: "s" });
  await t.settle();
  const messages = [
    { payload: "x".repeat(20_001) },
    { payload: "x", key: "k".repeat(31_000) },
    { payload: "x".repeat(20_000), properties: { a: "b".repeat(11_000) } },
    { payload: "x".repeat(20_000) },
  ];
  const { messagePublishResults } = await (await post(t, `topics/${domain}/public/default/t`, { messages })).json();
  expect(messagePublishResults.map(({ errorCode }) => errorCode)).toEqual([2, 2, 2, 0]);
  expect(messagePublishResults[0].errorMsg).toContain("maxMessageSize (20000)");
  expect((await consumer.receive()).data).toHaveLength(20_000);
});

it("keeps a topic whose readers connect only between the checks for inactivity", async () => {
  const t = await start({
    brokerDeleteInactiveTopicsEnabled: true,
    brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 3600,
  });
  await sendOnce(t, "a");
  for (let i = 0; i < 3; i++) {
    await t.time.advance(40 * MINUTE);
    expect(await stored(t)).toEqual(["a"]);
  }
});

it("forgets only disconnected producers at the limit of deduplication", async () => {
  const t = await start({ brokerDeduplicationEnabled: true, brokerDeduplicationMaxNumberOfProducers: 2 });
  const connected = await t.client.createProducer({ topic: "orders" });
  await connected.send({ data: "service", sequenceId: 1 });
  for (const name of ["a", "b", "a"]) await sendOnce(t, { data: name, sequenceId: 1 }, name);
  await connected.send({ data: "repeated", sequenceId: 1 });
  expect(await stored(t)).toEqual(["service", "a", "b", "a"]);
});

it("keeps the messages of a producer whose name a REST request has used before a crash", async () => {
  const t = await start({ brokerDeduplicationEnabled: true });
  await t.admin.subscriptions.create("orders", "s");
  const messages = [{ payload: "rest", sequenceId: 100 }];
  await post(t, "topics/persistent/public/default/orders", { producerName: "job", messages });
  await t.cluster.faults.broker(0).kill();
  await t.cluster.faults.broker(0).restart();
  await sendOnce(t, { data: "client", sequenceId: 1 }, "job");
  expect(await stored(t)).toEqual(["rest", "client"]);
});

it("keeps a subscription that became due to expire during an outage of the metadata store", async () => {
  const t = await start({ subscriptionExpirationTimeMinutes: 60 });
  await t.admin.subscriptions.create("orders", "s");
  await sendOnce(t, "order");
  {
    using _ = t.cluster.faults.metadata.unavailable();
    await t.time.advance(90 * MINUTE);
  }
  await t.time.advance(10 * MINUTE);
  expect((await t.admin.topics.stats("orders")).subscriptions.s.msgBacklog).toBe(1);
});
