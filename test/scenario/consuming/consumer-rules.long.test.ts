import { AsyncLocalStorage } from "node:async_hooks";
import { MessageId, PulsarError } from "@pulsewire/client";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

const own = { topic: "t", subscription: "s" };

async function sendSingly(t, count) {
  const producer = await t.client.createProducer({ topic: "t", batchingEnabled: false });
  await Promise.all(Array.from({ length: count }, (_, n) => producer.send(`${n}`)));
}

/** Each subscribes, and calls an asynchronous handler for every message. */
const WAYS = {
  run: async (client, options, handle) => void (await client.subscribe(options)).run(handle),
  runBatches: async (client, options, handle) =>
    void (await client.subscribe(options)).runBatches(([message]) => handle(message), { maxMessages: 1 }),
  listener: (client, options, handle) =>
    client.subscribe({ ...options, messageListener: (m, consumer) => handle(m).then(() => consumer.acknowledge(m)) }),
  acknowledging: async (client, options, handle) =>
    messages$(await client.subscribe(options))
      .pipe(acknowledging(handle))
      .subscribe(),
};

describe.each(Object.entries(WAYS))("%s", (_, consume) => {
  it("starts each call in the original async context, with a message that can be spread", async () => {
    await using t = await startTestCluster({ clock: "virtual" });
    const tenant = new AsyncLocalStorage();
    const seen = [];
    await tenant.run("outer", () =>
      consume(t.client, own, async (message) => {
        seen.push(`${tenant.getStore()} ${new TextDecoder().decode({ ...message }.data)}`);
        tenant.enterWith("inner");
      }),
    );
    await sendSingly(t, 3);
    await t.settle();
    tenant.disable();
    expect(seen).toEqual(["outer 0", "outer 1", "outer 2"]);
  });

  it.each(["Shared", "Exclusive"])(
    "retries a message of a non-durable %s subscription after an unload",
    async (type) => {
      await using t = await startTestCluster({ clock: "virtual" });
      const calls = [];
      await consume(t.client, { ...own, type, subscriptionMode: "NonDurable" }, async (message) => {
        if (calls.push(message.text()) === 1) throw new Error("not now");
      });
      await sendSingly(t, 2);
      await t.settle();
      await t.admin.topics.unload("t");
      await t.time.advance(61_000);
      expect(calls).toEqual(["0", "1", "0"]);
    },
  );
});

it("leaves no backlog behind a reader with a listener", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  await t.client.createReader({ topic: "t", startMessageId: MessageId.earliest, readerListener: () => undefined });
  await sendSingly(t, 3);
  await t.time.advance(1000);
  expect(Object.values((await t.admin.topics.stats("t")).subscriptions)).toMatchObject([{ msgBacklog: 0 }]);
});

it("rejects every call of a failed consumer with the reason, and still closes it", async () => {
  await using t = await startTestCluster({ clock: "virtual", settings: { allowAutoTopicCreation: false } });
  await t.admin.topics.create("t");
  const consumer = await t.client.subscribe(own);
  await sendSingly(t, 1);
  const message = await consumer.receive();
  await t.admin.topics.delete("t", { force: true });
  await t.time.advance(1000);
  const calls = {
    run: String,
    runBatches: String,
    receive: 1,
    batchReceive: {},
    acknowledge: message,
    seek: 0,
    hasMessageAvailable: undefined,
    unsubscribe: {},
  };
  for (const [call, argument] of Object.entries(calls)) {
    await expect(consumer[call](argument), call).rejects.toMatchObject({ code: "TopicNotFound" });
  }
  await consumer.close();
  await expect(consumer.run(String)).rejects.toMatchObject({ code: "AlreadyClosed" });
});

it.each([
  { backlog: 30, timeoutMs: 0, result: 30 },
  { backlog: 60, timeoutMs: 0, result: 50 },
  { backlog: 9, timeoutMs: 0, result: "waits" },
  { backlog: 30, timeoutMs: 60_000, result: "waits" },
])(
  "batchReceive above the receiver queue, with $backlog messages and timeoutMs $timeoutMs: $result",
  async ({ backlog, timeoutMs, result }) => {
    await using t = await startTestCluster({ clock: "virtual" });
    const consumer = await t.client.subscribe({ ...own, receiverQueueSize: 10 });
    await sendSingly(t, backlog);
    const received = consumer.batchReceive({ maxNumMessages: 50, timeoutMs }).then(({ length }) => length);
    await t.time.advance(2000);
    expect(await Promise.race([received, "waits"])).toBe(result);
  },
);

it("starts another subscription's retry letter at attempt 1, and does not exchange letters forever", async () => {
  await using t = await startTestCluster({ clock: "virtual" });
  const origins = new Set();
  const attempts = { a: [], b: [] };
  for (const [name, seen] of Object.entries(attempts)) {
    const deadLetterPolicy = { maxRedeliverCount: 1, retryLetterTopic: "retries" };
    const consumer = await t.client.subscribe({
      topic: name,
      subscription: name,
      type: "Shared",
      retryEnable: true,
      negativeAckRedeliveryDelayMs: 100,
      deadLetterPolicy,
    });
    void consumer.run(({ properties, topic }, { attempt }) => {
      origins.add(properties.REAL_TOPIC ?? topic);
      seen.push(attempt);
      throw new Error("never");
    });
  }
  await t.client.send("a", "x");
  await t.time.advance(20_000);
  expect(attempts).toEqual({ a: [1, 2, 2], b: [1, 2] });
  expect([...origins]).toEqual(["persistent://public/default/a"]);
});

it.each([
  ["its id", {}, (consumer, message) => consumer.negativeAcknowledge(message.messageId)],
  ["its ack timeout", { ackTimeoutMs: 60_000 }, () => undefined],
])("retries a non-durable message that fails by %s after an unload", async (_, options, fail) => {
  await using t = await startTestCluster({ clock: "virtual" });
  const consumer = await t.client.subscribe({ ...own, subscriptionMode: "NonDurable", ...options });
  await sendSingly(t, 1);
  const message = await consumer.receive();
  await t.admin.topics.unload("t");
  await t.time.advance(1000);
  fail(consumer, message);
  await t.time.advance(61_000);
  expect(consumer.queuedMessages).toBe(1);
  expect((await consumer.receive()).text()).toBe("0");
});

it("rejects an invalid argument, and a call after the close, with a PulsarError", async () => {
  await using t = await startTestCluster({ network: "memory" });
  const client = t.createClient();
  const consumer = await client.subscribe({ topic: "t", subscription: "s" });
  const methods = [
    [client, "createProducer send subscribe createReader createTableView getPartitionsForTopic newTransaction"],
    [await client.createProducer({ topic: "t" }), "send"],
    [consumer, "receive batchReceive run runBatches acknowledge acknowledgeCumulative reconsumeLater seek"],
    [await client.createReader({ topic: "t", startMessageId: MessageId.earliest }), "readNext seek"],
  ] as const;
  const expectErrors = async (argument: unknown): Promise<void> => {
    for (const [object, names] of methods) {
      for (const name of names.split(" "))
        await expect(object[name](argument), name).rejects.toBeInstanceOf(PulsarError);
    }
  };
  await expectErrors({ misspelt: true });
  await client.close();
  await expectErrors(undefined);
});
