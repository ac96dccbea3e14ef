import { autoConsumeSchema, MessageId, PulsarClient, stringSchema } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { FaultProxy } from "../../support/fault-proxy.ts";

const topic = "t";
const { earliest, latest } = MessageId;
const NEVER = { startingBackoffIntervalMs: 3_600_000, maxBackoffIntervalMs: 3_600_000 };

async function send(client, texts, name = topic) {
  for (const text of texts) await client.send(name, text, { key: text });
}

/** Returns the reasons of a new reader's gaps and its messages, in the order in which it gets them. */
async function read(client, options) {
  const seen = [];
  await using reader = await client.createReader({ topic, onGap: ({ reason }) => seen.push(reason), ...options });
  while (await reader.hasMessageAvailable()) seen.push((await reader.readNext()).text());
  return seen;
}

it.each(["", "x", "xy", "xyz"])("reads all of %j on another cluster with the same ids", async (texts) => {
  await using east = await startTestCluster();
  await using west = await startTestCluster();
  await send(east.client, "ab");
  await send(west.client, texts);
  const reader = await east.client.createReader({ topic, startMessageId: earliest });
  await reader.readNext();
  const { messageId } = await reader.readNext();
  const startPosition = reader.position;
  for (const start of [{ startPosition }, { startPosition, receiverQueueSize: 0 }, { startMessageId: messageId }]) {
    expect(await read(west.client, start)).toEqual(["replaced", ...texts]);
  }
});

it("learns the entry at `latest`, so that another cluster's older messages are not skipped", async () => {
  await using west = await startTestCluster();
  await send(west.client, "xyz");
  await using east = await startTestCluster();
  await send(east.client, "ab");
  const reader = await east.client.createReader({ topic, startMessageId: latest });
  const first = reader.position;
  await expect.poll(() => reader.position).not.toBe(first);
  expect(await read(west.client, { startPosition: reader.position })).toEqual(["replaced", ..."xyz"]);
});

it("lets the first typed consumer of an empty topic subscribe while a reader checks its position", async () => {
  await using east = await startTestCluster();
  await send(east.client, "a");
  const reader = await east.client.createReader({ topic, startMessageId: earliest });
  await reader.readNext();
  await using west = await startTestCluster();
  await west.admin.topics.create(topic);
  const endOfCheck = west.cluster.faults.commands.hold("CLOSE_CONSUMER", { count: 1 });
  const reading = read(west.client, { startPosition: reader.position, schema: autoConsumeSchema() });
  await endOfCheck.arrived();
  await using service = new PulsarClient({ serviceUrl: west.cluster.serviceUrl });
  await service.subscribe({ topic, subscription: "s", schema: stringSchema() });
  endOfCheck.release();
  expect(await reading).toEqual(["replaced"]);
  expect((await west.admin.schemas.get(topic)).type).toBe("STRING");
});

it("applies no acknowledgement or seek to a server that has restarted without its data", async () => {
  const first = await startCluster();
  const { serviceUrl } = first;
  await using client = new PulsarClient({ serviceUrl, ...NEVER });
  const consumer = await client.subscribe({ topic, subscription: "s" });
  await send(client, "a");
  const old = await consumer.receive();
  await first.close();
  await expect.poll(() => consumer.isConnected).toBe(false);
  await consumer.acknowledge(old);
  await using second = await startCluster({ port: Number(new URL(serviceUrl).port) });
  await using other = new PulsarClient({ serviceUrl: second.serviceUrl });
  expect(await other.send(topic, "x")).toEqual(old.messageId);
  await send(other, "y");
  expect((await consumer.receive()).text()).toBe("x");
  await expect(consumer.seek(old.messageId)).rejects.toThrow("another cluster");
});

it("reports no gap when an empty partition is unloaded", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  await t.admin.topics.createPartitioned(topic, 3);
  const seen = [];
  const onGap = (gap) => seen.push(gap);
  await t.client.createReader({ topic, startMessageId: latest, onGap, readerListener: (m) => seen.push(m.text()) });
  for (const text of ["", "a"]) {
    await t.admin.topics.unload(topic);
    await send(t.client, text);
    await t.time.advance(2000);
  }
  expect(seen).toEqual(["a"]);
});

it("rejects one partition's id for all of them, and accepts it for that partition", async () => {
  await using t = await startTestCluster();
  await t.admin.topics.createPartitioned(topic, 2);
  const partition = `${topic}-partition-1`;
  const startMessageId = await t.client.send(partition, "a");
  await send(t.client, "b", partition);
  await expect(read(t.client, { startMessageId })).rejects.toThrow("startPosition");
  expect(await read(t.client, { topic: partition, startMessageId })).toEqual(["b"]);
});

