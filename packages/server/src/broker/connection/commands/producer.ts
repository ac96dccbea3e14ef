// PRODUCER, all versions. Answered by PRODUCER_SUCCESS with name, last sequence id, schema version and topic epoch.
// A producer with WaitForExclusive gets two answers: `producer_ready` is false at first, and true once the producer has
// access. If the topic was migrated to another cluster, the answer is TOPIC_MIGRATED. A repeated PRODUCER for an open
// producer gets the same answer again, or ServiceNotReady while the producer waits.
// Errors: ProducerBusy, ProducerFenced, TopicTerminatedError, IncompatibleSchema, TopicNotFound, ServiceNotReady if
// another broker owns the topic, and others.
// Gaps: ignores `txn_enabled`.
import {
  type CommandProducer,
  CommandTopicMigratedResourceType,
  CommandType,
  type Int64,
  ProducerAccessMode,
  ServerError,
} from "@pulsewire/protocol";
import { topicResource } from "../../auth/authorizer.ts";
import { BrokerError } from "../../broker-error.ts";
import { profileOf } from "../../settings/profiles.ts";
import { observedOffer } from "../../topic/client-observer.ts";
import type { AttachedProducer } from "../../topic/publishing/producer.ts";
import { sourceClusterOf } from "../../topic/publishing/remote-producer.ts";
import type { ProducerGrant } from "../../topic/topic.ts";
import type { BrokerConnection } from "../broker-connection.ts";
import { topicArgument } from "../topic-argument.ts";

export async function handleProducer(connection: BrokerConnection, body: CommandProducer): Promise<void> {
  const { producerId, requestId } = body;
  const existing = connection.producers.get(producerId);
  if (existing !== undefined && existing.state !== "waiting") {
    respond(connection, requestId, existing, true);
    return;
  }
  const slot = connection.producers.reserve(producerId);
  let grant: ProducerGrant;
  try {
    grant = await attach(connection, body);
  } catch (error) {
    connection.producers.release(slot);
    if (connection.session.redirect(CommandTopicMigratedResourceType.Producer, producerId, error)) return;
    throw error;
  }
  const { producer, ready } = grant;
  // Remove the producer if the client closed it while the topic was loading: PRODUCER -> loading -> CLOSE_PRODUCER,
  // answered at once -> loaded.
  if (!connection.producers.complete(slot, producer)) {
    producer.topic.removeProducer(producer);
    ready?.catch(() => undefined); // The rejection is expected.
    if (slot.closedBy === "broker")
      throw new BrokerError(ServerError.ServiceNotReady, "The topic is moving to another broker");
    return;
  }
  // Reject the producer if its topic closed before the producer was open on the connection: PRODUCER -> attached -> the
  // topic closes and detaches the producer.
  if (producer.state === "removed") {
    connection.producers.removeByBroker(producerId, connection.broker.clock.now());
    ready?.catch(() => undefined); // The rejection is expected.
    throw new BrokerError(ServerError.ServiceNotReady, "The topic is moving to another broker");
  }
  connection.broker.observer?.producerOpened(producer);
  respond(connection, requestId, producer, ready === undefined, grant);
  if (ready !== undefined) await awaitTurn(connection, requestId, grant, ready);
}

async function attach(connection: BrokerConnection, body: CommandProducer): Promise<ProducerGrant> {
  const name = topicArgument(body.topic);
  const { initialSubscriptionName: subscription } = body;
  const producing = connection.authorized("PRODUCE", topicResource(name));
  if (producing !== undefined) await producing;
  // Such a producer can write markers, which end transactions and move subscriptions.
  if (sourceClusterOf(body.producerName ?? "") !== undefined) {
    await connection.authorized("SUPER_USER", { type: "cluster", name: "the name of a replicator" });
  }
  if (subscription) await connection.authorized("SUBSCRIBE", { ...topicResource(name), subscription });
  const topic = await connection.broker.topics.load(name, "by-policy");
  const granting = topic.addProducer({
    producerId: body.producerId,
    producerName: body.producerName ?? "",
    userProvidedName: (body.userProvidedProducerName ?? true) && (body.producerName ?? "") !== "",
    epoch: body.epoch ?? 0,
    accessMode: accessModeOf(connection, body),
    topicEpoch: body.topicEpoch,
    metadata: Object.fromEntries((body.metadata ?? []).map((p) => [p.key, p.value])),
    schema: body.schema,
    encrypted: body.encrypted ?? false,
    initialSubscriptionName: body.initialSubscriptionName,
    session: connection.session,
  });
  const offer = { topic, role: "producer", schema: body.schema, session: connection.session } as const;
  return observedOffer(connection.broker.observer, offer, granting);
}

function accessModeOf({ broker }: BrokerConnection, { producerAccessMode: mode }: CommandProducer): ProducerAccessMode {
  const isUnknown = mode === ProducerAccessMode.ExclusiveWithFencing && !profileOf(broker.settings).fencesProducers;
  return mode === undefined || isUnknown ? ProducerAccessMode.Shared : mode;
}

async function awaitTurn(
  connection: BrokerConnection,
  requestId: Int64,
  grant: ProducerGrant,
  ready: Promise<Int64>,
): Promise<void> {
  const { producer } = grant;
  let lastSequenceId: Int64;
  try {
    lastSequenceId = await ready;
  } catch (error) {
    if (connection.producers.get(producer.producerId) !== producer) return;
    connection.producers.removeByBroker(producer.producerId, connection.broker.clock.now());
    throw error;
  }
  if (connection.producers.get(producer.producerId) !== producer) return;
  respond(connection, requestId, producer, true, { ...grant, lastSequenceId });
}

function respond(
  connection: BrokerConnection,
  requestId: Int64,
  producer: AttachedProducer,
  producerReady: boolean,
  grant?: ProducerGrant,
): void {
  connection.send({
    type: CommandType.PRODUCER_SUCCESS,
    body: {
      requestId,
      producerName: producer.name,
      lastSequenceId: grant?.lastSequenceId ?? -1,
      schemaVersion: grant?.schemaVersion ?? new Uint8Array(0),
      topicEpoch: producer.topicEpoch,
      producerReady,
    },
  });
}
