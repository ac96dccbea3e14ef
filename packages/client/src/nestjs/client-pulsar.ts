import { Logger } from "@nestjs/common";
import {
  ClientProxy,
  type IncomingResponse,
  type ProducerDeserializer,
  type ProducerSerializer,
  type ReadPacket,
  type WritePacket,
} from "@nestjs/microservices";
import { isBytes, randomUuids, TimeLimit, Timeout } from "@pulsewire/runtime";
import { lastValueFrom, type Observable } from "rxjs";
import { AlreadyClosedError, ConnectionError, InvalidConfigurationError, TimeoutError } from "../errors/errors.ts";
import type { PulsarClient, PulsarError } from "../index.ts";
import { JSON_DATA, type Snapshot, snapshotOf } from "../kit/snapshot.ts";
import type { Message } from "../messages/message.ts";
import type { MessageId } from "../messages/message-id.ts";
import { parseTopic } from "../messages/parse-topic.ts";
import { copyOfMessage } from "../messages/producer-message.ts";
import { checkOptions, describe, duration, optionalText } from "../options/check-options.ts";
import { isQueue } from "../producing/options/queue-key.ts";
import { isDefinition } from "../producing/options/topic-definition.ts";
import type { Reader } from "../reading/reader.ts";
import { inputOf } from "../schema/negotiator.ts";
import { Connection, type PulsarEvents, type PulsarStatus, type PulsarTransportOptions } from "./connection.ts";
import { Topics } from "./patterns.ts";
import { PulsarRecord } from "./pulsar-record.ts";
import { replyPacket } from "./reply-packet.ts";
import { isReplyTopic, type Request, replyPlaceOf, requestProperties } from "./request.ts";
import { checkCoders, receivedValue } from "./serializers.ts";

/** Options of `ClientPulsar`. */
export interface ClientPulsarOptions extends PulsarTransportOptions {
  /**
   * Time limit in ms from `send` to the last reply. Afterwards, the Observable fails with code `Timeout`, and the
   * service drops the request. Default 30,000.
   */
  requestTimeoutMs?: number;
  /**
   * The persistent topic of the replies, which `send` needs. Its name has to end in `replies`. A caller reads all replies
   * in it, so give each calling service its own, such as `checkout-replies`. The replicas of a service can share it.
   */
  replyTopic?: string;
  /** Turns `{ pattern, data }` into the value to send. Bytes are sent as they are. Default: sends `data`. */
  serializer?: ProducerSerializer;
  /** Turns the value of a reply into `{ response, err, isDisposed }`. Its second argument has the `message`. */
  deserializer?: ProducerDeserializer;
}

const OPTIONS: Record<keyof ClientPulsarOptions, true> = {
  client: true,
  namespace: true,
  requestTimeoutMs: true,
  replyTopic: true,
  serializer: true,
  deserializer: true,
};

/**
 * How far in the past the reader of replies starts. A reader that starts at the latest message would do so again after
 * a reconnection, and skip its first replies. The margin allows for different clocks.
 */
const ROLLBACK_MS = 5000;

/** Time in ms for which `close` waits for the next event to be stored. */
const STALLED_MS = 5000;
/** Time in ms for which `close` then waits for the broker to close the reader and the producers. */
const LEAVING_MS = 2000;

/** A request whose caller waits. */
interface Pending {
  readonly callback: (packet: WritePacket) => void;
  /** The number of replies so far, by the subscription that has sent them. */
  readonly replies: Map<string, number>;
}

/** The reader of replies. */
interface Replies {
  readonly opening: Promise<Reader<unknown>>;
  isOpen: boolean;
}

/**
 * Sends events with `emit` and requests with `send`. An event's Observable has the `MessageId` once the broker has
 * stored it.
 *
 * @example
 * ClientsModule.register([{ name: "PULSAR", customClass: ClientPulsar, options: { client: { serviceUrl } } }]);
 */
export class ClientPulsar extends ClientProxy {
  readonly #options: ClientPulsarOptions;
  readonly #connection: Connection;
  readonly #topics: Topics;
  readonly #replyTopic: string | undefined;
  readonly #timeoutMs: number;
  readonly #pending = new Map<string, Pending>();
  /** Events that are not stored yet. These promises never reject. */
  readonly #emitting = new Set<Promise<unknown>>();
  /** The latest call of each topic that has yet to reach the client. These promises never reject. */
  readonly #turns = new Map<string, Promise<unknown>>();
  #connecting: Promise<PulsarClient> | undefined;
  #replies: Replies | undefined;
  #correlationIds: Iterator<string, never> | undefined;
  #closing: Promise<void> | undefined;
  /** The limit of what `close` waits for. Each stored event starts it again. */
  #closeLimit: Timeout<undefined> | undefined;

