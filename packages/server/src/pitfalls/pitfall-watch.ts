import { type CommandAck, isSystemTopic, type TopicName } from "@pulsewire/protocol";
import { BoundedMap } from "@pulsewire/runtime";
import type { PartitionedTopics } from "../broker/resources/partitioned-topics.ts";
import type { SchemaRefusal } from "../broker/schemas/schema-admission.ts";
import type { BrokerConsumer, Delivery } from "../broker/subscription/contracts.ts";
import type { ClientObserver, OpenedConsumer, SchemaOffer } from "../broker/topic/client-observer.ts";
import { isLastChunk } from "../broker/topic/publishing/deduplication-ids.ts";
import type { AttachedProducer, Publication } from "../broker/topic/publishing/producer.ts";
import type { Position } from "../managed-ledger/position.ts";
import { identityOf, type Pitfall, type PitfallCode } from "./pitfall.ts";
import { deadLettersNotKept } from "./rules/dead-letters-not-kept.ts";
import { deduplicationOff } from "./rules/deduplication-off.ts";
import { delayIgnored } from "./rules/delay-ignored.ts";
import { keyInTwoPartitions } from "./rules/key-in-two-partitions.ts";
import { missedBeforeSubscription } from "./rules/missed-before-subscription.ts";
import { mixedKeyBatch } from "./rules/mixed-key-batch.ts";
import { neverAcknowledged } from "./rules/never-acknowledged.ts";
import { producerPerMessage } from "./rules/producer-per-message.ts";
import { restartedSequenceIds } from "./rules/restarted-sequence-ids.ts";
import {
  type ConsumerWatch,
  type ListAbandoned,
  type ProducerWatch,
  REMEMBERED_MAX,
  type Rule,
  type RuleContext,
} from "./rules/rule.ts";
import { MessageSampler, type SamplerContext } from "./seen/message-sampler.ts";
import { clientText, digestOf } from "./seen/names.ts";
import type { SeenConsumer, SeenProducer, SeenTopic } from "./seen/seen.ts";

const RULES: readonly ((context: RuleContext) => Rule)[] = [
  mixedKeyBatch,
  delayIgnored,
  deadLettersNotKept,
  deduplicationOff,
  restartedSequenceIds,
  keyInTwoPartitions,
  missedBeforeSubscription,
  neverAcknowledged,
  producerPerMessage,
];

/** Maximum number of findings. */
export const PITFALLS_MAX = 1000;

/** What the watch needs from its cluster. */
export interface PitfallWatchOptions extends SamplerContext, Pick<RuleContext, "loaded"> {
  readonly partitionedTopics: Pick<PartitionedTopics, "watch">;
  /** The findings to leave out. */
  readonly ignored: readonly PitfallCode[];
}

/**
 * Watches the clients of a cluster, and passes what they do to the rules. Sets no timers and reads nothing from storage,
 * so that the cluster behaves as it does without it.
 */
export class PitfallWatch implements ClientObserver, Disposable {
  /** Whether production has the default retention of this cluster too. */
  trustsDefaultRetention = true;
  readonly #sampler: MessageSampler;
  readonly #context: RuleContext;
  readonly #rules: Rule[];
  readonly #ignored: readonly PitfallCode[];
  readonly #resizes: Disposable;
  readonly #found = new Map<string, Pitfall>();
  readonly #topics = new BoundedMap<SeenTopic>(REMEMBERED_MAX, forget);
  readonly #producers = new WeakMap<AttachedProducer, { seen: SeenProducer; watches: readonly ProducerWatch[] }>();
  readonly #consumers = new WeakMap<BrokerConsumer, readonly ConsumerWatch[]>();
  #topicIds = 0;

