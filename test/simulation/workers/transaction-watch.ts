import { type Command, CommandType, type Int64, ServerError, TxnAction } from "@pulsewire/protocol";
import {
  entryName,
  NEVER,
  type TransactionAck,
  type TransactionRecord,
  transactionName,
  type WorkerRecord,
} from "./worker-history.ts";
import type { WorkerWorld } from "./worker-world.ts";

/** Records the acknowledgements and commits of transactions on one connection of a worker. */
export class TransactionWatch {
  readonly #world: WorkerWorld;
  readonly #worker: WorkerRecord;
  /** By the id of their request. */
  readonly #acks = new Map<unknown, TransactionAck>();

  constructor(world: WorkerWorld, worker: WorkerRecord) {
    this.#world = world;
    this.#worker = worker;
  }

  onSent({ type, body }: Command): void {
    if (type === CommandType.ACK && body.txnidLeastBits !== undefined) {
      const ack = { entries: body.messageId?.map(entryName) ?? [], answeredMs: NEVER, isConflict: false };
      this.#recordOf(body).acks.push(ack);
      this.#acks.set(body.requestId, ack);
    } else if (type === CommandType.END_TXN && body.txnAction === TxnAction.COMMIT) {
      const record = this.#recordOf(body);
      record.commitMs = Math.min(record.commitMs, this.#world.nowMs);
    }
  }

  onReceived({ type, body }: Command): void {
    if (type !== CommandType.ACK_RESPONSE) return;
    const ack = this.#acks.get(body.requestId);
    if (ack === undefined) return;
    ack.answeredMs = this.#world.nowMs;
    ack.isConflict = body.error === ServerError.TransactionConflict;
    if (ack.isConflict) this.#world.simulation.trace.note(this.#worker.name, `conflict: ${body.message}`);
  }

  #recordOf({
    txnidMostBits = 0,
    txnidLeastBits = 0,
  }: {
    txnidMostBits?: Int64;
    txnidLeastBits?: Int64;
  }): TransactionRecord {
    const name = transactionName({ mostSigBits: txnidMostBits, leastSigBits: txnidLeastBits });
    return this.#worker.transactions.getOrInsertComputed(name, () => ({ acks: [], commitMs: NEVER }));
  }
}
