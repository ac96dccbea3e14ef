import { expect, it, test } from "vitest";
import { explain } from "./explain.ts";
import type { CursorStatistics, SubscriptionStatistics } from "./statistics.ts";
import type { Ask } from "./statistics-reader.ts";

const NOW_MS = 1_800_000_000_000;
const WORKER = { consumerName: "worker", address: "/10.0.0.1:1", availablePermits: 950, unackedMessages: 0 };

interface Answers {
  /** The statistics of the subscription, one for each look. The last one repeats. */
  looks: readonly SubscriptionStatistics[];
  cursor?: CursorStatistics;
  lastConfirmedEntry?: string;
  /** The subscription, and its name among the cursors. */
  names?: readonly [subscription: string, cursor: string];
}

/** Answers like a broker whose topic has one subscription. */
function broker({ looks, cursor, lastConfirmedEntry = "3:49", names: [name, key] = ["s", "s"] }: Answers): Ask {
  const left = [...looks];
  return async (path) => {
    if (path.endsWith("/partitions")) return Response.json({ partitions: 0 });
    if (path.endsWith("/stats")) {
      const stats = left.length > 1 ? left.shift() : left[0];
      return Response.json({ subscriptions: { [name]: stats } });
    }
    return Response.json({ lastConfirmedEntry, ledgers: [{ ledgerId: 3 }], cursors: { [key]: cursor } });
  };
}

function explainWith(ask: Ask, { topic = "persistent://public/default/t", subscription = "s" } = {}) {
  return explain({ ask, topic, subscription, pause: async () => undefined, now: () => NOW_MS });
}

interface Case {
  /** The position after the last message that the broker has read for the subscription. The topic ends at 3:49. */
  readPosition: string;
  first: Partial<SubscriptionStatistics>;
  later?: Partial<SubscriptionStatistics>;
}

/** Explains a subscription of a topic that has 50 entries, each of them a batch. */
function explained({ readPosition, first, later = {} }: Case) {
  const stats = { msgBacklog: 50, msgOutCounter: 100, consumers: [WORKER], ...first };
  return explainWith(
    broker({ looks: [stats, { ...stats, ...later }], cursor: { markDeletePosition: "3:-1", readPosition } }),
  );
}

test.each<[string, string, Case]>([
  [
    "a busy consumer without permits that receives messages",
    "Delivering",
    {
      readPosition: "3:20",
      first: { consumers: [{ ...WORKER, availablePermits: 0, unackedMessages: 1000 }] },
      later: { msgOutCounter: 600 },
    },
  ],
  [
    "a consumer that acknowledges messages while new ones arrive",
    "Delivering",
    { readPosition: "3:50", first: {}, later: { consumers: [{ ...WORKER, lastAckedTimestamp: NOW_MS }] } },
  ],
  [
    "messages that a consumer rejects again and again",
    "Redelivered",
    { readPosition: "3:50", first: { type: "Shared", unackedMessages: 50 }, later: { msgOutCounter: 150 } },
  ],
  ["an Exclusive consumer that hangs", "Unacknowledged", { readPosition: "3:50", first: { type: "Exclusive" } }],
  [
    "a Shared consumer that hangs",
    "Unacknowledged",
    { readPosition: "3:50", first: { type: "Shared", consumers: [{ ...WORKER, unackedMessages: 5000 }] } },
  ],
  [
    "a Key_Shared consumer that hangs beside a healthy one",
    "NoPermits",
    {
      readPosition: "3:50",
      first: {
        type: "Key_Shared",
        msgInReplay: 40,
        consumers: [{ ...WORKER, consumerName: "hangs", availablePermits: 0, unackedMessages: 10 }, WORKER],
      },
    },
  ],
  [
    "a Key_Shared consumer that hangs while others receive messages",
    "NoPermits",
    {
      readPosition: "3:50",
      first: {
        type: "Key_Shared",
        msgInReplay: 40,
        consumers: [{ ...WORKER, consumerName: "hangs", availablePermits: 0, unackedMessages: 10 }, WORKER],
      },
      later: { msgOutCounter: 200 },
    },
  ],
  ["acknowledgements in an open transaction", "OpenTransaction", { readPosition: "3:50", first: { type: "Shared" } }],
  [
    "two consumers that cannot receive for different reasons",
    "TooManyUnacknowledged",
    {
      readPosition: "3:20",
      first: {
        type: "Shared",
        consumers: [
          { ...WORKER, unackedMessages: 5000, blockedConsumerOnUnackedMsgs: true },
          { ...WORKER, consumerName: "hangs", availablePermits: 0, unackedMessages: 10 },
        ],
      },
    },
  ],
  [
    "a rate limit that has let one batch through",
    "RateLimited",
    {
      readPosition: "3:1",
      first: { unackedMessages: 100, dispatchThrottledMsgEventsByTopicLimit: 7 },
      later: { dispatchThrottledMsgEventsByTopicLimit: 19 },
    },
  ],
  [
    "a key whose earlier consumer still acknowledges",
    "Delivering",
    {
      readPosition: "3:50",
      first: { consumers: [{ ...WORKER, drainingHashes: [{ hash: 1, unackMsgs: 9, blockedAttempts: 4 }] }] },
      later: {
        msgBacklog: 45,
        consumers: [{ ...WORKER, drainingHashes: [{ hash: 1, unackMsgs: 4, blockedAttempts: 8 }] }],
      },
    },
  ],
])("explains %s with %s", async (_, reason, of) => {
  expect(await explained(of)).toMatchObject({ reason });
});