  constructor(options: PitfallWatchOptions) {
    const { clock, loaded, partitionedTopics } = options;
    const sampler = new MessageSampler(options);
    this.#sampler = sampler;
    this.#ignored = options.ignored;
    this.#context = {
      clock,
      sampler,
      loaded,
      trustsDefaultRetention: () => this.trustsDefaultRetention,
      report: (found) => add(this.#found, found),
    };
    this.#rules = RULES.map((rule) => rule(this.#context));
    this.#resizes = partitionedTopics.watch((name) => {
      const topic = this.#topics.get(name);
      if (topic !== undefined) topic.resizedMs = clock.monotonicMs();
    });
  }

  /** Adds a rule, which sees the clients that open from now on. */
  addRule(rule: (context: RuleContext) => Rule): void {
    this.#rules.push(rule(this.#context));
  }

  /** Returns the findings: one for each code, topic and subscription. */
  async list(abandoned?: ListAbandoned): Promise<Pitfall[]> {
    await this.#sampler.idle();
    const all = new Map(this.#found);
    for (const rule of this.#rules) for (const pitfall of rule.pending?.(abandoned) ?? []) add(all, pitfall);
    return [...all.values()].filter(({ code }) => !this.#ignored.includes(code)).map((pitfall) => ({ ...pitfall }));
  }

  /** Keeps rules from adding up what several tests on one cluster have each done once. */
  separatePrograms(): void {
    for (const rule of this.#rules) rule.separatePrograms?.();
  }

  producerOpened(producer: AttachedProducer): void {
    const { name } = producer.topic;
    // The cluster that has stored a replicated message first has seen its producer.
    if (producer.remoteCluster !== undefined || !isWatched(name)) return;
    const { remoteAddress, clientVersion } = producer.session;
    const seen: SeenProducer = {
      topic: this.#topicOf(name),
      partition: name.partitionIndex,
      name: digestOf(producer.name),
      origin: `${remoteAddress.replace(/:\d+$/, "")} ${digestOf(clientVersion)}`,
      client: clientText("producer", producer.name, producer.session),
      messagesRead: 0,
    };
    const watches = this.#rules.flatMap((rule) => rule.producer?.(seen, producer) ?? []);
    this.#producers.set(producer, { seen, watches });
  }

  producerClosed(producer: AttachedProducer): void {
    for (const watch of this.#producers.get(producer)?.watches ?? []) watch.closed?.();
  }

  published(publication: Publication, position: Position): void {
    const { producer, metadata, entry } = publication;
    const watched = this.#producers.get(producer);
    if (watched === undefined || !isLastChunk(metadata)) return;
    const { seen, watches } = watched;
    if (seen.topic.isForgotten || metadata.replicatedFrom !== undefined) return;
    const isStored = position.entryId >= 0;
    if (isStored) for (const watch of watches) watch.stored?.(publication, position);
    if (this.#sampler.takes(seen, metadata, entry.length))
      this.#read(publication, watches, isStored ? "read" : "dropped");
  }

  #read(publication: Publication, watches: readonly ProducerWatch[], hook: "read" | "dropped"): void {
    this.#sampler.read(publication.entry, (messages) => {
      for (const watch of watches) watch[hook]?.(messages, publication);
    });
  }

  consumerOpened(opened: OpenedConsumer): void {
    const { topic, consumer, command, subscription } = opened;
    if (!isWatched(topic.name)) return;
    const seen: SeenConsumer = {
      topic: this.#topicOf(topic.name),
      partition: topic.name.partitionIndex,
      subscription,
      type: command.subType,
      isDurable: command.durable ?? true,
      isOurClient: consumer.options.session.clientVersion.startsWith("Pulsewire-"),
      client: clientText("consumer", consumer.options.consumerName, consumer.options.session),
      messagesRead: 0,
    };
    const watches = this.#rules.flatMap((rule) => rule.consumer?.(seen, opened) ?? []);
    this.#consumers.set(consumer, watches);
  }

  consumerClosed(consumer: BrokerConsumer): void {
    for (const watch of this.#consumers.get(consumer) ?? []) watch.closed?.();
  }

  delivered(consumer: BrokerConsumer, deliveries: readonly Delivery[]): void {
    for (const watch of this.#consumers.get(consumer) ?? []) watch.delivered?.(deliveries);
  }

  answered(consumer: BrokerConsumer, ack?: CommandAck): void {
    for (const watch of this.#consumers.get(consumer) ?? []) watch.answered?.(ack);
  }

  schemaOffered(offer: SchemaOffer, refusal: SchemaRefusal | undefined): void {
    if (isWatched(offer.topic.name)) for (const rule of this.#rules) rule.schemaOffered?.(offer, refusal);
  }

  topicDeleted({ partitionedTopicName: name }: TopicName): void {
    const topic = this.#topics.get(name);
    if (topic !== undefined) forget(topic);
    this.#topics.delete(name);
  }

  [Symbol.dispose](): void {
    this.#resizes[Symbol.dispose]();
  }

  #topicOf({ partitionedTopicName: name }: TopicName): SeenTopic {
    const known = this.#topics.get(name);
    const topic = known ?? { id: this.#topicIds++, name, resizedMs: Number.NEGATIVE_INFINITY, isForgotten: false };
    this.#topics.renew(name, topic);
    return topic;
  }
}

/** Applications use neither system topics nor the segments of a scalable topic directly. */
function isWatched(name: TopicName): boolean {
  return name.domain !== "segment" && !isSystemTopic(name.toString());
}

function forget(topic: SeenTopic): void {
  topic.isForgotten = true;
}

function add(found: Map<string, Pitfall>, pitfall: Pitfall): void {
  const identity = identityOf(pitfall);
  if (!found.has(identity) && found.size < PITFALLS_MAX) found.set(identity, pitfall);
}
