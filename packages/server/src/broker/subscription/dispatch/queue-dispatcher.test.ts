import { describe, expect, it, vi } from "vitest";
import { Entry } from "../../../managed-ledger/position.ts";
import { ack, keyed, range, SubscriptionFixture, withKeys } from "../subscription-fixture.ts";

const MIB = 1024 * 1024;
const counted = ({ session }) => session.take().map(({ text, redeliveryCount }) => `${text}×${redeliveryCount}`);

/** Starts a Shared consumer that has spent all its permits on some messages. */
async function holding(count, options = {}) {
  const f = await SubscriptionFixture.start(options);
  const a = f.join("Shared", count);
  const positions = await f.publishTogether(count);
  expect(a.session.take()).toHaveLength(count);
  return { f, a, positions };
}

describe("a redelivery", () => {
  it("comes before new messages, in order, and includes only what the consumer holds", async () => {
    const { f, a, positions } = await holding(3);
    const [unread] = await f.publishTogether(1);
    a.consumer.redeliver([unread, positions[2], positions[0], positions[0]], undefined);
    expect(f.subscription.stats()).toMatchObject({ waitingEntries: 2, unackedMessages: 1 });
    a.consumer.flow(10);
    expect(counted(a)).toEqual(["0×1", "2×1", "3×0"]);
  });

  it.each([
    ["some", (positions) => positions],
    ["all", () => undefined],
  ])("of %s messages goes to another consumer at once", async (_, select) => {
    const { f, a, positions } = await holding(2);
    const b = f.join("Shared");
    a.consumer.redeliver(select(positions), undefined);
    expect(counted(b)).toEqual(["0×1", "1×1"]);
  });

  it.each([
    [true, "0×1"],
    [false, "0×0"],
  ])("counts a consumer that leaves if the profile says %s", async (countsLeaving, delivery) => {
    const { f, a } = await holding(1, { context: { countsLeaving } });
    const b = f.join("Shared");
    a.consumer.close();
    expect([counted(b), f.subscription.stats().unackedMessages]).toEqual([[delivery], 1]);
  });

  it("omits the entries that are acknowledged or skipped while they wait", async () => {
    const { f, a, positions } = await holding(4);
    const waiting = () => f.subscription.stats().waitingEntries;
    a.consumer.redeliver(undefined, undefined);
    ack(a, positions[2]);
    expect(waiting()).toBe(3);
    f.subscription.skip(1);
    expect(waiting()).toBe(2);
    a.consumer.flow(10);
    expect(counted(a)).toEqual(["1×1", "3×1"]);
  });

  it("keeps a waiting batch of which only a part is acknowledged", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared", 2);
    const position = await f.publishBatch("b", 2);
    const ackSet = [{ low: 0b10, high: 0 }];
    a.consumer.redeliver(undefined, undefined);
    a.consumer.acknowledge([{ position, ackSet }]);
    a.consumer.flow(2);
    expect(a.session.got).toMatchObject([{ ackSet: undefined }, { ackSet }]);
  });

  it("continues with the next entries if those of one read are already acknowledged", async () => {
    const { f, a, positions } = await holding(2);
    a.consumer.redeliver(undefined, undefined);
    f.subscription.cursor.acknowledge(positions[0]);
    a.consumer.flow(1);
    expect(a.session.texts).toEqual(["1"]);
  });

  it("waits after a failed read, and then repeats only the returned entries", async () => {
    const { f, a, positions } = await holding(3, { cacheBytesMax: 0 });
    vi.spyOn(f.subscription.cursor, "readAt").mockRejectedValueOnce(new Error("storage unavailable"));
    a.consumer.redeliver(positions.slice(1), undefined);
    a.consumer.flow(5);
    await f.clock.advance(99);
    a.consumer.flow(5);
    await f.clock.settle();
    expect([a.session.texts, f.subscription.stats().readsFail]).toEqual([[], true]);
    await f.clock.advance(1);
    expect([counted(a), a.session.groups, f.subscription.stats().readsFail]).toEqual([
      ["1×1", "2×1"],
      [3, 1, 1],
      false,
    ]);
  });

  it("is left to the other cluster when a migrated topic has nothing else", async () => {
    const context = { migratedTo: { brokerServiceUrl: "pulsar://next:6650" }, handOver: async () => true };
    const { f, a } = await holding(1, { context });
    await f.ledger.terminate();
    const readAt = vi.spyOn(f.subscription.cursor, "readAt");
    a.consumer.redeliver(undefined, undefined);
    a.consumer.flow(1);
    await f.clock.settle();
    expect([a.session.texts, a.session.events, readAt.mock.calls]).toEqual([[], ["closed"], []]);
  });
});

