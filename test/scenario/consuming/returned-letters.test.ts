import { defineTopic, FinalError, MessageId, stringSchema } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { describe, expect, it } from "vitest";
import { startLogged } from "../client-api/logged-client.ts";

const full = (name) => `persistent://public/default/${name}`;
const RETRY = "jobs-s-RETRY";
const JOBS = {
  topic: "jobs",
  subscription: "s",
  negativeAckRedeliveryDelayMs: 1000,
  deadLetterPolicy: { maxRedeliverCount: 1 },
};

/** Starts a cluster with these topics. A number after a colon is that of the partitions. */
async function start(topics = "jobs jobs-s-DLQ", settings = {}, clientOptions = {}) {
  const logged = await startLogged(
    { settings: { activeConsumerFailoverDelayTimeMillis: 0, ...settings } },
    clientOptions,
  );
  const { t, client } = logged;
  for (const [name, count] of topics.split(" ").map((topic) => topic.split(":")))
    await (count ? t.admin.topics.createPartitioned(name, Number(count)) : t.admin.topics.create(name));
  return {
    ...logged,
    async subscribe(options = {}) {
      const consumer = await client.subscribe({ ...JOBS, ...options });
      await t.settle();
      return consumer;
    },
    /** Stores the copy of a letter, as the tools do. */
    giveBack(text, { from = full("jobs"), partition = -1, retry = RETRY } = {}) {
      const origin = { REAL_TOPIC: from, REAL_SUBSCRIPTION: "s", ORIGIN_MESSAGE_ID: `1:2:${partition}` };
      const properties = { ...origin, RECONSUMETIMES: "0", RETURNED_LETTER: "3:4" };
      return client.send(retry, text, { key: text[0], properties });
    },
    topics: async () => (await t.admin.topics.list("public/default")).map((topic) => topic.slice(full("").length)),
    stats: async (topic = RETRY) => (await t.admin.topics.stats(topic)).subscriptions.s,
    lines: () => logged.lines.filter((line) => line.includes("RETRY")),
  };
}

const fail = () => Promise.reject(new FinalError("never"));

