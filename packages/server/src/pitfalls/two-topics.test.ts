// Runs the programs of each pitfall on two topics at once, with the same keys and the same names of producers and
// subscriptions. What happens on one topic must neither cause nor hide a finding on the other.
import { MessageId } from "@pulsewire/client";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { startTestCluster } from "../testing/start-test-cluster.ts";
import type { TestCluster } from "../testing/test-cluster.ts";
import { PITFALL_CODES } from "./pitfall.ts";

const subscription = "billing";
const range = (count) => Array.from({ length: count }, (_, index) => index);
const keyed = (count) => range(count).map((index) => ({ key: `key-${index}`, data: "x" }));
const rows = (...ids) => ids.map((sequenceId) => ({ sequenceId, data: `row ${sequenceId}` }));
const inTurns = (first) => {
  let next = first;
  return { messageRoutingMode: "CustomPartition", messageRouter: () => next++ % 2 };
};

// A program is a list of steps, each of which gets the client and the topic.
const subscribe = (options) => async (own) => {
  own.consumer = await own.client.subscribe({ topic: own.topic, subscription, ...options });
};
const work =
  (options, handler = () => undefined) =>
  async (own) => {
    await subscribe(options)(own);
    void own.consumer.run(handler, { onError: () => undefined });
  };
const send =
  (messages, optionsOf = () => ({})) =>
  async ({ client, topic }) => {
    await using producer = await client.createProducer({ topic, ...optionsOf() });
    await Promise.all(messages.map((message) => producer.send(message)));
  };
const sendWith = (messages, options) => send(messages, () => options);
const orders = (data, ...ids) => ids.map((sequenceId) => ({ key: "k", sequenceId, data }));
const deduplicate = ({ topic }) => t.admin.topics.setPolicy(topic, "deduplicationEnabled", true);
const sendIn =
  (end) =>
  async ({ client, topic }) => {
    await using producer = await client.createProducer({ topic, producerName: "outbox" });
    const transaction = await client.newTransaction();
    await producer.send({ key: "k", data: "pay", sequenceId: 7, transaction });
    await transaction[end]();
  };
const take =
  (count, answer = () => undefined) =>
  async ({ client, consumer }) => {
    for (const _ of range(count)) await answer(await consumer.receive(), consumer, client);
  };
const acknowledge = (message, consumer) => consumer.acknowledge(message);
const commit = async (message, consumer, client) => {
  const transaction = await client.newTransaction();
  await consumer.acknowledge(message, { transaction });
  await transaction.commit();
};
const close = ({ consumer }) => consumer.close();
const readOne = async ({ client, topic }) => {
  await using reader = await client.createReader({ topic, startMessageId: MessageId.earliest });
  await reader.readNext();
};
const fail = () => Promise.reject(new Error("on purpose"));
const failing = (keepLetters) => [
  work(
    { type: "Shared", negativeAckRedeliveryDelayMs: 10, deadLetterPolicy: { maxRedeliverCount: 1, keepLetters } },
    fail,
  ),
  send(keyed(1)),
];
const outbox = { producerName: "outbox", batchingEnabled: false };
const delayed = [{ key: "k", data: "x", deliverAfterMs: 3_600_000 }];
const hashing = (hashingScheme, producerName) => sendWith(keyed(6), { hashingScheme, producerName });
const oneEach = (count) => range(count).map((index) => send([{ key: "k", data: `${index}` }]));

