// SEND, all versions. Answered by SEND_RECEIPT once the message is stored, in the order of arrival, or by SEND_ERROR.
// Errors: ChecksumError, TopicTerminatedError, NotAllowedError, and PersistenceError for a resent message whose first
// attempt is still pending.
// Ignored if the broker has just closed the producer, because the client then reconnects and resends the message. A
// SEND for an unknown producer, or without a message, closes the connection.
// A message in a transaction needs a topic that was added to it with ADD_PARTITION_TO_TXN.

import {
  type CommandSend,
  CommandType,
  type Decoded,
  encodeEntry,
  isBatchSize,
  type MessageMetadata,
  ProtocolError,
  parseEntry,
  parseMetadata,
  ServerError,
  verifyChecksum,
  withoutBrokerEntryMetadata,
} from "@pulsewire/protocol";
import { BrokerError } from "../../broker-error.ts";
import { attachTransactions } from "../../features/transactions/topic-transactions.ts";
import { profileOf } from "../../settings/profiles.ts";
import {
  isTransactionId,
  type TransactionBits,
  type TransactionId,
  transactionIdOf,
} from "../../subscription/transaction-id.ts";
import type { AttachedProducer, ProducerTopic } from "../../topic/publishing/producer.ts";
import { missingEntry, unknownProducer } from "../../violations.ts";
import type { BrokerConnection } from "../broker-connection.ts";

export function handleSend(connection: BrokerConnection, body: CommandSend, entry: Uint8Array | undefined): void {
  const { producerId } = body;
  const producer = connection.producers.get(producerId);
  if (producer === undefined) {
    if (!connection.producers.wasClosedByBroker(producerId)) connection.reject(unknownProducer(producerId));
    return;
  }
  if (entry === undefined) {
    connection.reject(missingEntry());
    return;
  }
  // Otherwise, a producer could choose the broker's time and the index of its message.
  entry = withoutBrokerEntryMetadata(entry);
  if (!verifyChecksum(entry)) {
    refuse(connection, body, ServerError.ChecksumError, "Checksum failed on the broker");
    return;
  }
  let metadata: ReturnType<typeof parseMetadata>;
  try {
    // Check the metadata before storing the entry, because its readers rely on valid metadata.
    metadata = parseMetadata(entry, connection.recentStrings);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    refuse(connection, body, ServerError.NotAllowedError, `The metadata of the message is invalid: ${error.message}`);
    return;
  }
  const rejection = producer.rejected?.blocks(metadata);
  if (rejection !== undefined) {
    refuse(connection, body, rejection.error, rejection.message);
    return;
  }
  const { numMessagesInBatch = 1 } = metadata;
  if (!isBatchSize(numMessagesInBatch)) {
    refuse(
      connection,
      body,
      ServerError.NotAllowedError,
      `The metadata of the message is invalid: a batch cannot have ${numMessagesInBatch} messages`,
    );
    return;
  }
  // Otherwise, a producer could commit or abort the messages of others, and move their subscriptions.
  if (metadata.markerType !== undefined && producer.remoteCluster === undefined) {
    refuse(connection, body, ServerError.NotAllowedError, "Only brokers can write markers");
    return;
  }
  // Otherwise, deduplication would take the message for one of another cluster, and discard later ones from there.
  if (metadata.replicatedFrom !== undefined && producer.remoteCluster === undefined && !mayReplicate(connection)) {
    refuse(connection, body, ServerError.NotAllowedError, "Only brokers can replicate messages");
    return;
  }
  const inTransaction =
    metadata.txnidLeastBits !== undefined || isInTransaction(connection, producer.topic, body, metadata);
  if (typeof inTransaction === "boolean" && producer.held === undefined)
    publish(connection, producer, body, metadata, entry, inTransaction);
  else
    hold(connection, producer, inTransaction, (answer) => publish(connection, producer, body, metadata, entry, answer));
}