describe("the retry topic of a consumer without retryEnable", () => {
  it("appears with the first letter of its own topic, even if the consumer closes at once", async () => {
    await using s = await start("jobs mails");
    const consumer = await s.subscribe({ topic: undefined, topics: ["jobs", "mails"] });
    await s.t.time.advance(120_000);
    expect((await s.topics()).sort()).toEqual(["jobs", "mails"]);
    await s.client.send("mails", "a");
    let closed = Promise.resolve();
    await consumer.run(() => {
      closed = consumer.close({ drain: true });
      return fail();
    });
    await closed;
    expect((await s.topics()).sort()).toEqual(["jobs", "mails", "mails-s-DLQ", "mails-s-RETRY"]);
    expect((await s.stats("mails-s-RETRY")).consumers).toEqual([]);
  });

  it.each([
    [{ topic: undefined, topicsPattern: "jobs" }],
    [{ subscriptionMode: "NonDurable" }],
    [{ deadLetterPolicy: undefined }],
    [{ subscription: "a/b", deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: "jobs-s-DLQ" } }],
    [
      {
        topic: "non-persistent://public/default/jobs",
        deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: "jobs-s-DLQ" },
      },
    ],
  ])("is not read with %j", async (options) => {
    await using s = await start();
    await s.subscribe(options);
    expect((await s.topics()).filter((topic) => topic.includes("RETRY"))).toEqual([]);
    expect(s.lines()).toEqual([]);
  });

  it("delivers waiting copies before settle ends, although the consumer starts at the latest message", async () => {
    await using s = await start("jobs letters");
    await s.t.admin.subscriptions.create(RETRY, "keeper", "earliest");
    await s.giveBack("a");
    const done = [];
    const deadLetterPolicy = { maxRedeliverCount: 1, deadLetterTopic: "letters" };
    const consumer = await s.client.subscribe({ ...JOBS, initialPosition: "Latest", deadLetterPolicy });
    void consumer.run((message) => void done.push(message.text()));
    await s.t.settle();
    expect(done).toEqual(["a"]);
  });

  it("is read if only the second of the consumer's partitions has a dead-letter topic", async () => {
    await using s = await start("jobs:2 jobs-partition-1-s-DLQ");
    const consumer = await s.subscribe({ topic: undefined, topics: ["jobs-partition-0", "jobs-partition-1"] });
    await s.giveBack("a", { partition: 1 });
    await s.t.settle();
    expect(consumer.queuedMessages).toBe(1);
    expect((await consumer.receive()).topic).toBe(full("jobs-partition-1"));
  });

  it("is hidden from topics, seek, the last id, the active consumer and the end of the topic", async () => {
    const events = [];
    await using s = await start(undefined, {}, { onConnectionChange: ({ topic }) => events.push(topic) });
    const onEvent = (topic) => events.push(topic);
    const consumer = await s.subscribe({
      type: "Failover",
      onActiveConsumerChange: onEvent,
      onReachedEndOfTopic: onEvent,
    });
    expect(events.splice(0)).toEqual([full("jobs"), full("jobs")]);
    const id = await s.client.send("jobs", "a");
    await consumer.acknowledge(await consumer.receive());
    await s.giveBack("b");
    const copy = await consumer.receive();
    await consumer.acknowledge(copy);
    expect(consumer.topics).toEqual([full("jobs")]);
    expect([await consumer.getLastMessageId(), ...(await consumer.getLastMessageIds())].map(String)).toEqual([
      `${id}`,
      `${id}`,
    ]);
    await expect(consumer.seek(copy.messageId)).rejects.toThrow("seek cannot go to a returned letter");
    await consumer.seek(MessageId.earliest);
    await s.t.settle();
    expect([(await consumer.receive()).text(), consumer.queuedMessages]).toEqual(["a", 0]);
    await s.t.admin.topics.terminate("jobs");
    await consumer.acknowledge(id);
    await s.t.time.advance(1000);
    expect(consumer.hasReachedEndOfTopic).toBe(true);
  });

  it.each(["Shared", "Key_Shared", "Failover"])("is read on %s once another worker has a letter", async (type) => {
    await using s = await start("jobs mails");
    const done = [];
    const consumer = await s.subscribe({ topic: undefined, topics: ["jobs", "mails"], type });
    void consumer.run((message) => void done.push(message.text()));
    await s.t.time.advance(100_000);
    await s.t.admin.topics.create("mails-s-DLQ");
    await s.t.time.advance(30_000);
    await s.giveBack("a", { from: full("mails"), retry: "mails-s-RETRY" });
    await s.t.settle();
    expect([done, (await s.topics()).sort()]).toEqual([["a"], ["jobs", "mails", "mails-s-DLQ", "mails-s-RETRY"]]);
  });

  it("follows the active consumer, and a new standby only finishes its running letter", async () => {
    await using s = await start("jobs:1 jobs-s-DLQ");
    const done = [];
    const slow = Promise.withResolvers();
    const work = async (consumerName) => {
      const consumer = await s.client.subscribe({ ...JOBS, type: "Failover", consumerName });
      void consumer.run(async (message) => {
        if (message.text() === "slow") await slow.promise;
        done.push(`${message.text()} by ${consumerName}`);
      });
      await s.t.time.advance(1000, { timeoutMs: 0 });
      return consumer;
    };
    const readers = async () => (await s.stats()).consumers.map(({ consumerName }) => consumerName);
    await work("b");
    await work("c");
    expect(await readers()).toEqual(["b"]);
    await s.giveBack("slow");
    await s.giveBack("queued");
    await s.t.time.advance(1000, { timeoutMs: 0 });
    const first = await work("a");
    slow.resolve();
    await s.t.time.advance(1000, { timeoutMs: 0 });
    // As after any takeover, the new consumer can get the message in progress too.
    expect([done.filter((text) => text !== "slow by a"), await readers()]).toEqual([
      ["slow by b", "queued by a"],
      ["a"],
    ]);
    await first.close();
    await s.t.time.advance(1000);
    await s.giveBack("last");
    await s.t.settle();
    expect([done.at(-1), await readers(), (await s.stats()).msgBacklog]).toEqual(["last by b", ["b"], 0]);
  });

  it("is read by the consumer that is active on its own topic", async () => {
    await using s = await start("jobs:1 jobs-s-DLQ mails:1 mails-s-DLQ");
    await s.subscribe({ type: "Failover", consumerName: "a" });
    await s.subscribe({ type: "Failover", consumerName: "b", topic: undefined, topics: ["jobs", "mails"] });
    await s.t.time.advance(1000);
    const readers = async (topic) => (await s.stats(topic)).consumers.map(({ consumerName }) => consumerName);
    expect([await readers(RETRY), await readers("mails-s-RETRY")]).toEqual([["a"], ["b"]]);
  });

  it("is logged once while it is refused, and is read without a restart once it exists", async () => {
    await using s = await start(undefined, { allowAutoTopicCreation: false });
    const consumer = await s.subscribe();
    for (const text of ["a", "b"]) {
      await s.t.time.advance(300_000);
      expect([consumer.isConnected, s.client.health().ready]).toEqual([true, true]);
      await s.t.admin.topics.createPartitioned(RETRY, 2);
      await s.t.time.advance(60_000);
      await s.giveBack(text);
      expect((await consumer.receive()).text()).toBe(text);
      await s.t.admin.topics.deletePartitioned(RETRY, { force: true });
    }
    await s.t.time.advance(60_000);
    expect(s.lines().filter((line) => line.includes("subscri"))).toEqual([
      expect.stringContaining("dead letters cannot return to s until its consumer can subscribe here"),
    ]);
    await s.client.send("jobs", "c");
    expect((await consumer.receive()).text()).toBe("c");
  });

  it("is read again without a warning after a subscribe rate has refused it once", async () => {
    await using s = await start();
    const rate = { subscribeThrottlingRatePerConsumer: 1, ratePeriodInSecond: 30 };
    await s.t.admin.namespaces.setPolicy("public/default", "subscribeRate", rate);
    const consumer = await s.subscribe();
    s.t.cluster.faults.broker(0).disconnectClients();
    await s.t.time.advance(60_000);
    await s.giveBack("a");
    expect((await consumer.receive()).text()).toBe("a");
    expect(s.lines().filter((line) => line.includes("cannot return"))).toEqual([]);
  });

  it("gains partitions", async () => {
    await using s = await start(`jobs jobs-s-DLQ ${RETRY}:1`);
    const consumer = await s.subscribe();
    await s.t.admin.topics.updatePartitions(RETRY, 3);
    await s.giveBack("a", { retry: `${RETRY}-partition-2` });
    await s.t.time.advance(60_000);
    expect((await consumer.receive()).text()).toBe("a");
  });

  it("delivers nothing while the consumer is paused", async () => {
    await using s = await start();
    const consumer = await s.subscribe({ startPaused: true });
    await s.giveBack("a");
    await s.t.settle();
    expect(consumer.queuedMessages).toBe(0);
    consumer.resume();
    expect((await consumer.receive()).text()).toBe("a");
  });

  it.each(["Shared", "Exclusive"])("serves batches and an empty receiver queue on %s", async (type) => {
    await using s = await start();
    const consumer = await s.subscribe({ type, receiverQueueSize: 0 });
    for (const text of "abcde") await s.giveBack(text);
    const texts = [(await consumer.receive()).text(), (await consumer.receive()).text()];
    const batch = await consumer.batchReceive({ maxNumMessages: 3, timeoutMs: 0 });
    expect([...texts, ...batch.map((message) => message.text())].join("")).toBe("abcde");
  });

  it.each(["jobs jobs-s-DLQ", "jobs"])("loses its subscription with unsubscribe, beside %s", async (topics) => {
    await using s = await start(`${topics} ${RETRY}`);
    for (const name of ["s", "other"]) await s.t.admin.subscriptions.create(RETRY, name, "earliest");
    await (await s.client.subscribe(JOBS)).unsubscribe();
    await s.t.time.advance(120_000);
    expect(await s.t.admin.subscriptions.list(RETRY)).toEqual(["other"]);
  });

  it("loses its subscription in every partition, and for each of the consumer's topics", async () => {
    await using s = await start(`jobs mails jobs-s-DLQ ${RETRY}:3 mails-s-RETRY:2`);
    const retries = [RETRY, "mails-s-RETRY"];
    for (const retry of retries)
      for (const name of ["s", "other"]) await s.t.admin.subscriptions.create(retry, name, "earliest");
    await (await s.subscribe({ topic: undefined, topics: ["jobs", "mails"] })).unsubscribe();
    for (const retry of retries) {
      const { subscriptions } = await s.t.admin.topics.partitionedStats(retry);
      expect(Object.keys(subscriptions)).toEqual(["other"]);
    }
    expect(s.lines()).toEqual([]);
  });

  it("is not created by unsubscribe", async () => {
    await using s = await start("jobs");
    await (await s.subscribe()).unsubscribe();
    expect(await s.topics()).toEqual(["jobs"]);
  });
});

