// `sweep FOLDER store COUNT` stores topics with a backlog. `sweep FOLDER` starts a server on them, and prints its share of
// a core: while the sweep reads topics for the first time, and while it also expires messages at its full rate.
import { setTimeout as sleep } from "node:timers/promises";
import { TopicName } from "@pulsewire/protocol";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import { TopicWriter } from "../../../packages/server/src/cluster/seed/topic-writer.ts";
import { ClusterTime } from "../../../packages/server/src/control/cluster-time.ts";

const [dataDir, command, count] = process.argv.slice(2);

async function store(): Promise<void> {
  await using cluster = await startRunningCluster({ dataDir });
  let next = 0;
  const work = async () => {
    while (next < Number(count)) {
      const topic = await cluster.admin.topic(TopicName.parse(`t${next++}`), true);
      await topic.createSubscription("s", "earliest");
      const writer = await TopicWriter.attach(topic);
      await writer.write({ publishTime: Date.now() }, new Uint8Array(100));
      await writer.close();
      await cluster.brokers[0].topics.close(topic);
    }
  };
  await Promise.all(Array.from({ length: 200 }, work));
}

async function percent(seconds: number): Promise<number> {
  const before = process.cpuUsage();
  await sleep(seconds * 1000);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e4 / seconds;
}

if (command === "store") await store();
else {
  const time = new ClusterTime(createNodeRuntime(), { isVirtual: true, traffic: undefined });
  await using cluster = await startRunningCluster({ dataDir, runtime: time.runtime });
  const { admin, brokers } = cluster;
  // Leave out the audit of all ledgers, which follows the start.
  await sleep(15_000);
  const reading = await percent(60);
  await time.clock.advance(30 * 60_000);
  await admin.resources.namespaces.update("public/default", (policies) => ({ ...policies, message_ttl_in_seconds: 1 }));
  await time.clock.advance(10 * 60_000);
  await sleep(30_000);
  const before = brokers[0].topics.loadTimes.count;
  const expiring = await percent(60);
  console.log(JSON.stringify({ reading, expiring, loads: brokers[0].topics.loadTimes.count - before }));
}
