import { CommandSubscribeSubType, CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { ClientCore } from "../../../core/client-core.ts";
import { MessageId } from "../../../messages/message-id.ts";
import { FakeBroker } from "../../../testing/fake-broker.ts";
import { isSettled, memoryRuntime, outcome } from "../../../testing/fixture.ts";
import { metadataAt, placeAt, StoredTopic } from "../../../testing/stored-topic.ts";
import { fingerprintOf } from "../entries/fingerprint.ts";
import { checkPosition } from "./position-check.ts";
import { gapFor, reactionTo } from "./reactions.ts";
import { AT_EARLIEST } from "./start-position.ts";

const DURABLE = { durable: true };
const VIEW = { keepsKeys: true, readCompacted: true };

async function checking(content, question, options = {}) {
  const { clock, network, runtime } = memoryRuntime();
  const broker = await FakeBroker.start(network);
  const topic = new StoredTopic(broker, content);
  const { context } = new ClientCore({ serviceUrl: broker.url }, runtime);
  const consumer = { isLive: true };
  const scope = { context, topic: "t", options: { subscription: "s", ...options }, consumer };
  const answer = checkPosition(scope, await context.lookup.serviceConnection(), question);
  return { clock, broker, topic, consumer, answer, result: outcome(answer) };
}

/** Resolves with the words of an answer, and with the number of temporary subscriptions behind it. */
async function check(content, question, options?) {
  const { clock, topic, answer } = await checking(content, question, options);
  for (let turn = 0; turn < 20 && !(await isSettled(answer)); turn++) await clock.advance(250);
  const { kind, isCertain, witness, remains, sinceMs, oldestAtMs, isMissing } = await answer;
  expect(topic.openLooks).toBe(0);
  const words = [
    isCertain && "certainly",
    kind,
    witness && `at ${witness.ledgerId}:${witness.entryId}${witness.fingerprint === undefined ? "" : " read"}`,
    remains,
    sinceMs && `since ${sinceMs}`,
    oldestAtMs && `from ${oldestAtMs}`,
    isMissing && "missing",
  ];
  return [words.filter(Boolean).join(" "), topic.looks];
}

const read = (id) => ({ ...placeAt(id), fingerprint: fingerprintOf(metadataAt(id)) });

function after(id, { inclusive = false, batchIndex = -1, batchSize = 0, firstChunk } = {}) {
  const { ledgerId, entryId } = placeAt(id);
  const chunks = firstChunk && [placeAt(firstChunk), placeAt(id)];
  return { kind: "id", id: new MessageId(ledgerId, entryId, -1, batchIndex, batchSize, "t", chunks), inclusive };
}

const OTHER = { producerName: "other" };

describe("the position after the entry 3:1", () => {
  const UNREAD = { witness: placeAt("3:1") };
  const lastAt = (lastAtMs) => ({ witness: { ...placeAt("3:1"), lastAtMs } });
  const own = (last, first?, metadata = first && metadataAt(first)) => ({
    own: { markDelete: placeAt("3:0"), last: placeAt(last), first: first && { ...placeAt(first), metadata } },
  });
  const inBatch = (batchIndex, batchSize, sparesBatch?) => ({
    start: after("3:1", { batchIndex, batchSize }),
    sparesBatch,
  });
  const AT_TIME = { start: { kind: "time", timestampMs: 1 } };

  // biome-ignore format: One row for each case.
  it.each([
    ["same at 3:1 read", "the topic has that entry", { ledgers: { 3: 2 } }, {}, 1],
    ["same", "that entry is damaged", { ledgers: { 3: 2 }, isDamaged: true }, {}, 1],
    ["same at 3:1 read", "the broker names an earlier message as the last", { ledgers: { 3: 2 }, last: "3:0" }, {}, 4],
    ["same", "the broker names no positions", { ledgers: { 5: 2 }, hidesPositions: true }, {}, 2],
    ["replaced", "another entry has its id", { ledgers: { 3: 2 }, metadata: OTHER }, {}, 1],
    ["replaced", "its ledger ends before it", { ledgers: { 3: 1 } }, {}, 3],
    ["replaced", "its ledger is empty", { ledgers: { 3: 0 } }, {}, 3],
    ["replaced", "the topic ends before its ledger", { ledgers: { 1: 5 } }, {}, 3],
    ["replaced", "such a topic has only markers", { ledgers: { 1: 2 }, hidden: ["1:0", "1:1"] }, {}, 3],
    ["replaced", "the topic has earlier and later entries", { ledgers: { 2: 1, 5: 1 } }, {}, 3],
    ["unknown", "the broker hides it", { ledgers: { 3: 2 }, hidden: ["3:1"] }, {}, 4],
    ["removed at 5:-1 from 5", "its ledger is gone", { ledgers: { 5: 2 } }, {}, 2],
    ["removed at 5:-1", "its ledger is gone, and the next entry is damaged", { ledgers: { 5: 2 }, isDamaged: true }, {}, 2],
    ["same at 5:-1", "only empty ledgers have followed it", { ledgers: { 5: 0, 7: 0 }, end: "3:1", last: "7:-1" }, {}, 3],
    ["removed at 5:-1 from 5", "it is gone, and was found by a time", { ledgers: { 5: 2 } }, AT_TIME, 2],
    ["removed at 5:-1 from 5", "its finished batch is gone", { ledgers: { 5: 2 } }, inBatch(1, 2), 2],
    ["certainly removed at 5:-1 from 5", "the rest of its batch is gone", { ledgers: { 5: 2 } }, inBatch(0, 2), 2],
    ["certainly removed at 5:-1 from 5", "it is gone before it was read", { ledgers: { 5: 2 } }, { start: after("3:1", { inclusive: true }) }, 2],
    ["removed at 5:-1 from 5", "it is gone, and precedes an unread one", { ledgers: { 5: 2 } }, { start: after("3:2", { inclusive: true }) }, 2],
    ["certainly removed at 5:-1 from 5", "it is gone, and was the first", { ledgers: { 5: 2 } }, { start: AT_EARLIEST }, 2],
    ["removed at 5:-1 from 5", "it is gone, and was before the first", { ledgers: { 5: 2 } }, { start: AT_EARLIEST, ...lastAt(9) }, 2],
    ["same at 5:-1", "it was the last entry of a topic that is now empty", { ledgers: { 5: 0 }, end: "3:1" }, {}, 3],
    ["same at 5:-1", "only a compaction has kept it", { ledgers: { 5: 0 }, end: "3:1", last: "3:1" }, {}, 3],
    ["certainly removed at 5:-1", "that topic has had a later entry", { ledgers: { 5: 0 }, end: "3:2" }, {}, 3],
    ["certainly removed at 5:-1", "that topic has had a later ledger", { ledgers: { 5: 0 }, end: "4:0" }, {}, 3],
    ["removed at 5:-1", "that topic has forgotten its end", { ledgers: { 5: 0 } }, {}, 3],
    ["removed at 5:-1", "that topic is just getting an entry", { ledgers: { 5: 0 }, end: "5:0" }, {}, 3],
    ["removed at 5:-1", "that topic is read from a time", { ledgers: { 5: 0 }, end: "3:2" }, AT_TIME, 3],
    ["removed at 5:-1", "that topic has a durable consumer", { ledgers: { 5: 0 }, end: "3:1" }, {}, 2, DURABLE],
    ["same at 3:-1", "its ledger is still named, without messages", { ledgers: { 3: 0 }, end: "3:1" }, {}, 3],
    ["certainly removed at 3:-1", "that ledger has had a later entry", { ledgers: { 3: 0 }, end: "3:2" }, {}, 3],
    ["same at 3:1 read", "it is read for the first time", { ledgers: { 3: 2 }, metadata: OTHER }, UNREAD, 1],
    ["same at 3:1 read", "it is as old as the position", { ledgers: { 3: 2 } }, lastAt(5), 1],
    ["replaced since 4", "it is younger than the position", { ledgers: { 3: 2 } }, lastAt(4), 1],
    ["same", "it is a marker before a message", { ledgers: { 3: 3 }, hidden: ["3:1"] }, lastAt(4), 3],
    ["same", "it is a marker among markers", { ledgers: { 3: 2 }, hidden: ["3:0", "3:1"] }, lastAt(4), 3],
    ["same", "it is a marker at the end of its ledger", { ledgers: { 3: 2, 5: 1 }, hidden: ["3:1"] }, UNREAD, 3],
    ["replaced", "it is unread, and the topic ends before it", { ledgers: { 3: 1 } }, UNREAD, 3],
    ["replaced", "it is unread, and missing between others", { ledgers: { 2: 1, 5: 1 } }, UNREAD, 3],
    ["replaced since 4", "it was the last, and is missing between others", { ledgers: { 2: 1, 5: 1 } }, lastAt(4), 3],
    ["same at 3:1 read", "the reader has received it again", { ledgers: { 3: 2 } }, own("3:1", "3:1"), 0],
    ["replaced", "the reader has received another one", { ledgers: { 3: 2 } }, own("3:1", "3:1", metadataAt("9:9")), 0],
    ["same", "the reader's broker names no positions", { ledgers: { 5: 2 } }, { own: {} }, 0],
    ["same at 3:1 read", "the reader has received nothing", { ledgers: { 3: 2 } }, own("3:0"), 1],
    ["same at 3:1 read", "the reader has received the next entry", { ledgers: { 3: 3 } }, own("3:2", "3:2"), 1],
    ["same at 3:1 read", "the reader has skipped its ledger", { ledgers: { 3: 2, 5: 1 } }, own("5:0", "5:0"), 2],
    ["removed at 5:-1", "the reader starts in a later ledger", { ledgers: { 5: 2 } }, own("5:1", "5:0"), 1],
    ["same at 5:-1", "the reader finds an empty topic", { ledgers: { 5: 0 }, end: "3:1" }, own("-1:-1"), 2],
    ["same", "its large batch is still the last one", { ledgers: { 3: 2 }, lastBatchSize: 100 }, inBatch(99, 100, true), 1],
    ["same at 3:1 read", "that batch has another size", { ledgers: { 3: 2 }, lastBatchSize: 101 }, inBatch(99, 100, true), 2],
    ["same at 3:1 read", "that batch is not the last one", { ledgers: { 3: 3 }, lastBatchSize: 100 }, inBatch(99, 100, true), 2],
    ["same at 3:1 read", "that batch is small", { ledgers: { 3: 2 }, lastBatchSize: 99 }, inBatch(98, 99, true), 1],
    ["same at 3:1 read", "that batch must not be spared", { ledgers: { 3: 2 }, lastBatchSize: 100 }, inBatch(99, 100), 1],
    ["removed at 5:-1 compacted from 5", "a view finds compacted messages", { ledgers: { 5: 1 }, compacted: ["3:0"] }, {}, 3, VIEW],
    ["removed at 5:-1 compacted", "the broker only names them", { ledgers: { 5: 0 }, last: "3:0" }, {}, 4, VIEW],
    ["removed at 5:-1 from 5", "a view finds none", { ledgers: { 5: 1 } }, {}, 3, VIEW],
    ["removed at 5:-1", "a view finds no message at all", { ledgers: { 5: 0 } }, {}, 4, VIEW],
    ["removed at 5:-1 from 5", "a reader could find them", { ledgers: { 5: 1 }, compacted: ["3:0"] }, {}, 2, { readCompacted: true }],
    ["removed at 5:-1 from 5", "a view does not read them", { ledgers: { 5: 1 }, compacted: ["3:0"] }, {}, 2, { keepsKeys: true }],
    ["unknown", "the broker refuses a check", { ledgers: { 3: 2 }, refuses: () => "AuthorizationError" }, {}, 1],
    ["replaced missing", "a durable consumer's topic is missing", { ledgers: {}, refuses: () => "TopicNotFound" }, {}, 1, DURABLE],
    ["unknown", "a durable consumer gets no entry for 3 s", { ledgers: { 3: 2 }, throttles: () => true }, {}, 1, DURABLE],
  ])("is %s if %s", async (answer, _, content, question, looks, options?) => {
    expect(await check(content, { start: after("3:1"), witness: read("3:1"), ...question }, options)).toEqual([answer, looks]);
  });

  it("is replaced if another topic reaches its id during the check", async () => {
    let looks = 0;
    const content = { ledgers: { 3: 1 } };
    content.refuses = () => {
      if (++looks === 2) content.ledgers[3] = 3;
      return false;
    };
    expect(await check(content, { start: after("3:1"), ...lastAt(4) })).toEqual(["replaced since 4", 4]);
  });

  const QUESTION = { start: after("3:1"), witness: read("3:1") };

  it.each([
    ["same at 3:1 read", { 3: 2 }, []],
    ["unknown", { 3: 3 }, ["3:1"]],
    ["removed at 5:-1 from 5", { 5: 1 }, []],
    ["replaced", { 3: 1 }, []],
    ["same", { 3: 3 }, ["3:1"], true],
  ])(
    "is %s on a topic for shared subscriptions only, which hide delayed messages",
    async (answer, ledgers, hidden, hidesPositions?) => {
      const refuses = ({ subType }) => subType !== CommandSubscribeSubType.Shared && "NotAllowedError";
      expect((await check({ ledgers, hidden, hidesPositions, refuses }, QUESTION))[0]).toBe(answer);
    },
  );

  it.each(["ServiceNotReady", "TopicNotFound"])("has to be checked again after %s", async (code) => {
    expect(await (await checking({ ledgers: {}, refuses: () => code }, QUESTION)).result).toBe(code);
  });

  it.each([
    ["resolved", ({ topic }) => topic.change({ ledgers: { 3: 2 } })],
    ["resolved", ({ topic }) => topic.change({ ledgers: { 5: 0 } }, "5:-1")],
    ["AlreadyClosed", ({ consumer }) => Object.assign(consumer, { isLive: false })],
    ["ConnectionClosed", ({ topic }) => topic.interrupt("unload")],
  ])("is checked for as long as a rate limit holds a reader back: %s (%#)", async (result, end) => {
    const f = await checking({ ledgers: { 3: 2 }, throttles: () => true }, QUESTION);
    await f.clock.advance(5500);
    expect([await isSettled(f.answer), f.broker.of(CommandType.FLOW)]).toMatchObject([false, [{ messagePermits: 1 }]]);
    end(f);
    await f.clock.advance(1000);
    expect([await f.result, f.topic.openLooks]).toEqual([result, 0]);
  });

  // biome-ignore format: One row for each case.
  it.each([
    ["replaced", "another entry has the id of the last chunk", { ledgers: { 5: 2 } }, read("3:1"), 3],
    ["removed at 5:-1 from 5", "the last chunk is still there", { ledgers: { 5: 2 }, metadata: metadataAt("3:1") }, read("3:1"), 3],
    ["removed at 7:-1 from 5", "the last chunk is gone too", { ledgers: { 7: 2 } }, read("3:1"), 2],
    ["removed at 5:-1 from 5", "no chunk was read", { ledgers: { 5: 2 } }, placeAt("3:1"), 2],
    ["removed at 5:-1 from 5", "the witness is another entry", { ledgers: { 5: 2 } }, read("3:0"), 2],
    ["same at 3:1 read", "the first chunk is still there", { ledgers: { 3: 2, 5: 2 } }, read("3:1"), 1],
  ])("is %s as the first chunk of a message if %s", async (answer, _, content, witness, looks) => {
    expect(await check(content, { start: after("5:0", { firstChunk: "3:1" }), witness })).toEqual([answer, looks]);
  });
});

const WATCHED = { hasWatched: true };
const AFTER_MESSAGE = { start: after("2:4") };

// biome-ignore format: One row for each case.
it.each([
  ["same", "the ledger has got entries", { ledgers: { 3: 2 } }, {}, 1],
  ["same", "the broker names no positions", { ledgers: { 5: 2 }, hidesPositions: true }, {}, 1],
  ["same", "the reader's broker names no positions", { ledgers: { 5: 2 } }, { own: {} }, 0],
  ["same", "later ledgers follow it", { ledgers: { 3: 1, 5: 1 } }, {}, 2],
  ["same at 3:-1", "the topic is still unused", { ledgers: { 3: 0 } }, {}, 1],
  ["same at 5:-1", "an unload has replaced the ledger of an unused topic", { ledgers: { 5: 0 } }, {}, 1],
  ["same at 5:-1", "such a topic is read from a time", { ledgers: { 5: 0 } }, { start: { kind: "time" } }, 1],
  ["same at 5:-1", "such a topic is read from its end", { ledgers: { 5: 0 } }, { start: after("3:0", { inclusive: true }) }, 1],
  ["same at 5:-1", "such a topic is read after its start", { ledgers: { 5: 0 } }, { start: after("-1:-1") }, 1],
  ["removed at 5:-1", "the topic has removed messages before", { ledgers: { 5: 0 } }, AFTER_MESSAGE, 2],
  ["removed at 5:-1", "a compaction shows that it has had some", { ledgers: { 5: 0 }, compacted: ["4:0"] }, {}, 2, { readCompacted: true }],
  ["removed at 5:-1", "the topic starts with later entries", { ledgers: { 5: 1 } }, { own: { markDelete: {} } }, 2],
  ["same at 5:-1", "the reader has watched it until then", { ledgers: { 5: 1 } }, WATCHED, 2],
  ["certainly removed at 5:-1", "the ledger has had an entry", { ledgers: { 5: 0 }, end: "3:0" }, WATCHED, 2],
  ["removed at 5:-1", "only earlier ledgers have had one", { ledgers: { 5: 0 }, end: "2:4" }, AFTER_MESSAGE, 2],
  ["replaced", "the topic has only an earlier ledger", { ledgers: { 1: 0 } }, {}, 2],
  ["replaced", "the topic starts before it", { ledgers: { 1: 1, 5: 1 } }, WATCHED, 2],
])("the position in the empty ledger 3 is %s if %s", async (answer, _, content, question, looks, options?) => {
  expect(await check(content, { start: AT_EARLIEST, witness: placeAt("3:-1"), ...question }, options)).toEqual([answer, looks]);
});

// biome-ignore format: One row for each case.
it.each([
  ["same", "the subscription is still before it", { ledgers: { 5: 1 } }, { markDelete: placeAt("3:1") }, 0],
  ["same", "the broker names no positions", { ledgers: { 5: 1 } }, { markDelete: undefined }, 0],
  ["same", "the topic still has the ledger", { ledgers: { 3: 2, 5: 1 } }, {}, 1],
  ["same", "nothing lies in between", { ledgers: { 3: 2, 5: 1 } }, { looksBetween: true }, 2],
  ["same", "nothing follows at all", { ledgers: { 3: 2 } }, { looksBetween: true }, 2],
  ["certainly removed skipped", "the broker has skipped an entry", { ledgers: { 3: 3, 5: 1 } }, { looksBetween: true }, 1],
  ["same", "that entry is not looked for", { ledgers: { 3: 3, 5: 1 } }, {}, 1],
  ["removed at 5:-1", "the ledger is gone", { ledgers: { 5: 1 } }, {}, 1],
  ["removed at 5:-1", "its last known entry has arrived", { ledgers: { 5: 1 } }, { known: placeAt("3:1") }, 1],
  ["removed at 5:-1", "the last known entry follows the jump", { ledgers: { 5: 1 } }, { known: placeAt("5:0") }, 1],
  ["certainly removed at 5:-1", "a known entry has not arrived", { ledgers: { 5: 1 } }, { known: placeAt("3:2") }, 1],
  ["same", "the empty topic has ended there", { ledgers: { 5: 0 }, end: "3:1" }, {}, 2],
  ["certainly removed at 5:-1", "the empty topic has ended later", { ledgers: { 5: 0 }, end: "4:0" }, {}, 2],
  ["certainly removed at 3:-1", "its emptied ledger has ended later", { ledgers: { 3: 0 }, end: "3:2" }, {}, 2],
  ["removed at 4:-1", "the empty topic is just getting an entry", { ledgers: { 4: 0 }, end: "4:0" }, {}, 2],
  ["removed at 7:-1", "the empty topic has ended after the jump", { ledgers: { 7: 0 }, end: "5:0" }, {}, 2],
])("the position at a jump from 3:1 to 5:0 is %s if %s", async (answer, _, content, { looksBetween, ...question }, looks) => {
  const jumps = [{ from: placeAt("3:1"), to: placeAt("5:0"), looksBetween }];
  expect(await check(content, { jumps, markDelete: placeAt("5:-1"), ...question })).toEqual([answer, looks]);
});

it.each([
  ["3:5", "same"],
  ["3:6", "certainly removed skipped"],
])("looks into each jump that the subscription at %s has passed", async (markDelete, answer) => {
  const jump = (from, to) => ({ from: placeAt(from), to: placeAt(to), looksBetween: true });
  const question = { jumps: [jump("3:1", "3:3"), jump("3:5", "3:7")], markDelete: placeAt(markDelete) };
  expect((await check({ ledgers: { 3: 8 }, hidden: ["3:2"] }, question))[0]).toBe(answer);
});

it.each([
  ["reader", {}, ["continue", "report", "restart", "report"]],
  ["table view", VIEW, ["continue", "recover", "restart", "recover"]],
  ["durable consumer", DURABLE, ["continue", "startAtHead", "restart", "warn"]],
])("a %s starts again only for another topic", (_, options, reactions) => {
  expect(["same", "removed", "replaced", "unknown"].map((kind) => reactionTo({ kind }, options))).toEqual(reactions);
});

it.each([
  [{ kind: "replaced" }, "replaced", true, "another cluster"],
  [{ kind: "replaced", sinceMs: 0 }, "replaced", false, "false alarm"],
  [{ kind: "unknown", why: "denied" }, "removed", false, "cannot be checked: denied"],
  [{ kind: "removed", isCertain: false }, "removed", false, "no longer has"],
  [{ kind: "removed", isCertain: true }, "removed", true, "no longer has"],
  [{ kind: "removed", isCertain: true, remains: "skipped" }, "removed", true, "has moved"],
  [{ kind: "removed", isCertain: false, remains: "compacted" }, "removed", false, "no longer has", true],
])("reports %j as a gap", (answer, reason, isCertain, text, outdatesKeys?) => {
  const message = expect.stringContaining(text);
  expect(gapFor("t", answer)).toEqual({ topic: "t", reason, isCertain, message, outdatesKeys });
});
