import { ServerError, TopicName } from "@pulsewire/protocol";
import type { Clock, Timer } from "@pulsewire/runtime";
import { MetadataError, type MetadataStore } from "../../../metadata/metadata-store.ts";
import type { BrokerUrls } from "../../addresses/broker-urls.ts";
import { BrokerError } from "../../broker-error.ts";
import type { Peer } from "../../ownership/owner-of.ts";
import type { EffectivePolicies } from "../../policies/effective-policies.ts";
import { paths } from "../../resources/names.ts";
import type { Resources } from "../../resources/resources.ts";
import { scalableName } from "../../resources/scalable-name.ts";
import { scalableNotFound } from "../../resources/scalable-topics.ts";
import type { LayoutSettings } from "../../settings/scalable-settings.ts";
import type { SegmentTopics } from "../segment-topics.ts";
import { LayoutOperations } from "./layout-operations.ts";
import { StoredSubscriptions } from "./stored-subscriptions.ts";
import { TopicController } from "./topic-controller.ts";

const ATTEMPTS_MAX = 5;
/** Time between two attempts to start a controller. */
const RESTART_MS = 1_000;
const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** A broker as the controllers of all brokers see it. */
export interface ControllingBroker extends Peer<ControllingBroker> {
  readonly urls: BrokerUrls;
  readonly clock: Clock;
  readonly settings: LayoutSettings;
  readonly resources: Resources;
  readonly scalable: { readonly controllers: Controllers };
  policiesOf(topic: TopicName): Promise<EffectivePolicies>;
}

export interface ControllersOptions {
  broker: ControllingBroker;
  metadata: MetadataStore;
  segments: SegmentTopics;
  onError(error: unknown): void;
}

/**
 * The controllers of scalable topics on this broker. A topic has one controller. Its broker stores an ephemeral key below
 * the topic, which only one broker can create.
 */
export class Controllers {
  readonly #options: ControllersOptions;
  /** The changes that the controllers of this broker have made. */
  readonly operations: LayoutOperations = new LayoutOperations();
  readonly #open = new Map<string, Promise<TopicController>>();
  readonly #running = new Map<string, TopicController>();
  readonly #restarts = new Map<string, Timer>();
  readonly #watch: Disposable;
  #state: "running" | "stopped" | "resigned" = "running";

