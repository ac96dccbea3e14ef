// Explores programs on two topics with different numbers of partitions, the same key, and the same names of producers
// and subscriptions. One of the topics has an observer, which nothing may disturb.
import { expect, it } from "vitest";
import { BEHAVIOUR_NAMES, BEHAVIOURS } from "./behaviours.ts";
import { explore } from "./explore.ts";

const PARTITIONS = { orders: 2, "orders-eu": 3 };
const TOPICS = Object.keys(PARTITIONS);
const OPTIONS = {
  cluster: { network: "memory", bookies: 1, settings: { brokerDeduplicationEnabled: true } },
  timeoutMs: 30_000,
};

async function consume({ client }, topic, subscription, handler, options = {}) {
  const consumer = await client.subscribe({
    topic,
    subscription,
    type: "Key_Shared",
    negativeAckRedeliveryDelayMs: 10,
  });
  void consumer.run(handler, { onError: () => undefined, ...options });
}

const producerOf = ({ client }, topic) => client.createProducer({ topic, producerName: "shop" });
const ORDER = { key: "ada", data: "order" };

/** Returns a test in which each topic must be billed once. `start` resolves with the topics that the test sends to. */
const shop = (observed, start) => async (t) => {
  const billed = [];
  const seen = [];
  for (const topic of TOPICS) await t.admin.topics.createPartitioned(topic, PARTITIONS[topic]);
  await consume(t, observed, "observer", (message) => void seen.push(message.text()));
  const bill = (topic, isCareful = true) => void ((isCareful && billed.includes(topic)) || billed.push(topic));
  for (const topic of await start(t, bill)) await (await producerOf(t, topic)).send(ORDER);
  await t.settle();
  expect([billed.sort(), seen]).toEqual([TOPICS, ["order"]]);
  // The counters of a partition start again when it moves.
  expect((await t.admin.topics.partitionedStats(observed)).msgInCounter).toBeGreaterThan(0);
};

/** The first call for each topic fails. */
const retrying = shop("orders", async (t, bill) => {
  for (const topic of TOPICS) {
    let calls = 0;
    await consume(t, topic, "billing", () => (calls++ === 0 ? Promise.reject(new Error("on purpose")) : bill(topic)));
  }
  return TOPICS;
});

/** A transaction passes the order on to the second topic. */
const forwarding = shop("orders-eu", async (t, bill) => {
  const producer = await producerOf(t, "orders-eu");
  const forward = (_, { transaction }) => producer.send({ ...ORDER, transaction }).then(() => bill("orders"));
  await consume(t, "orders", "billing", forward, { transaction: true });
  await consume(t, "orders-eu", "billing", () => bill("orders-eu"));
  return ["orders"];
});

const SLOW = ["slow-delivery", "slow-send", "slow-receipt"];

it.each([
  ["retries", retrying, { ignore: ["observer"], runs: 19 }, []],
  [
    "transactions",
    forwarding,
    { ignore: ["orders-eu"], include: ["abort"], exclude: SLOW, runs: 8 },
    ["lost-acknowledgement"],
  ],
])("reports nothing for a right program with %s", async (_, test, options, spared) => {
  const { occurred, ...summary } = await explore(test, { ...OPTIONS, ...options });
  const withoutChance = [...spared, "takeover", "batch-split"];
  const { runs, include = [], exclude = [] } = options;
  expect(summary).toEqual({ runs, withoutChance, untried: 0, inconclusive: 0, isDeterministic: true, pitfalls: [] });
  const enabled = BEHAVIOUR_NAMES.filter((name) => !BEHAVIOURS[name].isOptional || include.includes(name));
  expect([...Object.keys(occurred), ...withoutChance, ...exclude].sort()).toEqual(enabled.sort());
});

it("names the second topic if only its handler is wrong", async () => {
  const careless = "orders-eu";
  const behaviour = "lost-acknowledgement";
  const event = ` on ${careless} \\(partition \\d\\) was delivered to "billing" again`;
  const test = shop("orders-eu", async (t, bill) => {
    for (const topic of TOPICS) await consume(t, topic, "billing", () => bill(topic, topic !== careless));
    return TOPICS;
  });
  const exclude = BEHAVIOUR_NAMES.filter((name) => name !== behaviour);
  await expect(explore(test, { ...OPTIONS, ignore: ["observer"], exclude })).rejects.toMatchObject({
    behaviours: [behaviour],
    events: [expect.stringMatching(event)],
  });
});
