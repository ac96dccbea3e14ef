// Finds out whether a client can store letters in a topic, without creating the topic, a schema or a durable subscription.

import * as CommandType from "@pulsewire/protocol/command-types";
import type { Connection } from "../../../connection/connection.ts";
import type { ClientContext } from "../../../context/client-context.ts";
import { isMissingTopic, type PulsarError, type PulsarErrorCode, toPulsarError } from "../../../errors/errors.ts";
import { parseTopic } from "../../../messages/parse-topic.ts";
import { RawSubscription, temporaryName } from "../../partition/wire/raw-subscription.ts";
import { existingPartition, keeperAdvice } from "./letter-topic.ts";

/** The refusals of a producer that a letter would also get. Others can be about the lack of a schema or of encryption. */
const REFUSALS: Partial<Record<PulsarErrorCode, string>> = {
  AuthorizationError: "the role needs the permission to produce there",
  InvalidTopicName: "its name is invalid",
  TopicTerminatedError: "the topic is terminated",
  ProducerBlockedQuotaExceededError: "its backlog quota is exceeded",
  ProducerBlockedQuotaExceededException: "its backlog quota is exceeded",
};

/** Why a topic takes no letters. */
export interface Obstacle {
  readonly reason: string;
  readonly error: PulsarError;
}

/**
 * Checks a topic, on which `subscription` is to keep the letters. Brokers do not tell whether they would create a missing
 * topic or subscription. Rejects if the cluster gives no answer.
 */
export async function checkLetterTopic(
  context: ClientContext,
  given: string,
  subscription: string | undefined,
): Promise<Obstacle | "missing" | "usable"> {
  const { lookup, pool } = context;
  const connect = async (name: string): Promise<Connection> =>
    pool.get(await lookup.findBroker(name, await lookup.successorOf(name)), pool.newSlot());
  try {
    const name = parseTopic(given);
    const topic = name.toString();
    // Other kinds of topics keep nothing, or need other commands.
    if (name.domain !== "persistent") return "usable";
    const any = await connect(topic);
    const existing = await existingPartition(context, any, name);
    const connection = existing === undefined || existing === topic ? any : await connect(existing);
    if (existing !== undefined) await tryProducer(context, connection, existing);
    const error = subscription && (await consumerRefusal(context, connection, existing ?? topic, subscription));
    if (!error) return existing === undefined ? "missing" : "usable";
    return {
      reason: `the role needs the permission to consume there, for ${keeperAdvice(subscription, error)}`,
      error,
    };
  } catch (thrown) {
    const error = toPulsarError(thrown);
    const reason = isMissingTopic(error) ? "the topic or its namespace does not exist" : REFUSALS[error.code];
    if (reason === undefined) throw error;
    return { reason, error };
  }
}

/** Opens and closes a producer. Rejects with a refusal that also applies to letters. */
async function tryProducer(context: ClientContext, connection: Connection, topic: string): Promise<void> {
  const producerId = context.nextId();
  const what = `a producer of ${topic}`;
  try {
    await connection.request(what, (requestId) => ({
      type: CommandType.PRODUCER,
      body: { topic, producerId, requestId },
    }));
  } catch (error) {
    if (toPulsarError(error).code in REFUSALS) throw error;
  }
  await connection.request(what, (requestId) => ({
    type: CommandType.CLOSE_PRODUCER,
    body: { producerId, requestId },
  }));
}

/** Opens and closes a reader. Resolves with the error if the role may not do that, which brokers check first. */
async function consumerRefusal(
  context: ClientContext,
  connection: Connection,
  topic: string,
  name: string,
): Promise<PulsarError | undefined> {
  // Under its own name, this subscription would stand in for the durable one, and keep no letter.
  const subscription = temporaryName(context, name, "check");
  try {
    const raw = await RawSubscription.open(connection, context.nextId(), { topic, subscription, types: ["Exclusive"] });
    await raw.close();
    return undefined;
  } catch (thrown) {
    const error = toPulsarError(thrown);
    return error.code === "AuthorizationError" ? error : undefined;
  }
}