  /** Creates the proxy, which connects on first use. Throws `InvalidConfigurationError` for an invalid option. */
  constructor(options: ClientPulsarOptions) {
    super();
    checkOptions("ClientPulsar", options ?? null, OPTIONS);
    checkCoders(options);
    this.#options = options;
    this.#connection = new Connection(options, new Logger("ClientPulsar"));
    this.#topics = new Topics(options.namespace, "client");
    this.#timeoutMs = duration("requestTimeoutMs", options.requestTimeoutMs, 30_000, 1);
    const replyTopic = optionalText("replyTopic", options.replyTopic);
    this.#replyTopic = replyTopic === undefined ? undefined : this.#topics.of(replyTopic).name;
    if (this.#replyTopic !== undefined && !isReplyTopic(this.#replyTopic)) {
      throw new InvalidConfigurationError(
        `replyTopic must be a persistent topic whose name ends in "replies", not ${describe(options.replyTopic)}`,
      );
    }
    this.deserializer = options.deserializer ?? {
      deserialize: (value, context) => replyPacket(value, context?.message) as IncomingResponse,
    };
  }

  /** Emits the current status and its changes. */
  override get status(): Observable<PulsarStatus> {
    return this.#connection.status;
  }

  /** Adds a listener for an event of `PulsarEvents`. */
  override on<Event extends keyof PulsarEvents>(event: Event, callback: PulsarEvents[Event]): void;
  override on(event: never, callback: never): void;
  override on(event: keyof PulsarEvents, callback: PulsarEvents["error"]): void {
    this.#connection.on(event, callback);
  }

  /** Returns the `PulsarClient`. Throws `InvalidConfigurationError` before the first use. */
  override unwrap<T = PulsarClient>(): T {
    return this.#connection.unwrap("connect") as T;
  }