/** Returns whether the client could also connect as the replicator of another cluster. */
function mayReplicate(connection: BrokerConnection): boolean {
  const pending = connection.authorized("SUPER_USER", { type: "cluster", name: "replicated messages" });
  // Messages are stored in order, so they cannot wait for an authorizer that answers later.
  pending?.catch(() => undefined);
  return pending === undefined;
}

/** Publishes a message once it is known whether it belongs to a transaction, and after the producer's earlier ones. */
function hold(
  connection: BrokerConnection,
  producer: AttachedProducer,
  inTransaction: boolean | Promise<boolean>,
  proceed: (inTransaction: boolean) => void,
): void {
  connection.pendingPublishes.begin();
  const answered = Promise.resolve(inTransaction).catch(() => undefined);
  const held: Promise<void> = Promise.all([answered, producer.held])
    .then(([answer]) => {
      if (producer.held === held) producer.held = undefined;
      if (answer === undefined) {
        // The coordinator is not available. The client reconnects and resends this message and all later ones.
        producer.topic.removeProducer(producer);
        producer.session.closeProducer(producer);
      } else if (producer.state === "attached") proceed(answer);
      connection.pendingPublishes.end();
    })
    .catch((error: unknown) => connection.fail(`SEND: ${BrokerError.from(error).message}`));
  producer.held = held;
}

function publish(
  connection: BrokerConnection,
  producer: AttachedProducer,
  body: CommandSend,
  metadata: Decoded<MessageMetadata>,
  entry: Uint8Array,
  inTransaction: boolean,
): void {
  let heldBy: TransactionId | undefined;
  if (inTransaction) {
    const isUnnamed = metadata.txnidLeastBits === undefined;
    if (isUnnamed && !profileOf(connection.broker.settings).repairsGoTransactions) heldBy = transactionIdOf(body);
    else if (isUnnamed) {
      // The Go client names the transaction only in the command. Readers of the log need it to hide aborted messages.
      metadata = { ...metadata, txnidMostBits: body.txnidMostBits, txnidLeastBits: body.txnidLeastBits };
      entry = encodeEntry(metadata, parseEntry(entry).payload);
    }
    const problem = transactionProblem(producer.topic, body, isUnnamed ? body : metadata);
    if (problem !== undefined) {
      refuse(connection, body, ServerError.NotAllowedError, problem);
      return;
    }
  }
  connection.pendingPublishes.begin();
  const { sequenceId, highestSequenceId = 0 } = body;
  producer.topic.publish({ producer, sequenceId, highestSequenceId, metadata, entry, heldBy });
}

/**
 * Returns whether a message belongs to the transaction that only its command names. The Go client leaves the id of its
 * last transaction in the commands of all later batches.
 */
function isInTransaction(
  connection: BrokerConnection,
  topic: ProducerTopic,
  body: CommandSend,
  metadata: MessageMetadata,
): boolean | Promise<boolean> {
  const id = transactionIdOf(body);
  if (id === undefined) return false;
  const transactions = attachTransactions(topic);
  if (metadata.numMessagesInBatch === undefined || transactions === undefined) return true;
  if (!isTransactionId(body)) return false;
  return profileOf(connection.broker.settings).repairsGoTransactions ? transactions.isOpen(id) : transactions.ready;
}

/** Returns why a topic cannot store a message in a transaction, or undefined if it can. */
function transactionProblem(topic: ProducerTopic, body: CommandSend, metadata: TransactionBits): string | undefined {
  if (body.txnidLeastBits !== metadata.txnidLeastBits || body.txnidMostBits !== metadata.txnidMostBits)
    return "The command and the metadata of the message name different transactions";
  if (!isTransactionId(body)) return "The id of the transaction is not valid";
  return attachTransactions(topic)?.ready ? undefined : `Topic ${topic.name} was not added to a transaction`;
}

function refuse(connection: BrokerConnection, body: CommandSend, error: ServerError, message: string): void {
  const { producerId, sequenceId } = body;
  connection.producers.get(producerId)?.rejected?.set({ error, message });
  connection.send({ type: CommandType.SEND_ERROR, body: { producerId, sequenceId, error, message } });
}
