import { CommandAckAckType, CommandType, type MessageIdData } from "@pulsewire/protocol";
import type { Connection } from "../../../connection/connection.ts";
import { bits } from "../../../transactions/transaction-bits.ts";
import type { TransactionId } from "../../../transactions/transaction-id.ts";
import type { AckPlace } from "../places.ts";
import { AckSet } from "./ack-set.ts";

export interface TransactionalAck {
  readonly consumerId: number;
  readonly topic: string;
  readonly place: AckPlace;
  readonly cumulative: boolean;
}

/**
 * Acknowledges a message as part of a transaction, and waits for the broker. Rejects with the broker's error, such as
 * `TransactionConflict`.
 */
export async function sendTransactionalAck(
  connection: Connection,
  id: TransactionId,
  { consumerId, topic, place, cumulative }: TransactionalAck,
): Promise<void> {
  const ackType = cumulative ? CommandAckAckType.Cumulative : CommandAckAckType.Individual;
  // Acknowledge each chunk of a chunked message. A cumulative acknowledgement already includes the earlier chunks.
  const places =
    cumulative || place.chunks === undefined
      ? [place]
      : place.chunks.map((c) => ({ ...c, batchIndex: -1, batchSize: 0 }));
  const messageId = places.map((one) => idData(one, cumulative));
  await connection.request(`acknowledging on ${topic} in transaction ${id}`, (requestId) => ({
    type: CommandType.ACK,
    body: { consumerId, ackType, messageId, requestId, ...bits(id) },
  }));
}

function idData({ ledgerId, entryId, batchIndex, batchSize }: AckPlace, cumulative: boolean): MessageIdData {
  if (batchIndex < 0 || batchSize === 0) return { ledgerId, entryId };
  const set = new AckSet(ledgerId, entryId, batchSize);
  if (cumulative) set.acknowledgeUpTo(batchIndex);
  else set.acknowledge(batchIndex);
  // Acknowledge the whole entry if this covers all messages of its batch.
  if (set.complete) return { ledgerId, entryId };
  return { ledgerId, entryId, batchSize, ackSet: set.toBits() };
}
