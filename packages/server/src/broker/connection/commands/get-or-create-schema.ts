// GET_OR_CREATE_SCHEMA, from version 15. Adds the schema to the topic if it is new. Answered by
// GET_OR_CREATE_SCHEMA_RESPONSE with the schema's version, which is empty for the type `None`.
// Errors: TopicNotFound, IncompatibleSchema.
import {
  type CommandGetOrCreateSchema,
  type CommandGetOrCreateSchemaResponse,
  CommandType,
  SchemaType,
} from "@pulsewire/protocol";
import { topicResource } from "../../auth/authorizer.ts";
import { observedOffer } from "../../topic/client-observer.ts";
import { toBrokerError } from "../../topic/to-broker-error.ts";
import { admitProducerSchema } from "../../topic/topic-schemas.ts";
import type { BrokerConnection } from "../broker-connection.ts";
import { scalableTopicArgument } from "../topic-argument.ts";

export async function handleGetOrCreateSchema(
  connection: BrokerConnection,
  body: CommandGetOrCreateSchema,
): Promise<void> {
  const { requestId } = body;
  const { broker } = connection;
  try {
    const topic = scalableTopicArgument(body.topic, connection.broker.settings);
    const pending = connection.authorized("PRODUCE", topicResource(topic));
    if (pending !== undefined) await pending;
    const loaded = await broker.topics.load(topic, "never");
    const policies = await broker.policiesOf(topic);
    const schema = body.schema.type === SchemaType.None ? undefined : body.schema;
    const offer = { topic: loaded, role: "producer", schema, session: connection.session } as const;
    const admission = admitProducerSchema(broker.resources.schemas, topic, schema, policies);
    const schemaVersion = await observedOffer(broker.observer, offer, admission);
    respond(connection, { requestId, schemaVersion });
  } catch (error) {
    const { code, message } = toBrokerError(error);
    respond(connection, { requestId, errorCode: code, errorMessage: message });
  }
}

function respond(connection: BrokerConnection, body: CommandGetOrCreateSchemaResponse): void {
  connection.send({ type: CommandType.GET_OR_CREATE_SCHEMA_RESPONSE, body });
}
