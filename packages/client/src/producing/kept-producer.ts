import type { ClientContext } from "../context/client-context.ts";
import { AlreadyClosedError, type PulsarError } from "../errors/errors.ts";
import { asLateSend } from "../errors/outage.ts";
import type { MessageId } from "../messages/message-id.ts";
import type { ProducerMessage } from "../messages/producer-message.ts";
import { isUnanswered } from "./key-turns.ts";
import type { Rest } from "./options/producer-options.ts";
import { SendLine, type SendLineOptions } from "./send-line.ts";
import type { TopicProducer } from "./topic-producer.ts";

/**
 * A producer that opens for its first message. If it cannot open, or ends later, the next message opens another one.
 * Messages keep the order of their calls.
 *
 * If it loses its topic or connection while it is idle, it rests: it connects again, but only registers for its next
 * message. A registration would bring back a deleted topic and its schema.
 */
export class KeptProducer {
  readonly #open: (rest: Rest) => Promise<TopicProducer>;
  readonly #rest: Rest = { isIdle: () => this.#line.isEmpty && this.#producer?.isIdle === true, resting: new Set() };
  /** Whether the producer has the topic for itself. After another one has fenced it, it must not take the topic back. */
  readonly #isExclusive: boolean;
  /** Whether messages wait without a limit for the producer. Their send timeout then starts once it is open. */
  readonly #isStandby: boolean;
  #producer: TopicProducer | undefined;
  #opening: Promise<void> | undefined;
  /** The first attempts of the partitions that are waking. Messages only wait for one of them. */
  #waking: Promise<unknown> | undefined;
  /** The messages that wait for the producer. */
  readonly #line: SendLine;

  /** The next producer waits for this, because it may have the same name. */
  #released: Promise<void> | undefined;
  #isClosed = false;

  constructor(
    context: ClientContext,
    options: SendLineOptions,
    open: (rest: Rest) => Promise<TopicProducer>,
    { isExclusive = false, isStandby = false }: { isExclusive?: boolean; isStandby?: boolean } = {},
  ) {
    this.#open = open;
    this.#isExclusive = isExclusive;
    this.#isStandby = isStandby;
    this.#line = new SendLine(context, this.#isStandby ? { ...options, sendTimeoutMs: 0 } : options, "their producer");
  }

  /** The open producer, if a message can go to it at once. */
  get ready(): TopicProducer | undefined {
    return this.#line.isEmpty && this.#rest.resting.size === 0 ? this.#usable : undefined;
  }

  get #usable(): TopicProducer | undefined {
    const ended = this.#producer?.ended;
    return ended === undefined || (this.#isExclusive && ended.code === "ProducerFenced") ? this.#producer : undefined;
  }

  /** Whether no producer is open or being opened. */
  get isUnused(): boolean {
    return this.#opening === undefined && this.#producer === undefined;
  }

  /** Whether `release` would change nothing for the application. */
  get isIdle(): boolean {
    return this.isUnused || (this.#opening === undefined && !this.#isExclusive && this.#producer?.isIdle === true);
  }

  /** Sends a message that nothing changes any more. */
  send(message: ProducerMessage<unknown>): Promise<MessageId> {
    return this.use(0, (producer) => producer.send(message));
  }

  /** Calls `send` with the open producer, and the time since the message's call. Rejects if it cannot open in time. */
  use(waitedMs: number, send: (producer: TopicProducer, waitedMs: number) => Promise<MessageId>): Promise<MessageId> {
    if (this.#usable === undefined || this.#rest.resting.size > 0) this.#opening ??= this.#prepare();
    return this.#line.enter(this.#opening, waitedMs, (totalMs) => {
      if (this.#producer !== undefined) return send(this.#producer, this.#isStandby ? waitedMs : totalMs);
      throw new AlreadyClosedError("the producer was closed before it could send the message");
    });
  }

  /** Resolves once the waiting messages are with the producer, with false if it could not open. */
  async whenOpen(): Promise<boolean> {
    if (this.#line.isEmpty && this.#waking === undefined) return true;
    await this.#line.whenLeft();
    // A close would reject the messages of a partition that has not registered yet.
    if (this.#waking !== undefined && this.#producer?.isIdle === false) await this.#waking;
    return this.#producer !== undefined;
  }

  /** Waits for the sent messages, and closes the producer until the next message. */
  release(): Promise<void> {
    if (this.#producer !== undefined) this.#released = this.#producer.close();
    this.#producer = undefined;
    return this.#released ?? Promise.resolve();
  }

  /** Closes the producer for good. Messages that still wait for it reject with code `AlreadyClosed`. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.release();
  }

  /**
   * Counts the topic's partitions, and registers the resting ones that still exist. Some brokers would create a deleted
   * partition again, and no consumer would read it.
   *
   * If no partition is registered, waits for the broker's first answer. The topic may have another schema now, which only
   * a new producer can negotiate.
   */
  async #wake(producer: TopicProducer): Promise<void> {
    await producer.whenCurrent();
    const { resting } = this.#rest;
    const isRegistered = producer.sends.filter(({ connected }) => connected).length > resting.size;
    const attempts = [...resting].map((partition) => partition.wake());
    const waking: Promise<void> = Promise.all([this.#waking, ...attempts]).then(() => {
      if (this.#waking === waking) this.#waking = undefined;
    });
    this.#waking = waking;
    if (!isRegistered && attempts.length > 0) await Promise.race(attempts);
  }

  /** Wakes the producer, or replaces it. */
  async #prepare(): Promise<void> {
    try {
      const resting = this.#usable;
      if (resting !== undefined) await this.#wake(resting);
      if (this.#usable !== undefined) return;
      await this.release();
      if (!this.#isClosed) this.#producer = await this.#open(this.#rest);
      if (this.#isClosed) await this.release();
    } catch (error) {
      // The operation timeout can expire before the send timeout.
      throw isUnanswered(error as PulsarError) ? asLateSend(error as PulsarError) : error;
    } finally {
      this.#opening = undefined;
    }
  }
}
