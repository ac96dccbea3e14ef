import type { Clock } from "@pulsewire/runtime";
import type { ManagedCursor } from "../../managed-ledger/index.ts";
import type { BrokerLimits } from "../limits/broker-limits.ts";
import type { PublishBuffer } from "../limits/publish-buffer.ts";
import type { EffectivePolicies } from "../policies/effective-policies.ts";
import type { Resources } from "../resources/resources.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import type { Subscription, SubscriptionContext } from "../subscription/contracts.ts";
import type { ProducerNames } from "./publishing/producer-names.ts";
import type { Topic } from "./topic.ts";
import type { FeatureKind } from "./topic-feature.ts";

/** Creates a subscription for a cursor. */
export type SubscriptionFactory = (context: SubscriptionContext, name: string, cursor: ManagedCursor) => Subscription;

/** The broker as its topics see it. */
export interface TopicContext {
  readonly settings: BrokerSettings;
  readonly clock: Clock;
  /** The name of this cluster. */
  readonly clusterName: string;
  readonly resources: Resources;
  readonly producerNames: ProducerNames;
  readonly createSubscription: SubscriptionFactory;
  /** The features that persistent topics can have. */
  readonly features: readonly FeatureKind[];
  /** The limits that all topics of the broker share. */
  readonly limits: BrokerLimits;
  /** Counts received messages that are not stored yet. */
  readonly publishBuffer: Pick<PublishBuffer, "add" | "remove">;
  /**
   * Returns why bookies cannot store further messages, or undefined if they can. While the storage is full, topics
   * delete consumed messages early.
   */
  storageFull(): string | undefined;
  /** Returns the current policies of a topic. */
  policiesOf(topic: Topic["name"]): Promise<EffectivePolicies>;
  /** Returns how often the policies of any topic have changed. */
  policyChanges(): number;
  /** Closes a topic in the background, for example because another broker has taken it over. */
  unload(topic: Topic): void;
  /** Disconnects the clients of a topic and deletes it. */
  delete(topic: Topic): Promise<void>;
  /** Called when a subscription cannot read its messages. */
  onError(error: unknown): void;
}
