import {
  type Command,
  type CommandSend,
  CommandType,
  encodeFrame,
  type Int64,
  ProtocolError,
  parseEntry,
  ServerError,
} from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import { TokenBucket } from "../broker/limits/token-bucket.ts";
import { againstPolicy } from "../broker/violations.ts";
import { commandOf, DELIVERY_BYTES_MAX, FrameSplitter, typeOf } from "./frame-splitter.ts";
import { confined, forbiddenIn, type PageRules } from "./page-rules.ts";

/** A page can use the rate of this time at once. */
const BURST_S = 5;
/** Requests a second that make a broker look up or open something. */
const REQUESTS = 200;
/** The gateway stops reading from a page whose frames or bytes, refused ones too, exceed its rates by this factor. */
const FLOOD_FACTOR = 2;
/** Maximum size of a command, and of a WebSocket message with several frames. */
const COMMAND_BYTES_MAX = 256 * 1024;
/** The request id of the gateway's own commands. */
const OWN_REQUEST = Number.MAX_SAFE_INTEGER;

/** The commands of a broker that the guard reads. */
const ANSWERS: ReadonlySet<number | undefined> = new Set([
  CommandType.CONNECTED,
  CommandType.SUCCESS,
  CommandType.PRODUCER_SUCCESS,
  CommandType.ERROR,
  CommandType.CLOSE_PRODUCER,
  CommandType.CLOSE_CONSUMER,
  CommandType.PARTITIONED_METADATA_RESPONSE,
]);
/** Requests that release something, which a page may always make. */
const RELEASES: ReadonlySet<number> = new Set([
  CommandType.ACK,
  CommandType.CLOSE_PRODUCER,
  CommandType.CLOSE_CONSUMER,
]);

export interface PageGuardOptions {
  readonly clock: Clock;
  readonly rules: PageRules;
  readonly frameBytesMax: number;
  /** Pass on an allowed frame of the page, and a frame of the broker. */
  fromClient(frame: Uint8Array): void;
  fromBroker(frame: Uint8Array): void;
  answer(frame: Uint8Array): void;
  onAuthenticated(): void;
  onRejected(reason: string): void;
  /** Asks to read nothing from the page for some ms. */
  onFlood(waitMs: number): void;
}

/** A producer, a consumer, or the watch of a scalable topic. */
interface Held {
  /** The request that opens or deletes it, until its answer. */
  pending?: { readonly requestId: string; readonly deletes: boolean; readonly close: Command } | undefined;
  /** Why the gateway has refused the first chunk of the current message. */
  refusal?: string | undefined;
}

/** Applies the rules and limits of a public gateway to one connection. */
export class PageGuard {
  readonly #options: PageGuardOptions;
  readonly #client: FrameSplitter;
  readonly #broker = new FrameSplitter(DELIVERY_BYTES_MAX);
  readonly #producers = new Map<string, Held>();
  readonly #consumers = new Map<string, Held>();
  readonly #rates: Readonly<Record<"messages" | "bytes" | "requests" | "allFrames" | "allBytes", TokenBucket>>;
  /** The latest reason in the log. A page that repeats a mistake would hide those of other pages. */
  #logged: string | undefined;

