import {
  adminPath,
  type Case,
  check,
  equal,
  nothing,
  numbers,
  sendAll,
  sleep,
  sorted,
  take,
  texts,
  until,
} from "./kit.ts";

/** Creates a namespace, so that a pattern matches only topics of the case. */
async function ownNamespace(admin: (m: string, p: string, b?: unknown) => Promise<unknown>, topic: string) {
  const namespace = `public/${topic.slice(topic.lastIndexOf("/") + 1)}`;
  const clusters = (await admin("GET", "/admin/v2/clusters")) as string[];
  await admin("PUT", `/admin/v2/namespaces/${namespace}`, { replication_clusters: clusters.slice(0, 1) });
  return namespace;
}

const local = (topics: readonly string[]): string[] => topics.map((t) => t.slice(t.lastIndexOf("/") + 1)).sort();

/** Pulsar can miss a topic that is created just as a watch starts, and these cases turn off the checks that would find it. */
const watchStarted = () => sleep(500);

export const PATTERNS: readonly Case[] = [
  {
    name: "a consumer of two topics continues when one is deleted",
    async run({ client, topic, admin }) {
      const ns = await ownNamespace(admin, topic("gone"));
      const [a, b] = [`persistent://${ns}/a`, `persistent://${ns}/b`];
      for (const t of [a, b]) await (await client.createProducer({ topic: t })).close();
      await admin("POST", `/admin/v2/namespaces/${ns}/autoTopicCreation`, { allowAutoTopicCreation: false });
      const consumer = await client.subscribe({ topics: [a, b], subscription: "s" });
      await admin("DELETE", `${adminPath(b)}?force=true`);
      await until("one topic left", 20_000, () => consumer.topics.length === 1);
      const producer = await client.createProducer({ topic: a });
      await producer.send("x");
      equal(texts(await take(consumer, 1)), ["x"], "the other topic's message");
    },
  },
  {
    name: "pattern: the broker reports new and deleted topics",
    async run({ client, topic, admin, limits }) {
      const ns = await ownNamespace(admin, topic("pat"));
      for (const name of ["a-one", "b-one"]) await admin("PUT", `/admin/v2/persistent/${ns}/${name}`);
      await admin("PUT", `/admin/v2/persistent/${ns}/a-parts/partitions`, 2);
      const consumer = await client.subscribe({
        topicsPattern: new RegExp(`persistent://${ns}/a-.*`),
        subscription: "s",
        initialPosition: "Earliest",
        patternAutoDiscoveryPeriodMs: limits.reportsTopics ? 0 : 300,
      });
      equal(local(consumer.topics), ["a-one", "a-parts-partition-0", "a-parts-partition-1"], "at first");
      await watchStarted();
      const producer = await client.createProducer({ topic: `persistent://${ns}/a-two` });
      await sendAll(producer, numbers(0, 5));
      equal(texts(await take(consumer, 5)), numbers(0, 5), "messages of a new topic");
      // Without `force`, Pulsar 2.10 fails if the consumer subscribes to the new partition before the broker does.
      await admin("POST", `/admin/v2/persistent/${ns}/a-parts/partitions?force=${limits.isPulsar2}`, 3);
      await until("the third partition", 20_000, () => local(consumer.topics).includes("a-parts-partition-2"));
      const grown = await client.createProducer({ topic: `persistent://${ns}/a-parts`, messageRouter: () => 2 });
      await grown.send("third");
      equal(texts(await take(consumer, 1)), ["third"], "messages of a new partition");
      await admin("DELETE", `/admin/v2/persistent/${ns}/a-one?force=true`);
      await until("a topic to be removed", 20_000, () => !local(consumer.topics).includes("a-one"));
      await producer.send("still");
      equal(texts(await take(consumer, 1)), ["still"], "messages of the other topics");
      const all = (await admin("GET", `/admin/v2/persistent/${ns}`)) as string[];
      check(!all.some((t) => t.endsWith("a-one")), "the deleted topic was created again");
    },
  },
  {
    name: "pattern: a long one with a fixed end finds existing and new partitions",
    async run({ client, topic, admin, limits }) {
      const ns = await ownNamespace(admin, topic("pat-with-a-long-namespace"));
      for (const name of ["old-eu", "old-eux"]) await admin("PUT", `/admin/v2/persistent/${ns}/${name}/partitions`, 1);
      const consumer = await client.subscribe({
        topicsPattern: `persistent://${ns}/.*-eu`,
        subscription: "s",
        patternAutoDiscoveryPeriodMs: limits.reportsTopics ? 0 : 300,
      });
      equal(local(consumer.topics), ["old-eu-partition-0"], "at first");
      await watchStarted();
      // The first new topic can be found by the start of the watch, but the second one only by a notification.
      for (const name of ["a-eu", "b-eu"]) {
        await admin("PUT", `/admin/v2/persistent/${ns}/${name}/partitions`, 1);
        await until(name, 20_000, () => local(consumer.topics).includes(`${name}-partition-0`));
      }
    },
  },
  {
    name: "pattern: names with a colon, as text and as expression with flags",
    async run({ client, topic, admin }) {
      const ns = await ownNamespace(admin, topic("patcolon"));
      const producer = await client.createProducer({ topic: `persistent://${ns}/t1:t1` });
      const patterns = [`${ns}/t1:t1`, `persistent://${ns}/t1:.*`, new RegExp(`${ns}/T\\d:t(1|2)`, "i")];
      for (const [i, topicsPattern] of patterns.entries()) {
        const consumer = await client.subscribe({ topicsPattern, subscription: `s${i}` });
        equal(local(consumer.topics), ["t1:t1"], String(topicsPattern));
        await producer.send("x");
        equal(texts(await take(consumer, 1)), ["x"], "message");
        await consumer.close();
      }
    },
  },
  {
    name: "pattern: no topic at first, and new topics found by polling",
    async run({ client, topic, admin }) {
      const ns = await ownNamespace(admin, topic("patpoll"));
      const consumer = await client.subscribe({
        topicsPattern: `${ns}/.*`,
        subscriptionTopicsMode: "AllTopics",
        subscription: "s",
        type: "Shared",
        initialPosition: "Earliest",
        patternAutoDiscoveryPeriodMs: 300,
      });
      equal(consumer.topics, [], "at first");
      const producer = await client.createProducer({ topic: `persistent://${ns}/one` });
      const fleeting = await client.createProducer({ topic: `non-persistent://${ns}/two` });
      await producer.send("a");
      equal(texts(await take(consumer, 1)), ["a"], "persistent");
      await until("the other", 20_000, () => consumer.topics.length === 2);
      await fleeting.send("b");
      equal(texts(await take(consumer, 1)), ["b"], "non-persistent");
    },
  },
  {
    name: "topics of different namespaces are acknowledged separately",
    async run({ client, topic, admin }) {
      const ns = await ownNamespace(admin, topic("multins"));
      const topics = [topic("multi"), `persistent://${ns}/other`];
      await admin("PUT", `${adminPath(topics[1] as string)}/partitions`, 2);
      const consumer = await client.subscribe({ topics, subscription: "s" });
      equal(consumer.topics.length, 3, "topics");
      for (const t of topics) await sendAll(await client.createProducer({ topic: t }), numbers(0, 10));
      const got = await take(consumer, 20, { ack: false });
      equal(sorted(texts(got)), sorted([...numbers(0, 10), ...numbers(0, 10)]), "all");
      for (const m of got) await consumer.acknowledge(m.messageId);
      await consumer.close();
      const again = await client.subscribe({ topics, subscription: "s" });
      await nothing(again, 400);
    },
  },
  {
    name: "new partitions of a topic and of a list of topics",
    async run({ client, topic, admin }) {
      const t = topic("grow");
      await admin("PUT", `${adminPath(t)}/partitions`, 3);
      const autoUpdatePartitionsIntervalMs = 300;
      // The broker copies the subscriptions to a new partition, so no message is missed.
      const shared = { autoUpdatePartitionsIntervalMs };
      const single = await client.subscribe({ topic: t, subscription: "single", ...shared });
      const topics = [t, topic("grow-other")];
      const list = await client.subscribe({ topics, subscription: "list", ...shared });
      await admin("POST", `${adminPath(t)}/partitions`, 4);
      const producer = await client.createProducer({ topic: t, messageRouter: () => 3 });
      await producer.send("new");
      for (const consumer of [single, list]) {
        const [message] = await take(consumer, 1);
        equal([message?.text(), message?.messageId.partition], ["new", 3], "from the new partition");
      }
    },
  },
];
