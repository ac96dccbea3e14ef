import { deferred, isBytes, type Timer } from "@pulsewire/runtime";
import type { ClientContext } from "../context/client-context.ts";
import { checkTransaction } from "../coordinators/coordinated-transaction.ts";
import { forCaller } from "../errors/caller-errors.ts";
import { AlreadyClosedError, InvalidConfigurationError, PulsarError, SchemaError } from "../errors/errors.ts";
import type { MessageId } from "../messages/message-id.ts";
import { parseTopic } from "../messages/parse-topic.ts";
import { checkMessage, type ProducerMessage, payloadOf, type SendOptions } from "../messages/producer-message.ts";
import { describe } from "../options/check-options.ts";
import { KeptProducer } from "./kept-producer.ts";
import { type ResolvedProducerOptions, resolveProducerOptions } from "./options/producer-options.ts";
import {
  defineTopic,
  isDefinition,
  isSameOption,
  isSameSchema,
  producerOptionsOf,
  type TopicDefinition,
} from "./options/topic-definition.ts";
import type { TopicProducer } from "./topic-producer.ts";
import { ValueWriter } from "./value-writer.ts";

/** Number of checks for idle producers within the idle time. */
const CHECKS = 4;
/** Maximum time in ms for which `close` waits for a producer to open. The broker may be unreachable. */
const OPENING_MS_MAX = 3000;

type Definition = TopicDefinition<never, unknown>;

/** The messages that wait for a producer to open. */
interface Waiting {
  readonly sinceMs: number;
  bytes: number;
}

/** A producer that all equivalent definitions of a topic share. */
interface Shared {
  readonly definition: Definition;
  readonly options: ResolvedProducerOptions;
  readonly producer: KeptProducer;
  /** The number of checks since the latest message. */
  idleChecks: number;
  waiting: Waiting | undefined;
}

/** How the values of one definition reach their producer. */
interface Route {
  readonly shared: Shared;
  /** `undefined` if only the producer can encode the values. */
  readonly writer: ValueWriter | undefined;
  readonly hasSchema: boolean;
}

export type OpenProducer = (options: ResolvedProducerOptions) => Promise<TopicProducer>;

/** Implements `client.send`. Keeps a producer for each topic in use, and closes the idle ones. */
export class Sender {
  readonly #context: ClientContext;
  readonly #open: OpenProducer;
  readonly #idleMs: number;
  /** The producers, by the full name of their topic. */
  readonly #shared = new Map<string, Set<Shared>>();
  readonly #byName = new Map<string, Route>();
  #byDefinition = new WeakMap<Definition, Route>();
  #ticker: Timer | undefined;
  /** The payloads of the messages that wait for their producer. */
  #waitingBytes = 0;
  #isClosed = false;

