import type { Clock } from "@pulsewire/runtime";
import type { EntryPool } from "../../bookkeeper/index.ts";
import type { Broker } from "../../broker/broker.ts";
import type { BrokerDirectory } from "../../broker/ownership/broker-directory.ts";
import { MetadataError, type MetadataStatistics } from "../../metadata/index.ts";
import type { BrokerNode } from "../nodes/broker-node.ts";
import type { DamageWatch } from "../nodes/damage-watch.ts";
import { askBookies, askMetadata, LinkWatch } from "./link-watch.ts";
import { NodeWatch, type NodeWatchOptions } from "./node-watch.ts";
import { TopicWatch } from "./topic-watch.ts";

/** Time between two looks for failures that no event announces, in ms. */
const LOOK_MS = 10_000;
const MEMORY_FULL = "The memory for messages is full";

export interface ClusterWatchOptions extends NodeWatchOptions {
  clock: Clock;
  directory: BrokerDirectory<Broker>;
  statistics: MetadataStatistics;
  pool: EntryPool;
  damage: DamageWatch;
}

/** Logs the beginning and the end of a running cluster's failures. */
export function watchCluster(options: ClusterWatchOptions): Disposable {
  const { log, clock, settings, brokers, bookies, directory, statistics, pool } = options;
  const nodes = new NodeWatch(options);
  const running = (): BrokerNode[] =>
    brokers.filter(({ broker, nodeId }) => directory.all.includes(broker) && !nodes.isLost(nodeId));
  const metadata = new LinkWatch(log, "metadata failures", running, askMetadata);
  const links = new LinkWatch(log, "slow bookies", running, (node) =>
    askBookies(
      node,
      bookies.map(({ id }) => id),
    ),
  );
  const topics = new TopicWatch(log, clock, settings.backlogQuotaCheckIntervalInSeconds);
  const failed = (error: unknown): void => {
    // An outage of the metadata store is an incident of its own.
    if (!(error instanceof MetadataError)) log.limited("error", "watch", `Cannot look for failures: ${String(error)}`);
  };
  const lookAtNodes = (): void => void nodes.look().catch(failed);
  const watches = nodes.watch(lookAtNodes);
  statistics.observer = { onChange: () => metadata.look(), onSessionExpired: (id) => nodes.sessionExpired(id) };
  const ticker = clock.setTicker(LOOK_MS, () => {
    lookAtNodes();
    metadata.look();
    links.look();
    options.damage.look();
    topics.look(() => running().flatMap(({ broker }) => [...broker.topics.persistent()])).catch(failed);
    if (pool.hasRoom()) log.end(MEMORY_FULL);
    else log.begin([MEMORY_FULL, "Brokers reject messages, because the disk has no room for temporary files"]);
  });
  lookAtNodes();
  return {
    [Symbol.dispose]: () => {
      log.closeIncidents();
      ticker.cancel();
      statistics.observer = undefined;
      for (const watch of watches) watch[Symbol.dispose]();
    },
  };
}
