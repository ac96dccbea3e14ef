import { withoutPartition } from "@pulsewire/protocol";
import { Backoff, type Timer } from "@pulsewire/runtime";
import { CLOSING_MS } from "../../../connection/connection-pool.ts";
import type { ClientContext } from "../../../context/client-context.ts";
import { within } from "../../../context/deadline.ts";
import { type PulsarError, textOf, toPulsarError } from "../../../errors/errors.ts";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import { deadLetterTopicOf } from "../../options/letter-options.ts";
import type { PartitionConsumer } from "../../partition/partition-consumer.ts";
import type { ConsumedPartition } from "../../partition/wire/partition-scope.ts";
import { findLetterTopic } from "../letters/letter-topic.ts";
import { findPartitions } from "./consumed-topics.ts";
import type { ConsumerPartitions } from "./consumer-partitions.ts";

/** Delays in ms between the attempts to subscribe. */
const RETRY = { initialMs: 1000, maxMs: 60_000 };
/** Time in ms between two looks for a dead-letter topic, which another worker can create. */
const LOOK_MS = 30_000;
/** Number of attempts for which the previous consumer of an Exclusive subscription may still be leaving. */
const BUSY_ATTEMPTS = 3;
/** Time in ms for which `unsubscribe` waits for the retry topic. */
const UNSUBSCRIBE_MS = 5000;

/** What a retry topic needs of its consumer. */
export interface ReturnParts {
  readonly context: ClientContext;
  readonly options: ResolvedConsumerOptions;
  readonly source: ConsumerPartitions;
  isLive(): boolean;
}

/**
 * Reads the dead letters of one topic that return through its retry topic, for a consumer without `retryEnable`. It
 * subscribes only once a dead-letter topic exists, so a consumer that never fails creates nothing. A Failover standby
 * leaves the retry topic, which would otherwise choose an active consumer of its own. No trouble with the retry topic
 * reaches the consumer.
 */
export class ReturnTopic {
  readonly #parts: ReturnParts;
  readonly #topic: string;
  /** The consumer's topics or partitions whose letters return here. */
  readonly #sources: readonly string[];
  readonly #backoff: Backoff;
  #hasLetters = false;
  #isStopped = false;
  /** Whether the consumer was a standby at the latest `start`. `undefined` while the consumer opens. */
  #wasStandby: boolean | undefined;
  #failures = 0;
  #hasWarned = false;
  #timer: Timer | undefined;
  /** The latest attempt to subscribe, while it runs. Never rejects. */
  #attempt: Promise<void> | undefined;

  constructor(parts: ReturnParts, topic: string, sources: readonly string[]) {
    this.#parts = parts;
    this.#topic = topic;
    this.#sources = sources;
    this.#backoff = new Backoff(parts.context.runtime.random, RETRY);
  }

