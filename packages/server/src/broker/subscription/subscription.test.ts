import { ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { ack, range, SubscriptionFixture } from "./subscription-fixture.ts";

it.each([-(2 ** 31), 2 ** 31 - 1])(
  "a subscription counts a stored batch that claims %i messages as one",
  async (claimed) => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared", 10);
    await f.publish("hostile", { numMessagesInBatch: claimed });
    await f.publishAll(0, 20);
    expect(a.session.got).toHaveLength(10);
  },
);

it.each([
  ["Exclusive", "Shared", "succeeds"],
  ["Shared", "Key_Shared", "succeeds"],
  ["Key_Shared", "Exclusive", "succeeds"],
  ["Shared", "Failover", "fails"],
  ["Exclusive", "Key_Shared", "fails"],
] as const)("a subscription changes from %s to %s during a read that %s", async (before, after, outcome) => {
  const f = await SubscriptionFixture.start();
  const a = f.join(before);
  await f.publishAll(0, 3, () => "key");
  const { cursor } = f.subscription;
  const read = cursor.read.bind(cursor);
  const stored = Promise.withResolvers<void>();
  const reads = vi.spyOn(cursor, "read").mockImplementationOnce(async (...bounds) => {
    await stored.promise;
    if (outcome === "fails") throw new Error("storage unavailable");
    return read(...bounds);
  });
  await f.publish("3", { partitionKey: "key" });
  a.consumer.close();
  const b = f.join(after);
  await f.clock.advance(1000);
  // A cursor rejects a second read.
  expect(reads).toHaveBeenCalledTimes(1);
  stored.resolve();
  await f.clock.advance(1000);
  expect(b.session.texts).toEqual(range(0, 4));
});

describe("a subscription of any type", () => {
  it.each(["Exclusive", "Failover", "Shared", "Key_Shared"] as const)(
    "delivers in order, limited by permits: %s",
    async (type) => {
      const f = await SubscriptionFixture.start();
      await f.publishAll(0, 10);
      const a = f.join(type, 4);
      await f.clock.advance(1000);
      expect(a.session.texts).toEqual(range(0, 4));
      a.consumer.flow(100);
      await f.clock.settle();
      expect(a.session.texts).toEqual(range(0, 10));
      await f.publish("10");
      expect(a.session.texts).toEqual(range(0, 11));
    },
  );

  it.each(["Exclusive", "Shared", "Key_Shared"] as const)(
    "stops delivering while the socket is full: %s",
    async (type) => {
      const f = await SubscriptionFixture.start();
      const a = f.join(type);
      a.session.writable = false;
      await f.publishAll(0, 3);
      expect(a.session.texts).toEqual([]);
      a.session.writable = true;
      a.consumer.onWritable();
      await f.clock.settle();
      expect(a.session.texts).toEqual(range(0, 3));
    },
  );

  it.each(["Exclusive", "Shared", "Key_Shared"] as const)(
    "deducts one permit for each message of a batch: %s",
    async (type) => {
      const f = await SubscriptionFixture.start();
      const a = f.join(type, 5);
      for (let i = 0; i < 4; i++) await f.publishBatch(String(i), 5);
      expect(a.session.texts).toEqual(["0"]);
      for (let i = 1; i < 4; i++) {
        a.consumer.flow(5);
        await f.clock.settle();
      }
      expect(a.session.texts).toEqual(range(0, 4));
    },
  );

  it.each(["Exclusive", "Failover", "Shared", "Key_Shared"] as const)(
    "notifies consumers of the end of a terminated topic once everything is acknowledged: %s",
    async (type) => {
      const f = await SubscriptionFixture.start();
      const a = f.join(type);
      await f.clock.advance(1000);
      const [first, second] = await f.publishAll(0, 2);
      await f.ledger.terminate();
      f.subscription.topicTerminated();
      ack(a, first as never);
      expect(a.session.events).not.toContain("end");
      ack(a, second as never);
      ack(a, second as never);
      expect(a.session.events.filter((e) => e === "end")).toHaveLength(1);
    },
  );

  it("does not notify consumers of the end of a topic that is about to move to another cluster", async () => {
    const f = await SubscriptionFixture.start({ isMoving: true });
    const a = f.join("Shared");
    const [first] = await f.publishAll(0, 1);
    await f.ledger.terminate();
    ack(a, first as never);
    expect(a.session.events).not.toContain("end");
  });

  it.each(["Exclusive", "Shared", "Key_Shared"] as const)(
    "continues from the new position after a seek: %s",
    async (type) => {
      const f = await SubscriptionFixture.start();
      const a = f.join(type);
      const positions = await f.publishAll(0, 6);
      ack(a, ...positions);
      await f.subscription.seek(positions[2] as never);
      expect(a.session.events).toContain("closed");
      expect(f.subscription.consumers).toHaveLength(0);
      const b = f.join(type);
      await f.clock.settle();
      expect(b.session.texts).toEqual(range(2, 6));
      expect(b.session.got.every((g) => g.redeliveryCount === 0)).toBe(true);
    },
  );

  it("rejects a seek if the subscription closes before the seek is complete", async () => {
    const f = await SubscriptionFixture.start();
    const [first] = await f.publishAll(0, 2);
    const seeking = f.subscription.seek(first as never);
    const closing = f.subscription.close();
    await expect(seeking).rejects.toMatchObject({ code: ServerError.ServiceNotReady });
    await closing;
  });

  it("rejects consumers during a seek with an error that clients retry", async () => {
    const f = await SubscriptionFixture.start();
    const [first] = await f.publishAll(0, 2);
    const seeking = f.subscription.seek(first as never);
    expect(() => f.join("Shared")).toThrow(expect.objectContaining({ code: ServerError.ServiceNotReady }));
    await seeking;
    expect(f.join("Shared").session).toBeDefined();
  });

  it("neither delivers markers nor counts them as backlog", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared");
    await f.publish("marker", { markerType: 10 });
    await f.publish("message");
    expect(a.session.texts).toEqual(["message"]);
    expect(f.subscription.stats().msgBacklog).toBe(1);
  });
});
