// Builds the statistics that each cause leaves behind, and compares the whole explanation with the cause.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { explain } from "./explain.ts";

const NOW_MS = 1_800_000_000_000;
const TOPIC = "persistent://a/b/t";
const consumer = (name, fields = {}) => ({
  consumerName: name,
  address: `/${name}`,
  availablePermits: 9,
  unackedMessages: 0,
  ...fields,
});
const client = (name) => ({ name, address: `/${name}` });
const wait = (n) => `${n} entries (messages or batches) wait`;

/** Explains a topic whose entries are 3:0 to 3:49 and 4:0 to 4:49. Several states are the partitions of a topic. */
function explained(...states) {
  const names = states.map((_, i) => (states.length === 1 ? TOPIC : `${TOPIC}-partition-${i}`));
  let isLater = false;
  const statsOf = ({ stats, later, maxReadPosition }) => ({
    ongoingTxnCount: maxReadPosition ? 1 : 0,
    subscriptions: {
      s: { msgBacklog: 90, msgOutCounter: 70, consumers: [consumer("a")], ...stats, ...(isLater && later) },
    },
  });
  const ask = async (path) => {
    const state = states[/-partition-(\d+)/.exec(path)?.[1] ?? 0];
    const { cursor, maxReadPosition, transactions, due = [] } = state;
    const dueMs = due[path.split("/persistent/a/b/t/subscription/s/position/")[1] - 1];
    if (dueMs) return new Response(null, { headers: { "x-pulsar-deliver-at-time": new Date(dueMs).toISOString() } });
    const body = {
      partitions: () => ({ partitions: states.length === 1 ? 0 : states.length }),
      stats: () => statsOf(state),
      "partitioned-stats?perPartition=true": () => ({
        partitions: Object.fromEntries(names.map((name, i) => [name, statsOf(states[i])])),
      }),
      internalStats: () => ({
        lastConfirmedEntry: "4:49",
        ledgers: [{ ledgerId: 3, entries: 50, offloaded: true }, { ledgerId: 4 }],
        cursors: { "%": {}, s: { markDeletePosition: "3:9", readPosition: "4:20", ...cursor } },
      }),
      t: () => ({ maxReadPosition }),
      0: () => transactions,
    }[path.split("/").at(-1)]?.();
    return { ok: body !== undefined, headers: new Headers(), json: async () => body };
  };
  const pause = async () => {
    isLater = true;
  };
  return explain({ ask, topic: TOPIC, subscription: "s", pause, now: () => NOW_MS });
}

