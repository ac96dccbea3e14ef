// What a page may ask of a public gateway. Every command that is not listed here is refused.
import { type Command, CommandType, ProducerAccessMode, REPLICATOR_PREFIX } from "@pulsewire/protocol";

/** The settings of a public gateway. The limits apply to each connection. */
export interface PageRules {
  /** The names of the durable subscriptions that pages may use. `*` stands for any text. */
  readonly subscriptions: readonly string[];
  /** Whether pages may connect without credentials. */
  readonly allowsAnonymous: boolean;
  /** Each partition counts. */
  readonly producersMax: number;
  readonly consumersMax: number;
  readonly messagesPerSecond: number;
  readonly bytesPerSecond: number;
  /** Time in ms until the cluster must have accepted the page's credentials. */
  readonly authenticateMs: number;
}

export const PAGE_DEFAULTS: PageRules = {
  subscriptions: [],
  allowsAnonymous: false,
  producersMax: 64,
  consumersMax: 128,
  messagesPerSecond: 1000,
  bytesPerSecond: 1024 * 1024,
  authenticateMs: 10_000,
};

/** A command for a consumer needs no further check, because a page can only name the consumers of its own connection. */
const ALLOWED: ReadonlySet<CommandType> = new Set<CommandType>([
  CommandType.PING,
  CommandType.PONG,
  CommandType.AUTH_RESPONSE,
  CommandType.PARTITIONED_METADATA,
  CommandType.LOOKUP,
  CommandType.SCALABLE_TOPIC_LOOKUP,
  CommandType.SCALABLE_TOPIC_CLOSE,
  CommandType.GET_SCHEMA,
  CommandType.GET_OR_CREATE_SCHEMA,
  CommandType.PRODUCER,
  CommandType.SEND,
  CommandType.CLOSE_PRODUCER,
  CommandType.SUBSCRIBE,
  CommandType.FLOW,
  CommandType.ACK,
  CommandType.REDELIVER_UNACKNOWLEDGED_MESSAGES,
  CommandType.SEEK,
  CommandType.GET_LAST_MESSAGE_ID,
  CommandType.CONSUMER_STATS,
  CommandType.UNSUBSCRIBE,
  CommandType.CLOSE_CONSUMER,
]);

/** Returns what a command needs that pages may not use, or `undefined` if it is allowed. */
export function forbiddenIn(command: Command, rules: PageRules): string | undefined {
  const { type, body } = command;
  if (!ALLOWED.has(type)) {
    const [name] = Object.entries(CommandType).find(([, value]) => value === type) ?? [type];
    return `the command ${name}; topic patterns, transactions and stream consumers need a private connection`;
  }
  // The system topics of a namespace name its other topics.
  if ("topic" in body && /(^|\/)__[^/]*$/.test(String(body.topic))) return `the system topic ${body.topic}`;
  if ("txnidLeastBits" in body && (body.txnidLeastBits ?? body.txnidMostBits) !== undefined) return "transactions";
  if (type === CommandType.SUBSCRIBE && body.durable !== false) return forbiddenSubscription(body.subscription, rules);
  if (type !== CommandType.PRODUCER) return undefined;
  if ((body.producerAccessMode ?? ProducerAccessMode.Shared) !== ProducerAccessMode.Shared)
    return "exclusive access to a topic";
  if (body.producerName?.startsWith(REPLICATOR_PREFIX)) return "the name of a replicator";
  return body.initialSubscriptionName ? forbiddenSubscription(body.initialSubscriptionName, rules) : undefined;
}

/** Returns the command for the broker. Only on a persistent topic does Pulsar keep a page out of a service's subscription. */
export function confined(command: Command, rules: PageRules): Command {
  if (command.type !== CommandType.SUBSCRIBE) return command;
  const { topic, subscription } = command.body;
  if (!/^non-persistent:/i.test(topic) || forbiddenSubscription(subscription, rules) === undefined) return command;
  return { ...command, body: { ...command.body, subscription: `${subscription}-of-pages` } };
}

function forbiddenSubscription(name: string, { subscriptions }: PageRules): string | undefined {
  if (subscriptions.some((pattern) => matches(pattern, name))) return undefined;
  return `the durable subscription ${JSON.stringify(name)}; use watch$ or a reader, or name it in --allow-subscriptions`;
}

/** Unlike a regular expression, this takes little time for any name. */
function matches(pattern: string, name: string): boolean {
  const [first = "", ...middle] = pattern.split("*");
  const last = middle.pop();
  if (last === undefined || !name.startsWith(first)) return name === pattern;
  let at = first.length;
  for (const part of middle) {
    const found = name.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return name.slice(at).endsWith(last);
}
