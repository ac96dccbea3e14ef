import { murmur3Hash } from "@pulsewire/protocol";
import { describe, expect, it, vi } from "vitest";
import { ack, keyed, SubscriptionFixture, withKeys } from "../subscription-fixture.ts";

const start = (groupsKeylessMessages = false) =>
  SubscriptionFixture.start({ context: { classicKeys: { ringPoints: "name and point", groupsKeylessMessages } } });

const waiting = (f) =>
  f.subscription.stats().keySharing.waiting.map(({ options, position }) => [options.consumerName, position.entryId]);

/** Starts a subscription whose first consumer holds entry 0 when the second one joins. */
async function joined() {
  const f = await start();
  const a = f.join("Key_Shared", 10, withKeys("a"));
  const [held] = await f.publishTogether(keyed("a"));
  return { f, a, held, b: f.join("Key_Shared", 10, withKeys("b")) };
}

describe("a consumer that joins a classic Key_Shared subscription", () => {
  it.each([
    ["acknowledged", ({ a, held }) => ack(a, held)],
    ["skipped", ({ f }) => f.subscription.skip(1)],
  ])("waits until all earlier messages are %s, whatever their keys", async (_, settle) => {
    const scene = await joined();
    const { f, a, b } = scene;
    await f.publishTogether(keyed("b", "a"));
    expect([a.session.texts, b.session.texts, waiting(f)]).toEqual([["0", "2"], [], [["c2", 1]]]);
    settle(scene);
    expect([b.session.texts, waiting(f)]).toEqual([["1"], []]);
  });

  it("does not wait if everything is acknowledged", async () => {
    const { f, a, held } = await joined();
    ack(a, held);
    f.join("Key_Shared", 0, withKeys("c"));
    expect(f.subscription.stats().keySharing).toEqual({ mode: "STICKY", allowOutOfOrderDelivery: false, waiting: [] });
  });

  it("does not wait if the consumers allow delivery out of order", async () => {
    const f = await start();
    const join = (key) =>
      f.join("Key_Shared", 10, { keySharedMeta: { ...withKeys(key).keySharedMeta, allowOutOfOrderDelivery: true } });
    join("a");
    await f.publishTogether(keyed("a"));
    const b = join("b");
    await f.publishTogether(keyed("b"));
    expect([b.session.texts, waiting(f)]).toEqual([["1"], []]);
  });

  it("receives the earlier messages that still wait at once", async () => {
    const f = await start();
    f.join("Key_Shared", 10, withKeys("a"));
    await f.publishTogether(keyed("a", "b"));
    const b = f.join("Key_Shared", 10, withKeys("b"));
    await f.publishTogether(keyed("b"));
    expect(b.session.texts).toEqual(["1"]);
  });

  it("waits for the position of the oldest waiting consumer, and then for its own", async () => {
    const { f, a, held } = await joined();
    await f.publishTogether(keyed("c"));
    const c = f.join("Key_Shared", 10, withKeys("c"));
    await f.publishTogether(keyed("c"));
    expect([c.session.texts, waiting(f).flat()]).toEqual([[], ["c2", 1, "c3", 2]]);
    ack(a, held);
    expect([c.session.texts, waiting(f)]).toEqual([["1"], [["c3", 2]]]);
  });

  it("stops waiting once it is the only consumer", async () => {
    const { f, a, b } = await joined();
    const c = f.join("Key_Shared", 10, withKeys("c"));
    await f.publishTogether(keyed("b"));
    c.consumer.close();
    expect([b.session.texts, waiting(f)]).toEqual([[], [["c2", 1]]]);
    a.consumer.close();
    expect([b.session.texts, waiting(f)]).toEqual([["1"], []]);
  });

  it("causes no reads while it waits and the others have no room", async () => {
    const { f, a, b } = await joined();
    a.session.writable = false;
    await f.publishTogether(keyed("b", "b"));
    expect(f.subscription.stats().waitingEntries).toBe(0);
    f.subscription.skip(1);
    expect(b.session.texts).toEqual(["1", "2"]);
  });
});

describe("a classic Key_Shared subscription", () => {
  it.each([
    [true, ["0", "1"]],
    [false, []],
  ])("gives all messages without a key the same one if the profile says %s", async (groups, texts) => {
    const f = await start(groups);
    const keyless = f.join("Key_Shared", 10, withKeys("NONE_KEY"));
    const other = f.join("Key_Shared", 10, withKeys("a"));
    await f.publishTogether([{}, {}, { partitionKey: "a" }, { orderingKey: new TextEncoder().encode("a") }]);
    expect([keyless.session.texts, other.session.texts]).toEqual([texts, ["2", "3"]]);
  });

  it("does not look for entries after an acknowledgement that ends no wait", async () => {
    const { f, a, held, b } = await joined();
    const later = await f.publishTogether(keyed("a", "a"));
    const look = vi.spyOn(f.subscription.cursor, "hasMoreEntries");
    ack(a, later[0]);
    expect(look).not.toHaveBeenCalled();
    b.consumer.close();
    look.mockClear();
    ack(a, held);
    expect(look).not.toHaveBeenCalled();
  });

  it("splits keys with the ring of its profile", async () => {
    const f = await start();
    const consumers = [f.join("Key_Shared"), f.join("Key_Shared")];
    // In this profile, a key that consists of a consumer's name and a number is a point of that consumer.
    await f.publishTogether(keyed("c10", "c20", "c199", "c299"));
    expect(consumers.map(({ session }) => session.texts.join())).toEqual(["0,2", "1,3"]);
    expect(consumers[0].consumer.stats().keyHashRanges.map(([, end]) => end)).toContain(murmur3Hash("c10"));
  });
});