describe.each([false, true])("a returned letter with retryEnable: %s", (retryEnable) => {
  it("shows the topic or partition that it came from, but no topic that the consumer does not read", async () => {
    await using s = await start("jobs:3 mails jobs-s-DLQ mails-s-DLQ");
    const consumer = await s.subscribe({ topic: undefined, topics: ["jobs", "mails"], retryEnable });
    const topicOf = async (copy) => {
      await s.giveBack("a", copy);
      const message = await consumer.receive();
      await consumer.acknowledge(message);
      return message.topic.slice(full("").length);
    };
    expect(await topicOf({ partition: 2 })).toBe("jobs-partition-2");
    expect(await topicOf({ from: full("jobs-partition-1") })).toBe("jobs-partition-1");
    expect(await topicOf({ partition: 7 })).toBe("jobs");
    expect(await topicOf({ from: full("mails"), retry: retryEnable ? RETRY : "mails-s-RETRY" })).toBe("mails");
    for (const from of [full("salaries"), "no name"])
      expect(await topicOf({ from })).toBe(retryEnable ? RETRY : "jobs");
  });

  it("is acknowledged by each form of its id", async () => {
    await using s = await start();
    const consumer = await s.subscribe({ type: "Shared", retryEnable });
    await s.client.send("jobs", "own");
    await consumer.receive();
    const forms = [
      ({ messageId }) => messageId,
      ({ messageId }) => MessageId.fromBytes(messageId.toBytes()),
      ({ messageId, topic }) => MessageId.of({ ...messageId, topic }),
    ];
    for (const form of forms) {
      await s.giveBack("a");
      await consumer.acknowledge(form(await consumer.receive()));
    }
    await s.t.time.advance(1000);
    expect([(await s.stats()).msgBacklog, (await s.stats("jobs")).msgBacklog]).toEqual([0, 1]);
  });

  it("neither holds its key nor waits for it, and becomes a letter of its topic again", async () => {
    await using s = await start();
    const consumer = await s.subscribe({ type: "Key_Shared", retryEnable });
    const calls = [];
    void consumer.run(
      (message) => {
        calls.push(message.text());
        if (message.text().endsWith("!")) throw new Error("on purpose");
      },
      { concurrency: 4 },
    );
    for (const step of ["a-copy!", "a1", "b1!", "b2", "b-copy"]) {
      await (step.includes("copy") ? s.giveBack(step) : s.client.send("jobs", step, { key: step[0] }));
      await s.t.settle();
    }
    expect(calls.splice(0)).toEqual(["a-copy!", "a1", "b1!", "b-copy"]);
    await s.t.time.advance(5000);
    expect(calls.sort()).toEqual(["a-copy!", "b1!", "b2"]);
    const letter = (await s.t.messages("jobs-s-DLQ")).find(({ key }) => key === "a");
    expect(letter.properties).toMatchObject({
      REAL_TOPIC: full("jobs"),
      ORIGIN_MESSAGE_ID: "1:2:-1",
      DEAD_LETTER_ATTEMPTS: "2",
    });
    expect(Object.keys(letter.properties).filter((name) => /^RE(TURNED|CONSUME)/.test(name))).toEqual([]);
  });

  it("comes again if the handler of a batch has skipped it after a failure of its key", async () => {
    await using s = await start();
    const consumer = await s.subscribe({ type: "Key_Shared", retryEnable });
    await s.client.send("jobs", "a1", { key: "a" });
    await s.giveBack("a2");
    await s.t.settle();
    const batches = [];
    void consumer.runBatches((messages, context) => {
      if (batches.push(messages.map((message) => message.text())) === 1) context.fail(messages[0], new Error("no"));
    });
    await s.t.time.advance(900);
    expect(batches).toEqual([["a1", "a2"], ["a2"]]);
  });

  it("does not stop a worker whose schema has passed the versions of the retry topic", async () => {
    await using s = await start();
    const id = { name: "id", type: "string" };
    const shop = { name: "shop", type: "string" };
    const values = [];
    for (const fields of [[id], [id, { ...shop, default: "" }], [id, shop]]) {
      const schema = avroSchema({ type: "record", name: "Job", fields });
      await s.client.createProducer({ topic: "jobs", schema });
      const consumer = await s.subscribe({ topic: defineTopic("jobs", { schema }), retryEnable });
      if (fields.length === 1) await s.client.send(defineTopic(RETRY, { schema }), { id: "1" });
      if (fields.length === 1) values.push((await consumer.receive()).value);
      expect((await s.stats()).consumers).toHaveLength(1);
      await consumer.close();
    }
    expect(values).toEqual([{ id: "1" }]);
  });
});