describe("an aborted transaction", () => {
  it("returns each entry once, whether or not a consumer still holds it", async () => {
    const { f, a, positions } = await holding(3);
    a.consumer.settle(positions[0], a.consumer.pendingAcks.get(positions[0]), 1, true);
    const b = f.join("Shared", 10, { priorityLevel: -1 });
    f.subscription.redeliver(positions.slice(0, 2));
    expect([counted(b), a.consumer.heldEntries()]).toEqual([["0×1", "1×1"], [positions[2]]]);
    expect(f.subscription.stats().unackedMessages).toBe(3);
  });

  it("queues nothing if the last consumer leaves while its entries are read", async () => {
    const { f, a, positions } = await holding(1, { cacheBytesMax: 0 });
    f.subscription.redeliver(positions);
    a.consumer.close();
    await f.clock.settle();
    expect(f.subscription.stats().waitingEntries).toBe(0);
  });
});

describe("the subscription's limit of unacknowledged messages", () => {
  async function blocked() {
    const { f, a, positions } = await holding(4, { perSubscription: 4 });
    await f.publishTogether(2);
    a.consumer.flow(10);
    expect([a.session.texts, f.subscription.stats().blockedOnUnackedMessages]).toEqual([[], true]);
    return { f, a, positions };
  }

  it("stops the delivery until fewer than half of the messages are left", async () => {
    const { a, positions } = await blocked();
    ack(a, positions[0], positions[1]);
    expect(a.session.texts).toEqual([]);
    ack(a, positions[2]);
    expect(a.session.texts).toEqual(["4", "5"]);
  });

  it.each([
    [0, ["4", "5"]],
    [8, []],
    [9, ["4", "5"]],
  ])("resumes the delivery as a new limit of %i allows", async (limit, texts) => {
    const { f, a } = await blocked();
    f.context.maxUnackedMessagesPerSubscription = limit;
    f.subscription.policiesChanged();
    expect([a.session.texts, f.subscription.stats().blockedOnUnackedMessages]).toEqual([texts, texts.length === 0]);
  });

  it("no longer counts the messages that the broker has skipped", async () => {
    const { f, a } = await blocked();
    f.subscription.skip(3);
    expect([a.session.texts, a.consumer.heldEntries().length]).toEqual([["4", "5"], 3]);
  });
});

describe("when the last consumer leaves, a subscription", () => {
  it("forgets its waiting and delayed entries, and delivers each of them once to the next consumer", async () => {
    const { f, a, positions } = await holding(2);
    a.consumer.flow(1);
    await f.publish("late", { deliverAtTime: f.clock.now() + 50 });
    a.consumer.close();
    expect(f.subscription.stats()).toMatchObject({ waitingEntries: 0, msgDelayed: 0, unackedMessages: 0 });
    expect(f.subscription.cursor.readPosition).toEqual(positions[0]);
    const b = f.join("Shared");
    await f.clock.advance(50);
    expect(counted(b)).toEqual(["0×0", "1×0", "late×0"]);
  });

  it.each(["succeeds", "fails"])("starts again at the first message after a pending read that %s", async (outcome) => {
    const { f, a } = await holding(2, { cacheBytesMax: 0 });
    await f.publishTogether(1);
    if (outcome === "fails") vi.spyOn(f.subscription.cursor, "read").mockRejectedValueOnce(new Error("unavailable"));
    a.consumer.flow(1);
    a.consumer.close();
    const b = f.join("Shared");
    await f.clock.advance(100);
    expect(b.session.texts).toEqual(range(0, 3));
  });
});

