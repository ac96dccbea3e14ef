import type { ConsumerStats, SubscriptionStats } from "../../broker/subscription/contracts.ts";
import type { ProducerStats } from "../../broker/topic/topic-statistics.ts";
import type { TopicRates } from "../rate-sampler.ts";
import { counter, gauge, type Series } from "./series.ts";

/** The statistics of a subscription, consumer or producer, with its rates. */
export interface Rated<T> {
  readonly stats: T;
  readonly rates: TopicRates;
}

type Subscription = Rated<SubscriptionStats>;

const MESSAGE_EVENTS = "Times that deliveries waited for a dispatch rate in messages";
const BYTE_EVENTS = "Times that deliveries waited for a dispatch rate in bytes";

/** Metrics of a subscription, with the label `subscription` and those of its topic. */
export const SUBSCRIPTION_SERIES: readonly Series<Subscription>[] = [
  gauge(
    "pulsar_subscription_back_log_no_delayed",
    "Unacknowledged entries that are due",
    ({ stats }) => stats.msgBacklog - stats.msgDelayed,
  ),
  gauge("pulsar_subscription_delayed", "Entries with a delivery time in the future", ({ stats }) => stats.msgDelayed),
  gauge("pulsar_subscription_consumers_count", "Connected consumers", ({ stats }) => stats.consumers.length),
  gauge(
    "pulsar_subscription_unacked_messages",
    "Delivered but unacknowledged messages",
    ({ stats }) => stats.unackedMessages,
  ),
  gauge("pulsar_subscription_blocked_on_unacked_messages", "1 if deliveries wait for acknowledgements", ({ stats }) =>
    stats.blockedOnUnackedMessages ? 1 : 0,
  ),
  gauge("pulsar_subscription_msg_rate_out", "Messages delivered per second", ({ rates }) => rates.msgRateOut),
  gauge("pulsar_subscription_msg_throughput_out", "Bytes delivered per second", ({ rates }) => rates.msgThroughputOut),
  gauge(
    "pulsar_subscription_msg_rate_redeliver",
    "Messages redelivered per second",
    ({ rates }) => rates.msgRateRedeliver,
  ),
  gauge("pulsar_subscription_msg_ack_rate", "Messages acknowledged per second", ({ rates }) => rates.messageAckRate),
  gauge("pulsar_out_messages_total", "Messages delivered", ({ stats }) => stats.msgOutCounter),
  gauge("pulsar_out_bytes_total", "Bytes delivered", ({ stats }) => stats.bytesOutCounter),
  gauge(
    "pulsar_subscription_last_consumed_timestamp",
    "Time of the last delivery",
    ({ stats }) => stats.lastConsumedTimestamp,
  ),
  gauge(
    "pulsar_subscription_last_acked_timestamp",
    "Time of the last acknowledgement",
    ({ stats }) => stats.lastAckedTimestamp,
  ),
  gauge(
    "pulsar_subscription_last_expire_timestamp",
    "Time of the last expiry",
    ({ stats }) => stats.lastExpireTimestamp,
  ),
  gauge("pulsar_subscription_msg_rate_expired", "Entries expired per second", ({ rates }) => rates.msgRateExpired),
  gauge("pulsar_subscription_total_msg_expired", "Expired entries", ({ stats }) => stats.expiredCounter),
  gauge(
    "pulsar_subscription_msg_drop_rate",
    "Non-persistent messages dropped per second",
    ({ rates }) => rates.msgDropRate,
  ),
  ...throttledSeries("pulsar_subscription_dispatch_throttled_msg_events", MESSAGE_EVENTS, "Msg"),
  ...throttledSeries("pulsar_subscription_dispatch_throttled_bytes_events", BYTE_EVENTS, "Bytes"),
  counter(
    "pulsewire_subscription_read_failures_total",
    "Failed reads of entries for consumers (Pulsewire only)",
    ({ stats }) => stats.readFailures,
  ),
];

function throttledSeries(name: string, help: string, unit: "Msg" | "Bytes"): Series<Subscription>[] {
  return (["Subscription", "Topic", "Broker"] as const).map((limit) =>
    gauge(
      name,
      help,
      ({ stats }) => stats.throttled[`dispatchThrottled${unit}EventsBy${limit}Limit`],
      `reason="${limit.toLowerCase()}"`,
    ),
  );
}

/** Metrics of a consumer, if `exposeConsumerLevelMetricsInPrometheus` is true. */
export const CONSUMER_SERIES: readonly Series<Rated<ConsumerStats>>[] = [
  gauge("pulsar_consumer_msg_rate_out", "Messages delivered per second", ({ rates }) => rates.msgRateOut),
  gauge("pulsar_consumer_msg_throughput_out", "Bytes delivered per second", ({ rates }) => rates.msgThroughputOut),
  gauge("pulsar_consumer_msg_rate_redeliver", "Messages redelivered per second", ({ rates }) => rates.msgRateRedeliver),
  gauge("pulsar_consumer_msg_ack_rate", "Messages acknowledged per second", ({ rates }) => rates.messageAckRate),
  gauge(
    "pulsar_consumer_unacked_messages",
    "Delivered but unacknowledged messages",
    ({ stats }) => stats.unackedMessages,
  ),
  gauge("pulsar_consumer_blocked_on_unacked_messages", "1 if deliveries wait for acknowledgements", ({ stats }) =>
    stats.blockedOnUnackedMessages ? 1 : 0,
  ),
  gauge(
    "pulsar_consumer_available_permits",
    "Messages that the consumer accepts",
    ({ stats }) => stats.availablePermits,
  ),
];

/** Metrics of a producer, if `exposeProducerLevelMetricsInPrometheus` is true. */
export const PRODUCER_SERIES: readonly Series<Rated<ProducerStats>>[] = [
  gauge("pulsar_producer_msg_rate_in", "Messages published per second", ({ rates }) => rates.msgRateIn),
  gauge("pulsar_producer_msg_throughput_in", "Bytes published per second", ({ rates }) => rates.msgThroughputIn),
  gauge("pulsar_producer_msg_average_Size", "Average size of a published message in bytes", ({ rates }) =>
    rates.msgRateIn === 0 ? 0 : rates.msgThroughputIn / rates.msgRateIn,
  ),
];
