import type { Producer } from "@pulsewire/client";
import type { FullClient } from "@pulsewire/client/embedded";
import { fromAnyBase64 } from "@pulsewire/runtime";
import { type DataKeys, dataKeysOf, encryptionOf } from "./json-encryption.ts";
import { idText, messageOf, objectOf } from "./json-message.ts";
import type { JsonRequest } from "./json-request.ts";
import { JsonError, JsonSession, type JsonSessionOptions, reasonOf } from "./json-session.ts";

const PENDING_MAX = 1000;
/** Without a chosen limit, a burst waits for room unless the broker stores nothing for this long, in ms. */
const QUEUE_FULL_GRACE_MS = 1000;

/** Publishes the messages that the peer sends as JSON, and answers each with its id or an error. */
export class JsonProducer extends JsonSession {
  readonly #request: JsonRequest;
  readonly #dataKeys: DataKeys | undefined;
  #producer!: Producer;
  #pendingMax = PENDING_MAX;
  #pending = 0;

  constructor(request: JsonRequest, options: JsonSessionOptions) {
    // Only `maxPendingMessages` limits the messages without an answer.
    super(options, { memoryLimitBytes: 0 });
    this.#request = request;
    this.#dataKeys = dataKeysOf(request.query);
  }

  protected async attach(client: FullClient): Promise<void> {
    const { query, topic } = this.#request;
    const producerName = query.text("producerName");
    const initialSequenceId = query.integer("initialSequenceId", -1, Number.MIN_SAFE_INTEGER);
    const chosenMax = query.positive("maxPendingMessages");
    const routing = query.choice("messageRoutingMode", ["RoundRobinPartition", "SinglePartition", "CustomPartition"]);
    this.#pendingMax = chosenMax || PENDING_MAX;
    this.#producer = await client.createProducer({
      topic: topic.toString(),
      batchingEnabled: false,
      sendTimeoutMs: query.integer("sendTimeoutMillis", 30_000),
      maxPendingMessages: this.#pendingMax,
      queueFullGraceMs: chosenMax === 0 ? QUEUE_FULL_GRACE_MS : 0,
      maxPendingMessagesAcrossPartitions: 2 ** 31 - 1,
      compressionType: query.choice("compressionType", ["NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"]),
      hashingScheme: query.choice("hashingScheme", ["JavaStringHash", "Murmur3_32Hash"]),
      // A peer cannot pass a router, so `CustomPartition` leaves the default in place.
      messageRoutingMode: routing === "CustomPartition" ? "RoundRobinPartition" : routing,
      ...(producerName && { producerName }),
      ...(initialSequenceId >= 0 && { initialSequenceId }),
    });
  }

  protected receive(text: string): void {
    let message: Record<string, unknown>;
    try {
      message = objectOf(text);
    } catch (error) {
      this.#reject(JsonError.InvalidJson, (error as Error).message, undefined);
      return;
    }
    const { context } = message;
    let payload: Uint8Array;
    try {
      payload = payloadOf(message.payload);
    } catch (error) {
      this.#reject(JsonError.InvalidPayload, (error as Error).message, context);
      return;
    }
    this.#count(1);
    void this.#publish(message, payload)
      .catch((error) => this.#reject(JsonError.Unknown, reasonOf(error), context))
      .finally(() => this.#count(-1));
  }

  /** Slows the peer down while messages wait for room. */
  #count(change: 1 | -1): void {
    this.#pending += change;
    this.setBusy(this.#pending > this.#pendingMax * Math.max(1, this.#producer.numberOfPartitions));
  }

  async #publish(message: Record<string, unknown>, payload: Uint8Array): Promise<void> {
    const id = await this.#producer.send(messageOf(message, payload, encryptionOf(message, this.#dataKeys)));
    const { context } = message;
    this.send(JSON.stringify({ result: "ok", messageId: idText(id), context, errorCode: 0, schemaVersion: 0 }));
  }

  #reject(code: number, errorMsg: string, context: unknown): void {
    this.send(JSON.stringify({ result: `send-error:${code}`, errorMsg, context, errorCode: 0, schemaVersion: 0 }));
  }
}

/** Returns the bytes of a payload. Throws an error unless it is valid base64. */
function payloadOf(value: unknown): Uint8Array {
  if (value === undefined || typeof value === "object") throw new TypeError("payload is missing");
  const text = String(value);
  const illegal = /[^A-Za-z0-9+/=]/.exec(text)?.[0];
  if (illegal !== undefined) {
    const code = illegal.charCodeAt(0).toString(16);
    throw new TypeError(`Invalid Base64 message-payload error=Illegal base64 character ${code}`);
  }
  try {
    return fromAnyBase64(text);
  } catch (cause) {
    throw new TypeError("Invalid Base64 message-payload error=Input byte array has wrong ending", { cause });
  }
}
