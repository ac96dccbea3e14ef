import { type ScalableConsumerAssignment, TopicName } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import type { Segment } from "../../resources/scalable-topics.ts";
import { bucketSplits } from "../hash-ranges.ts";
import { StreamSubscription, type StreamSubscriptionOptions } from "./stream-subscription.ts";

const segment: Segment = {
  segmentId: 0,
  hashRange: { start: 0, end: 65_535 },
  state: "ACTIVE",
  parentIds: [],
  childIds: [],
  createdAtEpoch: 0,
  sealedAtEpoch: -1,
  createdAtMs: 0,
  sealedAtMs: -1,
  entryBucketSplits: bucketSplits(1024),
};

function subscriptionWith(options: Partial<StreamSubscriptionOptions>): StreamSubscription {
  return new StreamSubscription({
    topic: TopicName.parse("persistent://public/default/t"),
    name: "s",
    isCheckpoint: false,
    clock: new ManualClock(),
    graceMs: () => 60_000,
    consumers: { addConsumer: async () => undefined, removeConsumer: async () => undefined },
    layout: () => ({ epoch: 0, segments: { 0: segment } }),
    isDrained: async () => false,
    onEmpty: async () => undefined,
    onError: (error) => expect.unreachable(String(error)),
    ...options,
  });
}

it("distributes the segments once for all consumers that join together, and shares the list of buckets", async () => {
  let distributions = 0;
  const layout = (): ReturnType<StreamSubscriptionOptions["layout"]> => {
    distributions++;
    return { epoch: 0, segments: { 0: segment } };
  };
  const subscription = subscriptionWith({ layout });
  const sent: ScalableConsumerAssignment[] = [];
  const client = { closed: false, assign: (a: ScalableConsumerAssignment) => void sent.push(a), lost: () => undefined };
  const join = (name: number): Promise<void> => subscription.join(String(name), { ...client });
  await Promise.all(Array.from({ length: 150 }, (_, i) => join(i)));
  // The layout is read to find drained segments, and to distribute the others.
  expect(distributions).toBe(2);
  expect(sent).toHaveLength(150);
  await join(150);
  expect(sent).toHaveLength(151);
  expect(sent[0]?.segments?.[0]?.bucketRanges).toHaveLength(1024);
  expect(new Set(sent.map(({ segments }) => segments?.[0])).size).toBe(1);
});

it.each([
  ["keeps a consumer that joins while its controller moves, because it will return", true, ["a"]],
  ["removes a consumer that joins while its subscription is deleted", false, []],
])("%s", async (_, hasMoved, expected) => {
  const stored = new Set<string>();
  const storing = Promise.withResolvers<void>();
  const consumers = {
    addConsumer: async (_subscription: string, _type: string, consumer: string) => {
      await storing.promise;
      stored.add(consumer);
    },
    removeConsumer: async (_subscription: string, consumer: string) => void stored.delete(consumer),
  };
  const subscription = subscriptionWith({ consumers });
  const joining = subscription.join("a", { closed: false, assign: () => undefined, lost: () => undefined });
  subscription.close(hasMoved);
  storing.resolve();
  await joining;
  expect([...stored]).toEqual(expected);
});
