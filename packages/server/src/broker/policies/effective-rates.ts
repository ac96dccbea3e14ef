import type { BrokerSettings } from "../settings/broker-settings.ts";
import type { Policies, TopicPolicies } from "./policies.ts";
import type { DispatchRate, PublishRate, SubscribeRate } from "./rates.ts";

/** The rates that apply to a topic. */
export interface RatePolicies {
  publishRate: PublishRate;
  /** The dispatch rate of the whole topic. */
  dispatchRate: DispatchRate;
  /** The dispatch rate of each subscription without an entry in `dispatchRates`. */
  subscriptionDispatchRate: DispatchRate;
  /** The dispatch rates of individual subscriptions. */
  dispatchRates: Readonly<Record<string, DispatchRate>>;
  replicatorDispatchRate: DispatchRate;
  subscribeRate: SubscribeRate;
}

/** Returns the first rate that limits something. Pulsar treats a rate without a positive value as not set. */
function firstLimit<R extends object>(...rates: readonly (R | undefined)[]): R | undefined {
  return rates.find(
    (rate) => rate && Object.entries(rate).some(([name, value]) => name.includes("Throttling") && Number(value) > 0),
  );
}

/** Returns the topic's rates, otherwise those of the namespace for this cluster, otherwise the broker's settings. */
export function effectiveRates(
  settings: BrokerSettings,
  namespace: Partial<Policies>,
  topic: TopicPolicies,
  cluster: string,
): RatePolicies {
  const rate = (messages: number, bytes: number): DispatchRate => ({
    dispatchThrottlingRateInMsg: messages,
    dispatchThrottlingRateInByte: bytes,
    relativeToPublishRate: settings.dispatchThrottlingRateRelativeToPublishRate,
    ratePeriodInSecond: 1,
  });
  const own = Object.entries(topic.subscriptionPolicies ?? {});
  return {
    publishRate: firstLimit(topic.publishRate, namespace.publishMaxMessageRate?.[cluster]) ?? {
      publishThrottlingRateInMsg: settings.maxPublishRatePerTopicInMessages,
      publishThrottlingRateInByte: settings.maxPublishRatePerTopicInBytes,
    },
    dispatchRate:
      firstLimit(topic.dispatchRate, namespace.topicDispatchRate?.[cluster]) ??
      rate(settings.dispatchThrottlingRatePerTopicInMsg, settings.dispatchThrottlingRatePerTopicInByte),
    subscriptionDispatchRate:
      firstLimit(topic.subscriptionDispatchRate, namespace.subscriptionDispatchRate?.[cluster]) ??
      rate(settings.dispatchThrottlingRatePerSubscriptionInMsg, settings.dispatchThrottlingRatePerSubscriptionInByte),
    dispatchRates: Object.fromEntries(
      own.flatMap(([name, { dispatchRate }]) => (dispatchRate === undefined ? [] : [[name, dispatchRate]])),
    ),
    replicatorDispatchRate:
      firstLimit(topic.replicatorDispatchRate, namespace.replicatorDispatchRate?.[cluster]) ??
      rate(settings.dispatchThrottlingRatePerReplicatorInMsg, settings.dispatchThrottlingRatePerReplicatorInByte),
    subscribeRate: firstLimit(topic.subscribeRate, namespace.clusterSubscribeRate?.[cluster]) ?? {
      subscribeThrottlingRatePerConsumer: settings.subscribeThrottlingRatePerConsumer,
      ratePeriodInSecond: settings.subscribeRatePeriodPerConsumerInSecond,
    },
  };
}
