import type { MessageIdData } from "@pulsewire/protocol";
import { toPulsarError } from "../../../errors/errors.ts";
import type { TransactionId } from "../../../transactions/transaction-id.ts";
import { AckSet } from "../entries/ack-set.ts";
import type { AckPlace } from "../entries/places.ts";
import type { ConsumerWire } from "../wire/consumer-wire.ts";

/** The messages of one batch that one request acknowledges. */
interface Group {
  readonly indexes: Set<number>;
  readonly sent: Promise<void>;
}

/**
 * Sends the acknowledgements of transactions. The messages of a batch that are acknowledged at once share a request,
 * because the broker writes a record to its log for each request.
 */
export class TransactionAcks {
  readonly #wire: Pick<ConsumerWire, "acknowledgeIn">;
  /** The groups that are not sent yet, by transaction and entry. */
  readonly #groups = new Map<string, Group>();

  constructor(wire: Pick<ConsumerWire, "acknowledgeIn">) {
    this.#wire = wire;
  }

  /** Rejects with the broker's error. A `TransactionConflict` always concerns this very message. */
  async send(id: TransactionId, place: AckPlace, cumulative: boolean): Promise<void> {
    const { ledgerId, entryId, batchIndex, batchSize, chunks } = place;
    // Acknowledge each chunk of a chunked message. A cumulative acknowledgement already includes the earlier chunks.
    if (!cumulative && chunks !== undefined) {
      const entries = chunks.map((chunk) => ({ ledgerId: chunk.ledgerId, entryId: chunk.entryId }));
      return this.#wire.acknowledgeIn(id, entries, false);
    }
    if (batchIndex < 0 || batchSize === 0) return this.#wire.acknowledgeIn(id, [{ ledgerId, entryId }], cumulative);
    if (cumulative) return this.#wire.acknowledgeIn(id, [idOf(place, Array(batchIndex + 1).keys())], true);
    const { indexes, sent } = this.#join(id, place);
    try {
      await sent;
    } catch (error) {
      if (indexes.size === 1 || toPulsarError(error).code !== "TransactionConflict") throw error;
      await this.#wire.acknowledgeIn(id, [idOf(place, [batchIndex])], false);
    }
  }

  #join(id: TransactionId, place: AckPlace): Group {
    const key = `${id} ${place.ledgerId}:${place.entryId}`;
    let group = this.#groups.get(key);
    // A group never has the whole batch. For a whole entry, the broker does not check whether a part was acknowledged
    // before, so two transactions could both commit that part.
    if (group === undefined || group.indexes.has(place.batchIndex) || group.indexes.size === place.batchSize - 1) {
      const indexes = new Set<number>();
      const sent = Promise.resolve().then(() => {
        this.#groups.delete(key);
        return this.#wire.acknowledgeIn(id, [idOf(place, indexes)], false);
      });
      group = { indexes, sent };
      this.#groups.set(key, group);
    }
    group.indexes.add(place.batchIndex);
    return group;
  }
}

/** Returns the id that acknowledges some messages of a batch. */
function idOf({ ledgerId, entryId, batchSize }: AckPlace, indexes: Iterable<number>): MessageIdData {
  const set = new AckSet(ledgerId, entryId, batchSize);
  for (const index of indexes) set.acknowledge(index);
  // Acknowledge the whole entry if this covers all messages of its batch.
  return set.complete ? { ledgerId, entryId } : { ledgerId, entryId, batchSize, ackSet: set.toBits() };
}
