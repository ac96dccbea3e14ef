import {
  CommandAckAckType,
  CommandSubscribeInitialPosition,
  CommandSubscribeSubType,
  CommandType,
  EARLIEST,
  parseMetadata,
} from "@pulsewire/protocol";
import { type Clock, deferred, TimeLimit } from "@pulsewire/runtime";
import type { Connection } from "../connection/connection.ts";
import type { ConsumerHandler } from "../connection/handlers.ts";
import { compareEntries } from "../consuming/partition/entries/places.ts";
import { ConsumerWire } from "../consuming/partition/wire/consumer-wire.ts";
import type { EntryPosition } from "../consuming/partition/wire/entry-consumer.ts";
import { type PulsarError, TimeoutError, toPulsarError } from "../errors/errors.ts";

/** Options of `RemoteCluster.scan`. */
export interface EntryScanOptions<T> {
  /** The full name of the topic or partition. */
  readonly topic: string;
  /** A name that no other reader of the topic has. */
  readonly subscription: string;
  /** Whether to read the compacted ledger, and then the log behind it. Default: only the log. */
  readonly readCompacted?: boolean;
  /** Ends a quiet scan by resolving with true. Called if the topic allows only types that hold delayed messages back. */
  isRestDelayed?(): Promise<boolean>;
  /** Returns what to keep of an entry. `entry` contains the metadata and the payload. */
  digest(position: EntryPosition, entry: Uint8Array): T;
}

const { Exclusive, Failover, Shared, Key_Shared } = CommandSubscribeSubType;
/** A policy can forbid subscription types. The last two hold delayed messages back, and cannot read compacted ones. */
const TYPES = [Exclusive, Failover, Shared, Key_Shared];
/** The limits of what the broker is asked for at a time. */
const ROUND_ENTRIES = 2000;
const ROUND_BYTES = 4 * 1024 * 1024;
/** Time without entries after which the broker is asked whether it has skipped the remaining ones, in ms. */
const QUIET_MS = 200;
/** The same for a compacted ledger, whose reader can have its position behind entries that are still to come. */
const COMPACTED_QUIET_MS = 5000;
const SILENCE_MS_MAX = 60_000;

/** A consumer that works through the stored entries once, with any subscription type that the topic allows. */
export class EntryScan<T> {
  readonly #connection: Connection;
  readonly #consumerId: number;
  readonly #options: EntryScanOptions<T>;
  readonly #wire: ConsumerWire;
  #isShared = false;
  #positions: EntryPosition[] = [];
  #digests: T[] = [];
  #round = { permits: 0, messages: 0, entries: 0, bytes: 0 };
  #arrival = deferred<void>();
  #failure: PulsarError | undefined;

  constructor(connection: Connection, consumerId: number, options: EntryScanOptions<T>) {
    this.#connection = connection;
    this.#consumerId = consumerId;
    this.#options = options;
    this.#wire = new ConsumerWire({ ...options, partition: -1, consumerId });
  }

