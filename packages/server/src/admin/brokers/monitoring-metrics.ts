import { inTurns } from "../../broker/turns/time-slices.ts";
import type { AdminCall } from "../admin-call.ts";

/** The statistics of a namespace, with the names of `pulsar-admin broker-stats monitoring-metrics`. */
const NOTHING = {
  brk_in_rate: 0,
  brk_in_tp_rate: 0,
  brk_out_rate: 0,
  brk_out_tp_rate: 0,
  brk_storage_size: 0,
  brk_no_of_producers: 0,
  brk_no_of_subscriptions: 0,
  brk_no_of_consumers: 0,
  brk_no_of_replicators: 0,
  brk_msg_backlog: 0,
  brk_replication_backlog: 0,
  brk_max_replication_delay_second: 0,
};

/** Returns the sums over the loaded topics of each namespace. */
export async function getMonitoringMetrics({ context, server }: AdminCall): Promise<unknown> {
  const namespaces = new Map<string, typeof NOTHING>();
  await inTurns(context.clock, context.loadedTopics(), (topic) => {
    const { namespace } = topic.name;
    const sums = namespaces.getOrInsertComputed(namespace, () => ({ ...NOTHING }));
    const stats = topic.stats();
    const rates = server.rates.ratesOf(stats.name);
    sums.brk_in_rate += rates.msgRateIn;
    sums.brk_in_tp_rate += rates.msgThroughputIn;
    sums.brk_out_rate += rates.msgRateOut;
    sums.brk_out_tp_rate += rates.msgThroughputOut;
    sums.brk_storage_size += stats.storageSize;
    sums.brk_no_of_producers += stats.publishers.length;
    sums.brk_no_of_subscriptions += stats.subscriptions.size;
    for (const { consumers, msgBacklog } of stats.subscriptions.values()) {
      sums.brk_no_of_consumers += consumers.length;
      sums.brk_msg_backlog += msgBacklog;
    }
    for (const { replicationBacklog, replicationDelayInSeconds } of stats.replication.values()) {
      sums.brk_no_of_replicators++;
      sums.brk_replication_backlog += replicationBacklog;
      sums.brk_max_replication_delay_second = Math.max(
        sums.brk_max_replication_delay_second,
        replicationDelayInSeconds,
      );
    }
  });
  return Array.from(namespaces, ([namespace, metrics]) => ({ metrics, dimensions: { namespace } }));
}
