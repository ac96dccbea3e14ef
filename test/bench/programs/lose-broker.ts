// Kills a broker with many topics under load, and prints how the others take them over, as one line of JSON.
// Arguments: TOPICS MESSAGES_PER_SECOND
import { PulsarClient } from "@pulsewire/client";
import type { Broker } from "../../../packages/server/src/broker/broker.ts";
import { newPolicies } from "../../../packages/server/src/broker/resources/resources.ts";
import { type RunningCluster, startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import { MetadataWrites } from "../broker-loss/metadata-writes.ts";
import { singleTakeovers } from "../broker-loss/single-takeovers.ts";
import { TopicLoad } from "../broker-loss/topic-load.ts";

const NAMESPACE = "public/load";
const BUNDLES = 64;
const LOST = 1;
const INTERVAL_MS = 100;
const LIMIT_MS = 400_000;

const [topicsText = "4000", rateText = "2000"] = process.argv.slice(2);
const topics = Number(topicsText);

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const quantile = (sorted: readonly number[], q: number): number =>
  sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * q))] ?? Number.NaN;

/** Measures the longest CPU time between two turns of the event loop, during which no client is served. */
function watchTurns(): { longestMs: number } {
  const watch = { longestMs: 0 };
  let before = process.cpuUsage();
  const turn = (): void => {
    const { user } = process.cpuUsage(before);
    before = process.cpuUsage();
    watch.longestMs = Math.max(watch.longestMs, user / 1000);
    setImmediate(turn).unref();
  };
  turn();
  return watch;
}

/** Lets one broker own all bundles of the namespace. */
async function assignAll(cluster: RunningCluster): Promise<void> {
  const owner = cluster.brokers[LOST] as Broker;
  await cluster.admin.resources.namespaces.create(NAMESPACE, newPolicies("standalone", BUNDLES));
  for (const bundle of await owner.bundles.bundlesOf(NAMESPACE)) await owner.ownership.acquire(bundle);
}

const single = (await singleTakeovers(300)).sort((a, b) => a - b);
const writes = new MetadataWrites();
const cluster = await startRunningCluster({
  brokers: 3,
  settings: { brokerDeduplicationEnabled: true, loadBalancerEnabled: false },
  metadataFor: (session, node) => writes.recorded(session, node),
});
await assignAll(cluster);
const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
const names = Array.from({ length: topics }, (_, i) => `persistent://${NAMESPACE}/t${i}`);
const load = await TopicLoad.open(client, names);
load.start(Number(rateText));
// Every topic gets messages before the loss.
while (load.firstConfirmedAfter(0).includes(undefined)) await sleep(INTERVAL_MS);

await cluster.faults.broker(LOST).kill();
await sleep(1000);
const turns = watchTurns();
const expiredMs = performance.now();
cluster.faults.metadata.expireSession(`broker-${LOST}`);
while (load.firstConfirmedAfter(expiredMs).includes(undefined) && performance.now() - expiredMs < LIMIT_MS) {
  await sleep(INTERVAL_MS);
}
const backMs = load.firstConfirmedAfter(expiredMs).filter((ms) => ms !== undefined);
const { longestMs } = turns;
const result = await load.finish(LIMIT_MS);
const waited = backMs.map((ms) => ms - expiredMs).sort((a, b) => a - b);
const takeoverWrites = writes.all.filter(({ atMs, ofTakeover }) => ofTakeover && atMs >= expiredMs);
console.log(
  JSON.stringify({
    ...result,
    topics,
    topicsBack: backMs.length,
    writesPerTopic: takeoverWrites.length / topics,
    singleMedianMs: quantile(single, 0.5),
    singleP99Ms: quantile(single, 0.99),
    waitedMedianMs: quantile(waited, 0.5),
    waitedMaxMs: quantile(waited, 1),
    longestTurnMs: longestMs,
  }),
);
await client.close();
await cluster.close();
process.exit(0);