it("says so if a limit keeps it from checking a position", async () => {
  await using t = await startTestCluster({ settings: { maxConsumersPerTopic: 1 } });
  await send(t.client, "ab");
  const reader = await t.client.createReader({ topic, startMessageId: earliest });
  await reader.readNext();
  await reader.close();
  expect(await read(t.client, { startPosition: reader.position })).toEqual(["b"]);
  expect(await read(t.client, { startPosition: reader.position, receiverQueueSize: 0 })).toEqual(["removed", "b"]);
});

it("continues through the segments of a scalable topic", async () => {
  await using t = await startTestCluster();
  const scalable = "topic://public/default/s";
  await t.admin.namespaces.setPolicy("public/default", "retention", {
    retentionTimeInMinutes: -1,
    retentionSizeInMB: -1,
  });
  await t.admin.request("PUT", "/admin/v2/scalable/public/default/s?numInitialSegments=1");
  await send(t.client, "ab", scalable);
  await t.admin.request("POST", "/admin/v2/scalable/public/default/s/split/0");
  await send(t.client, "cdef", scalable);
  const seen = [];
  let startPosition: string | undefined;
  while (seen.length < 6) {
    const onGap = (gap) => seen.push(gap);
    await using reader = await t.client.createReader({
      topic: scalable,
      startPosition,
      startMessageId: earliest,
      onGap,
    });
    seen.push((await reader.readNext()).text());
    startPosition = reader.position;
  }
  expect(seen.sort()).toEqual([..."abcdef"]);
  expect(await read(t.client, { topic: scalable, startPosition })).toEqual([]);
});

it.each(["before", "after"])(
  "leaves a segment that has lost all its messages, if it opens %s the loss",
  async (when) => {
    const settings = { managedLedgerMaxEntriesPerLedger: 2, managedLedgerMinLedgerRolloverTimeMinutes: 0 };
    await using t = await startTestCluster({ settings });
    const scalable = "topic://public/default/s";
    await t.admin.request("PUT", "/admin/v2/scalable/public/default/s?numInitialSegments=1");
    const open = () =>
      t.client.createReader({
        topic: scalable,
        startMessageId: earliest,
        receiverQueueSize: 1,
        onGap: () => undefined,
      });
    const early = when === "before" ? await open() : undefined;
    await send(t.client, "abcdefgh", scalable);
    await t.admin.request("POST", "/admin/v2/scalable/public/default/s/split/0");
    await send(t.client, "z", scalable);
    const reader = early ?? (await open());
    const expected = early ? ["a", "z"] : ["z"];
    for (const text of expected) expect((await reader.readNext()).text()).toBe(text);
  },
);

it("keeps the messages that wait for their key on a non-durable subscription", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  const consumer = await t.client.subscribe({
    topic,
    subscription: "s",
    subscriptionMode: "NonDurable",
    type: "Key_Shared",
  });
  const seen = new Set();
  let release = () => undefined;
  const released = new Promise((resolve) => {
    release = resolve;
  });
  void consumer.run((message) => seen.add(message.text()) && message.text() === "a1" && released, { concurrency: 2 });
  for (const text of ["a1", "a2", "b1"]) await t.client.send(topic, text, { key: text[0] });
  await expect.poll(() => seen.size).toBe(2);
  await t.admin.topics.unload(topic);
  await t.time.advance(1000, { timeoutMs: 0 });
  release();
  await expect.poll(() => [...seen]).toEqual(["a1", "b1", "a2"]);
});

it("gives a table view new partitions at a refresh, and the messages of a non-persistent topic", async () => {
  await using t = await startTestCluster();
  await t.admin.topics.createPartitioned(topic, 1);
  const view = await t.client.createTableView({ topic });
  await t.admin.topics.updatePartitions(topic, 4);
  await send(t.client, "abcdefgh");
  await view.refresh();
  expect(view.size).toBe(8);
  const live = await t.client.createTableView({ topic: "non-persistent://public/default/n" });
  await send(t.client, "a", live.topic);
  await expect.poll(() => live.size).toBe(1);
});

it("reports messages that expire while its slow reader is connected", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  await send(t.client, "abc");
  const seen = [];
  const onGap = ({ reason }) => seen.push(reason);
  const reader = await t.client.createReader({ topic, startMessageId: earliest, receiverQueueSize: 0, onGap });
  seen.push((await reader.readNext()).text());
  await t.time.advance(10_000);
  await send(t.client, "d");
  const [subscription] = Object.keys((await t.admin.topics.stats(topic)).subscriptions);
  await t.admin.subscriptions.expireMessages(topic, subscription, 5);
  seen.push((await reader.readNext()).text());
  expect(seen).toEqual(["a", "removed", "d"]);
});

