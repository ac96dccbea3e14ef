import type { Decoded, MessageMetadata, TopicName } from "@pulsewire/protocol";
import { isSystemTopic } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { BrokerError } from "../broker-error.ts";
import type { EffectivePolicies } from "../policies/effective-policies.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import type { BrokerLimits } from "./broker-limits.ts";
import { checkEncryption, checkSubscriptionType, hostOf, type NewSubscriber } from "./client-limits.ts";
import { messageRuleOf, oversizeOf } from "./message-rules.ts";
import { SubscribeLimit } from "./subscribe-limit.ts";
import { TopicRateLimits } from "./topic-rate-limits.ts";

export interface TopicRulesOptions {
  topic: TopicName;
  clock: Clock;
  settings: BrokerSettings;
  broker: BrokerLimits;
  policies: EffectivePolicies;
  /** Returns the messages and bytes published so far. */
  published(): { messages: number; bytes: number };
}

/** Checks what clients do with a topic against its policies. */
export class TopicRules {
  readonly rates: TopicRateLimits;
  readonly #options: TopicRulesOptions;
  readonly #subscribeLimit: SubscribeLimit;
  #policies: EffectivePolicies;
  #messageRule: ReturnType<typeof messageRuleOf>;

  constructor(options: TopicRulesOptions) {
    const { topic, clock, settings, policies } = options;
    this.#options = options;
    this.#policies = policies;
    this.#messageRule = messageRuleOf(policies, settings);
    this.#subscribeLimit = new SubscribeLimit(clock);
    this.rates = new TopicRateLimits({ ...options, exempt: isSystemTopic(topic.toString()) });
  }

  configure(policies: EffectivePolicies): void {
    this.#policies = policies;
    this.#messageRule = messageRuleOf(policies, this.#options.settings);
    this.rates.configure(policies);
  }

  /** Throws a `BrokerError` if the policies forbid a new producer. */
  checkProducer(request: { encrypted: boolean }): void {
    checkEncryption(this.#options.topic, request.encrypted, this.#policies);
  }

  /** Throws a `BrokerError` if the policies forbid a new consumer, or if it subscribes too often. */
  checkSubscriber({ command, consumerName, session }: NewSubscriber): void {
    checkSubscriptionType(this.#options.topic, command.subType, this.#policies);
    const consumer = `${hostOf(session.remoteAddress)} ${command.consumerId} ${consumerName}`;
    this.#subscribeLimit.check(this.#policies.subscribeRate, consumer);
  }

  /** Returns why the policies or the limit of size forbid a message, or undefined if they allow it. */
  violationOf(metadata: Decoded<MessageMetadata>, sizeBytes: number): BrokerError | undefined {
    return this.#messageRule?.(metadata, sizeBytes) ?? oversizeOf(sizeBytes, this.#options.settings.maxMessageSize);
  }
}
