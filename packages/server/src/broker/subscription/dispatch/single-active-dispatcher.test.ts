import { ServerError } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { ack, range, SubscriptionFixture, withKeys } from "../subscription-fixture.ts";

/** Starts a Failover subscription with an active consumer and a standby. */
async function failover(options = {}) {
  const f = await SubscriptionFixture.start(options);
  const active = f.join("Failover");
  const standby = f.join("Failover", 1000, { priorityLevel: 1 });
  await f.clock.advance(1000);
  return { f, active, standby };
}

describe("a standby consumer", () => {
  it("cannot make the active consumer receive its messages again", async () => {
    const { f, active, standby } = await failover();
    const positions = await f.publishTogether(3);
    standby.consumer.redeliver(undefined, undefined);
    standby.consumer.redeliver(positions, undefined);
    await f.publish("3");
    expect([active.session.texts, standby.session.texts]).toEqual([range(0, 4), []]);
  });

  it("learns that it is inactive, and joins and leaves without disturbing the active consumer", async () => {
    const { f, active } = await failover();
    await f.publish("0");
    const late = f.join("Failover", 1000, { priorityLevel: 1 });
    expect(late.session.events).toEqual(["inactive"]);
    late.consumer.close();
    await f.publish("1");
    expect([active.session.events, active.session.texts]).toEqual([["active"], ["0", "1"]]);
    expect(f.subscription.stats()).toMatchObject({
      activeConsumerName: "c1",
      consumers: [{ consumerName: "c1" }, { consumerName: "c2" }],
      blockedOnUnackedMessages: false,
    });
  });
});

describe("a change of the active consumer", () => {
  it("waits for the last acknowledgements of the previous consumer", async () => {
    const { f, active } = await failover();
    const positions = await f.publishTogether(3);
    const better = f.join("Failover", 1000, { priorityLevel: -1 });
    better.consumer.redeliver(undefined, undefined);
    await f.clock.advance(999);
    ack(active, positions[1]);
    expect([better.session.events, better.session.texts]).toEqual([[], []]);
    await f.clock.advance(1);
    expect([better.session.events, better.session.texts]).toEqual([["active"], ["0", "2"]]);
    expect(active.session.events).toEqual(["active", "inactive"]);
  });

  it("starts its delay again with each further change, and delivers each message once", async () => {
    const { f, active } = await failover();
    await f.publish("0");
    active.consumer.close();
    await f.clock.advance(600);
    const { session } = f.join("Failover");
    await f.clock.advance(999);
    expect(session.texts).toEqual([]);
    await f.clock.advance(1);
    expect([session.events, session.texts]).toEqual([["active"], ["0"]]);
  });

  it("is immediate without a delay", async () => {
    const { f, active, standby } = await failover({ context: { failoverDelayMs: 0 } });
    await f.publish("0");
    active.consumer.close();
    expect([standby.session.events, standby.session.texts]).toEqual([["inactive", "active"], ["0"]]);
  });

  it("follows the rule of the topic", async () => {
    const f = await SubscriptionFixture.start({ context: { failoverRule: "oldest unless partitioned" } });
    for (const priorityLevel of [1, 0]) f.join("Failover", 1, { priorityLevel });
    expect(f.subscription.stats().activeConsumerName).toBe("c1");
  });

  it("leaves no timer and no read position behind when the last consumer leaves", async () => {
    const { f, active, standby } = await failover();
    const [first] = await f.publishTogether(2);
    const timers = f.clock.pendingTimers;
    active.consumer.close();
    standby.consumer.close();
    expect([f.clock.pendingTimers, f.subscription.cursor.readPosition]).toEqual([timers, first]);
  });
});