it("continues at its position although the broker still has the subscription of a silent connection", async () => {
  await using t = await startTestCluster();
  const link = await FaultProxy.open(t.serviceUrl);
  onTestFinished(() => link.close());
  await using client = new PulsarClient({ serviceUrl: link.url, keepAliveIntervalMs: 300 });
  await send(t.client, "abc");
  link.arm({ from: "client", command: "ACK", occurrence: 1, moment: "before", fault: "half-open" });
  const seen = [];
  await client.createReader({
    topic,
    startMessageId: earliest,
    readerListener: (message) => seen.push(message.text()),
  });
  await expect.poll(() => link.struck).toBe(true);
  await send(t.client, "d");
  await expect.poll(() => seen.at(-1)).toBe("d");
  expect(seen).toEqual([..."abcd"]);
});

it("tells a reader of the JSON WebSocket API about a gap", async () => {
  await using t = await startTestCluster();
  await send(t.client, "a");
  const socket = new WebSocket(`${t.adminUrl}/ws/v2/reader/persistent/public/default/${topic}?messageId=earliest`);
  onTestFinished(() => socket.terminate());
  const seen = [];
  socket.on("message", (text) => seen.push(JSON.parse(text).gap));
  await expect.poll(() => seen.length).toBe(1);
  await t.admin.topics.delete(topic, { force: true });
  await send(t.client, "bc");
  await expect.poll(() => seen).toEqual([undefined, "removed", undefined]);
});

it.each(["skip", "truncate"])(
  "reports a gap at the end of the topic after a %s, behind its queued messages",
  async (how) => {
    await using t = await startTestCluster();
    await send(t.client, "abcd");
    const seen = [];
    const onGap = ({ reason }) => seen.push(reason);
    const reader = await t.client.createReader({ topic, startMessageId: earliest, receiverQueueSize: 2, onGap });
    await expect.poll(() => reader.queuedMessages).toBe(2);
    const [subscription] = Object.keys((await t.admin.topics.stats(topic)).subscriptions);
    await (how === "skip" ? t.admin.subscriptions.skipAll(topic, subscription) : t.admin.topics.truncate(topic));
    while (await reader.hasMessageAvailable()) seen.push((await reader.readNext()).text());
    await send(t.client, "e");
    seen.push((await reader.readNext()).text());
    expect(seen).toEqual(["a", "b", "removed", "e"]);
  },
);

it("checks a stored id as far as that is possible without a fingerprint", async () => {
  await using t = await startTestCluster();
  const startMessageId = await t.client.send(topic, "a");
  await send(t.client, "b");
  const beyond = MessageId.of({ ledgerId: startMessageId.ledgerId, entryId: 9 });
  expect(await read(t.client, { startMessageId: beyond })).toEqual(["replaced", "a", "b"]);
  await t.admin.topics.delete(topic, { force: true });
  await send(t.client, "x");
  for (const startMessageIdInclusive of [false, true]) {
    expect(await read(t.client, { startMessageId, startMessageIdInclusive })).toEqual(["removed", "x"]);
  }
});

it("opens and crosses ledgers under a rate limit, without reading anything twice", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  await t.admin.subscriptions.create(topic, "keep", "earliest");
  for (const text of "ab") {
    await Promise.all(Array.from({ length: 100 }, () => t.client.send(topic, text)));
    await t.admin.topics.unload(topic);
    await t.time.advance(10_000);
  }
  const rate = { dispatchThrottlingRateInMsg: 2, dispatchThrottlingRateInByte: -1, ratePeriodInSecond: 1 };
  await t.admin.namespaces.setPolicy("public/default", "dispatchRate", rate);
  await t.time.advance(1000);
  const first = await t.client.createReader({
    topic,
    startPosition: null,
    startMessageId: earliest,
    receiverQueueSize: 10,
  });
  await first.readNext();
  await first.close();
  const seen = [];
  const note = (event) => seen.push(event);
  const opening = t.client.createReader({ topic, startPosition: first.position, onGap: note, readerListener: note });
  await t.time.advance(2000);
  await opening;
  await t.time.advance(120_000);
  expect([seen.length, (await t.admin.topics.stats(topic)).msgOutCounter]).toEqual([199, 300]);
});

