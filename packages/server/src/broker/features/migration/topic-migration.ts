import { ServerError } from "@pulsewire/protocol";
import { BrokerError } from "../../broker-error.ts";
import type { ClusterUrls } from "../../policies/cluster-migration.ts";
import type { EffectivePolicies } from "../../policies/effective-policies.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import { profileOf } from "../../settings/profiles.ts";
import type { Subscription } from "../../subscription/contracts.ts";
import type { FeatureHost, FeatureKind, MigrationHooks, TopicFeature } from "../../topic/topic-feature.ts";
import { TopicMigratedError } from "../../topic/topic-migrated-error.ts";
import type { SubscriptionHandover } from "../replication/subscription-handover.ts";
import { TopicReplication } from "../replication/topic-replication.ts";

/** Number of messages that other clusters can lack when producers begin to wait for them. */
const UNSENT_MAX = 1000;
/** Maximum time that producers wait, in ms. Afterwards they continue in this cluster until the next attempt. */
const WAIT_MS = 5000;

export interface TopicMigrationOptions {
  readonly topic: Pick<FeatureHost, "name" | "ledger" | "disconnectProducers" | "notifyEnd">;
  readonly replication: Pick<TopicReplication, "replicators" | "sends" | "isMigrated" | "markMigrated" | "handoverTo">;
  /** Whether a migration only starts when the topic is loaded or checked. Default: false. */
  readonly waitsForCheck?: boolean;
  onError(error: unknown): void;
}

type State =
  | { readonly kind: "here" }
  /** Another cluster continues the topic when it has almost all messages. Clients still use this one. */
  | { readonly kind: "planned" }
  /** Producers wait until the other cluster has the last messages. */
  | { readonly kind: "moving"; readonly ended: Promise<void> }
  | { readonly kind: "moved"; readonly to: ClusterUrls };

/** A subscription as its migration sees it. */
export type MovingSubscription = Pick<Subscription, "name" | "cursor">;

/** Topics get this feature when their namespace is migrated. It needs the feature of replication. */
export function migrationFeature(
  settings: BrokerSettings,
  onError: (error: unknown) => void,
): FeatureKind<TopicMigration> {
  const waitsForCheck = !profileOf(settings).migratesAtOnce;
  const checkPeriodSeconds = settings.clusterMigrationCheckDurationSeconds;
  return {
    type: TopicMigration,
    isNeeded: ({ policies }) => policies.migratedTo !== undefined,
    create: (topic) =>
      new TopicMigration({ topic, replication: topic.features.attach(TopicReplication), waitsForCheck, onError }),
    ...(waitsForCheck && checkPeriodSeconds > 0 && { checkPeriodSeconds }),
  };
}

/**
 * Moves the clients of a topic to another cluster. If the topic is replicated, they find all messages there: producers
 * connect to the other cluster when it has the last message, and the subscriptions continue after that message.
 */
export class TopicMigration implements TopicFeature, MigrationHooks {
  readonly migration: MigrationHooks = this;
  readonly #options: TopicMigrationOptions;
  /** The subscriptions that have moved or are about to move. */
  readonly #handedOver = new Map<string, Promise<boolean>>();
  #state: State = { kind: "here" };
  /** The cluster that the policy names now. It can change or be withdrawn while the topic moves. */
  #target: ClusterUrls | undefined;
  #handover: Pick<SubscriptionHandover, "move" | "terminate"> | undefined;
  /** Whether the topic was loaded or checked since the policy has named a cluster. */
  #isChecked = false;

  constructor(options: TopicMigrationOptions) {
    this.#options = options;
  }

  get to(): ClusterUrls | undefined {
    return this.#state.kind === "moved" ? this.#state.to : undefined;
  }

  get isPending(): boolean {
    return this.#state.kind === "planned" || this.#state.kind === "moving";
  }

  get acceptsMessages(): boolean {
    return this.#state.kind === "here" || this.#state.kind === "planned";
  }

  get ended(): Promise<void> | undefined {
    return this.#state.kind === "moving" ? this.#state.ended : undefined;
  }

  async open(): Promise<void> {
    this.#isChecked = true;
  }

  check(): Promise<void> {
    this.#isChecked = true;
    return this.applyPolicies({ migratedTo: this.#target });
  }

  /** Resolves when a topic that is not replicated has moved. Other topics move in the background. */
  async applyPolicies({ migratedTo: to }: Pick<EffectivePolicies, "migratedTo">): Promise<void> {
    const { kind } = this.#state;
    this.#target = to;
    if (to === undefined) {
      this.#isChecked = false;
      if (kind === "moved") this.#state = { kind: "here" };
      return;
    }
    if (kind === "moved") this.#state = { kind, to };
    if (kind !== "here" || (this.#options.waitsForCheck && !this.#isChecked)) return;
    this.#state = { kind: "planned" };
    const moving = this.#move().catch((error: unknown) => {
      this.#state = { kind: "here" };
      this.#options.onError(error);
    });
    if (this.#options.replication.replicators.size === 0) await moving;
  }

  handOver(subscription: MovingSubscription): Promise<boolean> | undefined {
    const handover = this.#handover;
    if (handover === undefined) return undefined;
    const { name, cursor } = subscription;
    const underWay = this.#handedOver.get(name);
    if (underWay !== undefined) return underWay;
    const isFinished = cursor.backlogEntries === 0;
    const moving = handover.move(subscription).catch((error: unknown) => {
      this.#options.onError(error);
      return isFinished;
    });
    this.#handedOver.set(name, moving);
    void moving.then((hasMoved) => {
      // A reader can come back, and consumers that have to stay move later.
      if (!hasMoved || !cursor.durable) this.#handedOver.delete(name);
    });
    return moving;
  }

  async #move(): Promise<void> {
    const { topic, replication } = this.#options;
    let to: ClusterUrls | undefined;
    for (;;) {
      if (!(await replication.sends.reach(UNSENT_MAX))) return;
      if (this.#target === undefined) {
        this.#state = { kind: "here" };
        return;
      }
      const ended = Promise.withResolvers<void>();
      this.#state = { kind: "moving", ended: ended.promise };
      try {
        // A terminated topic accepts no messages, so its producers have to wait.
        const waitMs = topic.ledger.terminatedAt === undefined ? WAIT_MS : undefined;
        const isComplete = await replication.sends.reach(0, waitMs);
        if (isComplete && this.#target !== undefined) await this.#end(this.#target);
        to = this.#target;
        if (isComplete && to !== undefined) {
          this.#state = { kind: "moved", to };
          break;
        }
        this.#state = { kind: "planned" };
        const reason = `The migration of ${topic.name} was interrupted`;
        topic.disconnectProducers(new BrokerError(ServerError.ServiceNotReady, reason));
      } finally {
        ended.resolve();
      }
    }
    topic.disconnectProducers(new TopicMigratedError(topic.name, to), to);
    topic.notifyEnd();
  }

  async #end(to: ClusterUrls): Promise<void> {
    const { topic, replication, onError } = this.#options;
    const { ledger } = topic;
    if (ledger.readOnly) return;
    const isClosed = ledger.terminatedAt !== undefined && !replication.isMigrated;
    if (ledger.terminatedAt === undefined) {
      await replication.markMigrated();
      await ledger.terminate();
    }
    // Some messages can have been stored since the last check.
    await replication.sends.reach(0);
    this.#handover = await replication.handoverTo(to).catch((error: unknown) => {
      // The subscriptions keep the positions that they have there.
      onError(error);
      return undefined;
    });
    // A topic that was terminated before its migration stays so.
    if (isClosed) await this.#handover?.terminate().catch(onError);
  }
}