describe("an Exclusive consumer", () => {
  it("is named as the holder when a second one is rejected", async () => {
    const f = await SubscriptionFixture.start();
    const { consumer } = f.join("Exclusive");
    const error = { code: ServerError.ConsumerBusy, message: "Exclusive consumer is already connected" };
    expect(() => f.join("Exclusive")).toThrow(expect.objectContaining({ ...error, holder: consumer }));
  });

  it("receives all unacknowledged messages again when a transaction aborts", async () => {
    const f = await SubscriptionFixture.start();
    const a = f.join("Exclusive");
    const positions = await f.publishTogether(3);
    ack(a, positions[0]);
    f.subscription.redeliver([positions[2]]);
    expect(a.session.texts).toEqual(["0", "1", "2", "1", "2"]);
  });

  it("receives no markers, and no empty delivery in their place", async () => {
    const f = await SubscriptionFixture.start();
    const { session } = f.join("Exclusive");
    await f.publish("marker", { markerType: 10 });
    await f.publish("message");
    expect([session.texts, session.groups]).toEqual([["message"], [1]]);
  });

  it("receives the keys of its own ranges, which Failover consumers cannot request", async () => {
    const f = await SubscriptionFixture.start({ context: { failoverDelayMs: 0 } });
    const received = [];
    for (const [type, key] of [
      ["Exclusive", "a"],
      ["Exclusive", "b"],
      ["Failover", "a"],
    ]) {
      const a = f.join(type, 10, withKeys(key));
      for (const partitionKey of ["a", "b"]) ack(a, await f.publish(partitionKey, { partitionKey }));
      received.push(a.session.texts);
      a.consumer.close();
    }
    expect(received).toEqual([["a"], ["b"], ["a", "b"]]);
  });

  it("receives at most 100 entries at once", async () => {
    const f = await SubscriptionFixture.start();
    await f.publishTogether(101);
    expect(f.join("Exclusive").session.groups).toEqual([100, 1]);
  });

  it("learns at once that it has reached the end of a terminated topic", async () => {
    const f = await SubscriptionFixture.start();
    await f.ledger.terminate();
    expect(f.join("Exclusive").session.events).toEqual(["end"]);
  });
});

describe("during a read from storage", () => {
  async function reading() {
    const f = await SubscriptionFixture.start({ cacheBytesMax: 0 });
    const positions = await f.publishTogether(4);
    const a = f.join("Exclusive", 2);
    await f.clock.settle();
    expect(a.session.take()).toHaveLength(2);
    return { f, a, positions };
  }

  it("a redelivery discards the result and starts at the first unacknowledged message", async () => {
    const { f, a } = await reading();
    a.consumer.flow(10);
    a.consumer.redeliver(undefined, undefined);
    await f.clock.settle();
    expect(a.session.texts).toEqual(range(0, 4));
  });

  it("a redelivery discards the entries that wait for the connection", async () => {
    const { f, a } = await reading();
    a.consumer.flow(10);
    a.session.writable = false;
    await f.clock.settle();
    a.consumer.redeliver(undefined, undefined);
    a.session.writable = true;
    a.consumer.onWritable();
    await f.clock.settle();
    expect(a.session.texts).toEqual(range(0, 4));
  });

  it("a seek discards the result", async () => {
    const { f, a, positions } = await reading();
    a.consumer.flow(10);
    await f.subscription.seek(positions[1]);
    const b = f.join("Exclusive");
    await f.clock.settle();
    expect([a.session.texts, b.session.texts]).toEqual([[], range(1, 4)]);
  });

  it("a failure pauses the delivery, which then continues without repeating a message", async () => {
    const { f, a } = await reading();
    vi.spyOn(f.subscription.cursor, "read").mockRejectedValueOnce(new Error("storage unavailable"));
    a.consumer.flow(10);
    await f.clock.advance(99);
    a.consumer.flow(1);
    await f.clock.settle();
    expect([a.session.texts, f.subscription.stats().readsFail]).toEqual([[], true]);
    await f.clock.advance(1);
    expect([a.session.texts, a.session.groups, f.subscription.stats().readsFail]).toEqual([
      ["2", "3"],
      [2, 1, 1],
      false,
    ]);
  });

  it("a redelivery takes effect even if the read fails", async () => {
    const { f, a } = await reading();
    vi.spyOn(f.subscription.cursor, "read").mockRejectedValueOnce(new Error("storage unavailable"));
    a.consumer.flow(10);
    a.consumer.redeliver(undefined, undefined);
    await f.clock.advance(100);
    expect(a.session.texts).toEqual(range(0, 4));
  });
});