describe("a delayed message", () => {
  it.each([
    ["is due", {}, 0],
    ["is on a topic that does not delay messages", { delaysMessages: false }, 5000],
  ])("keeps its place if it %s", async (_, context, delayMs) => {
    const f = await SubscriptionFixture.start({ context });
    const { session } = f.join("Shared");
    await f.publishTogether([{ deliverAtTime: f.clock.now() + delayMs }, {}]);
    expect(session.texts).toEqual(["0", "1"]);
  });

  it("arrives early with the next read if the profile allows that", async () => {
    const f = await SubscriptionFixture.start({ context: { deliversEarlyMs: 1000 } });
    const { session, consumer } = f.join("Shared");
    await f.publish("late", { deliverAtTime: f.clock.now() + 3000 });
    await f.clock.advance(2000);
    expect(session.texts).toEqual([]);
    consumer.flow(1);
    expect(session.texts).toEqual(["late"]);
  });
});

describe("a subscription with several consumers", () => {
  it("pauses new messages while its acknowledgements have too many gaps to be stored", async () => {
    const { f, a, positions } = await holding(4, {
      context: { pausesOnAckState: true },
      ledger: { maxRangesToPersist: 1 },
    });
    ack(a, positions[1], positions[3]);
    a.consumer.flow(10);
    await f.publish("4");
    a.consumer.redeliver([positions[2]], undefined);
    expect(a.session.texts).toEqual(["2"]);
    ack(a, positions[2]);
    expect(a.session.texts).toEqual(["2", "4"]);
  });

  it("reads only as many entries as the available consumers have permits for", async () => {
    const f = await SubscriptionFixture.start();
    const consumers = [2, 50, 3].map((permits) => f.join("Shared", permits));
    consumers[1].session.writable = false;
    const read = vi.spyOn(f.subscription.cursor, "read");
    await f.publishTogether(8);
    expect(read.mock.calls.map(([entries]) => entries)).toEqual([5]);
  });

  it.each([
    ["Shared", false],
    ["Shared", true],
    ["Key_Shared", false],
  ])(
    "does not look for entries after acknowledgements that unblock nothing: %s, pausing %s",
    async (type, pausesOnAckState) => {
      const f = await SubscriptionFixture.start({ context: { pausesOnAckState } });
      const a = f.join(type, 10, withKeys("a"));
      const positions = await f.publishTogether(keyed("a", "a"));
      const look = vi.spyOn(f.subscription.cursor, "hasMoreEntries");
      ack(a, ...positions);
      f.subscription.policiesChanged();
      expect(look).not.toHaveBeenCalled();
    },
  );

  it("does not ask further consumers once it has the permits for a full read", async () => {
    const f = await SubscriptionFixture.start();
    const [, , last] = [60, 40, 1].map((permits) => f.join("Shared", permits));
    const asked = vi.fn(() => true);
    Object.defineProperty(last.session, "writable", { get: asked });
    f.subscription.notify();
    expect(asked).not.toHaveBeenCalled();
  });

  it("keeps the order if it is notified during a delivery", async () => {
    const f = await SubscriptionFixture.start();
    f.context.onMarker = () => a.consumer.flow(10);
    const a = f.join("Shared", 2);
    await f.publishTogether([{}, { markerType: 10 }, {}]);
    expect(a.session.texts).toEqual(["0", "2"]);
  });

  it("does not decode the metadata of plain entries", async () => {
    const f = await SubscriptionFixture.start();
    const { session } = f.join("Shared");
    const deliver = vi.spyOn(session, "deliver").mockReturnValue();
    f.ledger.append(new Uint8Array(1), { onAppended: vi.fn(), onAppendFailed: vi.fn() }, 1);
    await f.clock.settle();
    expect(deliver).toHaveBeenCalledOnce();
  });
});

