import { partitionIndexOf, withoutPartition } from "@pulsewire/protocol";
import type { MetricSettings } from "../broker/settings/metric-settings.ts";
import type { ConsumerStats, SubscriptionStats } from "../broker/subscription/contracts.ts";
import type { ProducerStats, ReplicationStats } from "../broker/topic/topic-statistics.ts";
import type { TimeSlices } from "../broker/turns/time-slices.ts";
import { partOf, type RateSampler } from "./rate-sampler.ts";
import { BROKER_SERIES, BrokerTotals } from "./series/broker-series.ts";
import { LEDGER_SERIES, NamespaceLedgers } from "./series/ledger-series.ts";
import { REPLICATION_SERIES } from "./series/replication-series.ts";
import { labelsOf, type MetricTable, SeriesTable } from "./series/series.ts";
import { BACKLOG_SERIES, STORAGE_SERIES, type StorageSample } from "./series/storage-series.ts";
import { CONSUMER_SERIES, PRODUCER_SERIES, type Rated, SUBSCRIPTION_SERIES } from "./series/subscription-series.ts";
import { TOPIC_SERIES, type TopicSample } from "./series/topic-series.ts";
import { consumerKey } from "./topic-counters.ts";

/**
 * The metrics of all topics. Prometheus' format requires all lines of a metric to follow each other, and a cluster can
 * have tens of thousands of topics. So the values of all topics are read first, and the text is generated while it is
 * sent.
 */
export class TopicMetrics {
  readonly #cluster: string;
  readonly #settings: MetricSettings;
  readonly #rates: Pick<RateSampler, "ratesOf">;
  readonly #storage = new SeriesTable(STORAGE_SERIES);
  readonly #backlogs = new SeriesTable([BACKLOG_SERIES]);
  readonly #topics = new SeriesTable<TopicSample>(TOPIC_SERIES);
  readonly #subscriptions = new SeriesTable<Rated<SubscriptionStats>>(SUBSCRIPTION_SERIES);
  readonly #consumers = new SeriesTable<Rated<ConsumerStats>>(CONSUMER_SERIES);
  readonly #replication = new SeriesTable<Rated<ReplicationStats>>(REPLICATION_SERIES);
  readonly #producers = new SeriesTable<Rated<ProducerStats>>(PRODUCER_SERIES);
  readonly #broker = new SeriesTable<BrokerTotals>(BROKER_SERIES);
  readonly #ledgers = new SeriesTable<NamespaceLedgers>(LEDGER_SERIES);
  readonly #totals = new BrokerTotals();
  readonly #namespaces = new Map<string, NamespaceLedgers>();

  private constructor(cluster: string, settings: MetricSettings, rates: Pick<RateSampler, "ratesOf">) {
    this.#cluster = cluster;
    this.#settings = settings;
    this.#rates = rates;
  }

  /** Reads the values of all topics. */
  static async read(
    source: { clusterName: string; settings: MetricSettings; rates: Pick<RateSampler, "ratesOf"> },
    samples: AsyncIterable<TopicSample | StorageSample> | Iterable<TopicSample | StorageSample>,
    slices: TimeSlices,
  ): Promise<TopicMetrics> {
    const metrics = new TopicMetrics(source.clusterName, source.settings, source.rates);
    for await (const sample of samples) {
      metrics.#add(sample);
      if (slices.over) await slices.pause();
    }
    metrics.#finish();
    return metrics;
  }

  /** Number of loaded topics per namespace. */
  get perNamespace(): ReadonlyMap<string, number> {
    return new Map([...this.#namespaces].map(([namespace, { topics }]) => [namespace, topics]));
  }

  get tables(): readonly MetricTable[] {
    const ofTopics = [this.#topics, this.#subscriptions, this.#consumers, this.#replication, this.#producers];
    return [this.#broker, this.#storage, this.#backlogs, ...ofTopics, this.#ledgers];
  }

  #add(sample: TopicSample | StorageSample): void {
    const { namespace, stats } = sample;
    const ledgers = this.#namespaces.getOrInsertComputed(namespace, () => new NamespaceLedgers());
    for (const sums of [ledgers, this.#totals]) {
      sums.addStored(stats);
      if ("rates" in sample) sums.addLoaded(sample);
    }
    if (!this.#settings.exposeTopicLevelMetricsInPrometheus) return;
    const topic = this.#labelsOfTopic(sample);
    this.#storage.add(topic, stats);
    for (const [subscription, { msgBacklog }] of stats.subscriptions) {
      this.#backlogs.add(`${topic},${labelsOf({ subscription })}`, msgBacklog);
    }
    if ("rates" in sample) this.#addLoaded(sample, topic);
  }

  #addLoaded(sample: TopicSample, topic: string): void {
    const { stats } = sample;
    this.#topics.add(topic, sample);
    for (const s of stats.subscriptions.values()) this.#addSubscription(sample.topic, topic, s);
    if (this.#settings.replicationMetricsEnabled) this.#addReplication(sample, topic);
    if (!this.#settings.exposeProducerLevelMetricsInPrometheus) return;
    for (const producer of stats.publishers) {
      const { producerName: producer_name, producerId: producer_id } = producer;
      const rates = this.#rates.ratesOf(partOf(sample.topic, "producer", producer_name));
      this.#producers.add(`${topic},${labelsOf({ producer_name, producer_id })}`, { stats: producer, rates });
    }
  }

  #addReplication({ topic: name, stats }: TopicSample, topic: string): void {
    for (const [cluster, replication] of stats.replication) {
      const rates = this.#rates.ratesOf(partOf(name, "replication", cluster));
      this.#replication.add(`${topic},${labelsOf({ remote_cluster: cluster })}`, { stats: replication, rates });
    }
  }

  #addSubscription(name: string, topic: string, stats: SubscriptionStats): void {
    const labels = `${topic},${labelsOf({ subscription: stats.name })}`;
    this.#subscriptions.add(labels, { stats, rates: this.#rates.ratesOf(partOf(name, "subscription", stats.name)) });
    if (!this.#settings.exposeConsumerLevelMetricsInPrometheus) return;
    const counts = new Map<string, number>();
    for (const consumer of stats.consumers) {
      const rates = this.#rates.ratesOf(consumerKey(name, stats.name, consumer));
      const own = labelsOf({ consumer_name: consumer.consumerName, consumer_id: consumer.consumerId });
      // Consumers on different connections can have the same name and id, and Prometheus rejects repeated series.
      const duplicate = counts.get(own) ?? 0;
      counts.set(own, duplicate + 1);
      const extra = duplicate === 0 ? "" : `,${labelsOf({ duplicate })}`;
      this.#consumers.add(`${labels},${own}${extra}`, { stats: consumer, rates });
    }
  }

  #finish(): void {
    const cluster = this.#cluster;
    this.#broker.add(labelsOf({ cluster }), this.#totals);
    if (!this.#settings.exposeManagedLedgerMetricsInPrometheus) return;
    for (const [namespace, ledgers] of this.#namespaces) {
      if (ledgers.count > 0) this.#ledgers.add(labelsOf({ cluster, namespace: `${namespace}/persistent` }), ledgers);
    }
  }

  #labelsOfTopic({ namespace, topic, labels }: StorageSample): string {
    const cluster = this.#cluster;
    if (!this.#settings.splitTopicAndPartitionLabelInPrometheus)
      return labelsOf({ cluster, namespace, topic, ...labels });
    const partition = String(partitionIndexOf(topic));
    return labelsOf({ cluster, namespace, topic: withoutPartition(topic), partition, ...labels });
  }
}