/** The right programs come as close to their pitfall as they can. `on` is the end of the reported topic's name. */
const PROGRAMS = {
  "mixed-key-batch": {
    found: { subscription },
    wrong: [[work({ type: "Key_Shared" }), sendWith(keyed(6), { batchingType: "Default" })]],
    right: [
      [work({ type: "Key_Shared" }), sendWith([...keyed(3), ...keyed(3)], { batchingType: "KeyBased" })],
      [work({ type: "Shared" }), sendWith(keyed(6), { batchingType: "Default" })],
    ],
  },
  "delay-ignored": {
    found: { subscription },
    wrong: [[subscribe({ type: "Failover" }), send(delayed), take(1, acknowledge)]],
    right: [
      [work({ type: "Shared" }), send(delayed)],
      [subscribe({ type: "Exclusive" }), send(keyed(1)), take(1, acknowledge)],
    ],
  },
  "dead-letters-not-kept": {
    on: "-billing-DLQ",
    wrong: [failing(false)],
    right: [failing(true), [work({ type: "Shared", retryEnable: true }, fail), send(keyed(2))]],
  },
  "deduplication-off": {
    wrong: [
      range(2).map(() =>
        sendWith(
          rows(1).map((row) => ({ ...row, key: "k" })),
          outbox,
        ),
      ),
      range(2).map((run) => send(rows(0, 2, 4, 6), () => ({ ...outbox, ...inTurns(run) }))),
    ],
    right: [[send(rows(0, 2, 4, 6), () => ({ ...outbox, ...inTurns(1) }))], [sendIn("abort"), sendIn("commit")]],
  },
  "restarted-sequence-ids": {
    wrong: [[deduplicate, sendWith(orders("first", 0, 1), outbox), sendWith(orders("second", 0), outbox)]],
    right: [
      [deduplicate, sendWith(orders("other", 0, 1), outbox), sendWith(orders("other", 1, 2), outbox)],
      [deduplicate, sendWith(orders("second", 0), outbox)],
    ],
  },
  "key-in-two-partitions": {
    wrong: [
      [hashing("JavaStringHash", "java"), hashing("Murmur3_32Hash", "go")],
      [hashing("JavaStringHash"), hashing("Murmur3_32Hash")],
    ],
    right: [
      [hashing("Murmur3_32Hash", "java"), hashing("Murmur3_32Hash", "go")],
      [send([...keyed(3), ...keyed(3)], () => inTurns(0))],
    ],
  },
  "missed-before-subscription": {
    found: { subscription },
    wrong: [[send(keyed(3)), work({ initialPosition: "Latest" })]],
    right: [
      [work({ initialPosition: "Latest" }), send(keyed(3))],
      [send(keyed(3)), work({ initialPosition: "Earliest" })],
      [send(keyed(1)), readOne, work({ initialPosition: "Latest" })],
    ],
  },
  "never-acknowledged": {
    found: { subscription },
    wrong: [[subscribe(), send(keyed(2)), take(2), close]],
    right: [
      [subscribe(), send(keyed(2)), take(2, commit), close],
      [subscribe(), send(keyed(2)), take(1), close],
    ],
  },
  "producer-per-message": { wrong: [oneEach(20)], right: [oneEach(19)] },
};

let t: TestCluster;
let cases = 0;
beforeAll(async () => {
  t = await startTestCluster({
    clock: "virtual",
    network: "memory",
    bookies: 1,
    settings: { activeConsumerFailoverDelayTimeMillis: 0 },
  });
});
afterAll(() => t.close());

/** Resolves with the new findings, and the names of the topics. The programs take their steps in turns. */
async function run(...programs) {
  const name = `persistent://public/default/orders${++cases}`;
  const sizes = cases % 2 === 0 ? [2, 3] : [3, 2];
  await using client = t.createClient();
  const sides = [name, `${name}-eu`].map((topic) => ({ client, topic }));
  for (const [index, { topic }] of sides.entries()) await t.admin.topics.createPartitioned(topic, sizes[index]);
  const known = new Set((await t.cluster.pitfalls()).map((pitfall) => JSON.stringify(pitfall)));
  for (const step of range(Math.max(...programs.map(({ length }) => length)))) {
    for (const [index, steps] of programs.entries()) await steps[step]?.(sides[index]);
  }
  await t.settle();
  const found = (await t.pitfalls()).filter((pitfall) => !known.has(JSON.stringify(pitfall)));
  return {
    topics: sides.map(({ topic }) => topic),
    found: found.map(({ client, harm, remedy, ...rest }) => rest).sort((a, b) => a.topic.length - b.topic.length),
  };
}

describe.each(PITFALL_CODES)("%s", (code) => {
  const { wrong, right, on = "", found: fields } = PROGRAMS[code];

  it("is not found in right programs on two topics", async () => {
    for (const program of right) expect((await run(program, program)).found).toEqual([]);
  });

  it("is found on each topic with a wrong program, and on no other", async () => {
    const mixed = wrong.flatMap((own, first) =>
      right.map((other, second) => ((first + second) % 2 === 0 ? [other, own] : [own, other])),
    );
    for (const pair of [[wrong[0], wrong[0]], ...mixed]) {
      const { topics, found } = await run(...pair);
      const guilty = topics.filter((_, index) => wrong.includes(pair[index]));
      expect(found).toEqual(guilty.map((topic) => ({ code, topic: topic + on, ...fields })));
    }
  });
});
