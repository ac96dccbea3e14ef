import { KeySharedMode, murmur3Hash, ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { Entry } from "../../../managed-ledger/position.ts";
import { ack, keyed, range, SubscriptionFixture, withKeys } from "../subscription-fixture.ts";

const HALVES = [
  { start: 0, end: 32767 },
  { start: 32768, end: 65535 },
];
/** With entry buckets, the second consumer takes over bucket 1 from the first. */
const STAYS = { entryHashMin: 0 };
const MOVES = { entryHashMin: 32768 };

/** Starts a subscription whose first consumer holds some entries when a second one joins. */
async function moving(messages, allowOutOfOrderDelivery = false) {
  const f = await SubscriptionFixture.start();
  const keySharedMeta = { entryBucketDispatch: true, hashRanges: HALVES, allowOutOfOrderDelivery };
  const join = (more = {}) => f.join("Key_Shared", 100, { keySharedMeta, ...more });
  const old = join();
  const positions = await f.publishTogether(messages);
  return { f, old, next: join(), positions, join };
}

const draining = ({ consumer }) => consumer.stats().drainingHashes();

describe("a hash that moves to a new consumer", () => {
  it("waits until the old consumer has acknowledged all its entries, while other hashes continue", async () => {
    const { f, old, next, positions } = await moving([MOVES, MOVES]);
    await f.publishTogether([MOVES, STAYS, MOVES]);
    ack(old, positions[1]);
    f.subscription.notify();
    expect([old.session.texts, next.session.texts]).toEqual([["0", "1", "3"], []]);
    ack(old, positions[0]);
    expect(next.session.texts).toEqual(["2", "4"]);
  });

  it("waits for the last message of a batch", async () => {
    const { f, old, next, positions } = await moving([{ ...MOVES, numMessagesInBatch: 2 }]);
    old.consumer.acknowledge([{ position: positions[0], ackSet: [{ low: 0b10, high: 0 }] }]);
    await f.publishTogether([MOVES]);
    expect(next.session.texts).toEqual([]);
  });

  it.each([
    ["returns them", ({ old }) => old.consumer.redeliver(undefined, undefined), range(0, 3)],
    ["leaves", ({ old }) => old.consumer.close(), range(0, 3)],
    ["loses them to a skip", ({ f }) => f.subscription.skip(2), ["2"]],
  ])("continues in order if the consumer with its entries %s", async (_, release, texts) => {
    const scene = await moving([MOVES, MOVES]);
    await scene.f.publishTogether([MOVES]);
    release(scene);
    expect(scene.next.session.texts).toEqual(texts);
  });

  it("continues with the old consumer if the new one leaves", async () => {
    const { f, old, next } = await moving([MOVES]);
    await f.publishTogether([MOVES]);
    next.consumer.close();
    expect([old.session.texts, draining(old).hashes]).toEqual([["0", "1"], []]);
  });

  it("does not wait if the consumers allow delivery out of order", async () => {
    const { f, old, next, positions } = await moving([MOVES, MOVES], true);
    await f.publishTogether([MOVES]);
    old.consumer.redeliver([positions[0]], undefined);
    expect(next.session.texts).toEqual(["2", "0"]);
    expect(f.subscription.stats().keySharing).toEqual({ mode: "STICKY", allowOutOfOrderDelivery: true });
  });

  it("is reported as draining for the old consumer, and then as cleared", async () => {
    const { f, old, next, positions } = await moving([MOVES, MOVES, STAYS, STAYS]);
    expect(draining(old)).toEqual({ hashes: [{ hash: 1, unackMsgs: 2, blockedAttempts: 0 }], clearedTotal: 0 });
    await f.publishTogether([MOVES]);
    expect(draining(old).hashes[0].blockedAttempts).toBeGreaterThan(0);
    expect(draining(next)).toEqual({ hashes: [], clearedTotal: 0 });
    ack(old, positions[2], positions[3]);
    expect(draining(old)).toMatchObject({ hashes: [{ hash: 1 }], clearedTotal: 0 });
    ack(old, positions[0], positions[1]);
    expect(draining(old)).toEqual({ hashes: [], clearedTotal: 1 });
  });

  it("is reported as draining if it moves because a third consumer leaves", async () => {
    const { f, old, next, join } = await moving([]);
    // Three consumers share two buckets, so the first one has none.
    join();
    await f.publishTogether([STAYS]);
    expect(next.session.texts).toEqual(["0"]);
    f.subscription.consumers[2].close();
    expect([draining(next).hashes.map(({ hash }) => hash), draining(old).hashes]).toEqual([[0], []]);
  });
});

describe("the messages of a key", () => {
  it.each([
    [false, ["0", "0", "1"]],
    [true, ["0", "1", "0"]],
  ])("overtake one that is returned during their read only if allowed: %s", async (allowOutOfOrderDelivery, texts) => {
    const f = await SubscriptionFixture.start({ cacheBytesMax: 0 });
    const keySharedMeta = { ...withKeys("a").keySharedMeta, allowOutOfOrderDelivery };
    const { consumer, session } = f.join("Key_Shared", 1, { keySharedMeta });
    await f.publishTogether(keyed("a", "a"));
    consumer.flow(5);
    consumer.redeliver(undefined, undefined);
    await f.clock.settle();
    expect(session.texts).toEqual(texts);
  });

  it("reach their consumer after a delay, a failed read and an aborted transaction", async () => {
    const f = await SubscriptionFixture.start();
    const { consumer, session } = f.join("Key_Shared", 10, withKeys("a"));
    const position = await f.publish("late", { partitionKey: "a", deliverAtTime: f.clock.now() + 50 });
    vi.spyOn(f.subscription.cursor, "readAt").mockRejectedValueOnce(new Error("storage unavailable"));
    await f.clock.advance(150);
    expect(session.take()).toHaveLength(1);
    consumer.settle(position, consumer.pendingAcks.get(position), 1, true);
    f.subscription.redeliver([position]);
    expect(session.texts).toEqual(["late"]);
  });

  it("wait for the permits of their consumer, while each consumer receives its share at once", async () => {
    const f = await SubscriptionFixture.start();
    const slow = f.join("Key_Shared", 2, withKeys("a"));
    const fast = f.join("Key_Shared", 10, withKeys("b"));
    await f.publishTogether(keyed("a", "b", "a", "a", "b", "unowned"));
    await f.publishTogether(keyed("a"));
    expect([slow.session.texts, fast.session.texts, fast.session.groups]).toEqual([["0", "2"], ["1", "4"], [2]]);
    slow.consumer.flow(5);
    expect([slow.session.texts, f.subscription.stats().waitingEntries]).toEqual([["0", "2", "3", "6"], 1]);
  });
});

describe("a Key_Shared subscription", () => {
  it("reads ahead until 2,000 entries wait for each consumer", async () => {
    const f = await SubscriptionFixture.start();
    const { ledgerId, data } = await f.ledger.readEntry(await f.publish("", { partitionKey: "unowned" }));
    // Storing so many entries would take long.
    const unread = Array.from({ length: 2001 }, (_, entryId) => new Entry(ledgerId, entryId, data, 1));
    vi.spyOn(f.subscription.cursor, "read").mockImplementation((count) => unread.splice(0, count));
    const waiting = ["a", "b"].map((key) => {
      f.join("Key_Shared", 100, withKeys(key));
      return f.subscription.stats().waitingEntries;
    });
    expect(waiting).toEqual([2000, 2001]);
  });

  it("rejects a consumer of another mode, and changes its mode once all consumers have left", async () => {
    const f = await SubscriptionFixture.start();
    const sticky = f.join("Key_Shared", 1, withKeys("a"));
    const hash = murmur3Hash("a") % 65536;
    expect(sticky.consumer.stats().keyHashRanges).toEqual([[hash, hash]]);
    const autoSplit = { keySharedMeta: { keySharedMode: KeySharedMode.AUTO_SPLIT } };
    const busy = { code: ServerError.ConsumerBusy, message: "Subscription is of different type" };
    expect(() => f.join("Key_Shared", 1, autoSplit)).toThrow(expect.objectContaining(busy));
    sticky.consumer.close();
    const { session } = f.join("Key_Shared");
    await f.publishTogether(keyed("b"));
    expect(session.texts).toEqual(["0"]);
    expect(f.subscription.stats().keySharing).toEqual({ mode: "AUTO_SPLIT", allowOutOfOrderDelivery: false });
  });

  it("accepts the ranges of a consumer that has left", async () => {
    const f = await SubscriptionFixture.start();
    f.join("Key_Shared", 1, withKeys("b"));
    const first = f.join("Key_Shared", 1, withKeys("a"));
    await f.publishTogether(keyed("a"));
    first.consumer.close();
    expect(f.join("Key_Shared", 1, withKeys("a")).session.texts).toEqual(["0"]);
  });
});
