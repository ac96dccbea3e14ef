import { type ScalableTopicDAG, ServerError, segmentName, TopicName } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { BrokerUrls } from "../addresses/broker-urls.ts";
import { urlsFor } from "../addresses/listener-urls.ts";
import { BrokerError } from "../broker-error.ts";
import { ownerOf, type Peer } from "../ownership/owner-of.ts";
import { type ScalableTopic, scalableNotFound } from "../resources/scalable-topics.ts";
import { profileOf } from "../settings/profiles.ts";
import { type AutoCreationContext, autoCreatedPartitions } from "../topic/auto-creation.ts";
import { layoutDag } from "./layout-dag.ts";
import { RegularLayout, ScalableLayout, type WatchedLayout } from "./watched-layout.ts";

/** What a client wants to know about a topic. */
export interface LayoutRequest {
  readonly topic: TopicName;
  /** Whether the client named a scalable topic. Otherwise, the layout can be that of a regular topic. */
  readonly isScalable: boolean;
  readonly mayCreate: boolean;
  /** The listener whose addresses the client needs. Default: the usual addresses. */
  readonly listener?: string | undefined;
}

/** Sends the layout of a topic to a client. */
export interface LayoutListener {
  /** Called after each change of the layout. */
  changed(): void;
  /** Resolves when the client knows the current layout, or does not answer. */
  confirm(): Promise<void>;
}

/** A broker as the layouts see it. */
export interface LayoutBroker extends AutoCreationContext, Peer<LayoutBroker> {
  readonly urls: BrokerUrls;
  readonly clock: Clock;
}

export interface TopicLayoutsOptions {
  broker: LayoutBroker;
  /** Creates a missing scalable topic if the policies allow it. Returns undefined if they forbid it. */
  create(topic: TopicName): Promise<ScalableTopic | undefined>;
  /** Returns the broker that controls a scalable topic, if any. */
  controllerOf(topic: TopicName): Promise<BrokerUrls | undefined>;
  /** Starts the controller of a topic if it has work to do. The end of a controller makes watchers read again. */
  resume(topic: TopicName, record: ScalableTopic): void;
}

interface WatchedTopic {
  readonly listeners: Set<LayoutListener>;
  /** The last layout by the listener whose addresses it contains. */
  readonly layouts: Map<string | undefined, ScalableLayout>;
}

/** Reads the layouts of topics, and notifies listeners when one has changed. */
export class TopicLayouts {
  readonly #options: TopicLayoutsOptions;
  readonly #watched = new Map<string, WatchedTopic>();
  /** Watch all partitioned and scalable topics while there are listeners. */
  #watches: readonly Disposable[] = [];

  constructor(options: TopicLayoutsOptions) {
    this.#options = options;
  }

  /**
   * Returns the layout of a topic. A missing regular topic has the layout of a topic without partitions. Rejects with
   * `TopicNotFound` if the namespace or a scalable topic does not exist.
   */
  async read(request: LayoutRequest): Promise<WatchedLayout> {
    const { broker, create, resume } = this.#options;
    const { topic, isScalable, mayCreate } = request;
    const { namespaces, partitionedTopics, scalableTopics } = broker.resources;
    if (!(await namespaces.exists(topic.namespace))) {
      throw new BrokerError(ServerError.TopicNotFound, "Namespace not found");
    }
    const existing = await scalableTopics.get(topic);
    const record = existing ?? (await scalableTopics.stored(topic));
    if (record !== undefined) resume(topic, record);
    const stored = existing ?? (isScalable && mayCreate ? await create(topic) : undefined);
    if (stored !== undefined) return this.#shared(request, new ScalableLayout(await this.#dag(request, stored)));
    if (isScalable) throw scalableNotFound(topic);
    const partitions = await (mayCreate ? autoCreatedPartitions(broker, topic) : partitionedTopics.partitions(topic));
    return new RegularLayout(topic, partitions, broker.clock.now(), profileOf(broker.settings).announcesPartitions);
  }

  /** Resolves when the clients of this broker that watch a topic know its current layout. */
  async confirm(topic: TopicName): Promise<void> {
    const listeners = this.#watched.get(topic.whole.toString())?.listeners ?? [];
    await Promise.all([...listeners].map((listener) => listener.confirm()));
  }

  /** Notifies a listener of changes of a topic's layout, until the result is disposed. */
  watch(topic: TopicName, listener: LayoutListener): Disposable {
    const name = topic.toString();
    const watched = this.#watched.getOrInsertComputed(name, () => ({ listeners: new Set(), layouts: new Map() }));
    watched.listeners.add(listener);
    if (this.#watches.length === 0) {
      const { partitionedTopics, scalableTopics } = this.#options.broker.resources;
      const changed = (topicName: string): void => {
        for (const listener of this.#watched.get(topicName)?.listeners ?? []) listener.changed();
      };
      this.#watches = [partitionedTopics.watch(changed), scalableTopics.watch(changed)];
    }
    return { [Symbol.dispose]: () => this.#release(name, watched, listener) };
  }

  /** Notifies all listeners. Called with a new metadata session, because the expired one can have missed changes. */
  refresh(): void {
    for (const { listeners } of this.#watched.values()) for (const listener of listeners) listener.changed();
  }

  /** Returns the earlier object if the layout is the same. Each watch keeps its layout, which can be large. */
  #shared({ topic, listener }: LayoutRequest, layout: ScalableLayout): ScalableLayout {
    const layouts = this.#watched.get(topic.whole.toString())?.layouts;
    const earlier = layouts?.get(listener);
    if (earlier !== undefined && !layout.follows(earlier)) return earlier;
    layouts?.set(listener, layout);
    return layout;
  }

  #release(name: string, { listeners }: WatchedTopic, listener: LayoutListener): void {
    if (!listeners.delete(listener) || listeners.size > 0) return;
    this.#watched.delete(name);
    if (this.#watched.size > 0) return;
    for (const watch of this.#watches) watch[Symbol.dispose]();
    this.#watches = [];
  }

  async #dag({ topic, listener }: LayoutRequest, stored: ScalableTopic): Promise<ScalableTopicDAG> {
    const { broker, controllerOf } = this.#options;
    const active = Object.values(stored.segments).filter(({ state }) => state === "ACTIVE");
    const segmentBrokers = await Promise.all(
      active.map(async (segment) => {
        const owner = await ownerOf<LayoutBroker>(broker, TopicName.parse(segmentName(topic, segment)), false);
        const { serviceUrl, serviceUrlTls } = urlsFor(owner.urls, listener);
        return { segmentId: segment.segmentId, brokerUrl: serviceUrl, brokerUrlTls: serviceUrlTls };
      }),
    );
    const controller = await controllerOf(topic);
    const urls = controller && urlsFor(controller, listener);
    return {
      ...layoutDag(stored),
      segmentBrokers,
      controllerBrokerUrl: urls?.serviceUrl,
      controllerBrokerUrlTls: urls?.serviceUrlTls,
    };
  }
}
