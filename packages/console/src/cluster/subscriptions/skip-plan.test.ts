// Plans skips in a model of a log that has every kind of entry.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { planSkip } from "./skip-plan.ts";

const NOW_MS = 1_800_000_000_000;
const at = (index) => ({ ledgerId: index < 3 ? 5 : 8, entryId: index < 3 ? index : index - 3 });
const idOf = (index) => Object.values(at(index)).join(":");

/** Each entry has the headers or the failure with which the broker answers, and what the console should make of it. */
const entry = (answer, kind, messages = 0, more = {}) => ({
  answer,
  seen: { kind, messages, dueMs: undefined, ...more },
});
const delayed = (dueMs) => entry({ "deliver-at-time": new Date(dueMs).toISOString() }, "message", 1, { dueMs });
const chunk = (producer, index, count) =>
  entry({ "producer-name": producer, "sequence-id": 7, "chunk-id": index, "num-chunks-from-msg": count }, "chunk", 0, {
    chunk: { of: `${producer} 7`, isFirst: index === 0, isLast: index === count - 1 },
  });
const PLAIN = entry({}, "message", 1);
const SINGLES = [
  PLAIN,
  entry({ "num-batch-message": 1, "num-chunks-from-msg": 1, "txn-aborted": false }, "message", 1),
  entry({ "num-batch-message": 2 }, "batch", 2),
  entry({ "marker-type": 20 }, "internal"),
  entry({ "txn-aborted": true }, "internal"),
  entry({ "message-id": "99:0", "deliver-at-time": "2030-01-01" }, "unreadable"),
  entry("Bookie is down", "unreadable"),
  entry("ObjectArchived", "archived"),
  entry(new Error("timeout"), "unreadable"),
  delayed(NOW_MS),
  delayed(NOW_MS + 1),
];

/** @param acknowledged The number of acknowledged entries at the start of the log. */
function plan(log, request, { acknowledged = 0, type = "Shared" } = {}) {
  const markDeletePosition = idOf(acknowledged - 1);
  const topics = {
    stats: async () => ({ subscriptions: { s: { type, consumers: [] } } }),
    internalStats: async () => ({
      ledgers: [
        { ledgerId: 5, entries: 3 },
        { ledgerId: 8, entries: log.length - 3 },
      ],
      cursors: { s: { markDeletePosition, individuallyDeletedMessages: "[]" } },
    }),
  };
  async function get(path) {
    const index = path.split("/a/b/t/examinemessage?initialPosition=earliest&messagePosition=")[1] - 1;
    const { answer } = log[index];
    if (answer instanceof Error) throw answer;
    if (typeof answer === "string") return { ok: false, headers: new Headers(), text: async () => answer };
    const headers = Object.entries({ "message-id": idOf(index), ...answer });
    return { ok: true, headers: new Headers(headers.map(([name, value]) => [`x-pulsar-${name}`, value])) };
  }
  return planSkip({ admin: { topics }, get }, { name: "persistent://a/b/t", subscription: "s", ...request }, NOW_MS);
}

function expectRange(found, log, [first, last], joining) {
  const listed = log.slice(first, last + 1).map(({ seen }, i) => ({ ...at(first + i), ...seen }));
  expect(found).toEqual({
    ...{ name: "persistent://a/b/t", subscription: "s", open: expect.anything() },
    ...{ entries: listed.length, listed: listed.slice(0, 100), last: at(last), joining },
  });
}

test("lists the entries from the named one, or from the oldest that is due", async () => {
  const logs = fc.shuffledSubarray(SINGLES, { minLength: SINGLES.length }).map((log) => [SINGLES.at(-1), ...log]);
  const first = fc.option(fc.integer({ min: 2, max: 11 }), { nil: undefined, freq: 2 });
  const type = fc.constantFrom("Shared", "Failover");
  const property = fc.property(
    logs,
    fc.constantFrom(0, 2),
    first,
    fc.constantFrom(1, 2, 12),
    type,
    async (log, acknowledged, first, entries, type) => {
      const start =
        first ?? log.findIndex(({ seen }, i) => i >= acknowledged && (type === "Failover" || !(seen.dueMs > NOW_MS)));
      const joining = start > acknowledged ? { type: type === "Shared" ? type : "Exclusive" } : undefined;
      const found = await plan(log, { entries, first: first && at(first) }, { acknowledged, type });
      expectRange(found, log, [start, Math.min(start + entries, log.length) - 1], joining);
    },
  );
  const examples = ["Shared", "Failover"].map((type) => [SINGLES.toReversed(), 0, undefined, 12, type]);
  await fc.assert(property, { seed: 1, numRuns: 12, examples });
});

test("skips a message in chunks from its first chunk to its last one, if its producer has finished it", async () => {
  const log = [
    PLAIN,
    chunk("a", 0, 3),
    chunk("b", 0, 2),
    chunk("a", 1, 3),
    chunk("a", 2, 3),
    chunk("b", 1, 2),
    chunk("c", 0, 2),
    PLAIN,
    chunk("d", 0, 2),
    SINGLES[6],
    chunk("d", 1, 2),
  ];
  const ranges = [
    [0, 0],
    [1, 5],
    [2, 5],
    [1, 5],
    [1, 5],
    [2, 5],
    [6, 6],
    [7, 7],
    [8, 8],
    [9, 9],
    [8, 8],
  ];
  for (const [named, range] of ranges.entries())
    expectRange(
      await plan(log, { entries: 1, first: at(named) }),
      log,
      range,
      named > 0 ? { type: "Shared" } : undefined,
    );
});

test("lists at most 100 entries, and rejects a skip that is impossible", async () => {
  const log = [...Array(100).fill(PLAIN), chunk("a", 0, 2), chunk("a", 1, 2), PLAIN];
  expectRange(await plan(log, { entries: 101 }), log, [0, 101], undefined);
  await expect(plan(log, { entries: 101, first: at(1) })).rejects.toThrow("Skip at most 100 entries");
  for (const index of [0, 103])
    await expect(plan(log, { entries: 1, first: at(index) }, { acknowledged: 1 })).rejects.toThrow(
      `${idOf(index)} is not in the backlog`,
    );
  await expect(plan(log, { entries: 1 }, { acknowledged: 103 })).rejects.toThrow("There is no backlog");
  await expect(plan(Array(4).fill(SINGLES.at(-1)), { entries: 1 })).rejects.toThrow("from 5:0 on, are delayed");
});
