import type { ConsumerStats } from "../broker/subscription/contracts.ts";
import type { TopicStats } from "../broker/topic/topic-statistics.ts";
import { partOf, type TopicCounters } from "./rate-sampler.ts";

/** Returns the counters of a topic and of its producers, subscriptions and consumers, with their keys. */
export function* countersOf(topic: string, stats: TopicStats): Iterable<readonly [string, TopicCounters]> {
  const { createdMs: startedAtMs } = stats;
  yield [
    topic,
    { startedAtMs, ...published(stats), ...delivered(stats), entries: stats.entries, entriesRead: stats.entriesRead },
  ];
  for (const producer of stats.publishers) {
    yield [
      partOf(topic, "producer", producer.producerName),
      { startedAtMs, ...published(producer), msgOut: 0, bytesOut: 0 },
    ];
  }
  for (const [
    cluster,
    { msgInCount, bytesInCount, msgOutCount, bytesOutCount, msgExpiredCount },
  ] of stats.replication) {
    const sent = { msgOut: msgOutCount, bytesOut: bytesOutCount, expired: msgExpiredCount };
    yield [partOf(topic, "replication", cluster), { msgIn: msgInCount, bytesIn: bytesInCount, ...sent }];
  }
  for (const [name, subscription] of stats.subscriptions) {
    const {
      consumers,
      redeliveredCounter: redelivered,
      expiredCounter: expired,
      droppedCounter: dropped,
    } = subscription;
    const acknowledged = consumers.reduce((sum, consumer) => sum + consumer.messageAckCounter, 0);
    yield [
      partOf(topic, "subscription", name),
      { startedAtMs, msgIn: 0, bytesIn: 0, ...delivered(subscription), redelivered, acknowledged, expired, dropped },
    ];
    for (const consumer of consumers) yield [consumerKey(topic, name, consumer), ofConsumer(consumer)];
  }
}

/** Returns the key of a consumer. Several consumers of a subscription can have the same name. */
export function consumerKey(topic: string, subscription: string, consumer: ConsumerStats): string {
  const { consumerName, address, connectedSinceMs } = consumer;
  return partOf(topic, "consumer", subscription, consumerName, address, connectedSinceMs);
}

function ofConsumer(consumer: ConsumerStats): TopicCounters {
  const { redeliveredCounter: redelivered, messageAckCounter: acknowledged } = consumer;
  return { msgIn: 0, bytesIn: 0, ...delivered(consumer), redelivered, acknowledged };
}

function published(stats: { msgInCounter: number; bytesInCounter: number }): Pick<TopicCounters, "msgIn" | "bytesIn"> {
  return { msgIn: stats.msgInCounter, bytesIn: stats.bytesInCounter };
}

function delivered(stats: {
  msgOutCounter: number;
  bytesOutCounter: number;
}): Pick<TopicCounters, "msgOut" | "bytesOut"> {
  return { msgOut: stats.msgOutCounter, bytesOut: stats.bytesOutCounter };
}
