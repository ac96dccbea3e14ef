import { KeySharedMode, ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { HASH_RANGE_SIZE, keyHash, stickyHash } from "./dispatch/sticky-key.ts";
import { ack, range, SubscriptionFixture } from "./subscription-fixture.ts";

describe("an Exclusive subscription", () => {
  it("acknowledges messages outside the requested key ranges without delivering them", async () => {
    const f = await SubscriptionFixture.start();
    const hashRanges = [{ start: 0, end: HASH_RANGE_SIZE / 2 - 1 }];
    const a = f.join("Exclusive", 1000, { keySharedMeta: { keySharedMode: KeySharedMode.STICKY, hashRanges } });
    const wanted: string[] = [];
    for (let i = 0; i < 20; i++) {
      const metadata = { producerName: "p", sequenceId: i, publishTime: 0, partitionKey: `k${i}` };
      if (stickyHash(keyHash(metadata as never)) < HASH_RANGE_SIZE / 2) wanted.push(String(i));
      await f.publish(String(i), { partitionKey: `k${i}` });
    }
    expect(wanted.length).toBeGreaterThan(3);
    expect(a.session.texts).toEqual(wanted);
    expect(f.subscription.stats().msgBacklog).toBe(wanted.length);
  });

  it("rejects a second consumer of any type", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Exclusive");
    const busy = expect.objectContaining({ code: ServerError.ConsumerBusy });
    expect(() => f.join("Exclusive")).toThrow(busy);
    expect(() => f.join("Shared")).toThrow(busy);
    a.consumer.close();
    expect(f.join("Shared").session).toBeDefined();
  });

  it("does not send active-consumer changes", async () => {
    const f = await SubscriptionFixture.start();
    expect(f.join("Exclusive").session.events).toEqual([]);
  });

  it("redelivers all unacknowledged messages to the next consumer, with a redelivery count of 0", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Exclusive");
    const positions = await f.publishAll(0, 5);
    ack(a, positions[1] as never);
    a.consumer.close();
    const b = f.join("Exclusive");
    await f.clock.settle();
    expect(b.session.texts).toEqual(["0", "2", "3", "4"]);
    expect(b.session.got.every((g) => g.redeliveryCount === 0)).toBe(true);
  });

  it("redelivers a negatively acknowledged message and all later ones in order, with a redelivery count of 0", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Exclusive");
    const positions = await f.publishAll(0, 4);
    a.session.take();
    a.consumer.redeliver([positions[1] as never], undefined);
    await f.clock.settle();
    expect(a.session.take().map((g) => [g.text, g.redeliveryCount])).toEqual(range(0, 4).map((t) => [t, 0]));
  });

  it("accepts cumulative acknowledgements", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Exclusive");
    const positions = await f.publishAll(0, 20);
    a.consumer.acknowledgeCumulative({ position: positions[11] as never, ackSet: undefined });
    a.consumer.close();
    const b = f.join("Exclusive");
    await f.clock.settle();
    expect(b.session.texts).toEqual(range(12, 20));
  });

  it("redelivers only the unacknowledged messages of a batch to the next consumer", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Exclusive");
    const batch = await f.publishBatch("b", 4);
    const ackSet = [{ low: 0b1100, high: 0 }];
    a.consumer.acknowledgeCumulative({ position: batch, ackSet });
    a.consumer.close();
    const b = f.join("Exclusive");
    await f.clock.settle();
    expect(b.session.got).toMatchObject([{ text: "b", ackSet }]);
  });

  it("reads again if the consumer leaves during a read that fails", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Exclusive");
    await f.publishAll(0, 3);
    const stored = Promise.withResolvers<void>();
    vi.spyOn(f.subscription.cursor, "read").mockImplementationOnce(async () => {
      await stored.promise;
      throw new Error("storage unavailable");
    });
    await f.publish("3");
    a.consumer.close();
    const b = f.join("Exclusive");
    stored.resolve();
    await f.clock.advance(2000);
    expect(b.session.texts).toEqual(range(0, 4));
  });
});

describe("a Failover subscription", () => {
  it("redelivers unacknowledged messages first when another consumer takes over", async () => {
    const f = await SubscriptionFixture.start();
    const b = f.join("Failover", 1000, { consumerName: "a" });
    const a = f.join("Failover", 1000, { consumerName: "b" });
    await f.clock.advance(1000);
    expect([a.session.events.at(-1), b.session.events.at(-1)]).toEqual(["active", "inactive"]);
    const positions = await f.publishAll(0, 6);
    expect([a.session.texts, b.session.texts]).toEqual([range(0, 6), []]);
    ack(a, positions[0] as never, positions[1] as never);
    a.consumer.close();
    await f.publish("6");
    expect(b.session.texts).toEqual([]);
    await f.clock.advance(1000);
    expect(b.session.texts).toEqual(range(2, 7));
    expect(b.session.events.at(-1)).toBe("active");
  });

  it("redelivers in order if a consumer leaves during a read", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Failover", 1000, { consumerName: "b" });
    const b = f.join("Failover", 1000, { consumerName: "a" });
    await f.clock.advance(1000);
    await f.publishAll(0, 3);
    const { cursor } = f.subscription;
    const read = cursor.read.bind(cursor);
    const stored = Promise.withResolvers<void>();
    vi.spyOn(cursor, "read").mockImplementationOnce(async (...bounds) => {
      await stored.promise;
      return read(...bounds);
    });
    await f.publish("3");
    a.consumer.close();
    stored.resolve();
    await f.clock.settle();
    expect(b.session.texts).toEqual([]);
    await f.clock.advance(1000);
    expect(b.session.texts).toEqual(range(0, 4));
  });

  it("activates a joining consumer with a better priority", async () => {
    const f = await SubscriptionFixture.start();
    const low = f.join("Failover", 1000, { consumerName: "a", priorityLevel: 1 });
    await f.clock.advance(1000);
    await f.publish("0");
    const high = f.join("Failover", 1000, { consumerName: "z", priorityLevel: 0 });
    await f.clock.advance(1000);
    await f.publish("1");
    expect([low.session.texts, high.session.texts]).toEqual([["0"], ["0", "1"]]);
  });
});