  /** Rejects with a `PulsarError`. Call `close` in any case. */
  async subscribe(durable: boolean): Promise<void> {
    const { topic, subscription, readCompacted } = this.#options;
    const consumerId = this.#consumerId;
    const handler: ConsumerHandler = {
      onMessage: ({ messageId: { ledgerId, entryId } }, entry) => this.#add({ ledgerId, entryId }, entry),
      onActiveChange: () => undefined,
      onEndOfTopic: () => undefined,
      onDetached: ({ error }) => this.#fail(error),
    };
    let refusal: unknown;
    for (const subType of TYPES) {
      try {
        await this.#wire.subscribe(this.#connection, handler, (requestId) => ({
          topic,
          subscription,
          subType,
          consumerId,
          requestId,
          durable,
          readCompacted,
          // Brokers limit the rate of attempts for each name.
          consumerName: `${subscription}-${requestId}`,
          forceTopicCreation: false,
          initialPosition: CommandSubscribeInitialPosition.Earliest,
          startMessageId: durable ? undefined : EARLIEST,
        }));
        this.#wire.use(this.#connection);
        this.#isShared = subType === Shared || subType === Key_Shared;
        return;
      } catch (error) {
        if (toPulsarError(error).code !== "NotAllowedError") throw error;
        refusal ??= error;
      }
    }
    throw refusal;
  }

  /** Returns the entries in groups, at least up to the one that is the last now. Throws a `PulsarError`. */
  async *groups(clock: Clock): AsyncGenerator<T[]> {
    const { topic, readCompacted } = this.#options;
    const { last: end } = await this.#wire.lastMessageId();
    if (end.entryId < 0) return;
    for (let quietMs = 0; quietMs < SILENCE_MS_MAX; ) {
      this.#request();
      await this.#arrived(clock);
      if (this.#failure !== undefined) throw this.#failure;
      const last = this.#positions.at(-1);
      if (last !== undefined) {
        quietMs = 0;
        yield this.#take(last);
        if (compareEntries(last, end) >= 0) return;
        continue;
      }
      quietMs += QUIET_MS;
      if (readCompacted && quietMs < COMPACTED_QUIET_MS) continue;
      // The broker acknowledges the entries that it hides, such as markers and aborted messages.
      const { markDelete: passed } = await this.#wire.lastMessageId();
      if (this.#positions.length === 0 && passed !== undefined && compareEntries(passed, end) >= 0) return;
      if (this.#isShared && (await this.#options.isRestDelayed?.()) && this.#positions.length === 0) return;
    }
    throw new TimeoutError(`${topic}: the broker sent no more entries`);
  }

  /** Resolves when the broker has confirmed the acknowledgements. Rejects with a `PulsarError`. */
  async acknowledge(positions: readonly EntryPosition[]): Promise<void> {
    await this.#connection.request(`acknowledging on ${this.#options.topic}`, (requestId) => ({
      type: CommandType.ACK,
      body: {
        consumerId: this.#consumerId,
        ackType: CommandAckAckType.Individual,
        messageId: [...positions],
        requestId,
      },
    }));
  }

  async close(): Promise<void> {
    await this.#wire.close(this.#connection);
  }

  #add(position: EntryPosition, entry: Uint8Array): void {
    try {
      this.#round.messages += parseMetadata(entry).numMessagesInBatch ?? 1;
      this.#round.entries++;
      this.#round.bytes += entry.length;
      this.#digests.push(this.#options.digest(position, entry));
      if (this.#positions.push(position) === 1) this.#arrival.resolve();
    } catch (error) {
      this.#fail(toPulsarError(error));
    }
  }

  #fail(error: PulsarError): void {
    this.#failure ??= error;
    this.#arrival.resolve();
  }

  /** Starts the next round if this one is complete. Permits count messages, so its size follows from this one's. */
  #request(): void {
    const { permits, messages, entries, bytes } = this.#round;
    if (messages < permits) return;
    const next = Math.max(2, Math.floor(messages * Math.min(8, ROUND_ENTRIES / entries, ROUND_BYTES / bytes)));
    this.#round = { permits: next, messages: 0, entries: 0, bytes: 0 };
    this.#wire.flow(next + messages - permits);
  }

  async #arrived(clock: Clock): Promise<void> {
    if (this.#positions.length > 0 || this.#failure !== undefined) return;
    this.#arrival = deferred();
    const timer = new TimeLimit(clock, QUIET_MS, () => this.#arrival.resolve(), { keepAlive: true }).start();
    await this.#arrival.promise;
    timer.cancel();
  }

  #take(last: EntryPosition): T[] {
    const digests = this.#digests;
    const ackType = this.#isShared ? CommandAckAckType.Individual : CommandAckAckType.Cumulative;
    const messageId = this.#isShared ? this.#positions : [last];
    this.#connection.send({ type: CommandType.ACK, body: { consumerId: this.#consumerId, ackType, messageId } });
    this.#positions = [];
    this.#digests = [];
    return digests;
  }
}
