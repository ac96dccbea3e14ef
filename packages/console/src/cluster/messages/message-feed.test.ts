// Lists the messages of a model of a topic from each kind of start, and compares the list with the model's logs.
import { MessageId } from "@pulsewire/client";
import { ENTRIES_PER_SIDE } from "@pulsewire/workbench/subscriptions/time-search";
import { parseTopic, partitionIndex } from "@pulsewire/workbench/topics/topic-name";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { readCopies } from "../subscriptions/letter-copies.ts";
import { openingOf } from "./feed-start.ts";
import { BYTES_MAX, type FeedState, gapsOf, MESSAGES_MAX, MessageFeed } from "./message-feed.ts";

const TOPIC = parseTopic("a/b/t");
const NO_DATA = new Uint8Array(0);

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));
afterEach(() => void vi.useRealTimers());

/** Returns the entries of a ledger with these publish times. */
const ledger = (ledgerId, times, fields = {}) =>
  times.map((publishTime, entryId) => ({ ledgerId, entryId, publishTime, ...fields }));
const idOf = ({ ledgerId, entryId }) => `${ledgerId}:${entryId}`;
const compare = (a, b) => a.ledgerId - b.ledgerId || a.entryId - b.entryId;

/**
 * Returns a cluster with a log for each partition. A reader fails once at an entry that has a `failure`.
 * @param compacted The entries of the compacted ledger, some of which the log has lost.
 */
function clusterWith(logs, compacted = []) {
  const logOf = (name) => logs[Math.max(0, partitionIndex(name))];
  const statsOf = (log) => ({
    ledgers: [...Map.groupBy(log, ({ ledgerId }) => ledgerId)].map(([ledgerId, { length }]) => ({
      ledgerId,
      entries: length,
    })),
    compactedLedger: { entries: compacted.length, size: 1 },
  });
  const readers = new Set();
  async function createReader({ topic, startMessageId, startMessageIdInclusive, readCompacted }) {
    const log = logOf(topic);
    const all = readCompacted ? [...compacted, ...log.filter((entry) => compare(entry, compacted.at(-1)) > 0)] : log;
    const left = all.filter((entry) => compare(entry, startMessageId) >= (startMessageIdInclusive ? 0 : 1));
    const close = async () => void readers.delete(reader);
    const reader = {
      ...{ close, [Symbol.asyncDispose]: close },
      hasMessageAvailable: async () => left.length > 0,
      async readNext() {
        const entry = left.shift() ?? (await new Promise(() => undefined));
        const { ledgerId, entryId, publishTime, failure, properties = {}, data = NO_DATA, producerName = "p" } = entry;
        delete entry.failure;
        if (failure) throw failure;
        await entry.arrival;
        const messageId = MessageId.of({ ledgerId, entryId, partition: partitionIndex(topic) });
        const stored = { ledgerId, entryId, entry: { metadata: { producerName, sequenceId: entryId, publishTime } } };
        return { ...stored, topic, messageId, publishTime, properties, data, producerName, hasNullValue: true };
      },
    };
    readers.add(reader);
    return reader;
  }
  const names = logs.map((_, i) => (logs.length === 1 ? TOPIC.name : `${TOPIC.name}-partition-${i}`));
  const examine = async (name, _, nth) => [{ ...logOf(name)[nth - 1], messageId: logOf(name)[nth - 1] }];
  const admin = {
    topics: {
      internalStats: async (name) => statsOf(logOf(name)),
      messageIdByTime: async (name, timeMs) => logOf(name).find(({ publishTime }) => publishTime >= timeMs),
    },
    subscriptions: { examine },
    schemas: { list: () => Promise.reject(new Error("not allowed")) },
  };
  return { admin, readers, client: async () => ({ createReader, getPartitionsForTopic: async () => names }) };
}

/** Resolves with the last state of a feed, and with the errors that it has shown. */
async function listed(cluster, start, options = {}) {
  const states = [];
  const feed = new MessageFeed(cluster, {
    topic: TOPIC,
    start,
    after: [],
    matches: () => true,
    onChange: (state) => states.push(state),
    ...options,
  });
  // The feed loads modules in real time.
  for (let round = 0; round < (options.rounds ?? 1); round++) {
    await vi.dynamicImportSettled();
    await vi.advanceTimersByTimeAsync(2000);
  }
  feed.close();
  expect(cluster.readers.size).toBe(0);
  const { messages, notes, ...state } = states.at(-1);
  const errors = states.flatMap(({ error }) => error ?? []);
  return { ...state, ids: messages.map(idOf).join(" "), notes: notes.map((note) => note.split(".")[0]), errors };
}

function page(ids, fields = {}) {
  const count = ids.match(/:/g)?.length ?? 0;
  return {
    ids,
    read: count,
    matched: count,
    hasReadStored: true,
    hasEarlierPage: fields.notes === NEXT_PAGE,
    unreadPartitions: 0,
    isWhole: true,
    hasLater: false,
    notes: [],
    errors: [],
    ...fields,
  };
}

