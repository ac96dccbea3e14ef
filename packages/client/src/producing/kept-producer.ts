import { AlreadyClosedError } from "../errors/errors.ts";
import type { MessageId } from "../messages/message-id.ts";
import type { ProducerMessage } from "../messages/producer-message.ts";
import type { TopicProducer } from "./topic-producer.ts";

/**
 * A producer that opens for its first message. If it cannot open, or ends later, the next message opens another one.
 * Messages keep the order of their calls.
 */
export class KeptProducer {
  readonly #open: () => Promise<TopicProducer>;
  /** Whether the producer has the topic for itself. After another one has fenced it, it must not take the topic back. */
  readonly #isExclusive: boolean;
  #producer: TopicProducer | undefined;
  /** Set while messages wait for the producer. */
  #opening: Promise<TopicProducer> | undefined;
  #waiting = 0;
  /** The next producer waits for this, because it may have the same name. */
  #released: Promise<void> | undefined;
  #isClosed = false;

  constructor(open: () => Promise<TopicProducer>, isExclusive = false) {
    this.#open = open;
    this.#isExclusive = isExclusive;
  }

  /** The open producer, if a message can go to it at once. */
  get ready(): TopicProducer | undefined {
    if (this.#opening !== undefined) return undefined;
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
    return this.use((producer) => producer.send(message));
  }

  /** Calls `send` with the open producer. Rejects if it cannot open. */
  use(send: (producer: TopicProducer) => Promise<MessageId>): Promise<MessageId> {
    const { ready } = this;
    return ready === undefined ? this.#useOnceOpen(send) : send(ready);
  }

  /** Resolves once the waiting messages are with the producer, with false if it could not open. */
  async whenOpen(): Promise<boolean> {
    const [opening] = await Promise.allSettled([this.#opening]);
    return opening.status === "fulfilled";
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

  async #useOnceOpen(send: (producer: TopicProducer) => Promise<MessageId>): Promise<MessageId> {
    this.#opening ??= this.#replace();
    this.#waiting++;
    let producer: TopicProducer;
    try {
      producer = await this.#opening;
    } finally {
      // Later messages wait too until this is the last one, because they would overtake it.
      if (--this.#waiting === 0) this.#opening = undefined;
    }
    return await send(producer);
  }

  async #replace(): Promise<TopicProducer> {
    await this.release();
    if (!this.#isClosed) this.#producer = await this.#open();
    if (!this.#isClosed) return this.#producer as TopicProducer;
    await this.release();
    throw new AlreadyClosedError("the producer was closed before it could send the message");
  }
}