it("notices another cluster whose first message arrives during the check", async () => {
  await using east = await startTestCluster();
  await using west = await startTestCluster();
  await send(east.client, "a");
  const reader = await east.client.createReader({ topic, startMessageId: earliest });
  await reader.readNext();
  const hold = () => west.cluster.faults.commands.hold("GET_LAST_MESSAGE_ID_RESPONSE");
  let held = hold();
  const reading = read(west.client, { startPosition: reader.position });
  // The third answer describes the head of the topic, which is still empty.
  for (let answer = 1; answer < 3; answer++) {
    await held.arrived();
    held.release();
    held = hold();
  }
  await held.arrived();
  await send(west.client, "x");
  held.release();
  expect(await reading).toEqual(["replaced", "x"]);
});

it("notices another cluster whose ledger ends before a position from `latest`", async () => {
  await using east = await startTestCluster();
  await using west = await startTestCluster();
  await send(east.client, "abc");
  const { position } = await east.client.createReader({ topic, startMessageId: latest });
  await send(west.client, "x");
  await west.admin.subscriptions.create(topic, "keep", "earliest");
  await west.admin.topics.unload(topic);
  await send(west.client, "y");
  expect(await read(west.client, { startPosition: position })).toEqual(["replaced", "x", "y"]);
});

it("keeps a gap in its position until it has reported it", async () => {
  await using t = await startTestCluster();
  await send(t.client, "a");
  await t.admin.subscriptions.create(topic, "keep", "earliest");
  await t.admin.topics.unload(topic);
  const reader = await t.client.createReader({ topic, startMessageId: earliest, receiverQueueSize: 0 });
  await t.admin.topics.truncate(topic);
  await send(t.client, "b");
  await reader.hasMessageAvailable();
  expect(await read(t.client, { startPosition: reader.position })).toEqual(["removed", "b"]);
});

it("tells clusters apart by the last chunk of a position whose first chunk is gone", async () => {
  const settings = { managedLedgerMaxEntriesPerLedger: 2, managedLedgerMinLedgerRolloverTimeMinutes: 0 };
  await using east = await startTestCluster({ settings });
  await using west = await startTestCluster({ settings });
  for (const t of [east, west]) await t.admin.subscriptions.create(topic, "s");
  const chunks = { chunkingEnabled: true, batchingEnabled: false, chunkMaxMessageSize: 1000 };
  const producer = await east.client.createProducer({ topic, ...chunks });
  for (const text of ["a", "b".repeat(1500), "c"]) await producer.send(text);
  await send(west.client, "wxyz");
  const reader = await east.client.createReader({ topic, startMessageId: earliest });
  await reader.readNext();
  await reader.readNext();
  const startPosition = reader.position;
  await reader.close();
  for (const t of [east, west]) {
    await t.admin.subscriptions.skip(topic, "s", 3);
    await expect.poll(async () => (await t.admin.topics.internalStats(topic)).numberOfEntries).toBe(2);
  }
  expect(await read(west.client, { startPosition })).toEqual(["replaced", "y", "z"]);
  expect(await read(east.client, { startPosition })).toEqual(["removed", "c"]);
});

it.each([
  [0, true],
  [-1, false],
])("tells a throttled reader whether a rollover has overtaken it, with a retention of %i", async (kept, isLost) => {
  const settings = {
    managedLedgerMaxEntriesPerLedger: 50,
    managedLedgerMinLedgerRolloverTimeMinutes: 0,
    defaultRetentionTimeInMinutes: kept,
    defaultRetentionSizeInMB: kept,
  };
  await using t = await startTestCluster({ clock: "virtual", settings });
  const rate = { dispatchThrottlingRateInMsg: 4, dispatchThrottlingRateInByte: -1, ratePeriodInSecond: 1 };
  await t.admin.namespaces.setPolicy("public/default", "dispatchRate", rate);
  const seen = [];
  const gaps = [];
  const readerListener = (message) => seen.push(message.text());
  await t.client.createReader({ topic, startMessageId: earliest, onGap: (gap) => gaps.push(gap), readerListener });
  for (let n = 0; n < 105; n++) await t.client.send(topic, String(n));
  await t.time.advance(40_000);
  expect([seen.at(-1), seen.length < 105, gaps.length > 0]).toEqual(["104", isLost, isLost]);
});

it("reports no gap for the stored position of empty partitions that have been unloaded", async () => {
  await using t = await startTestCluster();
  await t.admin.topics.createPartitioned(topic, 3);
  const reader = await t.client.createReader({ topic, startMessageId: earliest });
  await reader.close();
  await t.admin.topics.unload(topic);
  expect(await read(t.client, { startPosition: reader.position })).toEqual([]);
});

