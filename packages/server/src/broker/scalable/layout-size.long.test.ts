import { TopicName } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { ScalableFixture } from "./scalable-topic-fixture.ts";

const TOO_LONG = {
  status: 409,
  json: { reason: expect.stringContaining("longer than maxMessageSize") },
};

it("rejects a migration whose layout clients could not receive, and changes nothing", async () => {
  await using fixture = await ScalableFixture.start();
  const { admin } = fixture.cluster;
  await admin.resources.partitionedTopics.create(TopicName.parse("t"), 2000);
  expect(await fixture.admin("POST", "scalable/public/default/t/migrate")).toMatchObject(TOO_LONG);
  expect(await admin.resources.scalableTopics.stored(TopicName.parse("t"))).toBeUndefined();
  expect(admin.loadedTopics()).toEqual([]);
  await fixture.client.producer("persistent://public/default/t-partition-0", 1);
});

it("rejects new topics and splits whose layout clients could not receive, and changes nothing", async () => {
  await using fixture = await ScalableFixture.start({ maxMessageSize: "1024" });
  const put = (segments: number): Promise<unknown> =>
    fixture.admin("PUT", `scalable/public/default/t?numInitialSegments=${segments}`, {});
  expect(await put(10)).toMatchObject(TOO_LONG);
  expect(await put(4)).toMatchObject({ status: 204 });
  expect(await fixture.admin("POST", "scalable/public/default/t/split/0")).toMatchObject({ status: 204 });
  expect(await fixture.admin("POST", "scalable/public/default/t/split/1")).toMatchObject(TOO_LONG);
  expect(await fixture.topic("GET")).toMatchObject({ epoch: 1, nextSegmentId: 6 });
  expect((await fixture.lookUp()).dag?.segments).toHaveLength(6);
});