  constructor(options: PageGuardOptions) {
    const { messagesPerSecond: messages, bytesPerSecond: bytes } = options.rules;
    const bucket = (perSecond: number): TokenBucket =>
      new TokenBucket({ tokens: perSecond * BURST_S, periodMs: BURST_S * 1000 }, options.clock.monotonicMs());
    this.#options = options;
    this.#client = new FrameSplitter(options.frameBytesMax);
    this.#rates = {
      messages: bucket(messages),
      bytes: bucket(bytes),
      requests: bucket(REQUESTS),
      allFrames: bucket(FLOOD_FACTOR * (messages + REQUESTS)),
      allBytes: bucket(FLOOD_FACTOR * (bytes + COMMAND_BYTES_MAX)),
    };
  }

  /** Throws a `ProtocolError` or a `ViolationError` for what has no answer with an error. */
  readonly fromClient = (message: Uint8Array): void => {
    const isLarge = message.length > COMMAND_BYTES_MAX;
    if (isLarge && (!this.#client.isEmpty || sizeAt(message, 0) + 4 !== message.length)) {
      throw new ProtocolError("FrameTooLarge", `a WebSocket message of ${message.length} bytes must be one frame`);
    }
    const frames = this.#client.push(message);
    for (const frame of frames) this.#check(frame);
    const { allFrames, allBytes } = this.#rates;
    const nowMs = this.#options.clock.monotonicMs();
    for (const bucket of [allFrames, allBytes]) bucket.available(nowMs);
    allFrames.take(Math.max(1, frames.length));
    allBytes.take(message.length);
    const waitMs = Math.max(allFrames.waitMs(nowMs), allBytes.waitMs(nowMs));
    if (waitMs === 0) return;
    if (this.#logged === undefined) this.#log("the page sends too many frames, so the gateway reads them slowly");
    this.#options.onFlood(waitMs);
  };

  readonly fromBroker = (chunk: Uint8Array): void => {
    for (const frame of this.#broker.push(chunk)) {
      if (!ANSWERS.has(typeOf(frame)) || this.#onAnswer(commandOf(frame))) this.#options.fromBroker(frame);
    }
  };

  #check(frame: Uint8Array): void {
    const { rules, fromClient } = this.#options;
    const size = frame.length < 8 ? 0 : sizeAt(frame, 4);
    if (size > COMMAND_BYTES_MAX) throw new ProtocolError("FrameTooLarge", `a command has ${size} bytes`);
    const command = commandOf(frame);
    const entry = frame.subarray(command.type === CommandType.SEND ? 8 + size : frame.length);
    const forbidden = forbiddenIn(command, rules);
    if (forbidden !== undefined) return void this.#refuse(command, `the public gateway does not allow ${forbidden}`);
    if (!RELEASES.has(command.type) && ("requestId" in command.body || "topic" in command.body)) {
      const reason = `the public gateway allows ${REQUESTS} requests a second for each connection`;
      if (!this.#has("requests")) return void this.#refuse(command, reason, ServerError.TooManyRequests);
      this.#rates.requests.take(1);
    }
    const exceeded = command.type === CommandType.SEND ? this.#countSend(command.body, entry) : this.#count(command);
    if (exceeded !== undefined) return void this.#refuse(command, `the public gateway allows ${exceeded}`);
    // Encode the command again, so that the broker cannot read its bytes in another way than the gateway.
    const head = encodeFrame(confined(command, rules), entry.length);
    const checked = new Uint8Array(head.length + entry.length);
    checked.set(head);
    checked.set(entry, head.length);
    fromClient(checked);
  }

  /** Returns the limit that a message exceeds, if any. */
  #countSend({ producerId, numMessages = 1 }: CommandSend, entry: Uint8Array): string | undefined {
    const { messagesPerSecond, bytesPerSecond } = this.#options.rules;
    const { markerType, numMessagesInBatch = 1, chunkId = 0 } = parseEntry(entry).metadata;
    // A marker can move a replicated subscription.
    if (markerType !== undefined) return "no markers";
    const producer = this.#producers.get(String(producerId)) ?? {};
    const count = Math.max(1, numMessages, numMessagesInBatch);
    if (chunkId === 0) {
      const bytes = this.#has("bytes")
        ? undefined
        : `${bytesPerSecond} bytes a second for each connection (--max-byte-rate)`;
      producer.refusal = this.#has("messages", Math.min(count, messagesPerSecond * BURST_S))
        ? bytes
        : `${messagesPerSecond} messages a second for each connection (--max-message-rate)`;
    }
    if (producer.refusal !== undefined) return producer.refusal;
    this.#rates.messages.take(count);
    this.#rates.bytes.take(entry.length);
    return undefined;
  }

  /** Counts what a command opens or closes. Returns the limit that it exceeds, if any. */
  #count({ type, body }: Command): string | undefined {
    const requestId = OWN_REQUEST;
    switch (type) {
      case CommandType.PRODUCER: {
        const close: Command = { type: CommandType.CLOSE_PRODUCER, body: { producerId: body.producerId, requestId } };
        return this.#hold("producers", body.producerId, { requestId: String(body.requestId), deletes: false, close });
      }
      case CommandType.SUBSCRIBE:
      case CommandType.UNSUBSCRIBE: {
        const close: Command = { type: CommandType.CLOSE_CONSUMER, body: { consumerId: body.consumerId, requestId } };
        const deletes = type === CommandType.UNSUBSCRIBE;
        return this.#hold("consumers", body.consumerId, { requestId: String(body.requestId), deletes, close });
      }
      case CommandType.SCALABLE_TOPIC_LOOKUP:
        return this.#hold("consumers", `watch ${body.sessionId}`, undefined);
      case CommandType.SCALABLE_TOPIC_CLOSE:
        return void this.#consumers.delete(`watch ${body.sessionId}`);
      case CommandType.CLOSE_PRODUCER:
        return void this.#producers.delete(String(body.producerId));
      case CommandType.CLOSE_CONSUMER:
        return void this.#consumers.delete(String(body.consumerId));
      default:
        return undefined;
    }
  }

  #hold(kind: "producers" | "consumers", id: Int64 | string, pending: Held["pending"]): string | undefined {
    const all = kind === "producers" ? this.#producers : this.#consumers;
    const max = this.#options.rules[`${kind}Max`];
    if (!all.has(String(id)) && all.size >= max)
      return `${max} ${kind} for each connection, one for each partition (--max-${kind})`;
    return void all.set(String(id), { pending });
  }

  /** Returns whether the page gets the answer. */
  #onAnswer({ type, body }: Command): boolean {
    const onClosed = (all: Map<string, Held>, id: Int64): true => {
      if (all.get(String(id))?.pending?.deletes !== false) all.delete(String(id));
      return true;
    };
    if (type === CommandType.CLOSE_PRODUCER) return onClosed(this.#producers, body.producerId);
    if (type === CommandType.CLOSE_CONSUMER) return onClosed(this.#consumers, body.consumerId);
    if (type === CommandType.CONNECTED) this.#options.onAuthenticated();
    const { requestId, error, message } = body as { requestId?: Int64; error?: ServerError; message?: string };
    if (error === ServerError.AuthenticationError || error === ServerError.AuthorizationError)
      this.#log(`the cluster refuses the page: ${message}`);
    for (const all of [this.#producers, this.#consumers]) {
      for (const [id, held] of all) {
        const { pending } = held;
        if (pending?.requestId !== String(requestId)) continue;
        held.pending = undefined;
        if (pending.deletes === (type === CommandType.ERROR)) continue;
        // The page chooses its request ids, so the answer can belong to another request. Make sure that the place is free.
        all.delete(id);
        this.#options.fromClient(encodeFrame(pending.close));
      }
    }
    return String(requestId) !== String(OWN_REQUEST);
  }

  #has(rate: "messages" | "bytes" | "requests", count = 1): boolean {
    return this.#rates[rate].available(this.#options.clock.monotonicMs()) >= count;
  }

  #refuse({ type, body }: Command, message: string, error: ServerError = ServerError.NotAllowedError): void {
    const { answer } = this.#options;
    const { requestId } = body as { requestId?: Int64 };
    if (type === CommandType.SEND) {
      answer(
        encodeFrame({
          type: CommandType.SEND_ERROR,
          body: { producerId: body.producerId, sequenceId: body.sequenceId, error, message },
        }),
      );
    } else if (type === CommandType.SCALABLE_TOPIC_LOOKUP) {
      answer(
        encodeFrame({ type: CommandType.SCALABLE_TOPIC_UPDATE, body: { sessionId: body.sessionId, error, message } }),
      );
    } else if (requestId !== undefined)
      answer(encodeFrame({ type: CommandType.ERROR, body: { requestId, error, message } }));
    else throw againstPolicy(message);
    this.#log(message);
  }

  #log(reason: string): void {
    if (reason !== this.#logged) this.#options.onRejected(reason);
    this.#logged = reason;
  }
}

function sizeAt(bytes: Uint8Array, offset: number): number {
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(offset);
}