/** Returns each state with its reason, summary, evidence and client, for two numbers from 2 to 40. */
function* causes(n, m) {
  const agoMs = NOW_MS - n * 60_000;
  const delivered = { readPosition: "4:50" };
  const unknown = (state, consumers = 1) => [
    state,
    "Unknown",
    `${wait(90)}, but the statistics show no reason.`,
    { msgBacklog: 90, consumers, readPosition: "4:20", markDeletePosition: "3:9" },
  ];
  const flowing = (state, msgBacklog, msgOutCounter, verb) => [
    state,
    "Delivering",
    `Messages are being ${verb}. ${wait(msgBacklog)}.`,
    { msgBacklog, msgOutCounter },
  ];
  const caughtUp = "All messages are acknowledged. The subscription waits for new ones.";
  yield [
    { stats: { consumers: [], msgBacklog: n } },
    "NoConsumers",
    `No consumer is connected to s. ${wait(n)}.`,
    { consumers: 0, msgBacklog: n },
  ];
  yield [{ stats: { msgBacklog: 0 } }, "CaughtUp", caughtUp, { msgBacklog: 0, consumers: 1 }];
  yield [{ cursor: { markDeletePosition: "4:49" } }, "CaughtUp", caughtUp, { msgBacklog: 90, consumers: 1 }];
  yield flowing({ later: { msgBacklog: n } }, n, 70, "acknowledged");
  yield flowing({ later: { msgOutCounter: 70 + n } }, 90, 70 + n, "delivered");
  yield unknown({ stats: { msgDelayed: 89 } });
  const dropped = { msgBacklog: n, msgDelayed: n + m };
  yield [{ stats: dropped }, "Delayed", `${wait(n)} for the delivery time that the producer has set.`, dropped];
  yield unknown({ stats: { msgDelayed: 91, unackedMessages: 1 } });

  for (const [count, which] of [
    [10, "The first one"],
    [11, "One of the first 10"],
  ]) {
    const stats = { msgBacklog: count, msgDelayed: count };
    const due = Array.from({ length: 11 }, (_, i) => NOW_MS + (i === 10 ? 1 : n + 9 - i) * 60_000);
    const summary = `${wait(count)} for the delivery time that the producer has set.`;
    yield [{ stats }, "Delayed", summary, stats];
    yield [
      { stats, due },
      "Delayed",
      `${summary} ${which} is due in ${n} minutes.`,
      { ...stats, "next delivery": new Date(due[9]).toISOString() },
    ];
  }

  const opened = (openTimestamp, topic, subscription) => ({
    openTimestamp,
    producedPartitions: { [topic]: {} },
    ackedPartitions: { [topic]: { [subscription]: {} } },
  });
  const transactions = {
    young: opened(NOW_MS, TOPIC, "s"),
    own: opened(agoMs, TOPIC, "s"),
    other: opened(1, `${TOPIC}2`, "s"),
  };
  for (const [known, which, age] of [
    [{ transactions }, "The transaction own", ` It was opened ${n} minutes ago.`],
    [{}, "An open transaction", ""],
  ]) {
    yield [
      { ...known, maxReadPosition: "4:19" },
      "OpenTransaction",
      `${which} holds back all messages from 4:20 on.${age}`,
      { maxReadPosition: "4:19", readPosition: "4:20", lastConfirmedEntry: "4:49" },
    ];
    yield [
      { ...known, cursor: delivered, stats: { type: age ? "Exclusive" : "Key_Shared" } },
      "OpenTransaction",
      `All messages are delivered. ${which} has acknowledged them, but is not committed.${age}`,
      { msgBacklog: 90, unackedMessages: 0 },
    ];
  }
  yield unknown({ transactions, maxReadPosition: "4:20" });

  for (const [i, level] of ["Subscription", "Topic", "Broker"].entries()) {
    const field = `dispatchThrottled${(n + i) % 2 ? "Msg" : "Bytes"}EventsBy${level}Limit`;
    const summary = `The dispatch rate of the ${level.toLowerCase()} limits the delivery. ${wait(90)}.`;
    const stats = { [field]: n };
    yield [
      { stats, later: { [field]: n + m, msgOutCounter: 71 } },
      "RateLimited",
      summary,
      { [field]: n + m, msgBacklog: 90 },
    ];
    yield [{ stats }, "RateLimited", summary, { ...stats, msgBacklog: 90 }];
    yield flowing({ stats, later: { msgOutCounter: 71 } }, 90, 71, "delivered");
  }

  for (const [readPosition, place, offloaded] of [
    ["3:20", "tiered storage", true],
    ["4:20", "the bookies", false],
  ]) {
    const cursor = { readPosition, pendingReadOps: n };
    yield [
      { cursor },
      "Unreadable",
      `The broker cannot read the message ${readPosition} from ${place}.`,
      { ...cursor, offloaded },
    ];
  }
  yield [
    { cursor: { pendingReadOps: 1, waitsForRestore: true } },
    "Unreadable",
    expect.stringContaining("has archived"),
    { readPosition: "4:20", waitsForRestore: true, offloaded: true },
  ];

  const full = consumer("full", { availablePermits: 0, unackedMessages: n });
  const fuller = consumer("fuller", { availablePermits: -m, unackedMessages: n + m });
  const limited = consumer("limited", {
    blockedConsumerOnUnackedMsgs: true,
    unackedMessages: m,
    lastAckedTimestamp: agoMs,
  });
  const takesNone = ", because the application takes no more messages.";
  const paused = `Delivery is paused because too many messages are unacknowledged. The consumer limited holds ${m} messages and last acknowledged one ${n} minutes ago.`;
  const ofFull = [{ availablePermits: 0, unackedMessages: n }, "full"];
  const ofLimited = (isAll, count) => [
    { blockedSubscriptionOnUnackedMsgs: isAll, unackedMessages: n, "blocked consumers": count },
    "limited",
  ];
  const withConsumers = (consumers, stats, later) => ({ stats: { consumers, unackedMessages: n, ...stats }, later });
  yield [
    withConsumers([full, fuller, full]),
    "NoPermits",
    `The queues of all consumers are full${takesNone}`,
    { availablePermits: -m, unackedMessages: n + m },
    "fuller",
  ];
  yield [
    withConsumers([consumer("full"), full, fuller], { activeConsumerName: "full" }),
    "NoPermits",
    `The queue of the consumer full is full${takesNone}`,
    ...ofFull,
  ];
  yield unknown(withConsumers([full, limited, consumer("a")], { type: "Shared" }), 3);
  yield [
    withConsumers([full, limited]),
    "TooManyUnacknowledged",
    `${paused} The queue of the consumer full is full.`,
    ...ofLimited(false, 1),
  ];
  yield [
    withConsumers([consumer("a"), limited], { blockedSubscriptionOnUnackedMsgs: true }),
    "TooManyUnacknowledged",
    paused,
    ...ofLimited(true, 2),
  ];
  for (const [msgInReplay, later] of [[0], [1, { msgOutCounter: 71 }]]) {
    const keyed = (one) =>
      withConsumers([consumer("a", { unackedMessages: 1 }), one], { type: "Key_Shared", msgInReplay }, later);
    yield [
      keyed(full),
      "NoPermits",
      `The queue of the consumer full is full${takesNone} Messages with its keys wait.`,
      ...ofFull,
    ];
    yield [keyed(limited), "TooManyUnacknowledged", `${paused} Messages with its keys wait.`, ...ofLimited(false, 1)];
  }
  for (const change of [{ lastAckedTimestamp: NOW_MS }, { availablePermits: 1 }, { consumerName: "new" }]) {
    yield flowing(
      withConsumers(
        [full],
        { type: "Key_Shared", msgInReplay: 1 },
        { msgOutCounter: 71, consumers: [{ ...full, ...change }] },
      ),
      90,
      71,
      "delivered",
    );
  }

  const hash = (hash, unackMsgs, blockedAttempts) => ({ hash, unackMsgs, blockedAttempts });
  const draining = [
    consumer("a", { drainingHashes: [hash(1, 7, 1)] }),
    consumer("b", { drainingHashes: [hash(1, m, 2), hash(2, n, 3), hash(3, 5, 0)] }),
  ];
  yield [
    withConsumers(draining),
    "DrainingKeys",
    `Delivery is blocked for 3 keys. Later messages wait until the consumer b has acknowledged ${n + m} entries (messages or batches) that it received before another consumer joined.`,
    hash(2, n, 3),
    "b",
  ];
  for (const [gap, ...ranges] of [
    [0, [1, 65_535]],
    [n + 1, [n + 2, 65_535], [0, n]],
    [65_535, [0, n], [n + 1, 65_534]],
    [undefined, [n + 1, 65_535], [0, n]],
  ]) {
    const consumers = ranges.map((range, i) =>
      consumer(`c${i}`, i === 0 ? { keyHashRangeArrays: [range] } : { keyHashRanges: [`[${range.join(", ")}]`] }),
    );
    const sticky = { keySharedMode: "STICKY", msgInReplay: m };
    const state = withConsumers(consumers, sticky);
    yield gap === undefined
      ? unknown(state, 2)
      : [
          state,
          "UnassignedKeys",
          `No consumer receives the keys with the hash ${gap} and others. ${wait(m)}.`,
          { ...sticky, "first missing hash": gap },
        ];
  }

  const holder = consumer("b", {
    unackedMessages: m,
    msgOutCounter: 5,
    lastAckedTimestamp: agoMs,
    connectedSince: new Date(agoMs).toISOString(),
  });
  const busy = consumer("a", { unackedMessages: 1, msgOutCounter: 5, connectedSince: new Date(NOW_MS).toISOString() });
  const ofAll = { msgBacklog: 90, readPosition: "4:50", lastConfirmedEntry: "4:49", unackedMessages: n };
  yield [
    { ...withConsumers([busy, holder], { type: "Shared" }), cursor: delivered },
    "Unacknowledged",
    `All messages are delivered. The consumer b holds ${m} messages and last acknowledged one ${n} minutes ago.`,
    ofAll,
    "b",
  ];
  yield [
    { ...withConsumers([consumer("a")], { msgDelayed: m }), cursor: delivered },
    "Unacknowledged",
    `All messages that are due are delivered. The consumer a holds ${90 - m} entries (messages or batches) and has not acknowledged any yet.`,
    ofAll,
    "a",
  ];
  for (const [count, who, name] of [
    [5, "The consumer b receives", "b"],
    [6, "The consumers receive"],
  ]) {
    const later = {
      msgOutCounter: 71,
      consumers: [
        { ...busy, msgOutCounter: count },
        { ...holder, msgOutCounter: 6 },
      ],
    };
    yield [
      { ...withConsumers([busy, holder], {}, later), cursor: delivered },
      "Redelivered",
      `${who} the same messages again and again, and acknowledges none of the 90 entries (messages or batches) in the backlog.`,
      { msgBacklog: 90, msgOutCounter: 71 },
      name,
    ];
  }
  const holding = (stats, later) => ({
    ...withConsumers([busy, holder], stats, { msgOutCounter: 71, ...later }),
    cursor: { markDeletePosition: "3:49", individuallyDeletedMessages: "[(4:0..4:8]]" },
  });
  const held = (age, who = "") => [
    "Unacknowledged",
    `The message 4:0 has been unacknowledged for ${age}, although later ones are acknowledged.${who}`,
    { markDeletePosition: "3:49", unackedMessages: n },
  ];
  yield [
    holding({}, { consumers: [{ ...busy, lastAckedTimestamp: NOW_MS }, holder] }),
    ...held(`${n} minutes`, " The consumer b holds it."),
    "b",
  ];
  yield [holding({ lastMarkDeleteAdvancedTimestamp: NOW_MS - 10_000 }), ...held("10 seconds")];
  for (const state of [
    holding({ lastMarkDeleteAdvancedTimestamp: NOW_MS - 9999 }),
    holding({ msgDelayed: 1 }),
    holding({}, { lastMarkDeleteAdvancedTimestamp: NOW_MS }),
  ])
    yield flowing(state, 90, 71, "delivered");
}

