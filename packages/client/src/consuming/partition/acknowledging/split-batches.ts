import { canAskWithoutCreating, encodeName, PENDING_ACK_SUFFIX } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import { warnAloud } from "@pulsewire/runtime";
import { isPulsar2, storesBatchIndexes } from "../../../connection/broker-abilities.ts";
import type { Connection } from "../../../connection/connection.ts";
import type { BatchProgress } from "../../../context/client-context.ts";
import { toPulsarError } from "../../../errors/errors.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { isShared } from "../../options/subscription-type.ts";
import { AckSet } from "../entries/ack-set.ts";
import type { ReceivedEntry } from "../entries/entry-reader.ts";
import { entryKey } from "../entries/places.ts";
import type { ConsumerWire } from "../wire/consumer-wire.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";

/**
 * Finds out whether the messages that a broker has left out of a batch are finished.
 *
 * By default, Pulsar up to 4.0 keeps a batch in the backlog until a consumer acknowledges all of it. With transactions
 * enabled, it still leaves acknowledged messages out of a redelivery. Messages of an open transaction look the same,
 * and would be lost if it aborted after their batch was acknowledged. There are two proofs that this cannot happen: no
 * transaction has ever used the subscription, or this client has finished those messages itself.
 */
export class SplitBatches {
  readonly #scope: PartitionScope;
  readonly #wire: ConsumerWire;
  /** The end of this subscription's keys in `unfinishedBatches`. */
  readonly #suffix: string;
  /** The number of deliveries that have lacked messages. */
  #arrivals = 0;
  /** How many of these had arrived when the subscription was last known to have no transactions. */
  #provenArrivals = 0;
  /** The number of each such delivery, by its ack set. */
  readonly #numbers = new WeakMap<object, number>();
  /** The latest knowledge of whether transactions have used the subscription. `forbidden`: the role cannot ask. */
  #transactions: "unknown" | "none" | "used" | "forbidden" = "unknown";
  #hasWarned = false;

  constructor(scope: PartitionScope, wire: ConsumerWire) {
    this.#scope = scope;
    this.#wire = wire;
    this.#suffix = `\n${scope.topic}\n${scope.options.subscription}`;
  }

  /** The connection, if its broker may need the acknowledgement of a whole batch. */
  get #connection(): Connection | undefined {
    const { connection } = this.#wire;
    return connection === undefined || !this.#scope.options.durable || storesBatchIndexes(connection)
      ? undefined
      : connection;
  }

  /** Records a delivery, so that one question to the broker covers all that have arrived. */
  onArrived(ackSet: readonly unknown[] | undefined): void {
    if (ackSet !== undefined && ackSet.length > 0) this.#numbers.set(ackSet, ++this.#arrivals);
  }

  /** Records that this consumer acknowledges in a transaction. */
  onTransaction(): void {
    this.#transactions = "used";
  }

  /**
   * Whether to keep the acknowledged part of a batch from the broker, because the next consumer could get no proof. That
   * consumer then repeats the batch at once, and not after later messages.
   */
  get withholdsParts(): boolean {
    const { type, isBatchIndexAckChosen } = this.#scope.options;
    if (isBatchIndexAckChosen || !isShared(type) || this.#transactions === "none" || this.#transactions === "used")
      return false;
    // Pulsar 2.10 leaves nothing out.
    return this.#connection !== undefined && !isPulsar2(this.#connection);
  }

  /** Returns a promise if a batch has to wait for an answer of the broker. It never rejects. */
  prepare({ command: { ackSet }, parsed }: ReceivedEntry): Promise<void> | undefined {
    const { numMessagesInBatch = 1 } = parsed.metadata;
    if (numMessagesInBatch < 2 || this.#transactions === "used" || this.#transactions === "forbidden") return undefined;
    const needsAnswer = ackSet === undefined || ackSet.length === 0 ? this.withholdsParts : !this.isFinal(ackSet);
    const connection = needsAnswer ? this.#connection : undefined;
    // A slash would make the name of the log that of another namespace.
    if (connection === undefined || this.#scope.options.subscription.includes("/")) return undefined;
    return canAskWithoutCreating(connection.handshake) ? this.#ask(connection) : undefined;
  }

  /** Returns whether the messages that a delivery lacks were certainly acknowledged outside transactions. */
  isFinal(ackSet: readonly unknown[]): boolean {
    return (this.#numbers.get(ackSet) ?? Number.POSITIVE_INFINITY) <= this.#provenArrivals;
  }

  /** Returns what the client's consumers of this subscription have finished of a batch, if the broker may need that. */
  progressOf(place: ChunkPlace, batchSize: number): BatchProgress | undefined {
    if (batchSize < 2 || this.#connection === undefined || this.#scope.consumer.isMigrated) return undefined;
    // The client does not notice a reset by an operator, so it relies on its memory only where nothing else helps.
    if (this.#transactions !== "used") return undefined;
    const { unfinishedBatches } = this.#scope.context;
    const key = this.#keyOf(place);
    return unfinishedBatches.getOrInsertComputed(key, () => new AckSet(place.ledgerId, place.entryId, batchSize));
  }

  /** Forgets a batch that has been acknowledged as a whole. */
  onFinished(place: ChunkPlace): void {
    this.#scope.context.unfinishedBatches.delete(this.#keyOf(place));
  }

  /** Called when the consumer has finished its part of a batch, and has no proof for the other part. */
  onUnproven(): void {
    if (this.#hasWarned || this.#connection === undefined) return;
    this.#hasWarned = true;
    const { context, topic, options } = this.#scope;
    warnAloud(
      context.logger,
      `${topic}: several consumers of ${options.subscription} have each finished a part of a batch. This version of ` +
        "Pulsar keeps it in the backlog without acknowledgmentAtBatchIndexLevelEnabled=true",
    );
  }

  /** Forgets the client's progress, because the messages have to be processed again after a seek. */
  onMoved(): void {
    const { unfinishedBatches } = this.#scope.context;
    for (const key of unfinishedBatches.keys()) if (key.endsWith(this.#suffix)) unfinishedBatches.delete(key);
  }

  #keyOf(place: ChunkPlace): string {
    return `${this.#scope.context.service.switches} ${entryKey(place)}${this.#suffix}`;
  }

  /** Asks the topic's own broker, because the metadata cache of another one can be behind. */
  async #ask(connection: Connection): Promise<void> {
    const { topic, options } = this.#scope;
    const arrivals = this.#arrivals;
    // Ask for both spellings of the subscription, so that the answer does not depend on whether the broker encodes it.
    const names = [...new Set([options.subscription, encodeName(options.subscription)])];
    const missing = await Promise.all(
      names.map((name) => this.#isMissing(connection, `${topic}-${name}${PENDING_ACK_SUFFIX}`)),
    );
    if (!missing.every(Boolean)) return;
    if (this.#transactions === "unknown") this.#transactions = "none";
    this.#provenArrivals = Math.max(this.#provenArrivals, arrivals);
  }

  async #isMissing(connection: Connection, topic: string): Promise<boolean> {
    try {
      await connection.request(`the partitions of ${topic}`, (requestId) => ({
        type: CommandType.PARTITIONED_METADATA,
        body: { topic, requestId, metadataAutoCreationEnabled: false },
      }));
      this.#transactions = "used";
      return false;
    } catch (error) {
      const { code } = toPulsarError(error);
      if (code === "AuthorizationError" && this.#transactions !== "used") this.#transactions = "forbidden";
      return code === "TopicNotFound";
    }
  }
}
