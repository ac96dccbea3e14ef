import { bytesSchema, defineSubscription, defineTopic, int32Schema, stringSchema } from "@pulsewire/client";
import { expect, it } from "vitest";
import { UsageError } from "../usage-error.ts";
import { wantedTopics } from "./wanted-topics.ts";

const PREFIX = "persistent://public/default/";
const LETTERS = { type: "Shared", deadLetterPolicy: { maxRedeliverCount: 1 } };

function wanted(exports) {
  const topics = wantedTopics([{ module: "topics.ts", exports }]);
  return Object.fromEntries(topics.map((topic) => [topic.name.replace(PREFIX, ""), topic]));
}

const owned = (setup, name = "t") => defineTopic(name, { setup });
const subscription = (options) => defineSubscription({ topic: "t", subscription: "s", ...options });

it("derives the topic, its subscription and both letter topics", () => {
  const setup = { partitions: 4, policies: { messageTTL: 60, retention: undefined } };
  const orders = defineTopic("orders", { schema: stringSchema(), setup });
  const properties = { team: "a" };
  const billing = subscription({ topic: orders, retryEnable: true, subscriptionProperties: properties });
  const all = wanted({ orders, billing });
  const subscriptions = [{ name: "s", initialPosition: "Earliest", properties, isReplicated: false }];
  const common = {
    isOwned: true,
    schema: orders.schema.info,
    idlePolicies: {},
    isReturnTopic: false,
    needsKeeping: false,
    needsDeduplication: false,
  };
  const ofLetters = { ...common, content: "letters", origin: "billing in topics.ts", policies: {}, consumers: [] };
  expect(all).toEqual({
    orders: {
      content: "messages",
      ...common,
      name: `${PREFIX}orders`,
      origin: "orders in topics.ts",
      partitions: 4,
      policies: { messageTTL: 60 },
      needsDeduplication: true,
      definition: orders,
      subscriptions,
      consumers: [
        {
          module: "topics.ts",
          origin: "billing in topics.ts",
          options: expect.objectContaining({ subscription: "s" }),
        },
      ],
    },
    "orders-s-RETRY": {
      ...ofLetters,
      name: `${PREFIX}orders-s-RETRY`,
      letters: { kind: "retry", sources: [`${PREFIX}orders`] },
      subscriptions,
    },
    "orders-s-DLQ": {
      ...ofLetters,
      name: `${PREFIX}orders-s-DLQ`,
      letters: { kind: "dead-letter", sources: [`${PREFIX}orders`] },
      subscriptions: [{ name: "dead-letters", initialPosition: "Earliest", properties: {}, isReplicated: false }],
    },
  });
  expect(Object.keys(all.orders.policies)).toEqual(["messageTTL"]);
});

it("gives each topic its own letter topics, unless they have retryEnable", () => {
  const options = { ...LETTERS, topic: undefined, topics: ["a", "b"] };
  expect(Object.keys(wanted([subscription(options)]))).toEqual([
    "a",
    "a-s-RETRY",
    "a-s-DLQ",
    "b",
    "b-s-RETRY",
    "b-s-DLQ",
  ]);
  const shared = wanted([subscription({ ...options, retryEnable: true })]);
  expect(Object.keys(shared)).toEqual(["a", "a-s-RETRY", "a-s-DLQ", "b"]);
  expect(shared["a-s-DLQ"].letters.sources).toEqual([`${PREFIX}a`, `${PREFIX}b`]);
});

it("lets dead letters return through a retry topic without a schema or policies, from its earliest message", () => {
  const topic = owned({ partitions: 3, policies: { messageTTL: 60 } });
  const deadLetterPolicy = { maxRedeliverCount: 1, deadLetterTopic: "failed" };
  const all = wanted([
    subscription({ ...LETTERS, topic, initialPosition: "Latest" }),
    subscription({ topic, subscription: "plain" }),
    subscription({ topic, subscription: "a/b", deadLetterPolicy }),
  ]);
  expect(Object.keys(all)).toEqual(["t", "t-s-RETRY", "t-s-DLQ", "failed"]);
  const { isOwned, partitions, schema, letters, policies, subscriptions } = all["t-s-RETRY"];
  expect([isOwned, partitions, schema, letters, policies]).toEqual([true, undefined, undefined, undefined, {}]);
  expect(subscriptions).toEqual([{ name: "s", initialPosition: "Earliest", properties: {}, isReplicated: false }]);
});

it("follows the options of a subscription, and keeps an idle dead-letter topic without one", () => {
  const deadLetterPolicy = { maxRedeliverCount: 1, keepLetters: false };
  const all = wanted([subscription({ ...LETTERS, initialPosition: "Latest", deadLetterPolicy })]);
  expect(all.t).toMatchObject({ isOwned: false, subscriptions: [{ initialPosition: "Latest" }] });
  expect(all["t-s-DLQ"].subscriptions).toEqual([]);
  expect(all["t-s-DLQ"].idlePolicies.inactiveTopicPolicies.deleteWhileInactive).toBe(false);
});

it("keeps only owned idle topics that do not declare what happens to them", () => {
  const own = { ...wanted([owned({})]).t.idlePolicies.inactiveTopicPolicies, deleteWhileInactive: true };
  const all = wanted([defineTopic("foreign"), owned({ policies: { inactiveTopicPolicies: own } })]);
  expect([all.foreign.idlePolicies, all.t.idlePolicies]).toEqual([{}, {}]);
});