it("decodes a returned letter with the schema of its own topic, and keeps that schema in its next letter", async () => {
  await using s = await start("jobs mails jobs-s-DLQ mails-s-DLQ");
  const schema = avroSchema({ type: "record", name: "Mail", fields: [{ name: "to", type: "string" }] });
  const topics = [defineTopic("jobs", { schema: stringSchema() }), defineTopic("mails", { schema })];
  const consumer = await s.subscribe({ topic: undefined, topics });
  const values = [];
  void consumer.run((message) => values.push(message.value) && fail());
  // The retry topic has other numbers for its versions than the source.
  await s.t.admin.namespaces.setPolicy("public/default", "schemaCompatibilityStrategy", "ALWAYS_COMPATIBLE");
  await s.client.createProducer({ topic: "mails-s-RETRY", schema: stringSchema() });
  await s.client.send(defineTopic("mails-s-RETRY", { schema }), { to: "Ada" });
  await s.t.settle();
  expect(values).toEqual([{ to: "Ada" }]);
  const [letter] = await s.t.messages(defineTopic("mails-s-DLQ", { schema }));
  expect([letter.value, letter.properties.REAL_SCHEMA]).toEqual([{ to: "Ada" }, undefined]);
  expect((await s.t.admin.schemas.get("mails-s-DLQ")).type).toBe("AVRO");
});

