// SEEK, all versions. Disconnects the subscription's consumers with CLOSE_CONSUMER, moves the cursor, and answers with
// SUCCESS. Clients subscribe again automatically. Errors: MetadataError if the consumer does not exist, and
// UnknownError if the time lies within an archived ledger.
import { type CommandSeek, ServerError } from "@pulsewire/protocol";
import { BrokerError } from "../../broker-error.ts";
import { LATEST_FROM } from "../../topic/subscribing/topic-positions.ts";
import { rejectSearch } from "../../topic/to-broker-error.ts";
import type { SeekTarget } from "../../topic/topic.ts";
import type { BrokerConnection } from "../broker-connection.ts";
import { openConsumer } from "./open-consumer.ts";

/**
 * Time between CLOSE_CONSUMER and the answer for Java clients, in ms. A Java consumer of several topics discards old
 * messages only until the answer arrives, but handles them in other threads: MESSAGE -> SUCCESS -> the application's
 * queue is cleared -> the message is added to it. Pulsar's slower seek usually hides this. The client waits 100 ms before
 * it subscribes again, so the pause delays no message.
 */
const JAVA_PAUSE_MS = 50;

/**
 * The pause in a seek to a message. Such a consumer seeks one partition after another, and each seek discards the messages
 * of all partitions. The last seek must therefore end before the first partition subscribes again.
 */
const JAVA_MESSAGE_PAUSE_MS = 10;

export async function handleSeek(connection: BrokerConnection, body: CommandSeek): Promise<void> {
  const { topic, subscription } = openConsumer(connection, body.consumerId);
  const isJava = connection.session.clientVersion.startsWith("Pulsar-Java");
  await topic.seek(subscription, targetOf(body), isJava ? javaPauseMsOf(body) : 0).catch(rejectSearch);
  connection.answerSuccess(body.requestId);
}

function javaPauseMsOf({ messageId }: CommandSeek): number {
  const isMessage = messageId !== undefined && messageId.ledgerId >= 0 && messageId.ledgerId < LATEST_FROM;
  return isMessage ? JAVA_MESSAGE_PAUSE_MS : JAVA_PAUSE_MS;
}

function targetOf({ messageId, messagePublishTime }: CommandSeek): SeekTarget {
  if (messageId !== undefined) return { kind: "id", messageId };
  if (messagePublishTime !== undefined) return { kind: "time", publishTimeMs: messagePublishTime };
  throw new BrokerError(ServerError.MetadataError, "SEEK must contain a message id or a publish time");
}
