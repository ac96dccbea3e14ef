import { CommandType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { ScalableFixture, segmentsIn } from "../scalable-topic-fixture.ts";

const scaling = { scalableTopicAutoScaleEnabled: true };

it("a fifth stream consumer gets a share of the segment, which had four entry buckets", async () => {
  await using fixture = await ScalableFixture.start(scaling);
  await fixture.topic("PUT", "", {});
  for (const [i, name] of ["a", "b", "c", "d"].entries()) await fixture.join(name, { consumerId: i });
  expect(await fixture.topic("GET")).toMatchObject({ epoch: 0 });
  const fifth = await fixture.join("e", { consumerId: 4 });
  expect(segmentsIn(fifth.assignment)).toEqual([]);
  let update = await fixture.client.next(CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE);
  while (update.consumerId !== 4) update = await fixture.client.next(CommandType.SCALABLE_TOPIC_ASSIGNMENT_UPDATE);
  expect(segmentsIn(update.assignment)).toEqual(["0000-ffff-1"]);
  expect(update.assignment.segments?.[0]?.bucketRanges).toHaveLength(8);
  expect(await fixture.topic("GET", "/stats")).toMatchObject({
    autoScale: { policy: { enabled: true }, lastRebucketAt: expect.any(String) },
    layout: { lastOperation: { operation: "rebucket", trigger: "auto", status: "success" } },
  });
});

it("a busy segment is split, and idle neighbours are merged", async () => {
  await using fixture = await ScalableFixture.start({ ...scaling, scalableTopicSplitMsgRateInThreshold: 1 });
  const { client, runtime } = fixture;
  const activeSegments = async (): Promise<number[]> => {
    await runtime.clock.settle();
    const { segments } = (await fixture.topic("GET")) as { segments: Record<string, { active: boolean }> };
    return Object.entries(segments).flatMap(([id, { active }]) => (active ? Number(id) : []));
  };
  await fixture.topic("PUT", "", {});
  // Statistics need the controller, which then measures the traffic.
  await fixture.topic("GET", "/stats");
  await client.producer("segment://public/default/t/0000-ffff-0", 1);
  await runtime.clock.advance(60_000);
  await fixture.publish(1, 0, 100);
  await runtime.clock.advance(60_000);
  expect(await activeSegments()).toEqual([1, 2]);
  await runtime.clock.advance(240_000);
  expect(await activeSegments()).toEqual([1, 2]);
  await runtime.clock.advance(60_000);
  expect(await activeSegments()).toEqual([3]);
});

it("a topic can have a policy of its own", async () => {
  await using fixture = await ScalableFixture.start();
  await fixture.topic("PUT", "?numInitialSegments=2", {});
  expect(await fixture.topic("GET", "/autoScalePolicy")).toBeUndefined();
  await fixture.topic("POST", "/autoScalePolicy", { enabled: true, mergeWindowSeconds: 60, unknown: 1 });
  expect(await fixture.topic("GET", "/autoScalePolicy")).toEqual({ enabled: true, mergeWindowSeconds: 60 });
  const refused = await fixture.admin("POST", "scalable/public/default/t/autoScalePolicy", { maxSegments: 0 });
  expect(refused).toMatchObject({ status: 412, json: { reason: expect.stringContaining("maxSegments must be >=") } });
  await fixture.topic("GET", "/stats");
  await fixture.runtime.clock.advance(120_000);
  await fixture.runtime.clock.settle();
  expect(await fixture.topic("GET")).toMatchObject({ nextSegmentId: 3 });
  await fixture.topic("DELETE", "/autoScalePolicy");
  expect(await fixture.topic("GET", "/autoScalePolicy")).toBeUndefined();
});
