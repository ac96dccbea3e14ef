import { defineTopic, MessageId, PulsarClient, stringSchema } from "@pulsewire/client";
import { afterEach, expect, it, vi } from "vitest";
import { startLogged } from "./logged-client.ts";

const callback = () => undefined;
const reading = { topic: "t", startMessageId: MessageId.earliest };
const shared = { topic: "t", subscription: "other", type: "Shared" };
afterEach(() => void vi.restoreAllMocks());

async function start() {
  const logged = await startLogged();
  const { client } = logged;
  const consumer = await client.subscribe({ topic: "t", subscription: "s" });
  const producer = await client.createProducer({ topic: "t" });
  for (const text of "abc") await producer.send(text, { key: text });
  const reader = await client.createReader(reading);
  const view = await client.createTableView({ topic: "t" });
  vi.spyOn(console, "warn").mockImplementation((text) => logged.lines.push(text));
  return { ...logged, consumer, producer, reader, view, message: await consumer.receive() };
}

it.each([
  ["subscribe", (s) => s.client.subscribe(shared, callback), "consumer.run"],
  ["createReader", (s) => s.client.createReader(reading, callback), "readerListener"],
  ["createTableView", (s) => s.client.createTableView({ topic: "t" }, callback), "forEachAndListen"],
  ["createProducer", (s) => s.client.createProducer({ topic: "t" }, callback), "await its result"],
  ["client.send", (s) => s.client.send("t", "a", { key: "a" }, callback), "await its result"],
  ["getPartitionsForTopic", (s) => s.client.getPartitionsForTopic("t", { create: true }), "metadataAuto"],
  ["newTransaction", (s) => s.client.newTransaction({}, callback), "use the transaction"],
  ["commit", async (s) => (await s.client.newTransaction()).commit(callback), "await its result"],
  ["client.close", (s) => s.client.close(callback), "await its result"],
  ["producer.flush", (s) => s.producer.flush({ timeoutMs: 1 }), "remove it"],
  ["producer.close", (s) => s.producer.close(callback), "await its result"],
  ["receive", (s) => s.consumer.receive(1000, callback), "await the result"],
  ["negativeAcknowledge", (s) => s.consumer.negativeAcknowledge(s.message, { delayMs: 5 }), "reconsumeLater"],
  ["negativeAcknowledge", (s) => s.consumer.negativeAcknowledge(s.message, 5000), "negativeAckRedeliveryDelayMs"],
  ["redeliverUnacknowledgedMessages", (s) => s.consumer.redeliverUnacknowledgedMessages([s.message]), "negativeAck"],
  ["pause", (s) => s.consumer.pause([{ topic: "t" }]), "all topics"],
  ["resume", (s) => s.consumer.resume([{ topic: "t" }]), "all topics"],
  ["consumer.close", (s) => s.consumer.close(callback), "await its result"],
  ["reader.close", (s) => s.reader.close({ drain: true }), "remove it"],
  ["view.get", (s) => s.view.get("z", "fallback"), "?? fallback"],
  ["view.listen", (s) => s.view.listen(callback, { once: true }), "stop listening"],
  ["message.text", (s) => s.message.text("base64"), "message.data"],
  ["stringSchema", () => stringSchema("latin1"), "UTF-8"],
  ["defineTopic", () => defineTopic("t", {}, { key: callback }), "one object"],
  ["new PulsarClient", (s) => new PulsarClient(s.t.clientOptions, { tls: {} }).close(), "one object"],
  ["the admin client", (s) => s.t.admin.topics.create(`n${s.lines.length}`, 4), "createPartitioned"],
])("%s warns once of an argument without effect", async (name, call, advice) => {
  await using s = await start();
  await call(s);
  await call(s);
  expect(s.lines).toEqual([expect.stringContaining(`${name} ignores an argument`)]);
  expect(s.lines[0]).toContain(advice);
});

it("stays quiet if lists, emitters and timers call its functions", async () => {
  await using s = await start();
  await Promise.all([shared, shared].map(s.client.subscribe.bind(s.client)));
  [s.message, await s.consumer.receive()].forEach(s.consumer.negativeAcknowledge.bind(s.consumer));
  expect(["a", "b"].map(s.view.get.bind(s.view))).toHaveLength(2);
  await Promise.all(["x", "y"].map((name, index) => s.t.admin.topics.create(name, index)));
  s.message.text("utf8");
  s.consumer.resume(new Event("online"));
  await s.producer.flush(0);
  await s.producer.close("SIGTERM", 15);
  await s.client.close(new Error("the process ends"), "uncaughtException");
  expect(s.lines).toEqual([]);
});

it.each([
  ["subscribe", { groupId: "g" }, "subscription"],
  ["subscribe", { fromBeginning: true }, 'initialPosition: "Earliest"'],
  ["subscribe", { deadLetter: "d" }, "deadLetterPolicy: { maxRedeliverCount }"],
  ["subscribe", { nAckRedeliverTimeoutMs: 1 }, "negativeAckRedeliveryDelayMs"],
  ["subscribe", { enableRetry: true }, "retryEnable"],
  ["createReader", { initialPosition: "Earliest" }, "startMessageId: MessageId.earliest"],
  ["createProducer", { enableBatching: false }, "batchingEnabled"],
  ["createProducer", { idempotent: true }, "producerName, and the broker's policy deduplication"],
])("%s names its own option for %o", async (call, options, own) => {
  await using s = await startLogged();
  await expect(s.client[call]({ topic: "t", ...options })).rejects.toThrow(`did you mean ${own}?`);
});

it("names topicsPattern for a pattern in place of a topic", async () => {
  await using s = await startLogged();
  await expect(s.client.subscribe({ topic: /t-.*/, subscription: "s" })).rejects.toThrow("topicsPattern");
  await s.client.subscribe({ topic: "t-.*", subscription: "s" });
  expect(s.lines).toEqual([expect.stringContaining("topicsPattern")]);
});

it("says what to write in place of a promise, a date or a definition", async () => {
  await using s = await startLogged();
  await expect(s.client.send("t", Promise.resolve("a"))).rejects.toThrow("a promise (await it first)");
  await expect(s.client.send("t", "a", { eventTime: new Date() })).rejects.toThrow("use its getTime()");
  await expect(s.t.admin.topics.stats(defineTopic("t"))).rejects.toThrow("a definition (pass its name)");
  await expect(s.client.subscribe({ topic: "t", subscription: () => "secret" })).rejects.toThrow(/not a function$/);
});
