import { ServerError, segmentName, type TopicName } from "@pulsewire/protocol";
import { type Clock, Serial, type Timer } from "@pulsewire/runtime";
import { BrokerError } from "../../broker-error.ts";
import type { EffectivePolicies } from "../../policies/effective-policies.ts";
import type { Resources } from "../../resources/resources.ts";
import type { LayoutChange, ScalableTopic } from "../../resources/scalable-topics.ts";
import type { LayoutSettings } from "../../settings/scalable-settings.ts";
import type { PersistentTopic } from "../../topic/persistent-topic.ts";
import { LayoutChanger } from "../layout-changer.ts";
import { AutoScaler, type ScaledTopic } from "../scaling/auto-scaler.ts";
import { isDrained, type SegmentTopics } from "../segment-topics.ts";
import { deleteDrainedSegments } from "./drained-segments.ts";
import type { LayoutOperation, LayoutOperations } from "./layout-operations.ts";
import type { ScalableSubscriptionType, StoredSubscriptions } from "./stored-subscriptions.ts";
import { type StreamClient, StreamSubscription } from "./stream-subscription.ts";

/** Interval between two attempts to delete drained and unused segments, in ms. */
const PRUNE_MS = 60_000;
/** Milliseconds after which an interrupted change is continued. */
const RETRY_MS = 1_000;

export interface TopicControllerOptions {
  topic: TopicName;
  clock: Clock;
  settings: LayoutSettings;
  resources: Pick<Resources, "scalableTopics" | "partitionedTopics">;
  segments: SegmentTopics;
  stored: StoredSubscriptions;
  operations: LayoutOperations;
  policies(): Promise<EffectivePolicies>;
  onError(error: unknown): void;
}

/** Controls a scalable topic: changes its layout, and distributes its segments among stream consumers. */
export class TopicController implements ScaledTopic {
  readonly topic: TopicName;
  readonly scaler: AutoScaler;
  readonly #options: TopicControllerOptions;
  readonly #changer: LayoutChanger;
  readonly #changes = new Serial();
  readonly #subscriptions = new Map<string, StreamSubscription>();
  /** The subscriptions that are being deleted because they have no consumers. */
  readonly #forgetting = new Map<string, Promise<void>>();
  readonly #pruning: Timer;
  #current: ScalableTopic;
  #retry: Timer | undefined;
  #lastOperation: LayoutOperation | undefined;
  #closed = false;

