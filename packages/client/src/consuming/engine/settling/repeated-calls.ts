import type { Connection } from "../../../connection/connection.ts";
import type { ChunkPlace } from "../../../messages/message-id.ts";
import { fingerprintOf } from "../../partition/entries/fingerprint.ts";
import { type AckPlace, compareEntries, comparePlaces, placeKey, placeOf } from "../../partition/entries/places.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { laneKeyOf } from "../../subscription/letters/returned-letter.ts";
import type { Loans } from "../loans/loans.ts";

/** Maximum number of repeated messages to follow in one attachment. */
const REPEATS_MAX = 10_000;

interface Repeat extends AckPlace {
  /** The position and the fingerprint, because another topic can have the same positions. */
  readonly id: string;
  /** A message without a key stands for itself. */
  readonly key: string;
  /** Set by its acknowledgement. `position` is the `writtenBytes` of the connection at that time. */
  finished?: { readonly connection: Connection | undefined; readonly position: number };
}

/**
 * Ends the circle of a call that blocks the event loop, and so loses its acknowledgement with the connection each time.
 * The first loss repeats messages. If the loop blocks again, and the connection is lost again, the repeats that have
 * finished are acknowledged at their next delivery without a call. Their key has to start again exactly with them, which it
 * does not after a rewind. A bad network alone proves nothing, because another worker can have written an older value.
 */
export class RepeatedCalls {
  readonly #loans: Loans;
  #standstills = 0;
  /** The last entry from before a blocked loop has lost the connection. */
  #upTo: ChunkPlace | undefined;
  /** By position, in the order of their latest deliveries. */
  #repeats = new Map<string, Repeat>();
  /** The repeats with which each key has to start again. */
  #expected = new Map<string, Repeat[]>();

  constructor(loans: Loans) {
    this.#loans = loans;
  }

  /** Called when an attachment or its position has ended. Only a standstill is worth the check that repeated acknowledgements need. */
  onEnded(isConnectionLost: boolean): void {
    const { parts, partition, history, standings } = this.#loans;
    const standstills = (isConnectionLost && parts.loopWatch?.onConnectionLost(partition.topic)) || this.#standstills;
    this.#upTo = standstills > this.#standstills ? { ...history.last } : undefined;
    if (isConnectionLost && this.#upTo === undefined) partition.acks.forgetUnproven();
    this.#standstills = standstills;
    // A message that has not come in this attachment has been acknowledged, so its key will not start with it.
    const mayComeAgain = ({ finished, generation = 0 }: Repeat): boolean =>
      generation >= standings.before.takenBack && (finished?.position ?? 0) >= (finished?.connection?.provenBytes ?? 0);
    this.#repeats = new Map(this.#upTo && [...this.#repeats].filter(([, repeat]) => mayComeAgain(repeat)));
    this.#expected = Map.groupBy(this.#repeats.values(), ({ key }) => key);
  }

  /** A dropped acknowledgement counts only for its own delivery, because a later one follows other calls of its key. */
  onAcknowledged(place: AckPlace, isDropped = false): void {
    const repeat = this.#isRepeat(place) ? this.#repeats.get(placeKey(place)) : undefined;
    if (repeat === undefined || (isDropped && place.generation !== repeat.generation)) return;
    const { acknowledger, repeatsBatches } = this.#loans.partition;
    // No ping proves the acknowledgement of a part that the broker ignores.
    const connection = repeatsBatches && place.batchSize > 1 ? undefined : acknowledger.wire.connection;
    repeat.finished = { connection, position: connection?.writtenBytes ?? 0 };
  }

  onDelivered(messages: readonly ReceivedMessage[]): void {
    if (!this.#isRepeat(messages[0] as ReceivedMessage)) return;
    const { table, history, standings, partition } = this.#loans;
    // A Shared broker spreads a key over its consumers, so a message there only ends the wait for the later ones.
    const isSpread = partition.options.type === "Shared";
    for (const message of messages) {
      const at = placeKey(message);
      const id = `${at}:${fingerprintOf(message.entry.metadata)}`;
      const key = laneKeyOf(message) ?? id;
      const expected = this.#expected.get(key) ?? [];
      const next = isSpread ? expected.find((one) => one.id === id) : expected.shift();
      const stays = (one: Repeat): boolean => isSpread && comparePlaces(one, message) < 0;
      const running = table.get(message);
      this.#repeats.delete(at);
      const repeat = { ...placeOf(message), id, key, generation: message.generation };
      if (this.#repeats.size < REPEATS_MAX) this.#repeats.set(at, repeat);
      if (next?.id !== id) this.#expected.set(key, expected.filter(stays));
      else if (next.finished !== undefined) {
        history.onAcknowledged(message);
        // The next call can lose this acknowledgement again.
        this.onAcknowledged(message);
      } else if (running?.attempt !== undefined) standings.outOfOrder.set(running.place, false);
      // Messages that have finished behind a failed one have no order to keep.
      else if (!standings.is("failed", message)) this.#expected.set(key, expected.filter(stays));
    }
  }

  #isRepeat(place: ChunkPlace): boolean {
    return this.#upTo !== undefined && compareEntries(place, this.#upTo) <= 0;
  }
}