it("names an Exclusive consumer that hangs, with the number of its entries", async () => {
  const hanging = { readPosition: "3:50", first: { type: "Exclusive", activeConsumerName: "worker" } };
  expect(await explained(hanging)).toMatchObject({
    client: { name: "worker" },
    summary:
      "All messages are delivered. The consumer worker holds 50 entries (messages or batches) and has not acknowledged any yet.",
  });
});

it("names the consumer that holds one message while others flow", async () => {
  const consumers = [
    { ...WORKER, unackedMessages: 1 },
    { ...WORKER, consumerName: "other" },
  ];
  const stats = { msgBacklog: 1, msgOutCounter: 5, consumers, lastMarkDeleteAdvancedTimestamp: NOW_MS - 240_000 };
  const looks = [stats, { ...stats, msgOutCounter: 9 }];
  const cursor = { markDeletePosition: "3:4", readPosition: "3:9", individuallyDeletedMessages: "[(3:5..3:8]]" };
  expect(await explainWith(broker({ looks, cursor, lastConfirmedEntry: "3:9" }))).toMatchObject({
    reason: "Unacknowledged",
    client: { name: "worker" },
    summary:
      "The message 3:5 has been unacknowledged for 4 minutes, although later ones are acknowledged. The consumer worker holds it.",
  });
});

it("finds the cursor of a subscription whose name Pulsar encodes", async () => {
  const ask = broker({
    looks: [{ msgBacklog: 5, msgOutCounter: 5, consumers: [WORKER] }],
    cursor: { markDeletePosition: "3:-1", readPosition: "3:50" },
    names: ["team/a b", "team%2Fa+b"],
  });
  expect(await explainWith(ask, { subscription: "team/a b" })).toMatchObject({ reason: "Unacknowledged" });
});

it("explains that a non-persistent topic drops what a consumer does not take", async () => {
  const ask = broker({
    looks: [{ msgBacklog: 0, msgOutCounter: 10, consumers: [{ ...WORKER, availablePermits: 0 }] }],
  });
  expect(await explainWith(ask, { topic: "non-persistent://public/default/t" })).toMatchObject({
    reason: "NoPermits",
    summary: expect.stringContaining("drops new messages"),
  });
});

it("explains the partition with the worst problem", async () => {
  const delayed = { msgBacklog: 500, msgDelayed: 500, msgOutCounter: 0, consumers: [WORKER] };
  const alone = { msgBacklog: 3, msgOutCounter: 0, consumers: [] };
  const partitions = {
    "t-partition-0": { subscriptions: { s: delayed } },
    "t-partition-1": { subscriptions: { s: alone } },
  };
  const ask = async (path: string): Promise<Response> => {
    if (path.endsWith("/partitions")) return Response.json({ partitions: 2 });
    if (path.includes("/partitioned-stats")) return Response.json({ subscriptions: { s: alone }, partitions });
    return Response.json({ lastConfirmedEntry: "3:500", ledgers: [], cursors: {} });
  };
  expect(await explainWith(ask)).toMatchObject({
    reason: "NoConsumers",
    summary:
      "503 entries (messages or batches) wait in the topic's 2 partitions. " +
      "On partition 1: No consumer is connected to s. 3 entries (messages or batches) wait.",
    topic: "t-partition-1",
    partitions: { "t-partition-0": "Delayed", "t-partition-1": "NoConsumers" },
  });
});
