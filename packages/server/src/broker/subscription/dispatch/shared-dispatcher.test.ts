import { describe, expect, it } from "vitest";
import { range, SubscriptionFixture } from "../subscription-fixture.ts";

const chunk = (uuid, chunkId, numChunksFromMsg = 2) => ({ uuid, chunkId, numChunksFromMsg });
const entryIds = (consumers) => consumers.map(({ session }) => session.got.map(({ position }) => position.entryId));

describe("the consumers of a Shared subscription", () => {
  it("take turns of 20 entries, in the order in which they joined", async () => {
    const f = await SubscriptionFixture.start();
    const consumers = [0, 1, 2].map(() => f.join("Shared"));
    await f.publishTogether(65);
    const texts = consumers.map(({ session }) => session.texts);
    expect(texts).toEqual([[...range(0, 20), ...range(60, 65)], range(20, 40), range(40, 60)]);
  });

  it("take turns within each priority, and skip those without permits", async () => {
    const f = await SubscriptionFixture.start();
    const priorities = [2, 1, 0, 1, 1, 1, 0];
    const permits = [9, 2, 0, 0, 2, 2, 0];
    const consumers = priorities.map((priorityLevel, i) => f.join("Shared", permits[i], { priorityLevel }));
    for (let i = 0; i < 7; i++) await f.publish("m");
    expect(entryIds(consumers)).toEqual([[6], [0, 3], [], [], [1, 4], [2, 5], []]);
  });

  it("receive batches until their permits are spent, and the rest waits", async () => {
    const f = await SubscriptionFixture.start();
    const consumers = [f.join("Shared", 4), f.join("Shared", 3)];
    await f.publishTogether(Array(6).fill({ numMessagesInBatch: 2 }));
    expect(entryIds(consumers).join(" ")).toBe("0,1 2,3");
    consumers[0].consumer.flow(4);
    expect(entryIds(consumers).join(" ")).toBe("0,1,4,5 2,3");
  });

  it("stay connected when the first one leaves", async () => {
    const f = await SubscriptionFixture.start();
    const [first, second] = [0, 1].map(() => f.join("Shared").consumer);
    first.close();
    f.subscription.removeConsumer(first);
    expect(f.subscription.consumers).toEqual([second]);
  });
});

describe("chunks", () => {
  it("that are read together go to the consumer of their first chunk", async () => {
    const f = await SubscriptionFixture.start();
    const consumers = [f.join("Shared"), f.join("Shared")];
    for (const uuid of ["a", "b"]) await f.publishTogether([chunk(uuid, 0)]);
    await f.publishTogether([chunk("b", 1), chunk("a", 1), {}]);
    expect(entryIds(consumers).join(" ")).toBe("0,3,4 1,2");
  });

  it.each([
    ["in the profile of Pulsar 2.10", { keepsChunksTogether: false }, chunk("a", 0)],
    ["if a message has only one", {}, chunk("a", 0, 1)],
    ["without a total", {}, { uuid: "a" }],
    ["without a uuid", {}, { ...chunk(undefined, 0), deliverAtTime: 1 }],
  ])("are distributed like other entries %s", async (_, context, metadata) => {
    const f = await SubscriptionFixture.start({ context });
    const consumers = [f.join("Shared"), f.join("Shared")];
    for (let i = 0; i < 2; i++) await f.publishTogether([metadata]);
    expect(entryIds(consumers)).toEqual([[0], [1]]);
  });

  it("wait for the permits of their consumer, without holding up other messages", async () => {
    const f = await SubscriptionFixture.start();
    const consumers = [f.join("Shared", 1), f.join("Shared", 2)];
    await f.publishTogether([chunk("a", 0, 3), chunk("a", 1, 3), chunk("a", 2, 3), {}]);
    expect(entryIds(consumers)).toEqual([[0], [3]]);
    consumers[0].consumer.flow(2);
    expect(entryIds(consumers)).toEqual([[0, 1, 2], [3]]);
  });

  it("do not overtake an earlier chunk that is returned during their read", async () => {
    const f = await SubscriptionFixture.start({ cacheBytesMax: 0 });
    const a = f.join("Shared", 1);
    await f.publishTogether([chunk("a", 0), chunk("a", 1)]);
    a.consumer.flow(5);
    a.consumer.redeliver(undefined, undefined);
    await f.clock.settle();
    expect(entryIds([a])).toEqual([[0, 0, 1]]);
  });

  it("exceed the limit of unacknowledged messages only to complete their message", async () => {
    const f = await SubscriptionFixture.start({ perConsumer: 1 });
    const a = f.join("Shared");
    await f.publishTogether([chunk("a", 0), chunk("a", 1), chunk("b", 0), { uuid: undefined }]);
    expect(entryIds([a])).toEqual([[0, 1]]);
  });
});