const NEXT_PAGE = ["This page continues the list"];
const COMPACTED = ["This topic is compacted"];
const OLDEST = { kind: "oldest" };
const newest = (entriesBack) => ({ kind: "newest", entriesBack });
const from = (ledgerId, entryId) => ({ kind: "id", place: { ledgerId, entryId } });

test.each([
  [OLDEST, {}, page("1:0 2:0 1:1 1:2 2:1 3:0")],
  [newest(4), {}, page("3:0 2:1 1:1 2:0 1:2 1:0")],
  [newest(3), {}, page("3:0 2:1 1:1 2:0 1:2", { isWhole: false })],
  [newest(4), { partition: 0 }, page("3:0 1:2 1:1 1:0")],
  [OLDEST, { partition: 1 }, page("2:0 2:1")],
  [from(1, 2), { partition: 0 }, page("1:2 3:0")],
  [{ kind: "time", timeMs: 30 }, {}, page("1:1 2:1 3:0", { read: 6 })],
  [OLDEST, { after: ["2:0:1", "1:2:0"] }, page("2:1 3:0", { notes: NEXT_PAGE })],
  [OLDEST, { after: ["2:1:1", "3:0:0"] }, page("", { notes: NEXT_PAGE })],
  [OLDEST, { matches: ({ entryId }) => entryId === 1 }, page("1:1 2:1", { read: 6 })],
])("merges partitions, one of which has a time out of order, from %j with %j", async (start, options, expected) => {
  const cluster = clusterWith([[...ledger(1, [10, 30, 15]), ...ledger(3, [40])], ledger(2, [20, 35])]);
  expect(await listed(cluster, start, options)).toEqual(expected);
});

test.each([
  [OLDEST, "1:0 1:2 4:0 4:1 4:2"],
  [{ kind: "compacted" }, "1:0 1:2 4:1 4:2"],
  [newest(3), "4:2 4:1 4:0 1:2 1:0"],
  [newest(2), "4:2 4:1", false],
  [from(1, 2), "1:2 4:0 4:1 4:2"],
  [from(4, 1), "4:1 4:2"],
])("lists the compacted data that the log has lost, from %j", async (start, ids, isWhole = true) => {
  const [old, log] = [ledger(1, [1, 2, 3]), ledger(4, [4, 5, 6])];
  const found = await listed(clusterWith([log], [old[0], old[2], log[1]]), start, { rounds: 2 });
  expect(found).toEqual(page(ids, { notes: COMPACTED, isWhole }));
});

test("leaves large compacted data out of the newest messages, unless the list asks for as many", async () => {
  const hasOlder = async ([length, entriesBack]) =>
    (await openingOf(clusterWith([ledger(4, [1])], { length }), TOPIC.name, newest(entriesBack))).hasOlder;
  const found = await Promise.all(
    [
      [10_000, 5],
      [10_001, 5],
      [10_001, 10_001],
    ].map(hasOlder),
  );
  expect(found).toEqual([false, true, false]);
});

test("starts before the entry of a time, because earlier entries can have later times", async () => {
  const log = ledger(1, [...Array(ENTRIES_PER_SIDE + 9).keys()]);
  const { legs } = await openingOf(clusterWith([log]), TOPIC.name, { kind: "time", timeMs: ENTRIES_PER_SIDE + 4 });
  expect(legs).toMatchObject([{ startMessageId: { ledgerId: 1, entryId: 4 }, startMessageIdInclusive: true }]);
});

test("shows a failure, and then continues behind the last message", async () => {
  const log = ledger(1, [1, 2, 3]);
  log[2].failure = "lost";
  expect(await listed(clusterWith([log]), OLDEST, { rounds: 3 })).toEqual(page("1:0 1:1 1:2", { errors: ["lost"] }));
});

test("keeps as many messages as a page has room for, at the end where its list starts", async () => {
  const many = ledger(1, Array(MESSAGES_MAX + 1).fill(1));
  const counts = { read: many.length, matched: many.length };
  const ids = many.map(idOf);
  expect(await listed(clusterWith([many]), OLDEST)).toEqual(
    page(ids.slice(0, -1).join(" "), { ...counts, hasLater: true }),
  );
  // The feed copies a payload with `new Uint8Array`, which makes these numbers arrays of that length.
  const large = ledger(1, [1, 2, 3], { data: BYTES_MAX / 2 });
  expect(await listed(clusterWith([large]), newest(3))).toEqual(page("1:2 1:1", { read: 3, matched: 3 }));
  const huge = ledger(1, [1, 2], { data: BYTES_MAX + 1 });
  expect(await listed(clusterWith([huge]), OLDEST)).toEqual(page("1:0", { read: 2, matched: 2, hasLater: true }));
});

