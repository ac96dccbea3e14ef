import { describe, expect, it, vi } from "vitest";
import { RateLimit } from "../../limits/rate-limit.ts";
import { range, SubscriptionFixture } from "../subscription-fixture.ts";

describe.each(["Exclusive", "Shared"])("the dispatcher of type %s", (type) => {
  it("reads as many entries as the permits pay for, judging by the recent batches", async () => {
    const f = await SubscriptionFixture.start();
    const read = vi.spyOn(f.subscription.cursor, "read");
    const batches = [{ numMessagesInBatch: 10 }, { numMessagesInBatch: 10 }];
    const { consumer } = f.join(type, 50 * 20 + 48);
    await f.publishTogether(batches);
    expect(read).toHaveBeenLastCalledWith(100, 5 * 1024 * 1024);
    for (let i = 1; i < 50; i++) consumer.redeliver(undefined, undefined);
    await f.publishTogether(batches);
    expect(read).toHaveBeenLastCalledWith(5, 5 * 1024 * 1024);
  });

  it("keeps to the dispatch rate, also for redeliveries", async () => {
    const f = await SubscriptionFixture.start();
    const rate = new RateLimit(f.clock);
    rate.configure({ messages: 2, bytes: 0 });
    f.context.dispatchLimits = () => [{ scope: "Subscription", rate }];
    await f.publishTogether(4);
    const { consumer, session } = f.join(type);
    expect(session.texts).toEqual(range(0, 2));
    await f.clock.advance(1000);
    expect(session.take()).toHaveLength(4);
    consumer.redeliver(undefined, undefined);
    expect(session.texts).toEqual([]);
    await f.clock.advance(2000);
    expect(session.texts).toEqual(range(0, 4));
  });

  it("stops reading if the remaining entries are all acknowledged", async () => {
    const f = await SubscriptionFixture.start();
    const positions = await f.publishTogether(2);
    const { consumer, session } = f.join(type, 1);
    f.subscription.cursor.acknowledge(positions[1]);
    consumer.flow(5);
    await f.publish("2");
    expect(session.texts).toEqual(["0", "2"]);
  });

  it("sets no timer for its rate while it has nothing to send", async () => {
    const f = await SubscriptionFixture.start();
    const rate = new RateLimit(f.clock);
    rate.configure({ messages: 2, bytes: 0 });
    f.context.dispatchLimits = () => [{ scope: "Subscription", rate }];
    await f.publishTogether(2);
    const timers = f.clock.pendingTimers;
    expect([f.join(type).session.texts, f.clock.pendingTimers]).toEqual([range(0, 2), timers]);
  });

  it("waits for the next notification after a read without entries", async () => {
    const f = await SubscriptionFixture.start();
    await f.publishTogether(1);
    vi.spyOn(f.subscription.cursor, "read").mockReturnValueOnce([]);
    const { session } = f.join(type);
    expect(session.texts).toEqual([]);
    f.subscription.notify();
    expect(session.texts).toEqual(["0"]);
  });

  it("repeats no message after a failed read of new entries", async () => {
    const f = await SubscriptionFixture.start();
    const { session } = f.join(type);
    await f.publish("0");
    vi.spyOn(f.subscription.cursor, "read").mockRejectedValueOnce(new Error("storage unavailable"));
    await f.publish("1");
    await f.clock.advance(100);
    expect(session.texts).toEqual(["0", "1"]);
  });

  it("rewinds and hands over to the dispatcher of another type only after its last read has ended", async () => {
    const f = await SubscriptionFixture.start({ cacheBytesMax: 0 });
    await f.publishTogether(3);
    const first = f.join(type);
    const rewind = vi.spyOn(f.subscription.cursor, "rewind");
    first.consumer.close();
    const { session } = f.join(type === "Shared" ? "Exclusive" : "Shared");
    expect(rewind).not.toHaveBeenCalled();
    await f.clock.settle();
    expect([first.session.texts, session.texts]).toEqual([[], range(0, 3)]);
  });
});
