import type { PulsarErrorCode } from "@pulsewire/client";
import { toPulsarError } from "@pulsewire/client/embedded";
import type { WebSocketAnswer } from "@pulsewire/runtime";
import { profileOf } from "../../broker/settings/profiles.ts";
import { credentialsOf } from "../http-authentication.ts";
import { JsonConsumer } from "./json-consumer.ts";
import { JsonProducer } from "./json-producer.ts";
import { checkAsPulsar, parseJsonRequest, UpgradeError } from "./json-request.ts";
import { type JsonSessionOptions, reasonOf } from "./json-session.ts";

/** The HTTP status for an error of the broker, as in Pulsar. */
const STATUS: Readonly<Partial<Record<PulsarErrorCode, number>>> = {
  AuthenticationError: 401,
  AuthorizationError: 403,
  TopicNotFound: 404,
  SubscriptionNotFound: 404,
  ProducerBusy: 409,
  ProducerFenced: 409,
  ConsumerBusy: 409,
  IncompatibleSchema: 409,
  TooManyRequests: 429,
  TopicTerminatedError: 503,
  ProducerBlockedQuotaExceededError: 503,
  ProducerBlockedQuotaExceededException: 503,
};

/**
 * Opens a producer, a consumer or a reader of Pulsar's JSON WebSocket API. Errors reject the upgrade with an HTTP status.
 */
export async function openJsonWebSocket(
  url: URL,
  headers: Headers,
  context: Omit<JsonSessionOptions, "credentials" | "originalPrincipal">,
): Promise<WebSocketAnswer> {
  const { settings } = context.broker;
  if (!settings.webSocketServiceEnabled) return undefined;
  // Browsers cannot send headers with a WebSocket, so the token can be in the URL.
  const token = url.searchParams.get("token");
  if (token !== null && !headers.has("authorization")) headers.set("authorization", `Bearer ${token}`);
  try {
    const request = parseJsonRequest(url);
    if (request === undefined) return undefined;
    if (profileOf(settings).checksWebSocketQuery) checkAsPulsar(request);
    const options = {
      ...context,
      credentials: credentialsOf(headers, context.peerCertificate !== undefined),
      originalPrincipal: headers.get("x-original-principal") ?? undefined,
    };
    const session =
      request.kind === "producer" ? new JsonProducer(request, options) : new JsonConsumer(request, options);
    await session.open();
    return {
      messageBytesMax: settings.webSocketMaxTextFrameSize,
      accept: (channel) => session.start(channel),
      abandon: () => session.abandon(),
    };
  } catch (error) {
    return refusalOf(error);
  }
}

function refusalOf(error: unknown): WebSocketAnswer {
  if (error instanceof UpgradeError) return { status: error.status, refusal: error.message };
  if (error instanceof URIError) return { status: 400, refusal: "Invalid query params: the path is not valid" };
  const { code } = toPulsarError(error);
  const message = reasonOf(error);
  if (code === "InvalidConfiguration") return { status: 400, refusal: `Invalid query params: ${message}` };
  return { status: STATUS[code] ?? 500, refusal: `Failed to create producer/consumer: ${message}` };
}