/** Resolves with the ids and the gaps of a feed's list: first, and after each step. */
async function gapsAfter(cluster, start, steps = [], after = []) {
  let state: FeedState;
  const onChange = (next) => (state = next);
  const feed = new MessageFeed(cluster, { topic: TOPIC, start, after, matches: () => true, onChange });
  const seen = [];
  for (const step of [() => undefined, ...steps]) {
    await step();
    await vi.dynamicImportSettled();
    await vi.advanceTimersByTimeAsync(500);
    seen.push([state.messages.length, ...gapsOf(state)]);
  }
  feed.close();
  return seen;
}

const UNREAD = "Not all stored messages have been read yet.";

test("has read the stored messages only when the slowest partition has", async () => {
  const logs = [ledger(1, [1, 2]), ledger(2, [3, 4, 5]), []];
  const { promise, resolve } = Promise.withResolvers();
  logs[1][2].arrival = promise;
  expect(await gapsAfter(clusterWith(logs), OLDEST, [resolve])).toEqual([[4, UNREAD], [5]]);
});

test("has read the stored messages of a topic that always has more", async () => {
  const log = ledger(1, [1, 2, 3, 4]);
  log[3].arrival = new Promise(() => undefined);
  const cluster = clusterWith([log]);
  cluster.admin.topics.internalStats = clusterWith([log.slice(0, 2)]).admin.topics.internalStats;
  expect(await gapsAfter(cluster, OLDEST)).toEqual([[3]]);
});

test("reports the failure of one partition until that partition is read", async () => {
  const logs = [ledger(1, [1, 2]), ledger(2, [3])];
  logs[0][1].failure = "lost";
  expect(await gapsAfter(clusterWith(logs), OLDEST, [() => vi.advanceTimersByTimeAsync(2000)])).toEqual([
    [2, "A part of the topic cannot be read.", UNREAD],
    [3],
  ]);
});

test.each([
  [newest(2003), 1, [], [2000, "The list has dropped the oldest 3 of 2,003 messages."]],
  [newest(7), 1, [], [7, "The topic has older messages, which have not been read."]],
  [OLDEST, 1, [], [2000, "Later messages are on the next pages."]],
  [OLDEST, 1, ["1:1999:-1"], [3, "Earlier messages are on the previous pages."]],
  [from(1, 1998), 1, [], [5]],
  [from(1, 2002), 102, [], [100, "The list leaves out 2 of the partitions."]],
])("names what a list from %j with %i partitions lacks", async (start, partitions, after, expected) => {
  const cluster = clusterWith(Array(partitions).fill(ledger(1, Array(MESSAGES_MAX + 3).fill(1))));
  expect(await gapsAfter(cluster, start, [], after)).toEqual([expected]);
});

test("finds the letters of each original, however the reads divide the topic", async () => {
  const origins = ["7:1:-1", undefined, "7:10:-1:2", "7:1:-1"];
  const log = ledger(1, [1, 2, 3, 4]).map((entry, i) => ({
    ...entry,
    producerName: i === 3 ? `page-${"0".repeat(24)}-p` : "p",
    properties: { ORIGIN_MESSAGE_ID: origins[i], REAL_TOPIC: "persistent://a/b/o", REAL_SUBSCRIPTION: `s${i}` },
  }));
  const read = async (entries, before, stamp = "first") => {
    const cluster = clusterWith([entries]);
    const stats = { ...(await cluster.admin.topics.internalStats("")), lastLedgerCreatedTimestamp: stamp };
    return readCopies(cluster, TOPIC, stats, new AbortController().signal, before);
  };
  const copy = (entryId, originalIndex) => ({
    ...{ id: `1:${entryId}:-1`, ledgerId: 1, entryId, batchIndex: -1, originalIndex },
    ...{ subscription: `s${entryId}`, topic: "persistent://a/b/o", isCredible: entryId !== 3 },
  });
  const byOriginal = new Map([
    ["7:1", [copy(0), copy(3)]],
    ["7:10", [copy(2, 2)]],
  ]);
  for (let split = 0; split <= log.length; split++) {
    const before = await read(log.slice(0, split));
    expect(await read(log, before)).toEqual({ byOriginal, last: { ledgerId: 1, entryId: 3 }, stamp: "first" });
    expect((await read(ledger(1, [1, 2, 3, 4]), before, "afresh")).byOriginal.size).toBe(0);
  }
  // Only the newest 5000 entries count.
  const ledgers = [
    { ledgerId: 0, entries: 2 },
    { ledgerId: 1, entries: 5000 },
  ];
  const found = await readCopies(
    clusterWith([[...ledger(0, [-2, -1]), ...log]]),
    TOPIC,
    { ledgers },
    new AbortController().signal,
  );
  expect(found).toMatchObject({ byOriginal, unreadUpToMs: 1 });
});