it.each([
  ["a", "", [true]],
  ["a", "z", [false]],
  ["ab", "", []],
  ["ab", "z", [false]],
  ["", "z", [true]],
])("knows whether a trim has hurt a reader that has read %j, with %j sent later", async (taken, later, certain) => {
  await using t = await startTestCluster();
  await send(t.client, "ab");
  const reader = await t.client.createReader({ topic, startMessageId: earliest });
  for (const _ of taken) await reader.readNext();
  await reader.close();
  await t.admin.topics.unload(topic);
  await send(t.client, later);
  await t.admin.topics.truncate(topic);
  const gaps = [];
  await read(t.client, { startPosition: reader.position, onGap: ({ isCertain }) => gaps.push(isCertain) });
  expect(gaps).toEqual(certain);
});

it("continues at a position of either cluster after a migration", async () => {
  const settings = { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 };
  await using blue = await startTestCluster({ clusterName: "blue", settings });
  await using green = await startTestCluster({ clusterName: "green", settings });
  const positionAfter = async ({ client }, texts) => {
    await send(client, texts);
    await using reader = await client.createReader({ topic, startMessageId: earliest });
    const { messageId } = await reader.readNext();
    return { startPosition: reader.position, messageId };
  };
  const onBlue = await positionAfter(blue, "ab");
  const onGreen = await positionAfter(green, "xy");
  await blue.admin.topics.delete(topic, { force: true });
  const body = { serviceUrl: green.adminUrl, brokerServiceUrl: green.serviceUrl };
  await blue.admin.request("POST", "/admin/v2/clusters/blue/migrate?migrated=true", { body });
  await expect.poll(() => read(blue.client, { startMessageId: earliest })).toEqual(["x", "y"]);
  const cases = [
    [{ startPosition: onGreen.startPosition }, ["y"]],
    [{ startMessageId: MessageId.fromBytes(onGreen.messageId.toBytes()) }, ["y"]],
    [{ startPosition: onBlue.startPosition }, ["replaced", "x", "y"]],
  ];
  for (const [start, expected] of cases) expect(await read(blue.createClient(), start)).toEqual(expected);
});

it.each([
  [1, []],
  [2, [false, false]],
])("has few doubts when a topic with %i producers and no retention starts new ledgers", async (count, doubts) => {
  const settings = { managedLedgerMaxEntriesPerLedger: 2, managedLedgerMinLedgerRolloverTimeMinutes: 0 };
  await using t = await startTestCluster({ clock: "virtual", settings });
  const seen = [];
  const gaps = [];
  const onGap = ({ isCertain }) => gaps.push(isCertain);
  await t.client.createReader({ topic, startMessageId: earliest, onGap, readerListener: (m) => seen.push(m.text()) });
  const producers = await Promise.all(Array.from({ length: count }, () => t.client.createProducer({ topic })));
  for (const [n, text] of [..."abcde"].entries()) {
    await producers[n % count].send(text);
    await t.time.advance(2000);
  }
  expect([seen.join(""), gaps]).toEqual(["abcde", doubts]);
});

it("reports a doubt on a quiet topic that has lost messages before, although it is empty again", async () => {
  await using t = await startTestCluster();
  const trim = async () => {
    await t.admin.topics.unload(topic);
    await t.admin.topics.truncate(topic);
  };
  await send(t.client, "a");
  const first = await t.client.createReader({ topic, startMessageId: earliest });
  await first.readNext();
  await first.close();
  await trim();
  const second = await t.client.createReader({ topic, startPosition: first.position });
  await second.hasMessageAvailable();
  await second.close();
  await send(t.client, "b");
  await trim();
  await t.admin.topics.unload(topic);
  expect(await read(t.client, { startPosition: second.position })).toEqual(["removed"]);
});

it("does not take a message that arrives during the check for a missed one", async () => {
  await using t = await startTestCluster();
  await send(t.client, "a");
  const reader = await t.client.createReader({ topic, startMessageId: earliest });
  await reader.readNext();
  await reader.close();
  await t.admin.topics.unload(topic);
  await t.admin.topics.truncate(topic);
  const hold = () => t.cluster.faults.commands.hold("GET_LAST_MESSAGE_ID_RESPONSE");
  const own = hold();
  const gaps = [];
  const reading = read(t.client, { startPosition: reader.position, onGap: ({ isCertain }) => gaps.push(isCertain) });
  await own.arrived();
  own.release();
  const ofHead = hold();
  await ofHead.arrived();
  await send(t.client, "b");
  ofHead.release();
  expect([await reading, gaps]).toEqual([["b"], [false]]);
});