  /** Subscribes in the background, if a dead-letter topic exists. A standby leaves instead. */
  start(): void {
    const isStandby = this.#isStandby;
    this.#wasStandby = isStandby;
    this.#timer?.cancel();
    if (isStandby) for (const { messages } of this.#partitions) messages.drain(false);
    const attempt = (this.#attempt ?? Promise.resolve())
      .then(() => (isStandby ? this.#leave() : this.#subscribe()))
      .catch((error: unknown) => this.#onFailure(toPulsarError(error)))
      .then(() => {
        if (this.#attempt === attempt) this.#attempt = undefined;
      });
    this.#attempt = attempt;
  }

  /** Called when the consumer has become active or inactive on one of its partitions. */
  onActiveChange(): void {
    if (this.#parts.isLive() && this.#wasStandby === !this.#isStandby) this.start();
  }

  /** Called when the consumer has stored a letter in a topic. */
  onStored(topic: string): void {
    if (this.#hasLetters || !this.#deadLetterTopics.includes(topic)) return;
    this.#hasLetters = true;
    this.start();
  }

  /** Called when the broker has ended the consumer of a partition, which can belong to another retry topic. */
  onFailed({ topic }: ConsumedPartition, error: PulsarError): void {
    if (withoutPartition(topic) !== this.#topic) return;
    // A subscribe rate can refuse a reconnection with this code. The next attempt warns if the refusal lasts.
    if (error.code === "NotAllowedError") this.#startIn(this.#backoff.nextMs());
    else this.#onFailure(error);
  }

  /** Deletes the subscription on the retry topic, also if only other consumers have read it. Never rejects. */
  async unsubscribe(force: boolean): Promise<void> {
    const { context, options } = this.#parts;
    this.#stop();
    const deleting = this.#delete(force).then(
      () => undefined,
      (error: unknown) => (toPulsarError(error).code === "SubscriptionNotFound" ? undefined : textOf(error)),
    );
    const hasEnded = await within(context.runtime.clock, UNSUBSCRIBE_MS, deleting);
    const problem = hasEnded ? await deleting : "the broker does not answer";
    if (problem !== undefined)
      context.logger.warn(`${this.#topic}: cannot delete the subscription ${options.subscription}: ${problem}`);
  }

  async #delete(force: boolean): Promise<void> {
    const { context, isLive } = this.#parts;
    await this.#attempt;
    const exists = this.#partitions.length > 0 || (await findLetterTopic(context, this.#topic)) === "found";
    if (exists) await this.#open(() => !isLive());
    await Promise.all(this.#partitions.map((partition) => partition.unsubscribe(force)));
  }

  /** Waits briefly for a new subscription, because a letter can return while the consumer is away only if that exists. */
  async close(): Promise<void> {
    if (this.#hasLetters && this.#attempt) await within(this.#parts.context.runtime.clock, CLOSING_MS, this.#attempt);
    this.#stop();
  }

  get #deadLetterTopics(): string[] {
    return [...new Set(this.#sources.map((source) => deadLetterTopicOf(this.#parts.options, source)))];
  }

  /** Whether other Failover consumers have all partitions whose letters return here. */
  get #isStandby(): boolean {
    const { options, source } = this.#parts;
    const isSource = ({ topic, base }: PartitionConsumer): boolean =>
      this.#sources.includes(base) || this.#sources.includes(topic);
    return options.type === "Failover" && !source.withOpening().some((one) => one.active && isSource(one));
  }

  get #partitions(): PartitionConsumer[] {
    return [...this.#parts.source.returns].filter(({ base, isLive }) => base === this.#topic && isLive);
  }

  #stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  async #subscribe(): Promise<void> {
    const { context, options } = this.#parts;
    if (this.#isStopped) return;
    const found = await Promise.all(this.#deadLetterTopics.map((topic) => findLetterTopic(context, topic)));
    this.#hasLetters ||= found.includes("found");
    if (found.includes("public") || this.#isStopped) return;
    if (!this.#hasLetters) {
      this.#startIn(LOOK_MS);
      return;
    }
    const isPartitioned = await this.#open(() => this.#isStopped || this.#wasStandby === true);
    this.#failures = 0;
    this.#backoff.reset();
    if (isPartitioned && options.autoUpdatePartitionsIntervalMs > 0)
      this.#startIn(options.autoUpdatePartitionsIntervalMs);
  }

  /** Closes the partitions once the application has finished the letters that it has. */
  async #leave(): Promise<void> {
    await Promise.all(this.#partitions.map((partition) => this.#parts.source.handOverReturn(partition)));
  }

  /** Subscribes to the partitions that the consumer lacks. Resolves with whether the topic is partitioned. */
  async #open(isCancelled: () => boolean): Promise<boolean> {
    const { context, source, isLive } = this.#parts;
    const found = await findPartitions(context, [this.#topic], true);
    if (isCancelled()) return false;
    for (const partition of source.returns) if (!partition.isLive) source.returns.delete(partition);
    const known = new Set(this.#partitions.map(({ topic }) => topic));
    const options = { returnsTo: this.#sources, initialPosition: "Earliest", readCompacted: false } as const;
    const opening = found.flatMap((missing) => {
      if (known.has(missing.topic)) return [];
      const partition = source.addReturn({ ...missing, options });
      // A queue that follows the application leaves letters to the other workers.
      partition.followWorkers(1, found.length);
      if (this.#isStopped || !isLive()) partition.messages.drain(false);
      return [partition.open()];
    });
    await Promise.allSettled(opening);
    await Promise.all(opening);
    return found.some(({ index }) => index >= 0);
  }

  #onFailure(error: PulsarError): void {
    const { context, options, isLive } = this.#parts;
    if (this.#isStopped || !isLive()) return;
    this.#startIn(this.#backoff.nextMs());
    const mayPass = error.code === "ConsumerBusy" && ++this.#failures <= BUSY_ATTEMPTS;
    if (this.#hasWarned || !this.#hasLetters || mayPass) return;
    this.#hasWarned = true;
    context.logger.warn(
      `${this.#topic}: dead letters cannot return to ${options.subscription} until its consumer can subscribe here: ${textOf(error)}`,
    );
  }

  #startIn(delayMs: number): void {
    const { context, isLive } = this.#parts;
    this.#timer?.cancel();
    if (this.#isStopped) return;
    this.#timer = context.runtime.clock.setTimer(delayMs, () => isLive() && this.start(), { recurring: true });
  }
}