  constructor(options: ControllersOptions) {
    this.#options = options;
    this.#watch = options.broker.resources.scalableTopics.watch((topic) => {
      const controller = this.#open.get(topic);
      if (controller !== undefined) this.#changed(topic, controller).catch(options.onError);
    });
  }

  get #closed(): boolean {
    return this.#state !== "running";
  }

  /** The controllers on this broker, by the regular name of their topic. */
  get running(): ReadonlyMap<string, TopicController> {
    return this.#running;
  }

  /**
   * Returns the controller of a topic from the broker that runs it. If the topic has none, this broker starts it. Rejects
   * with `TopicNotFound` for a missing topic, and with `ServiceNotReady` while the broker of the controller is closing.
   */
  async of(topic: TopicName): Promise<TopicController> {
    const { broker } = this.#options;
    const stored = await broker.resources.scalableTopics.stored(topic);
    if (stored === undefined || stored.deleted) throw scalableNotFound(topic);
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const leader = (await this.#leaderOf(topic)) ?? (await this.#elect(topic));
      if (leader === undefined) continue;
      const { brokerId } = broker.urls;
      const peer = leader === brokerId ? broker : broker.peer(leader);
      if (peer === undefined) break;
      const serving = peer.scalable.controllers.serve(topic);
      return peer === broker ? serving : peer.calls.answerTo(serving);
    }
    throw isMoving(topic);
  }

  /** Returns the addresses of the broker that controls a topic, or undefined if the topic has no controller. */
  async locate(topic: TopicName): Promise<BrokerUrls | undefined> {
    const { broker } = this.#options;
    const leader = await this.#leaderOf(topic);
    if (leader === undefined) return undefined;
    return leader === broker.urls.brokerId ? broker.urls : broker.peer(leader)?.urls;
  }

  /** Returns the controller of a topic that this broker was elected for. */
  serve(topic: TopicName): Promise<TopicController> {
    const name = topic.whole.toString();
    const known = this.#open.get(name);
    if (known !== undefined) return known;
    if (this.#closed) return Promise.reject(isMoving(topic));
    const opening = this.#start(topic.whole);
    this.#open.set(name, opening);
    // The session may have expired in the meantime, and another controller may have taken the place of this one.
    const isCurrent = (): boolean => this.#open.get(name) === opening;
    opening.then(
      (controller) => isCurrent() && this.#running.set(name, controller),
      () => {
        if (!isCurrent()) return;
        this.#open.delete(name);
        this.#restartLater(topic.whole);
      },
    );
    return opening;
  }

  /** Stops all controllers, so that other brokers can take over. */
  async close(): Promise<void> {
    const topics = new Set([...this.#open.keys(), ...this.#restarts.keys()]);
    this.stop();
    this.#state = "resigned";
    for (const topic of topics) await this.#resign(TopicName.parse(topic));
  }

  /** Stops all controllers like a crash. Other brokers take over when the session expires. */
  stop(): void {
    this.#state = "stopped";
    this.#watch[Symbol.dispose]();
    this.sessionExpired();
  }

  /** Stops all controllers, because other brokers can be elected. */
  sessionExpired(): void {
    const { onError } = this.#options;
    for (const controller of this.#open.values()) controller.then((c) => c.close(true)).catch(onError);
    this.#open.clear();
    this.#running.clear();
    for (const timer of this.#restarts.values()) timer.cancel();
    this.#restarts.clear();
  }

  /** Retries a failed start. No other broker takes over, because this one is still elected. */
  #restartLater(topic: TopicName): void {
    const name = topic.toString();
    if (this.#closed || this.#restarts.has(name)) return;
    const ended = (mustRetry: boolean): void => {
      // The session can have expired during the attempt.
      if (this.#restarts.get(name) !== timer) return;
      this.#restarts.delete(name);
      if (mustRetry) this.#restartLater(topic);
    };
    const timer = this.#options.broker.clock.setTimer(RESTART_MS, () => {
      // Do not report the error here, because each request receives it.
      this.of(topic).then(
        () => ended(false),
        (error: unknown) => ended(!(error instanceof BrokerError && error.code === ServerError.TopicNotFound)),
      );
    });
    this.#restarts.set(name, timer);
  }

  async #start(topic: TopicName): Promise<TopicController> {
    const { broker, metadata, segments, onError } = this.#options;
    const { clock, settings, resources } = broker;
    const current = await resources.scalableTopics.stored(topic);
    if (current === undefined || current.deleted) throw scalableNotFound(topic);
    return TopicController.open(
      {
        topic,
        clock,
        settings,
        resources,
        segments,
        stored: new StoredSubscriptions(metadata, topic),
        operations: this.operations,
        policies: () => broker.policiesOf(topic),
        onError,
      },
      current,
    );
  }

  async #changed(topic: string, opening: Promise<TopicController>): Promise<void> {
    const controller = await opening.catch(() => undefined);
    if (controller === undefined || this.#open.get(topic) !== opening) return;
    const { brokerId } = this.#options.broker.urls;
    const isElected = (await this.#leaderOf(controller.topic)) === brokerId;
    const exists = await controller.reload();
    if (exists && isElected) return;
    if (this.#open.get(topic) === opening) {
      this.#open.delete(topic);
      this.#running.delete(topic);
    }
    controller.close(exists);
  }

  async #leaderOf(topic: TopicName): Promise<string | undefined> {
    const found = await this.#options.metadata.get(keyOf(topic));
    return found && decoder.decode(found.value);
  }

  /** Returns this broker, or undefined if another one was faster. */
  async #elect(topic: TopicName): Promise<string | undefined> {
    const { broker, metadata } = this.#options;
    const { brokerId } = broker.urls;
    // A request can still be running after this broker has resigned.
    if (this.#closed) throw isMoving(topic);
    try {
      await metadata.put(keyOf(topic), encoder.encode(brokerId), { expectedVersion: -1, ephemeral: true });
    } catch (error) {
      if (error instanceof MetadataError && error.code === "BadVersion") return undefined;
      throw error;
    }
    if (this.#state !== "resigned") return brokerId;
    // The broker has closed during the write.
    await this.#resign(topic);
    throw isMoving(topic);
  }

  async #resign(topic: TopicName): Promise<void> {
    const { metadata, broker } = this.#options;
    if ((await this.#leaderOf(topic)) === broker.urls.brokerId) await metadata.delete(keyOf(topic));
  }
}

function keyOf(topic: TopicName): string {
  return `${paths.scalableTopic(topic.whole)}/controller`;
}

function isMoving(topic: TopicName): BrokerError {
  const reason = `The controller of ${scalableName(topic)} is moving. Try again later`;
  return new BrokerError(ServerError.ServiceNotReady, reason);
}