  /** Resolves with the `PulsarClient` once the cluster has answered. `emit` and `send` do not need this call. */
  override connect(): Promise<PulsarClient> {
    this.#connecting ??= this.#connect().catch((error: unknown) => {
      this.#connecting = undefined;
      throw error;
    });
    return this.#connecting;
  }

  /** Sends an event or a job, also if nothing subscribes to the result. Logs a failure. The id of a job has its `jobId`. */
  override emit<TResult = MessageId, TInput = unknown>(pattern: unknown, data: TInput): Observable<TResult> {
    const result = super.emit.call(this.#remembering(pattern, data), pattern, data) as Observable<TResult>;
    const ended: Promise<unknown> = lastValueFrom(result)
      .then(() => void this.#closeLimit?.restart())
      .catch((error: unknown) => this.#connection.report("cannot send an event", error))
      .finally(() => this.#emitting.delete(ended));
    this.#emitting.add(ended);
    return result;
  }

  /**
   * Sends a request for each subscriber of the result, and emits its replies. Without the option `replyTopic`, and for a
   * queue, the result fails at once with code `InvalidConfiguration`.
   */
  // biome-ignore lint/suspicious/noExplicitAny: Nest declares these defaults.
  override send<TResult = any, TInput = any>(pattern: unknown, data: TInput): Observable<TResult> {
    return super.send.call(this.#remembering(pattern, data), pattern, data) as Observable<TResult>;
  }

  /**
   * Returns a view of this object for one call of Nest's `emit` or `send`. They pass the packet on only after `connect`,
   * and the view then restores the data of the call.
   */
  #remembering(pattern: unknown, given: unknown): this {
    const data = this.#snapshotOf({ pattern, data: given });
    const restored = (packet: ReadPacket): ReadPacket => Object.assign(packet, { data: data() });
    const get = (_: this, name: string | symbol): unknown => {
      const member: unknown = Reflect.get(this, name);
      if (typeof member !== "function") return member;
      if (member === ClientPulsar.prototype.connect) return () => this.#connectMeanwhile();
      if (name !== "dispatchEvent" && name !== "publish") return member.bind(this);
      return (packet: ReadPacket, ...rest: unknown[]) => member.call(this, restored(packet), ...rest);
    };
    return new Proxy(this, { get });
  }

  #snapshotOf({ pattern, data }: ReadPacket): Snapshot<unknown> {
    const read = isDefinition(pattern) ? inputOf(pattern.schema)?.shape() : JSON_DATA;
    // A serializer can read any part.
    const shape = this.#options.serializer === undefined ? read : undefined;
    if (!(data instanceof PulsarRecord)) return snapshotOf(data, shape);
    const value = snapshotOf(data.data, shape);
    const options = copyOfMessage(data.options);
    return () => new PulsarRecord(value(), options);
  }

  /** Connects without delaying a call, whose time limit has started. The call reports a failure of its own. */
  #connectMeanwhile(): void {
    if (this.#connecting === undefined) void Promise.allSettled([this.connect()]);
  }

  /**
   * Waits until all events are stored, or none was for 5 seconds, and closes. Requests that still wait fail with code
   * `AlreadyClosed`.
   */
  override close(): Promise<void> {
    this.#closing ??= this.#close().finally(() => {
      this.#closing = undefined;
    });
    return this.#closing;
  }

  /** Sends an event. */
  protected override async dispatchEvent<T>(packet: ReadPacket): Promise<T> {
    if (this.#turns.size === 0) return (await this.#send(packet)) as T;
    const data = this.#snapshotOf(packet);
    return (await this.#inTurn(packet, undefined, () => this.#send({ ...packet, data: data() }))) as T;
  }

  /** Sends a request. Returns a function that stops waiting for its replies. */
  protected override publish(packet: ReadPacket, callback: (packet: WritePacket) => void): () => void {
    if (isQueue(packet.pattern)) {
      throw new InvalidConfigurationError(
        `cannot send a request to the queue ${packet.pattern.name}, because a job has no reply; use emit`,
      );
    }
    const replyTopic = this.#replyTopic;
    if (replyTopic === undefined) {
      throw new InvalidConfigurationError(
        'send needs a topic for the replies to this service; add an option such as replyTopic: "checkout-replies" to ClientPulsar, with the name of the calling service',
      );
    }
    if (this.#connecting === undefined) throw closedError();
    const { clock, random } = this.#connection.runtime;
    const { name } = this.#topics.of(packet.pattern);
    const timeoutMs = duration("timeoutMs", recordOf(packet).options.timeoutMs, this.#timeoutMs, 1);
    const expiresAt = Math.ceil(clock.now()) + timeoutMs;
    this.#correlationIds ??= randomUuids(random);
    const correlationId = this.#correlationIds.next().value;
    const timer = new TimeLimit(clock, timeoutMs, () => {
      callback({ err: new TimeoutError(`the request to ${name} was not answered within ${timeoutMs} ms`) });
    }).start();
    this.#pending.set(correlationId, { callback, replies: new Map() });
    const request = { correlationId, replyTopic, expiresAt };
    const fail = (err: unknown): void => callback({ err });
    const forget = (): void => {
      timer.cancel();
      this.#pending.delete(correlationId);
    };
    if (this.#replies?.isOpen && this.#turns.size === 0) {
      Promise.try(() => this.#send(packet, request)).catch(fail);
      return forget;
    }
    const data = this.#snapshotOf(packet);
    this.#replies ??= this.#receiveReplies(replyTopic);
    const ready = Promise.withResolvers<unknown>();
    // If the reader cannot open, the request fails and ends its turn.
    this.#replies.opening.then(ready.resolve, fail);
    this.#inTurn(packet, ready.promise, () =>
      this.#pending.has(correlationId) ? this.#send({ ...packet, data: data() }, request) : undefined,
    ).catch(fail);
    return () => {
      forget();
      ready.resolve(undefined);
    };
  }

  /** Sends after `ready` and after the earlier calls for the same topic, which can be waiting for the reader of replies. */
  #inTurn({ pattern }: ReadPacket, ready: Promise<unknown> | undefined, send: () => unknown): Promise<unknown> {
    const topic = parseTopic(this.#topics.of(pattern).name).toString();
    // The turn has no value, because each one would otherwise keep all earlier ones in memory.
    const turn = Promise.all([this.#turns.get(topic), ready]).then(() => undefined);
    this.#turns.set(topic, turn);
    return turn.then(() => {
      if (this.#turns.get(topic) === turn) this.#turns.delete(topic);
      return send();
    });
  }

  async #connect(): Promise<PulsarClient> {
    const client = this.#connection.open();
    // This question creates no topic. Any answer shows that the cluster is there and accepts the credentials.
    const topic = this.#replyTopic ?? this.#topics.of("replies").name;
    await client.getPartitionsForTopic(topic).catch((error: PulsarError) => {
      if (error.code !== "TopicNotFound" && error.code !== "AuthorizationError") throw error;
    });
    if (this.#connecting !== undefined) this.#connection.setStatus("connected");
    return client;
  }

  #send(packet: ReadPacket, request?: Request): Promise<MessageId> {
    const { pattern, metadata } = packet as ReadPacket & { metadata?: Record<string, string> };
    const { data, options } = recordOf(packet);
    const { timeoutMs: _, ...fields } = options;
    const { serializer } = this.#options;
    if (serializer === undefined && isBytes(data) && !isDefinition(pattern)) {
      throw new InvalidConfigurationError(
        `cannot send bytes to ${this.#topics.of(pattern).name}, whose handlers expect JSON; use a pattern from defineTopic, or a serializer`,
      );
    }
    if (request !== undefined && fields.transaction !== undefined) {
      throw new InvalidConfigurationError(
        "a request cannot be part of a transaction, because it would wait for the commit; use emit",
      );
    }
    const id = request && { id: request.correlationId };
    const value: unknown = serializer === undefined ? data : serializer.serialize({ pattern, data, ...id });
    const properties = { ...metadata, ...fields.properties, ...(request && requestProperties(request)) };
    return this.#connection.open().send(this.#topics.of(pattern), value, { ...fields, properties });
  }

  /** Starts to receive replies. If that fails or ends, the next request starts again. */
  #receiveReplies(replyTopic: string): Replies {
    // The broker forgets a reader with its connection, so a crash leaves nothing behind.
    const opening = this.#connection.open().createReader({
      topic: this.#topics.of(replyTopic),
      startMessageFromRollbackDurationMs: ROLLBACK_MS,
      // A request whose reply is missing fails with its own time limit.
      onGap: ({ message }) => this.#pending.size > 0 && new Logger("ClientPulsar").warn(message),
    });
    const replies: Replies = { opening, isOpen: false };
    const ended = (err: unknown): void => {
      if (this.#replies !== replies) return;
      this.#replies = undefined;
      this.#failPending(err);
    };
    const read = async (reader: Reader<unknown>): Promise<void> => {
      replies.isOpen = true;
      try {
        for await (const reply of reader) await this.#onReply(reply);
      } finally {
        await reader.close();
      }
    };
    opening.then(read).then(() => ended(closedError()), ended);
    return replies;
  }

  async #onReply(message: Message<unknown>): Promise<void> {
    const { correlationId, replyIndex, replyFrom } = replyPlaceOf(message);
    const pending = this.#pending.get(correlationId);
    if (pending === undefined) return;
    const expected = pending.replies.get(replyFrom) ?? 0;
    try {
      if (replyIndex > expected) {
        throw new ConnectionError("ConnectionClosed", `a reply was lost in ${message.topic}`, { retryable: true });
      }
      const value = receivedValue(message, this.#options.deserializer !== undefined);
      const packet = await this.deserializer.deserialize(value, { message });
      if (replyIndex === expected) {
        pending.replies.set(replyFrom, expected + 1);
        pending.callback(packet);
      } else if (packet.isDisposed || packet.err) {
        // The request was delivered again, and the caller already has these values.
        pending.callback({ err: packet.err, isDisposed: true });
      }
    } catch (err) {
      pending.callback({ err });
    }
  }

  #failPending(err: unknown): void {
    for (const { callback } of [...this.#pending.values()]) callback({ err });
  }

  async #close(): Promise<void> {
    if (this.#emitting.size > 0) await this.#within(STALLED_MS, this.#whenEmitted());
    const unconfirmed = this.#emitting.size;
    if (unconfirmed > 0) {
      this.#connection.log.logger.error(
        `closing after ${STALLED_MS} ms without progress; unconfirmed events that may be lost: ${unconfirmed}`,
      );
    }
    const replies = this.#replies?.opening;
    this.#replies = undefined;
    this.#connecting = undefined;
    this.#failPending(closedError());
    // The reader has to be closed separately, because an existing client stays open.
    const timeoutMs = unconfirmed > 0 ? 0 : LEAVING_MS;
    await Promise.allSettled([
      replies &&
        this.#within(
          LEAVING_MS,
          replies.then((reader) => reader.close()),
        ),
      this.#connection.close({ drain: true, timeoutMs }),
    ]);
  }

  async #whenEmitted(): Promise<void> {
    while (this.#emitting.size > 0) await Promise.all(this.#emitting);
  }

  async #within(timeoutMs: number, work: Promise<void>): Promise<void> {
    const { clock } = this.#connection;
    const ended = Promise.allSettled([work]);
    this.#closeLimit = clock && new Timeout(clock, timeoutMs, () => undefined, { skipsStalls: true, keepAlive: true });
    await (this.#closeLimit?.run(() => ended) ?? ended);
    // An event can have restarted the time since the wait has ended.
    this.#closeLimit?.cancel();
    this.#closeLimit = undefined;
  }
}

function recordOf({ data }: ReadPacket): PulsarRecord {
  return data instanceof PulsarRecord ? data : new PulsarRecord(data);
}

function closedError(): AlreadyClosedError {
  return new AlreadyClosedError("the client was closed before the request was answered");
}