describe("large entries", () => {
  /** Makes the entries of each redelivery as large as given, and returns the number of entries in each read. */
  function enlarge({ subscription: { cursor } }, sizeBytes) {
    const reads = [];
    const readAt = cursor.readAt.bind(cursor);
    vi.spyOn(cursor, "readAt").mockImplementation(async (positions) => {
      reads.push(positions.length);
      return readAt(positions).map(({ ledgerId, entryId, data }) => {
        const large = new Uint8Array(sizeBytes);
        large.set(data);
        return new Entry(ledgerId, entryId, large);
      });
    });
    return reads;
  }

  it.each([
    [2.5 * MIB, [2, 1]],
    [6 * MIB, [1, 1, 1]],
  ])("of %i bytes are read and redelivered in steps of 5 MiB, or one by one", async (sizeBytes, steps) => {
    const { f, a } = await holding(3);
    const reads = enlarge(f, sizeBytes);
    const estimate = vi.spyOn(f.subscription.cursor, "averageEntryBytes");
    for (const averageBytes of [sizeBytes, 100]) {
      estimate.mockReturnValue(averageBytes);
      a.consumer.redeliver(undefined, undefined);
      a.consumer.flow(3);
      await f.clock.settle();
    }
    expect([reads, a.session.groups]).toEqual([
      [...steps, 3],
      [3, ...steps, ...steps],
    ]);
    expect([a.session.texts.join(""), f.subscription.stats().waitingEntries]).toEqual(["012012", 0]);
  });
});

describe("entries from storage that a consumer cannot receive yet", () => {
  /** Reads the entries 0 to 2 for a consumer whose connection is full, or that has no permits. */
  async function waiting(isFull) {
    const f = await SubscriptionFixture.start({ cacheBytesMax: 0 });
    const positions = await f.publishTogether(keyed("a", "a", "a"));
    const a = f.join("Key_Shared", 0, withKeys("a"));
    a.session.writable = !isFull;
    f.join("Key_Shared", 10, withKeys("b"));
    await f.clock.settle();
    const resume = async (permits) => {
      a.session.writable = true;
      a.consumer.flow(permits);
      await f.clock.settle();
    };
    return { f, a, positions, resume };
  }

  it.each([
    ["kept for a full connection", true, 3],
    ["not kept for a consumer without permits", false, 6],
  ])("are %s", async (_, isFull, entriesRead) => {
    const { f, a, resume } = await waiting(isFull);
    await resume(10);
    expect([a.session.texts, f.ledger.entriesRead]).toEqual([range(0, 3), entriesRead]);
  });

  it("are released once the connection has room but the consumer has no permits", async () => {
    const { f, a, resume } = await waiting(true);
    await resume(1);
    await resume(2);
    expect([a.session.texts, f.ledger.entriesRead]).toEqual([range(0, 3), 5]);
  });

  it("are kept only until they are delivered", async () => {
    const f = await SubscriptionFixture.start({ cacheBytesMax: 0 });
    await f.publishTogether(keyed("a", "b", "c"));
    const consumers = ["a", "b", "c"].map((key) => f.join("Key_Shared", 10, withKeys(key)));
    for (const { session } of consumers.slice(1)) session.writable = false;
    await f.clock.settle();
    const entriesRead = [];
    for (const { consumer, session } of consumers) {
      session.writable = true;
      consumer.onWritable();
      entriesRead.push(f.ledger.entriesRead);
      if (consumer === consumers[1].consumer) consumer.redeliver(undefined, undefined);
      await f.clock.settle();
    }
    expect([entriesRead, consumers.map(({ session }) => session.texts.join())]).toEqual([
      [3, 3, 4],
      ["0", "1,1", "2"],
    ]);
  });

  it("are not delivered if they are acknowledged in the meantime", async () => {
    const { f, a, positions, resume } = await waiting(true);
    f.subscription.cursor.acknowledge(positions[1]);
    await resume(10);
    expect(a.session.texts).toEqual(["0", "2"]);
  });
});
