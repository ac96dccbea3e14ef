import { ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { type Attached, ack, range, SubscriptionFixture } from "./subscription-fixture.ts";

describe("a Shared subscription", () => {
  it("delivers in turn to the consumers that have permits", async () => {
    const f = await SubscriptionFixture.start();
    const consumers = [f.join("Shared", 4), f.join("Shared", 10), f.join("Shared", 10)];
    await f.publishAll(0, 18);
    const counts = consumers.map((c) => c.session.got.length);
    expect(counts.reduce((a, b) => a + b)).toBe(18);
    expect(counts[0]).toBe(4);
    expect(Math.abs((counts[1] as number) - (counts[2] as number))).toBeLessThanOrEqual(1);
  });

  it("delivers to high-priority consumers first, and to the others once those have no permits left", async () => {
    const f = await SubscriptionFixture.start();
    const low = f.join("Shared", 10, { priorityLevel: 1 });
    const high = f.join("Shared", 3, { priorityLevel: 0 });
    await f.publishAll(0, 5);
    expect([high.session.texts, low.session.texts]).toEqual([range(0, 3), range(3, 5)]);
  });

  it("delivers in turn within the best priority that has permits", async () => {
    const f = await SubscriptionFixture.start();
    const consumers = [0, 0, 1, 1, 1, 2].map((priorityLevel) =>
      f.join("Shared", priorityLevel * 10, { priorityLevel }),
    );
    await f.publishAll(0, 6);
    expect(consumers.map((c) => c.session.got.length)).toEqual([0, 0, 2, 2, 2, 0]);
  });

  it("does not count the gaps between acknowledgements unless the policy to pause is enabled", async () => {
    const f = await SubscriptionFixture.start();
    const counting = vi.spyOn(f.subscription.cursor, "canStoreAllAcks", "get");
    const { session } = f.join("Shared");
    await f.publishAll(0, 2);
    expect(session.texts).toEqual(range(0, 2));
    expect(counting).not.toHaveBeenCalled();
  });

  it("increments the redelivery count after a negative acknowledgement but not after a disconnect", async () => {
    const f = await SubscriptionFixture.start();
    let a: Attached = f.join("Shared");
    const [position] = await f.publishAll(0, 1);
    a.consumer.close();
    a = f.join("Shared");
    await f.clock.settle();
    expect(a.session.take()).toMatchObject([{ text: "0", redeliveryCount: 0 }]);
    for (let n = 1; n <= 3; n++) {
      a.consumer.redeliver([position as never], undefined);
      await f.clock.settle();
      expect(a.session.take()).toMatchObject([{ text: "0", redeliveryCount: n }]);
    }
    a.consumer.redeliver(undefined, undefined);
    await f.clock.settle();
    expect(a.session.take()).toMatchObject([{ redeliveryCount: 4 }]);
    ack(a, position as never);
    expect(f.subscription.stats()).toMatchObject({ msgBacklog: 0, unackedMessages: 0 });
  });

  it("keeps the redelivery count while consumers are connected, and resets it once all have left", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared");
    const [position] = await f.publishAll(0, 1);
    a.consumer.redeliver([position as never], undefined);
    await f.clock.settle();
    const b = f.join("Shared");
    a.consumer.close();
    await f.clock.settle();
    expect(b.session.take()).toMatchObject([{ redeliveryCount: 1 }]);
    b.consumer.close();
    const c = f.join("Shared");
    await f.clock.settle();
    expect(c.session.take()).toMatchObject([{ redeliveryCount: 0 }]);
  });

  it("redelivers the messages of a closed consumer to the others in order", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared", 5);
    await f.publishAll(0, 5);
    const b = f.join("Shared", 100);
    a.consumer.close();
    await f.clock.settle();
    expect(b.session.texts).toEqual(range(0, 5));
  });

  it.each(["Shared", "Key_Shared"] as const)(
    "retries a failed read and then redelivers the messages, with type %s",
    async (type) => {
      const f = await SubscriptionFixture.start();
      const a = f.join(type, 5);
      await f.publishAll(0, 5);
      const b = f.join(type, 100);
      vi.spyOn(f.subscription.cursor, "readAt").mockReturnValueOnce(Promise.reject(new Error("storage unavailable")));
      a.consumer.close();
      await f.clock.settle();
      const before = b.session.texts.length;
      await f.clock.advance(1000);
      expect([before, b.session.texts]).toEqual([0, range(0, 5)]);
    },
  );

  it("reads at most 5 MiB at a time for a redelivery", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared", 5);
    for (let i = 0; i < 5; i++) await f.publish("x".repeat(2_000_000), { uuid: `${i}` });
    const b = f.join("Shared", 100);
    const readAt = vi.spyOn(f.subscription.cursor, "readAt");
    a.consumer.close();
    await f.clock.settle();
    expect(readAt.mock.calls.map(([positions]) => positions.length)).toEqual([2, 2, 1]);
    expect(b.session.got).toHaveLength(5);
  });

  it.each(["Shared", "Key_Shared"] as const)(
    "reads unexpectedly large redeliveries once, with type %s",
    async (type) => {
      const f = await SubscriptionFixture.start();
      const a = f.join(type, 5);
      for (let i = 0; i < 5; i++) await f.publish("x".repeat(2_000_000), { uuid: `${i}` });
      const b = f.join(type, 100);
      const { cursor } = f.subscription;
      vi.spyOn(cursor, "averageEntryBytes").mockReturnValue(100);
      const fromCache = cursor.readAt.bind(cursor);
      const readAt = vi.spyOn(cursor, "readAt").mockImplementation(async (positions) => fromCache(positions));
      a.consumer.close();
      await f.clock.settle();
      expect(readAt.mock.calls.map(([positions]) => positions.length)).toEqual([5]);
      expect(b.session.got).toHaveLength(5);
    },
  );

  it.each(["kept", "lost"] as const)(
    "redelivers everything to a new consumer if all others close during a redelivery read that %s",
    async (fate) => {
      const f = await SubscriptionFixture.start();
      const a = f.join("Shared", 5);
      await f.publishAll(0, 5);
      const b = f.join("Shared", 100);
      const stored = Promise.withResolvers<void>();
      const { cursor } = f.subscription;
      const readAt = cursor.readAt.bind(cursor);
      vi.spyOn(cursor, "readAt").mockImplementationOnce(async (positions) => {
        await stored.promise;
        if (fate === "lost") throw new Error("storage unavailable");
        return readAt(positions);
      });
      a.consumer.close();
      b.consumer.close();
      const c = f.join("Shared", 100);
      stored.resolve();
      await f.clock.advance(1000);
      expect(c.session.texts).toEqual(range(0, 5));
    },
  );

  it("delivers no more messages once all its consumers are being disconnected", async () => {
    const f = await SubscriptionFixture.start();
    const [a, b] = [f.join("Shared", 3), f.join("Shared", 3)];
    await f.publishAll(0, 4);
    const before = [a.session.got.length, b.session.got.length];
    f.subscription.disconnectConsumers();
    await f.clock.settle();
    expect([a.session.got.length, b.session.got.length]).toEqual(before);
  });

  it("rejects a cumulative acknowledgement", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared");
    const [position] = await f.publishAll(0, 1);
    expect(() => a.consumer.acknowledgeCumulative({ position: position as never, ackSet: undefined })).toThrow(
      expect.objectContaining({ code: ServerError.NotAllowedError }),
    );
  });

  it("blocks a consumer at its limit of unacknowledged messages and resumes at half the limit", async () => {
    const f = await SubscriptionFixture.start({ perConsumer: 4 });
    const a = f.join("Shared", 4);
    const positions = await f.publishAll(0, 10);
    expect(a.session.texts).toEqual(range(0, 4));
    a.consumer.flow(100);
    await f.clock.settle();
    expect(f.subscription.stats().consumers[0]).toMatchObject({ blockedOnUnackedMessages: true, unackedMessages: 4 });
    ack(a, positions[0] as never);
    await f.clock.settle();
    expect(a.session.got).toHaveLength(4);
    ack(a, positions[1] as never);
    await f.clock.settle();
    expect(a.session.got.length).toBeGreaterThan(4);
  });

  it("blocks at the subscription's limit and resumes once its messages are acknowledged", async () => {
    const f = await SubscriptionFixture.start({ perSubscription: 4 });
    const consumers = [f.join("Shared", 2), f.join("Shared", 2)];
    await f.publishAll(0, 10);
    for (const c of consumers) c.consumer.flow(100);
    expect(f.subscription.stats()).toMatchObject({ blockedOnUnackedMessages: true, unackedMessages: 4 });
    for (const c of consumers) ack(c, ...c.session.take().map((g) => g.position));
    await f.clock.settle();
    expect(consumers.flatMap((c) => c.session.got).length).toBeGreaterThan(0);
    expect(f.subscription.stats().msgBacklog).toBe(6);
  });

  it("accepts an acknowledgement from a consumer that did not receive the message", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared", 1);
    const [position] = await f.publishAll(0, 1);
    const b = f.join("Shared", 1);
    ack(b, position as never);
    expect(f.subscription.stats()).toMatchObject({ unackedMessages: 0, msgBacklog: 0 });
    a.consumer.close();
    await f.clock.settle();
    expect(b.session.texts).toEqual([]);
  });

  it("redelivers only the unacknowledged messages of a batch", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared");
    const batch = await f.publishBatch("b", 3);
    a.consumer.acknowledge([{ position: batch, ackSet: [{ low: 0b010, high: 0 }] }]);
    expect(f.subscription.stats().unackedMessages).toBe(1);
    a.consumer.redeliver([batch], undefined);
    await f.clock.settle();
    expect(a.session.got.at(-1)).toMatchObject({ redeliveryCount: 1, ackSet: [{ low: 0b010, high: 0 }] });
    ack(a, batch);
    expect(f.subscription.stats()).toMatchObject({ unackedMessages: 0, msgBacklog: 0 });
  });

  it.each([
    ["Shared", "an acknowledgement"],
    ["Shared", "a commit"],
    ["Key_Shared", "an acknowledgement"],
    ["Key_Shared", "a commit"],
  ] as const)("restarts the redelivery count of a batch on %s after %s of a part", async (type, cause) => {
    const f = await SubscriptionFixture.start();
    const a = f.join(type);
    const batch = await f.publishBatch("b", 3);
    const redeliver = async (): Promise<void> => {
      a.consumer.redeliver([batch], undefined);
      await f.clock.settle();
    };
    await redeliver();
    await redeliver();
    const individual = [{ position: batch, ackSet: [{ low: 0b110, high: 0 }], batchSize: 3 }];
    if (cause === "a commit") await f.subscription.commit({ individual, cumulative: undefined });
    else a.consumer.acknowledge(individual);
    await redeliver();
    expect(a.session.got.map(({ redeliveryCount }) => redeliveryCount)).toEqual([0, 1, 2, 1]);
  });

  it("delivers a delayed message when it is due without blocking the messages after it", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared");
    await f.publish("late", { deliverAtTime: f.clock.now() + 3000 });
    await f.publish("soon", { deliverAtTime: f.clock.now() + 2000 });
    await f.publish("now");
    expect(a.session.texts).toEqual(["now"]);
    expect(f.subscription.stats()).toMatchObject({ msgDelayed: 2, msgBacklog: 3 });
    await f.clock.advance(1999);
    expect(a.session.texts).toEqual(["now"]);
    await f.clock.advance(1);
    expect(a.session.texts).toEqual(["now", "soon"]);
    await f.clock.advance(1000);
    expect(a.session.texts).toEqual(["now", "soon", "late"]);
  });

  it("discards skipped and expired messages, even if they have already been delivered", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Shared", 2);
    await f.publishAll(0, 5);
    f.subscription.skip(3);
    a.consumer.flow(10);
    await f.clock.settle();
    expect(a.session.texts).toEqual(["0", "1", "3", "4"]);
    expect(f.subscription.stats().unackedMessages).toBe(2);
    await f.subscription.expireBefore(f.clock.now());
    expect(f.subscription.stats()).toMatchObject({ unackedMessages: 0, msgBacklog: 0 });
  });
});
