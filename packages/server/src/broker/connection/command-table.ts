import { type CommandBodies, CommandType } from "@pulsewire/protocol";
import type { Profile } from "../settings/profiles.ts";
import { wrongCommand } from "../violations.ts";
import type { BrokerConnection } from "./broker-connection.ts";
import type { CommandHandler, CommandTable } from "./command-handler.ts";
import { handleAck } from "./commands/ack.ts";
import { handleAuthResponse } from "./commands/auth-response.ts";
import { handleCloseConsumer } from "./commands/close-consumer.ts";
import { handleCloseProducer } from "./commands/close-producer.ts";
import { handleConnect } from "./commands/connect.ts";
import { handleConsumerStats } from "./commands/consumer-stats.ts";
import { handleFlow } from "./commands/flow.ts";
import { handleGetLastMessageId } from "./commands/get-last-message-id.ts";
import { handleGetOrCreateSchema } from "./commands/get-or-create-schema.ts";
import { handleGetSchema } from "./commands/get-schema.ts";
import { handleGetTopicsOfNamespace } from "./commands/get-topics-of-namespace.ts";
import { handleLookup } from "./commands/lookup.ts";
import { handlePartitionedMetadata } from "./commands/partitioned-metadata.ts";
import { handlePing } from "./commands/ping.ts";
import { handlePong } from "./commands/pong.ts";
import { handleProducer } from "./commands/producer.ts";
import { handleRedeliver } from "./commands/redeliver.ts";
import { handleScalableTopicClose } from "./commands/scalable-topic-close.ts";
import { handleScalableTopicLookup } from "./commands/scalable-topic-lookup.ts";
import { handleScalableTopicSubscribe } from "./commands/scalable-topic-subscribe.ts";
import { handleScalableTopicUnsubscribe } from "./commands/scalable-topic-unsubscribe.ts";
import { handleSeek } from "./commands/seek.ts";
import { handleSend } from "./commands/send.ts";
import { handleSubscribe } from "./commands/subscribe.ts";
import { TRANSACTION_COMMANDS } from "./commands/transactions.ts";
import { handleUnsubscribe } from "./commands/unsubscribe.ts";
import { handleWatchScalableTopics, handleWatchScalableTopicsClose } from "./commands/watch-scalable-topics.ts";
import { handleWatchTcAssignments, handleWatchTcAssignmentsClose } from "./commands/watch-tc-assignments.ts";
import { handleWatchTopicList } from "./commands/watch-topic-list.ts";
import { handleWatchTopicListClose } from "./commands/watch-topic-list-close.ts";

/** The handlers of all commands that clients send. */
export const COMMANDS: CommandTable<BrokerConnection> = {
  [CommandType.CONNECT]: handleConnect,
  [CommandType.AUTH_RESPONSE]: handleAuthResponse,
  [CommandType.PING]: handlePing,
  [CommandType.PONG]: handlePong,
  [CommandType.LOOKUP]: handleLookup,
  [CommandType.PARTITIONED_METADATA]: handlePartitionedMetadata,
  [CommandType.PRODUCER]: handleProducer,
  [CommandType.SEND]: handleSend,
  [CommandType.CLOSE_PRODUCER]: handleCloseProducer,
  [CommandType.SUBSCRIBE]: handleSubscribe,
  [CommandType.FLOW]: handleFlow,
  [CommandType.ACK]: handleAck,
  [CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES]: handleRedeliver,
  [CommandType.UNSUBSCRIBE]: handleUnsubscribe,
  [CommandType.CLOSE_CONSUMER]: handleCloseConsumer,
  [CommandType.SEEK]: handleSeek,
  [CommandType.GET_LAST_MESSAGE_ID]: handleGetLastMessageId,
  [CommandType.CONSUMER_STATS]: handleConsumerStats,
  [CommandType.GET_TOPICS_OF_NAMESPACE]: withLargeAnswer(handleGetTopicsOfNamespace),
  [CommandType.WATCH_TOPIC_LIST]: handleWatchTopicList,
  [CommandType.WATCH_TOPIC_LIST_CLOSE]: handleWatchTopicListClose,
  [CommandType.GET_SCHEMA]: withLargeAnswer(handleGetSchema),
  [CommandType.GET_OR_CREATE_SCHEMA]: handleGetOrCreateSchema,
  ...TRANSACTION_COMMANDS,
  [CommandType.SCALABLE_TOPIC_LOOKUP]: handleScalableTopicLookup,
  [CommandType.SCALABLE_TOPIC_CLOSE]: handleScalableTopicClose,
  [CommandType.SCALABLE_TOPIC_SUBSCRIBE]: handleScalableTopicSubscribe,
  [CommandType.SCALABLE_TOPIC_UNSUBSCRIBE]: handleScalableTopicUnsubscribe,
  [CommandType.WATCH_SCALABLE_TOPICS]: handleWatchScalableTopics,
  [CommandType.WATCH_SCALABLE_TOPICS_CLOSE]: handleWatchScalableTopicsClose,
  [CommandType.WATCH_TC_ASSIGNMENTS]: handleWatchTcAssignments,
  [CommandType.WATCH_TC_ASSIGNMENTS_CLOSE]: handleWatchTcAssignmentsClose,
};

/** Returns the handlers of a profile. A command that its version lacks closes the connection, as it does in Pulsar. */
export function commandsOf({ missingCommands, release }: Profile): CommandTable<BrokerConnection> {
  const commands: CommandTable<BrokerConnection> = { ...COMMANDS };
  for (const type of missingCommands) {
    const detail = `to Pulsar ${release}, which does not have this command`;
    Object.assign(commands, {
      [type]: (connection: BrokerConnection) => connection.reject(wrongCommand(type, detail)),
    });
  }
  return commands;
}

/**
 * Delays a command until the previous large answer of its connection has been sent. Ignores the command if the
 * connection has closed by then.
 */
function withLargeAnswer<T extends keyof CommandBodies>(
  handler: CommandHandler<T, BrokerConnection>,
): CommandHandler<T, BrokerConnection> {
  return (connection, body, entry) =>
    connection.largeAnswers.make(async () => {
      if (connection.state.kind !== "closed") await handler(connection, body, entry);
    });
}