  private constructor(options: TopicControllerOptions, current: ScalableTopic) {
    const { topic, clock, settings, resources, segments, onError } = options;
    this.topic = topic;
    this.#options = options;
    this.#current = current;
    this.#changer = new LayoutChanger({
      topic,
      scalableTopics: resources.scalableTopics,
      segments,
      maxMessageSize: settings.maxMessageSize,
      context: () => ({ nowMs: clock.now(), bucketBudget: settings.scalableTopicEntryBucketBudget }),
    });
    this.#pruning = clock.setTicker(PRUNE_MS, () => void this.#cleanUp().catch(onError));
    this.scaler = new AutoScaler({ controller: this, clock, settings, segments, onError });
  }

  /** Continues the work of the previous controller: its change of the layout, and its consumers. */
  static async open(options: TopicControllerOptions, current: ScalableTopic): Promise<TopicController> {
    const controller = new TopicController(options, current);
    try {
      await controller.#complete();
      for (const [name, type] of await options.stored.list()) {
        const consumers = type === "QUEUE" ? [] : await options.stored.consumers(name);
        if (consumers.length === 0) continue;
        const subscription = controller.#subscription(name, type === "CHECKPOINT");
        for (const consumer of consumers) subscription.restore(consumer);
        await subscription.refresh();
      }
      controller.#removeUnused().catch(() => controller.#completeLater());
      return controller;
    } catch (error) {
      controller.close(false);
      throw error;
    }
  }

  get current(): ScalableTopic {
    return this.#current;
  }

  get lastOperation(): LayoutOperation | undefined {
    return this.#lastOperation;
  }

  /** The subscriptions with stream consumers, and checkpoint groups. */
  get subscriptions(): ReadonlyMap<string, StreamSubscription> {
    return this.#subscriptions;
  }

  get consumersMax(): number {
    const streams = [...this.#subscriptions.values()].filter(({ isCheckpoint }) => !isCheckpoint);
    return Math.max(0, ...streams.map(({ consumers }) => consumers.length));
  }

  /** Changes the layout. Rejects with a `BrokerError` if the change is not possible. */
  change(change: LayoutChange, trigger: LayoutOperation["trigger"] = "manual"): Promise<void> {
    return this.#changes.run(async () => {
      this.#requireOpen();
      const done = { operation: change.operation, segmentIds: change.segmentIds, trigger };
      try {
        await this.#changed(await this.#changer.make(change));
        this.#record({ ...done, atMs: this.#options.clock.now() });
        this.scaler.changed(change);
      } catch (error) {
        this.#record({ ...done, atMs: this.#options.clock.now(), error: String(error) });
        this.#completeLater();
        throw error;
      }
    });
  }

  /** Deletes sealed segments that all subscriptions have consumed and that the retention policies do not keep. */
  prune(): Promise<void> {
    return this.#changes.run(async () => {
      if (this.#closed) return;
      const { topic, clock, resources, segments, policies } = this.#options;
      const { retention, clockLeadMs } = await policies();
      const nowMs = clock.now();
      const { after, deleted } = await deleteDrainedSegments({
        topic,
        resources,
        segments,
        retention,
        nowMs: nowMs - (clockLeadMs?.() ?? 0),
      });
      if (deleted.length === 0) return;
      this.#record({ operation: "prune", trigger: "auto", segmentIds: deleted, atMs: nowMs });
      await this.#changed(after);
    });
  }

  /** Adds a stream consumer. Rejects with `ConsumerBusy` if the subscription has consumers of another type. */
  async join(name: string, consumer: string, type: "STREAM" | "CHECKPOINT", client: StreamClient): Promise<void> {
    while (this.#forgetting.has(name)) await this.#forgetting.get(name);
    // The client may have closed the consumer in the meantime, and does not do it again.
    if (client.closed) return;
    this.#requireOpen();
    const subscription = this.#subscription(name, type === "CHECKPOINT");
    if (subscription.isCheckpoint !== (type === "CHECKPOINT")) {
      throw new BrokerError(ServerError.ConsumerBusy, "Subscription is of different type");
    }
    await subscription.join(consumer, client);
    this.scaler.check();
  }

  async leave(name: string, consumer: string, client: StreamClient): Promise<void> {
    await this.#subscriptions.get(name)?.leave(consumer, client);
    this.scaler.check();
  }

  disconnected(name: string, consumer: string, client: StreamClient): void {
    this.#subscriptions.get(name)?.disconnected(consumer, client);
  }

  /** Returns the types of the subscriptions that were created here or have stream consumers. */
  subscriptionTypes(): Promise<ReadonlyMap<string, ScalableSubscriptionType>> {
    return this.#options.stored.list();
  }

  /** Creates a subscription on all segments. It starts with the first message. Does nothing if it exists. */
  createSubscription(name: string, type: ScalableSubscriptionType): Promise<void> {
    // Wait for a change of the layout, whose new segments would otherwise lack the subscription.
    return this.#changes.run(async () => {
      await this.#options.stored.put(name, type);
      for (const segment of await this.#segments()) {
        if (segment.subscriptions.has(name)) continue;
        await this.#options.segments.result(segment, segment.createSubscription(name, "earliest"));
      }
    });
  }

  /** Disconnects all consumers and deletes a subscription. Does nothing if it does not exist. */
  deleteSubscription(name: string): Promise<void> {
    return this.#changes.run(async () => {
      this.#subscriptions.get(name)?.close(false);
      this.#subscriptions.delete(name);
      for (const segment of await this.#segments()) {
        if (!segment.completeSubscriptions().has(name)) continue;
        await this.#options.segments.result(segment, segment.unsubscribe(name, undefined, true));
      }
      await this.#options.stored.delete(name);
    });
  }

  /** Reads the topic again after it was changed elsewhere. Returns false if it was deleted. */
  async reload(): Promise<boolean> {
    const stored = await this.#options.resources.scalableTopics.stored(this.topic);
    if (stored === undefined || stored.deleted) return false;
    const isNewer = stored.epoch > this.#current.epoch;
    this.#current = stored;
    // The previous controller can store a change after this one has started, and does not retry it.
    if (stored.pendingChange !== undefined) this.#completeLater();
    if (isNewer) await this.#refresh();
    return true;
  }

  /**
   * Stops the controller.
   * @param hasMoved Whether the consumers have to register with another controller.
   */
  close(hasMoved: boolean): void {
    this.#closed = true;
    this.#retry?.cancel();
    this.#pruning.cancel();
    this.scaler[Symbol.dispose]();
    for (const subscription of this.#subscriptions.values()) subscription.close(hasMoved);
  }

  async #segments(): Promise<Iterable<PersistentTopic>> {
    return (await this.#options.segments.all(this.topic, Object.values(this.#current.segments))).values();
  }

  #record(operation: LayoutOperation): void {
    this.#lastOperation = operation;
    this.#options.operations.add(operation);
  }

  #requireOpen(): void {
    if (!this.#closed) return;
    throw new BrokerError(ServerError.ServiceNotReady, `The controller of ${this.topic} has stopped. Try again`);
  }

  async #complete(): Promise<void> {
    if (this.#closed) return;
    const current = await this.#changer.complete();
    if (current !== undefined) await this.#changed(current);
  }

  #completeLater(): void {
    if (this.#closed) return;
    this.#retry?.cancel();
    this.#retry = this.#options.clock.setTimer(RETRY_MS, () => {
      this.#changes
        .run(() => this.#complete())
        .then(() => this.#removeUnused())
        .catch(() => this.#completeLater());
    });
  }

  async #cleanUp(): Promise<void> {
    // A failed `reload` may have missed a change of the previous controller.
    await this.#changes.run(() => this.#complete());
    await this.prune();
    // The previous controller can create segments until it notices that it has been replaced.
    await this.#removeUnused();
  }

  /**
   * Forgets a subscription without consumers, unless it has a position in a segment. Otherwise, clients could fill the
   * memory with names.
   */
  async #forgetEmpty(name: string, subscription: StreamSubscription): Promise<void> {
    const isUsed = async (): Promise<boolean> =>
      !subscription.isCheckpoint && [...(await this.#segments())].some((s) => s.completeSubscriptions().has(name));
    if (subscription.consumers.length > 0 || (await isUsed())) return;
    // Consumers can have joined in the meantime, also a group of another type.
    const current = this.#subscriptions.get(name) ?? subscription;
    if (this.#closed || current !== subscription || subscription.consumers.length > 0) return;
    this.#subscriptions.delete(name);
    subscription.close(false);
    const forgetting = this.#options.stored.delete(name).finally(() => this.#forgetting.delete(name));
    this.#forgetting.set(name, forgetting);
    await forgetting;
  }

  /** Deletes segments that an interrupted change has left behind. */
  #removeUnused(): Promise<void> {
    return this.#changes.run(async () => {
      if (!this.#closed) await this.#changer.removeUnused();
    });
  }

  async #changed(current: ScalableTopic | undefined): Promise<void> {
    if (current === undefined) return;
    this.#current = current;
    await this.#refresh();
  }

  async #refresh(): Promise<void> {
    await Promise.all([...this.#subscriptions.values()].map((subscription) => subscription.refresh()));
  }

  #subscription(name: string, isCheckpoint: boolean): StreamSubscription {
    const known = this.#subscriptions.get(name);
    // A group of another type can use the name once the earlier one has no consumers.
    if (known !== undefined && (known.isCheckpoint === isCheckpoint || known.consumers.length > 0)) return known;
    const { topic, clock, settings, stored, segments, onError } = this.#options;
    const subscription: StreamSubscription = new StreamSubscription({
      topic,
      name,
      isCheckpoint,
      clock,
      graceMs: () => settings.scalableTopicConsumerSessionGracePeriodSeconds * 1000,
      consumers: stored,
      layout: () => this.#current,
      isDrained: async (segment) => {
        const found = await segments.find(segmentName(topic, segment));
        return found === undefined || isDrained(found, name);
      },
      onEmpty: () => this.#forgetEmpty(name, subscription),
      onError,
    });
    this.#subscriptions.set(name, subscription);
    return subscription;
  }
}
