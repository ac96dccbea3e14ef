// The rules that protect waiting messages. `replay.long.test.ts` runs the whole command.
import { startTestCluster } from "@pulsewire/server/testing";
import { readTopic } from "@pulsewire/workbench/topics/contents";
import { expect, it } from "vitest";
import { droppingOf, placesOf, safeTime, seeksTo } from "../../../packages/tools/src/replay/replay-plan.ts";

it("suggests a time that drops nothing, also in the partitions that only an earlier time moves", async () => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  await t.admin.topics.createPartitioned("orders", 4);
  await t.admin.subscriptions.create("orders", "billing");
  // The backlogs of the partitions 0, 1 and 2 overlap in a chain. That of partition 3 ends before all of them.
  const times = [];
  for (const partition of [3, 2, 1, 2, 0, 1, 0]) {
    const name = `orders-partition-${partition}`;
    await t.client.send(name, "a");
    times.push((await t.messages(name)).at(-1).publishTime);
    await t.time.advance(1000);
  }
  const topic = await readTopic(t.admin, "persistent://public/default/orders", { withTimes: true });
  const places = await placesOf(t.admin, topic, "billing");

  const dropping = droppingOf(await seeksTo(t.admin, places, times[6]));
  expect(dropping).toMatchObject([{ place: { name: `${topic.name}-partition-0` }, skipped: 1, kept: 1 }]);
  expect(await safeTime(t.admin, places, dropping)).toBe(times[1]);
  expect(await seeksTo(t.admin, places, times[1])).toMatchObject(Array(3).fill({ skipped: 0, kept: 2 }));
});
