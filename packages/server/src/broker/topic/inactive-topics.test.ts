import { CommandType, TopicName } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { LimitsFixture } from "../limits/limits-fixture.ts";

it.each([0, 1])("keeps a partitioned topic until its last used partition, %d, is inactive too", async (used) => {
  await using fixture = await LimitsFixture.start({
    brokerDeleteInactiveTopicsEnabled: true,
    brokerDeleteInactivePartitionedTopicMetadataEnabled: true,
  });
  const { client, cluster, runtime } = fixture;
  const { partitionedTopics } = cluster.admin.resources;
  const topic = TopicName.parse("p");
  await partitionedTopics.create(topic, 2);
  for (const i of [0, 1]) await client.producer(topic.partition(i), i);
  const existsAfterClosing = async (producerId: number): Promise<boolean> => {
    await client.request(CommandType.CLOSE_PRODUCER, { producerId });
    await runtime.clock.advance(180_000);
    return partitionedTopics.exists(topic);
  };
  expect(await existsAfterClosing(1 - used)).toBe(true);
  expect(await existsAfterClosing(used)).toBe(false);
});
