// LOOKUP, all versions. Answered by LOOKUP_RESPONSE: Connect if this broker owns the topic, Redirect if another broker
// owns it, or Failed.
// Errors: TopicNotFound for a missing namespace, InvalidTopicName, ServiceNotReady while the topic's bundle is being
// unloaded, TooManyRequests.
// For a client that cannot connect to other brokers (WebSocket), the broker follows redirects and answers with
// `proxy_through_service_url`. With Pulsewire's extension, that field is false if the connection leads to the owner.
// `advertised_listener_name` selects the URL of the broker. Without it, the port that the client connected to decides.
// Scalable topics (`topic://…`) belong to the broker that owns the regular topic of the same name.
// Gaps: ignores `properties`.
import {
  type CommandLookupTopic,
  type CommandLookupTopicResponse,
  CommandLookupTopicResponseLookupType,
  CommandType,
} from "@pulsewire/protocol";
import type { BrokerUrls } from "../../addresses/broker-urls.ts";
import { urlsFor } from "../../addresses/listener-urls.ts";
import { topicResource } from "../../auth/authorizer.ts";
import { ownerOf } from "../../ownership/owner-of.ts";
import { toBrokerError } from "../../topic/to-broker-error.ts";
import type { BrokerConnection } from "../broker-connection.ts";
import { scalableTopicArgument } from "../topic-argument.ts";

const { Connect, Failed, Redirect } = CommandLookupTopicResponseLookupType;

export async function handleLookup(connection: BrokerConnection, body: CommandLookupTopic): Promise<void> {
  const { broker } = connection;
  const { requestId } = body;
  try {
    const topic = scalableTopicArgument(body.topic, broker.settings);
    const pending = connection.authorized("LOOKUP", topicResource(topic));
    if (pending !== undefined) await pending;
    const authoritative = body.authoritative ?? false;
    const listener = body.advertisedListenerName ?? connection.listener;
    await broker.lookupLimit.run(async () => {
      if (connection.proxy) {
        const owner = await ownerOf(broker, topic, authoritative);
        broker.counters.lookupAnswers++;
        const isHere = owner === broker && connection.channel.isExtended === true;
        respond(connection, {
          ...connectTo(urlsFor(owner.urls, listener)),
          requestId,
          proxyThroughServiceUrl: !isHere,
        });
        return;
      }
      const answer = await broker.lookup.lookup(topic, authoritative);
      if (answer.kind === "connect") {
        broker.counters.lookupAnswers++;
        respond(connection, {
          ...connectTo(urlsFor(answer.broker, listener)),
          requestId,
          proxyThroughServiceUrl: broker.throughServiceUrl,
        });
      } else {
        broker.counters.lookupRedirects++;
        const { serviceUrl, serviceUrlTls } = urlsFor(answer.broker, listener);
        respond(connection, {
          brokerServiceUrl: serviceUrl,
          brokerServiceUrlTls: serviceUrlTls,
          response: Redirect,
          requestId,
          authoritative: answer.authoritative,
        });
      }
    });
  } catch (error) {
    broker.counters.lookupFailures++;
    const { code, message } = toBrokerError(error);
    respond(connection, { response: Failed, requestId, error: code, message });
  }
}

function connectTo(broker: BrokerUrls): Omit<CommandLookupTopicResponse, "requestId"> {
  return {
    brokerServiceUrl: broker.serviceUrl,
    brokerServiceUrlTls: broker.serviceUrlTls,
    response: Connect,
    authoritative: true,
  };
}

function respond(connection: BrokerConnection, body: CommandLookupTopicResponse): void {
  connection.send({ type: CommandType.LOOKUP_RESPONSE, body });
}