it("does not read a dead-letter topic that has the name of the retry topic", async () => {
  await using s = await start("jobs");
  const consumer = await s.subscribe({ deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: RETRY } });
  let attempts = 0;
  void consumer.run(() => ++attempts && fail());
  await s.client.send("jobs", "a");
  await s.t.time.advance(30_000);
  expect([attempts, (await s.t.messages(RETRY)).length, await s.stats()]).toEqual([1, 1, undefined]);
});

it("leaves the first schema of a retry topic on Pulsar 2.10 to a worker with retryEnable", async () => {
  await using s = await startLogged({ pulsarVersion: "2.10" });
  const options = { subscription: "s", type: "Shared", schema: stringSchema() };
  await s.client.subscribe({ ...options, topic: "jobs", retryEnable: true });
  // The workers of other clients offer their schema there.
  await s.client.subscribe({ ...options, topic: RETRY });
  expect((await s.t.admin.schemas.get(RETRY)).type).toBe("STRING");
});

it.each([
  ["close", 1000, (consumer) => consumer.close().then(() => "closed"), "closed"],
  ["a drain", 1000, (consumer) => consumer.close({ drain: true }), { drained: true }],
  ["unsubscribe", 6000, (consumer) => consumer.unsubscribe(), undefined],
])("ends %s within %i ms while the broker of an unused retry topic is silent", async (_, limitMs, end, result) => {
  await using s = await startLogged({ brokers: 2 });
  const { t, client } = s;
  const isOnFirst = async (topic) =>
    (await t.admin.lookup.topic(topic)).brokerUrl === t.cluster.brokers[0].urls.serviceUrl;
  let topic: string | undefined;
  for (let i = 0; topic === undefined; i++) {
    const names = [`t${i}`, `t${i}-s-DLQ`, `t${i}-s-RETRY`];
    for (const name of names) await t.admin.topics.create(name);
    if ((await isOnFirst(names[0])) && !(await isOnFirst(names[2]))) topic = names[0];
  }
  const consumer = await client.subscribe({ ...JOBS, topic });
  await t.settle();
  expect((await t.admin.topics.stats(`${topic}-s-RETRY`)).subscriptions.s.consumers).toHaveLength(1);
  await t.cluster.faults.broker(1).pause();
  const results = [];
  void end(consumer).then((own) => results.push(own));
  await t.time.advance(limitMs);
  expect(results).toEqual([result]);
});
