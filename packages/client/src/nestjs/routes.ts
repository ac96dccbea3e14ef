import type { MessageHandler } from "@nestjs/microservices";
import { QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import type { ConsumerOptions } from "../consuming/options/consumer-options.ts";
import type { RunOptions } from "../consuming/options/run-options.ts";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { parseTopic } from "../messages/parse-topic.ts";
import { optionalFunction } from "../options/check-options.ts";
import { NESTJS_DEFAULTS } from "../options/defaults.ts";
import { isQueue } from "../producing/options/queue-key.ts";
import { isDefinition, isSameOption, type TopicDefinition } from "../producing/options/topic-definition.ts";
import { checkRun, workerOptionsOf } from "../queue/queue-options.ts";
import type { TransactionOptions } from "../transactions/transaction.ts";
import { unexplained } from "./explained-error.ts";
import type { Topics } from "./patterns.ts";

/**
 * The options of `client.subscribe` and `consumer.run` for one handler: the last argument of `@EventPattern` and
 * `@MessagePattern`. The defaults are those of the client, except for these:
 *
 * - `type` is `Shared`. For events of a topic whose definition has a key, it is `Key_Shared`.
 * - For requests, `concurrency` is 100, and there is no `circuitBreaker`.
 *
 * The handler of a queue accepts only the options of a worker and of its `run`, and gets none from `ServerPulsar`.
 */
export interface PulsarHandlerOptions
  extends Partial<Omit<ConsumerOptions<unknown, TopicDefinition<unknown>>, ReservedOption>>,
    Pick<RunOptions<unknown>, "concurrency" | "orderedByKey" | "onError" | "handlerTimeoutMs"> {
  /**
   * Acknowledges each event in a transaction, which `context.getTransaction()` returns. A handler of requests cannot
   * have one. Default false.
   */
  transaction?: boolean | TransactionOptions;
}

/** The options that the pattern and the handler replace. */
type ReservedOption = "topic" | "topics" | "topicsPattern" | "schema" | "messageListener";
const RESERVED: readonly ReservedOption[] = ["topic", "topics", "topicsPattern", "schema", "messageListener"];

/** A method with `@EventPattern` or `@MessagePattern`. */
export interface Handler {
  readonly pattern: unknown;
  readonly callback: MessageHandler;
  readonly isEventHandler: boolean;
  readonly options: PulsarHandlerOptions;
}

/** One subscription, with the handlers that each of its messages goes to. */
export interface Route {
  readonly topic: TopicDefinition<unknown>;
  readonly handlers: readonly [Handler, ...Handler[]];
  readonly consumer: ConsumerOptions<unknown, TopicDefinition<unknown>>;
  readonly run: RunOptions<unknown>;
  /** Whether the messages are requests that any instance can answer, in any order. */
  readonly sharesRequests: boolean;
  /** Whether the order of keys is lost only because the application has not chosen a type. */
  readonly ignoresKeysByDefault: boolean;
}

/** Groups handlers by topic and subscription. Throws `InvalidConfigurationError` if handlers contradict each other. */
export function routesOf(all: readonly Handler[], defaults: PulsarHandlerOptions, topics: Topics): Route[] {
  const groups = new Map<string, { topic: TopicDefinition<unknown>; handlers: [Handler, ...Handler[]] }>();
  const queues = all.map(({ pattern }) => topics.of(pattern)).filter(isQueue);
  for (const handler of all) {
    const named = topics.of(handler.pattern);
    const queue = isDefinition(handler.pattern) ? undefined : queues.find((own) => fullNameOf(own) === named.name);
    const topic = queue ?? named;
    if (isQueue(topic) && !handler.isEventHandler) {
      throw new InvalidConfigurationError(
        `@MessagePattern cannot handle the queue ${topic.name}, because a job has no reply; use @EventPattern`,
      );
    }
    const subscription = isQueue(topic) ? QUEUE_SUBSCRIPTION : (handler.options.subscription ?? defaults.subscription);
    if (subscription === undefined) {
      throw new InvalidConfigurationError(`the handler of ${topic.name} needs a subscription; set it in ServerPulsar`);
    }
    const name = `subscription ${subscription} of ${fullNameOf(topic)}`;
    const group = groups.get(name);
    if (group === undefined) groups.set(name, { topic, handlers: [handler] });
    else {
      const remedy = isQueue(topic) ? "they share one worker of the queue" : "give one of them another subscription";
      const conflict = group.handlers.map((other) => conflictOf(handler, other, remedy)).find(Boolean);
      const problem = conflict ?? differenceOf(group.topic, topic);
      if (problem !== undefined) throw new InvalidConfigurationError(`two handlers of the ${name} ${problem}`);
      group.handlers.push(handler);
    }
  }
  return [...groups.values()].map(({ topic, handlers }) =>
    isQueue(topic) ? workerRouteOf(topic, handlers) : routeOf(topic, handlers, defaults),
  );
}

function fullNameOf({ name }: TopicDefinition<unknown>): string {
  return parseTopic(name).toString();
}

function differenceOf(one: TopicDefinition<unknown>, other: TopicDefinition<unknown>): string | undefined {
  if (one !== other && (isQueue(one) || isQueue(other)))
    return "have different definitions of the queue; pass the same one";
  return one.schema === other.schema ? undefined : "have different schemas";
}

function conflictOf(one: Handler, other: Handler, remedy: string): string | undefined {
  if (!one.isEventHandler || !other.isEventHandler) return `cannot share it with @MessagePattern; ${remedy}`;
  const others: Record<string, unknown> = { ...other.options };
  for (const [name, value] of definedIn(one.options)) {
    if (others[name] !== undefined && !isSameOption(value, others[name]))
      return `differ in the option ${name}; ${remedy}`;
  }
  return undefined;
}

function definedIn(options: PulsarHandlerOptions): [string, unknown][] {
  return Object.entries(options).filter(([, value]) => value !== undefined);
}

function routeOf(topic: TopicDefinition<unknown>, handlers: Route["handlers"], defaults: PulsarHandlerOptions): Route {
  const { type, typeWithKey = type, requestConcurrency = 1 } = NESTJS_DEFAULTS;
  const usual: PulsarHandlerOptions = handlers[0].isEventHandler
    ? { type: topic.key === undefined ? type : typeWithKey }
    : { type, concurrency: requestConcurrency };
  const layers = [usual, defaults, ...handlers.map(({ options }) => options)];
  const options: PulsarHandlerOptions = Object.fromEntries(layers.flatMap(definedIn));
  const reserved = RESERVED.find((name) => name in options);
  if (reserved !== undefined) {
    throw new InvalidConfigurationError(
      `the handler of ${topic.name} has no option ${reserved}; its pattern gives the topic and the schema`,
    );
  }
  const { concurrency, orderedByKey, onError, handlerTimeoutMs, transaction, ...consumer } = options;
  if (transaction && !handlers[0].isEventHandler) {
    throw new InvalidConfigurationError(
      `the @MessagePattern of ${topic.name} cannot have the option transaction; set it only in @EventPattern`,
    );
  }
  if (!handlers[0].isEventHandler) {
    if (handlers[0].options.circuitBreaker) {
      throw new InvalidConfigurationError(
        `the @MessagePattern of ${topic.name} cannot have the option circuitBreaker, because a failed request is answered; set it in @EventPattern or ServerPulsar`,
      );
    }
    consumer.circuitBreaker = false;
  }
  const run = {
    concurrency,
    orderedByKey,
    onError: withThrownError(onError),
    handlerTimeoutMs,
    transaction,
  } as RunOptions<unknown>;
  const isShared = consumer.type === "Shared";
  const { isEventHandler } = handlers[0];
  return {
    topic,
    handlers,
    consumer: { ...consumer, topic } as Route["consumer"],
    run,
    sharesRequests: !isEventHandler && isShared && !orderedByKey && consumer.subscriptionMode !== "NonDurable",
    ignoresKeysByDefault: isEventHandler && isShared && layers.slice(1).every((layer) => layer.type === undefined),
  };
}

function workerRouteOf(queue: TopicDefinition<unknown>, handlers: Route["handlers"]): Route {
  const options: PulsarHandlerOptions = Object.fromEntries(handlers.flatMap(({ options }) => definedIn(options)));
  const { concurrency, onError, handlerTimeoutMs, orderedByKey, transaction, ...own } = options;
  const consumer = { ...queue, ...own };
  try {
    checkRun({ orderedByKey, transaction });
    workerOptionsOf(queue, consumer);
  } catch (cause) {
    const reason = (cause as Error).message.replace(/^InvalidConfiguration: /, "");
    throw new InvalidConfigurationError(`the handler of ${queue.name} is invalid: ${reason}`, { cause });
  }
  return {
    topic: queue,
    handlers,
    consumer: consumer as Route["consumer"],
    run: { concurrency, onError: withThrownError(onError), handlerTimeoutMs } as RunOptions<unknown>,
    sharesRequests: false,
    ignoresKeysByDefault: false,
  };
}

/** Lets `onError` see the error as the application has thrown it. */
function withThrownError(onError: PulsarHandlerOptions["onError"]): PulsarHandlerOptions["onError"] {
  const decide = optionalFunction("onError", onError);
  return decide && ((error, ...rest) => decide(unexplained(error), ...rest));
}
