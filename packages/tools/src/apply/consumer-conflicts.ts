/** Finds why the consumer of a subscription could not connect after a plan, or would lose its failed messages. */
import { negativeAckDelayMs, type ResolvedConsumerOptions, waitsInRetryTopic } from "@pulsewire/client/resolvers";
import { isReservedSubscription } from "@pulsewire/protocol/reserved-names";
import { formatDuration } from "@pulsewire/runtime/units";
import type { WantedConsumer, WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import { shownTopic } from "../terminal/shown-topic.ts";
import type { Planning } from "./planning.ts";
import type { Remark } from "./steps.ts";

/** The number of delays that are added one by one. The later ones are taken to be as long as the last. */
const DELAYS_MAX = 1000;

type Problem = Pick<Remark, "cause" | "message" | "details">;
type Check = (planning: Planning, topic: WantedTopic, consumer: WantedConsumer) => Promise<Problem | undefined>;

export async function consumerConflicts(planning: Planning, topic: WantedTopic): Promise<Remark[]> {
  const found = topic.consumers.flatMap((consumer) =>
    [checkOptions, checkType, checkSchema, checkDelays].map(async (check) => {
      const problem = await check(planning, topic, consumer);
      return problem === undefined ? [] : [{ topic: topic.name, origin: consumer.origin, ...problem }];
    }),
  );
  return (await Promise.all(found)).flat();
}

const cannotConnect = ({ subscription }: ResolvedConsumerOptions, reason: string): Problem => ({
  cause: "subscription",
  message: `The consumers of ${subscription} cannot connect, because ${reason}.`,
});

const checkOptions: Check = async (_planning, _topic, { options }) => {
  const { subscription, deadLetterPolicy, readCompacted, type } = options;
  const reserved = [subscription, deadLetterPolicy?.initialSubscriptionName ?? ""].find(isReservedSubscription);
  if (reserved !== undefined)
    return cannotConnect(options, `brokers reserve the name ${reserved}. Choose another name`);
  if (!readCompacted || type === "Exclusive" || type === "Failover") return undefined;
  return cannotConnect(options, `readCompacted needs the type Exclusive or Failover, not ${type}`);
};

const checkType: Check = async ({ view }, topic, { options }) => {
  const { type, retryPolicy } = options;
  for (const name of [topic.name, ...(retryPolicy ? [retryPolicy.retryLetterTopic] : [])]) {
    const { value: types } = await view.inEffect(name, "subscriptionTypesEnabled");
    if (!Array.isArray(types) || types.includes(type)) continue;
    const allowed = `${shownTopic(name)} allows only the types ${types.toSorted().join(", ")}`;
    return cannotConnect(options, `${allowed} (subscriptionTypesEnabled), and theirs is ${type}`);
  }
  return undefined;
};

const checkSchema: Check = async ({ schemas }, topic, { options }) => {
  const details = await schemas.objectionsToConsumer(topic, options.schemas.get(topic.name) ?? options.schema);
  return details && { ...cannotConnect(options, "the topic rejects their schema. Change that schema"), details };
};

const checkDelays: Check = async ({ view }, { name, policies }, { options }) => {
  const { subscription, deadLetterPolicy } = options;
  if (deadLetterPolicy === undefined || waitsInRetryTopic(options)) return undefined;
  const ttlMs = Number(policies.messageTTL ?? (await view.inEffect(name, "messageTTL")).value) * 1000;
  if (ttlMs === 0) return undefined;
  // On a Shared subscription, a message also waits after its last failure.
  const sumMs = delaysOf(options, deadLetterPolicy.maxRedeliverCount + (options.type === "Shared" ? 1 : 0));
  if (sumMs < ttlMs) return undefined;
  const message =
    `A failed message of ${subscription} expires before it becomes a dead letter: its delays add up to ` +
    `${formatDuration(sumMs)}, and the messageTTL is ${formatDuration(ttlMs)}. Lower maxRedeliverCount or ` +
    "negativeAckRedeliveryDelayMs, use a shorter backoff, or raise the TTL.";
  return { cause: "ttl", message };
};

function delaysOf(options: ResolvedConsumerOptions, count: number): number {
  let sumMs = 0;
  for (let i = 0; i < Math.min(count, DELAYS_MAX); i++) sumMs += negativeAckDelayMs(options, i);
  return sumMs + Math.max(0, count - DELAYS_MAX) * negativeAckDelayMs(options, DELAYS_MAX - 1);
}