it("explains each cause with its figures, and with the consumer that is responsible", async () => {
  const number = fc.integer({ min: 2, max: 40 });
  const property = fc.property(number, number, async (n, m) => {
    for (const [state, reason, summary, evidence, name] of causes(n, m)) {
      const { remedy, ...found } = await explained(state);
      expect(found).toEqual({ topic: TOPIC, reason, summary, evidence, client: name && client(name) });
      expect(remedy === "").toBe(reason === "CaughtUp" || reason === "Delivering");
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 2 });
});

it("explains a topic with its worst partition, whichever that is", async () => {
  const rising = [
    ["CaughtUp", { stats: { msgBacklog: 0 } }],
    ["Delivering", { later: { msgOutCounter: 71 } }],
    ["Delayed", { stats: { msgDelayed: 90 } }],
    ["Unknown", {}],
  ];
  for (const [i, [reason, state]] of rising.entries()) {
    const [otherReason, other] = rising[Math.max(0, i - 1)];
    const { summary } = await explained(state);
    const overview =
      i < 2
        ? ["", "Only partition 1 has a backlog. "][i]
        : `${wait(180)} in the topic's 2 partitions. On partition 1: `;
    expect(await explained(other, state)).toMatchObject({
      ...{ reason, summary: overview + summary },
      partitions: { [`${TOPIC}-partition-0`]: otherReason, [`${TOPIC}-partition-1`]: reason },
    });
  }
  // Only the 50 largest backlogs are examined.
  const many = await explained(...Array.from({ length: 52 }, (_, i) => ({ stats: { msgBacklog: i + 1 } })));
  expect(Object.keys(many.partitions)).toHaveLength(50);
  expect(many.summary).toMatch(
    `${wait("1,378")} in the topic's 52 partitions. 50 of them are in the same state. On partition 51: `,
  );
  expect((await explained({}, {})).summary).toMatch("All are in the same state.");
});
