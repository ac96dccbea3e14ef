import { TopicName } from "@pulsewire/protocol";
import { expect, test } from "vitest";
import { LimitsFixture } from "../../../packages/server/src/broker/limits/limits-fixture.ts";
import { collectGarbage } from "../../../protocol/src/memory-fixture.ts";

test.each(["deleted", "unloaded"])("the ledger of a topic that is %s does not stay in memory", async (how) => {
  await using fixture = await LimitsFixture.start();
  const { client, cluster, runtime } = fixture;
  await client.producer("t", 1);
  await client.consumer("t", 1);
  client.publish(1, 0);
  await runtime.clock.settle();
  const ledger = await fixture.topic().then((topic) => new WeakRef(topic.ledger));
  const name = TopicName.parse("t");
  await (how === "deleted" ? cluster.admin.deleteTopic(name, true) : cluster.admin.unloadTopic(name));
  await runtime.clock.advance(600_000);
  const isCollected = (): boolean => {
    collectGarbage();
    return ledger.deref() === undefined;
  };
  await expect.poll(isCollected).toBe(true);
});