  constructor(context: ClientContext, open: OpenProducer, idleMs: number) {
    this.#context = context;
    this.#open = open;
    this.#idleMs = idleMs;
  }

  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  send(topic: string | Definition, value: unknown, options: SendOptions | undefined): Promise<MessageId> {
    try {
      if (this.#isClosed) throw new AlreadyClosedError("the client is closed");
      const route =
        (typeof topic === "string" ? this.#byName.get(topic) : this.#byDefinition.get(topic)) ?? this.#route(topic);
      const { shared, writer, hasSchema } = route;
      if (!hasSchema && value !== undefined && typeof value !== "string" && !isBytes(value)) {
        const detail = `${shared.options.topic}: without a schema, send takes a string or a Uint8Array, not ${describe(value)}`;
        throw new SchemaError("SchemaEncoding", `${detail}; use defineTopic with jsonSchema`);
      }
      const given = messageOf(hasSchema || typeof value !== "string" ? value : payloadOf({ data: value }), options);
      // Encode the value now, because the caller can change it while the producer opens.
      const message = writer === undefined ? given : writer.write(given);
      shared.idleChecks = 0;
      return shared.producer.isReady ? shared.producer.send(message) : this.#sendLater(shared, message);
    } catch (error) {
      return this.#context.pace.reject(error);
    }
  }

  /** Resolves once no message waits for its producer, with false if one of the producers could not open. */
  async whenOpen(): Promise<boolean> {
    const opened = await Promise.all(this.#all().map(({ producer }) => producer.whenOpen()));
    return !opened.includes(false);
  }

  /** Gives the producers that are being opened a short time to take their messages, and then closes all producers. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#ticker?.cancel();
    const late = deferred<void>();
    const timer = this.#context.runtime.clock.setTimer(OPENING_MS_MAX, late.resolve, { keepAlive: true });
    await Promise.race([this.whenOpen(), late.promise]);
    timer.cancel();
    await Promise.allSettled(this.#all().map(({ producer }) => producer.close()));
  }

  /** Lets a message wait for its producer. As in a producer, only a short burst can exceed the memory limit. */
  #sendLater(shared: Shared, message: ProducerMessage<unknown>): Promise<MessageId> {
    const { memoryLimit, runtime, pace } = this.#context;
    const { queueFullGraceMs, blockIfQueueFull, topic } = shared.options;
    checkMessage(message as ProducerMessage);
    const nowMs = runtime.clock.monotonicMs();
    const isBurst = blockIfQueueFull || nowMs - (shared.waiting?.sinceMs ?? nowMs) <= queueFullGraceMs;
    if (!isBurst && !memoryLimit.hasRoomFor(this.#waitingBytes)) {
      const detail = `messages that wait for the producer of ${topic} use all of the client's memoryLimitBytes; await sends`;
      throw new PulsarError("MemoryBufferIsFull", detail, { retryable: true });
    }
    const send = (): Promise<MessageId> => shared.producer.send(message);
    const sent = checkTransaction(message.transaction)?.produceLater(send) ?? send();
    const bytes = message.data?.length ?? 0;
    shared.waiting ??= this.#startWaiting(shared, nowMs);
    shared.waiting.bytes += bytes;
    this.#waitingBytes += bytes;
    return sent.catch((error: unknown) => pace.reject(forCaller(error)));
  }

  #startWaiting(shared: Shared, sinceMs: number): Waiting {
    const waiting = { sinceMs, bytes: 0 };
    void shared.producer.whenOpen().then(() => {
      this.#waitingBytes -= waiting.bytes;
      shared.waiting = undefined;
    });
    return waiting;
  }

  #route(topic: string | Definition): Route {
    if (typeof topic !== "string" && !isDefinition(topic)) {
      throw new InvalidConfigurationError(
        `send needs the name of a topic or the result of defineTopic, not ${describe(topic)}`,
      );
    }
    const definition: Definition = typeof topic === "string" ? defineTopic(topic) : topic;
    const { schema, key } = definition;
    const name = parseTopic(definition.name).toString();
    const others = [...(this.#shared.get(name) ?? [])];
    const shared = others.find((other) => sharesProducer(other.definition, definition)) ?? this.#add(name, definition);
    const writer = needsValues(definition) ? undefined : new ValueWriter(schema, name, key);
    const route = { shared, writer, hasSchema: schema !== undefined };
    if (typeof topic === "string") this.#byName.set(topic, route);
    else this.#byDefinition.set(topic, route);
    return route;
  }

  #add(name: string, definition: Definition): Shared {
    const { clock, codec } = this.#context.runtime;
    const resolved = resolveProducerOptions(producerOptionsOf({ topic: definition }), codec.compressions);
    const options = needsValues(definition) ? Object.assign(resolved, { key: definition.key }) : resolved;
    const producer = new KeptProducer(() => this.#open(options), options.accessMode !== "Shared");
    const shared = { definition, options, producer, idleChecks: 0, waiting: undefined };
    this.#shared.set(name, (this.#shared.get(name) ?? new Set<Shared>()).add(shared));
    if (this.#idleMs > 0) this.#ticker ??= clock.setTicker(Math.ceil(this.#idleMs / CHECKS), this.#closeIdle);
    return shared;
  }

  readonly #closeIdle = (): void => {
    for (const shared of this.#all()) {
      if (++shared.idleChecks > CHECKS && shared.producer.isIdle) void this.#remove(shared);
    }
  };

  async #remove(shared: Shared): Promise<void> {
    await shared.producer.release();
    const name = shared.options.topic.toString();
    const ofTopic = this.#shared.get(name);
    // A message can have arrived while the producer was closing.
    if (shared.idleChecks <= CHECKS || ofTopic?.delete(shared) !== true) return;
    if (ofTopic.size === 0) this.#shared.delete(name);
    this.#byName.clear();
    this.#byDefinition = new WeakMap();
    if (this.#shared.size > 0) return;
    this.#ticker?.cancel();
    this.#ticker = undefined;
  }

  #all(): Shared[] {
    return [...this.#shared.values()].flatMap((ofTopic) => [...ofTopic]);
  }
}

function messageOf(value: unknown, options: SendOptions | undefined): ProducerMessage<unknown> {
  if (value === undefined) throw new PulsarError("InvalidMessage", "send needs a value after the topic");
  if (options === undefined) return { value };
  if (typeof options !== "object" || options === null || "commit" in options) {
    throw new InvalidConfigurationError(
      "the third argument of send must be options such as { key } or { transaction }",
    );
  }
  if ("value" in options || "data" in options || "schema" in options) {
    throw new InvalidConfigurationError("the options of send cannot have value, data or schema");
  }
  return { value, ...options };
}

/** Returns whether the producer has to get values instead of payloads. */
function needsValues({ schema, options }: Definition): boolean {
  return schema?.bind !== undefined || options.interceptors !== undefined;
}

/** Returns whether two definitions of a topic need the same producer. An application can define a topic for each send. */
function sharesProducer(a: Definition, b: Definition): boolean {
  if (!isSameOption(a.options, b.options)) return false;
  if (needsValues(a) || needsValues(b)) return a.schema === b.schema && a.key === b.key;
  return isSameSchema(a.schema, b.schema);
}
