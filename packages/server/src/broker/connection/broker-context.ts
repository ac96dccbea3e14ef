import type { CommandGetTopicsOfNamespaceMode } from "@pulsewire/protocol";
import type { Channel, Clock } from "@pulsewire/runtime";
import type { BrokerUrls } from "../addresses/broker-urls.ts";
import type { Authenticator } from "../auth/authenticator.ts";
import type { Authorizer } from "../auth/authorizer.ts";
import type { BrokerTransactions } from "../features/transactions/broker-transactions.ts";
import type { PublishBuffer } from "../limits/publish-buffer.ts";
import type { PendingCalls } from "../ownership/pending-calls.ts";
import type { TopicLookup } from "../ownership/topic-lookup.ts";
import type { EffectivePolicies } from "../policies/effective-policies.ts";
import type { Resources } from "../resources/resources.ts";
import type { BrokerScalableTopics } from "../scalable/broker-scalable-topics.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import type { ClientObserver } from "../topic/client-observer.ts";
import type { Topic } from "../topic/topic.ts";
import type { Topics } from "../topic/topics.ts";
import type { CommandInterceptor } from "./command-interceptor.ts";
import type { ConnectionCounters } from "./connection-counters.ts";
import type { OpenConsumers } from "./open-consumers.ts";
import type { ReadPauses } from "./read-pauses.ts";
import type { RequestLimit } from "./request-limit.ts";
import type { TopicFeed } from "./topic-feed.ts";

/** A client's connection as its broker sees it. */
export interface ClientConnection {
  readonly channel: Channel;
  readonly readPauses: ReadPauses;
  /** Sends queued output, then closes the connection. */
  close(): void;
  /** Closes the consumers of Shared subscriptions as a rewind does, and then the connection if it had any. */
  dismissSharedConsumers(): void;
  /** Closes the connection at once. */
  fail(reason: string): void;
  /** Disconnects the producers and consumers in some namespaces that are no longer allowed, and ends their watches. */
  checkPermissions(isAffected: (namespace: string) => boolean): Promise<void>;
}

/** The broker as its connections see it. */
export interface BrokerContext {
  readonly urls: BrokerUrls;
  readonly settings: BrokerSettings;
  readonly clock: Clock;
  readonly resources: Resources;
  readonly lookup: TopicLookup;
  readonly calls: PendingCalls;
  readonly topics: Topics;
  readonly topicFeed: TopicFeed;
  readonly scalable: BrokerScalableTopics;
  readonly transactions: Pick<BrokerTransactions, "coordinators" | "endAcknowledgements" | "endMessages">;
  readonly lookupLimit: RequestLimit;
  readonly connections: Set<ClientConnection>;
  readonly publishBuffer: PublishBuffer;
  /** Undefined if all clients may connect. */
  readonly authenticator: Authenticator | undefined;
  readonly authorizer: Authorizer;
  readonly counters: ConnectionCounters;
  /** Injects faults into commands. Undefined if faults are disabled. */
  readonly interceptor: CommandInterceptor | undefined;
  /** Undefined if nothing observes the clients. */
  readonly observer: ClientObserver | undefined;
  readonly openConsumers: OpenConsumers;
  /**
   * Whether clients reach the owner of a topic at the address they are already connected to, as with a standalone
   * broker.
   */
  readonly throughServiceUrl: boolean;
  policiesOf(topic: Topic["name"]): Promise<EffectivePolicies>;
  /** Returns the full names of a namespace's topics, sorted. */
  topicsOf(namespace: string, mode: CommandGetTopicsOfNamespaceMode): Promise<string[]>;
  /** Returns another broker of this process by its id, or by the address of its binary port. */
  peer(address: string): BrokerContext | undefined;
}