it("takes the schema from the owner, and that of letters from their source", () => {
  const reader = defineTopic("t", { schema: int32Schema() });
  const owner = defineTopic("t", { schema: stringSchema(), setup: {} });
  const dead = defineTopic("dead", { schema: int32Schema(), setup: { partitions: 2 } });
  const billing = subscription({ ...LETTERS, deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: dead } });
  const all = wanted({ reader, owner, billing });
  expect(all.t).toMatchObject({ origin: "owner in topics.ts", definition: owner, schema: { type: "STRING" } });
  expect(all.dead).toMatchObject({ isOwned: true, partitions: 2, schema: { type: "STRING" } });
  expect(wanted({ reader }).t).toMatchObject({ isOwned: false, schema: undefined });
  expect(wanted([defineTopic("t", { schema: bytesSchema(), setup: {} })]).t.schema).toBeUndefined();
});

it("ends for topics that store each other's letters", () => {
  const to = (topic, deadLetterTopic) =>
    subscription({ topic, type: "Shared", deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic } });
  const all = wanted([to("a", "b"), to("b", "a")]);
  expect(Object.values(all).map(({ isOwned }) => isOwned)).toEqual([true, true, true, true]);
});

it("joins definitions that declare different things, and skips topics that need nothing", () => {
  const all = wanted([
    { nested: owned({ partitions: 2 }) },
    owned({ policies: { messageTTL: 1 } }, `${PREFIX}t`),
    defineTopic("non-persistent://public/default/live"),
  ]);
  expect(Object.values(all)).toMatchObject([{ partitions: 2, policies: { messageTTL: 1 } }]);
});

it.each([
  [owned({ partition: 2 }), 'setup has no option "partition"; did you mean partitions?'],
  [owned(null), "setup accepts an object with partitions, policies, not null"],
  [owned({ partitions: "4" }), 'setup.partitions must be a whole number of at least 1, not "4"'],
  [owned({ partitions: 10_001 }), "setup.partitions must be at most 10000, not 10001"],
  [owned({ partitions: 0 }), "setup.partitions must be a whole number of at least 1, not 0"],
  [owned({ policies: null }), "setup.policies accepts an object"],
  [owned({ policies: { maxProducers: 1 } }), 'setup.policies has no option "maxProducers"'],
  [owned({ policies: { messageTTL: -1 } }), "setup.policies.messageTTL must be a whole number"],
  [owned({ policies: { messageTTL: 2 ** 31 } }), "setup.policies.messageTTL must be at most 2147483647"],
  [owned({ policies: { retention: { retentionSizeInMB: 1 } } }), "setup.policies.retention.retentionTimeInMinutes is"],
  [
    owned({ policies: { retention: { retentionSizeInMB: 0, retentionTimeInMinutes: 5 } } }),
    "setup.policies.retention must have 0 for both",
  ],
  [owned({}, "non-persistent://a/b/c"), "cannot set up non-persistent://a/b/c, because it is non-persistent"],
  [owned({}, "topic://a/b/c"), "cannot set up topic://a/b/c, because it is a scalable topic"],
  [subscription({ topic: "t-partition-0" }), `cannot set up ${PREFIX}t-partition-0, because it is a partition`],
  [subscription({ topic: undefined, topicsPattern: "t.*" }), "cannot set up a topicsPattern"],
  [subscription({ subscriptionMode: "NonDurable" }), "cannot set up a NonDurable subscription"],
  [subscription({ subscription: ".." }), "subscription must be a name"],
  [subscription({ ...LETTERS, subscription: "a/b" }), "the slash in the name of the subscription a/b"],
  [subscription({ typ: "Shared" }), 'a consumer has no option "typ"'],
  [subscription({ receiverQueueSize: -1 }), "receiverQueueSize must be a whole number"],
])("names the module and the export of bad definition %#", (bad, problem) => {
  expect(() => wanted({ bad })).toThrow(UsageError);
  expect(() => wanted({ bad })).toThrow(`bad in topics.ts: ${problem}`);
});

it.each([
  ["the partitions", owned({ partitions: 1 }), owned({ partitions: 2 })],
  ["the policy messageTTL", owned({ policies: { messageTTL: 1 } }), owned({ policies: { messageTTL: 2 } })],
  ["the schema", ...[stringSchema(), int32Schema()].map((schema) => defineTopic("t", { schema, setup: {} }))],
  ["the initialPosition", subscription(), subscription({ initialPosition: "Latest" })],
  ["the type", subscription(), subscription({ type: "Shared" })],
  ["the subscriptionProperties", subscription(), subscription({ subscriptionProperties: { a: "b" } })],
  ["the letter topics", subscription({ type: "Shared" }), subscription(LETTERS)],
])("rejects definitions that disagree about %s", (fact, a, b) => {
  const sources = [
    { module: "a.ts", exports: { a } },
    { module: "b.ts", exports: { b } },
  ];
  expect(() => wantedTopics(sources)).toThrow(`b in b.ts: disagrees with a in a.ts about ${fact} of `);
});

it.each([
  [{ other: 1 }, "topics.ts has no definition"],
  [[], "topics.ts has no definition"],
  ["src/topics.ts", 'must be an imported module or a list of definitions, not "src/topics.ts"'],
  [Promise.resolve(), "a promise (await it first)"],
  [[owned({}), { ...subscription() }], "item 1 in topics.ts is an object, not a result of defineTopic"],
])("rejects a source without definitions (%#)", (exports, problem) => {
  expect(() => wanted(exports)).toThrow(problem);
});
