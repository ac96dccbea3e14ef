import {
  decodeMarker,
  encodeEntry,
  encodeMarker,
  type Marker,
  MarkerType,
  type MessageMetadata,
  ProtocolError,
  parseEntry,
} from "@pulsewire/protocol";
import { type Clock, type Random, randomUuid, type Timer } from "@pulsewire/runtime";
import { comparePositions, type Entry, type ManagedLedger, type Position } from "../../../managed-ledger/index.ts";
import type { BrokerSettings } from "../../settings/broker-settings.ts";
import { profileOf } from "../../settings/profiles.ts";
import type { Subscription } from "../../subscription/contracts.ts";
import { isReplicated } from "../../subscription/replicated-state.ts";
import { PendingSnapshot } from "./pending-snapshot.ts";
import type { SnapshotCounters } from "./replication-context.ts";
import { SnapshotCache } from "./snapshot-cache.ts";

export interface ReplicatedSubscriptionsOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly settings: BrokerSettings;
  readonly clusterName: string;
  readonly ledger: ManagedLedger;
  /** The counters of the broker. */
  readonly snapshots: SnapshotCounters;
  /** Returns whether the topic is connected to each other cluster. */
  remotes(): ReadonlyMap<string, { readonly isConnected: boolean }>;
  subscriptions(): ReadonlyMap<string, Subscription>;
  /** Creates a replicated subscription that starts with the first message. */
  create(name: string): Promise<Subscription>;
  /** Returns the number of messages published to the topic so far, without markers. */
  published(): number;
  onError(error: unknown): void;
}

/**
 * Keeps the positions of replicated subscriptions equal in all clusters. Positions of different clusters cannot be
 * compared, so the clusters exchange markers through the topic: a snapshot of their positions about every second, and an
 * update when a subscription has passed a snapshot.
 */
export class ReplicatedSubscriptions {
  readonly #options: ReplicatedSubscriptionsOptions;
  readonly #caches = new Map<string, SnapshotCache>();
  readonly #ticker: Timer;
  #pending: PendingSnapshot | undefined;
  /** Number of published messages when the last complete snapshot began. */
  #covered = 0;
  #coveredByPending = 0;

  constructor(options: ReplicatedSubscriptionsOptions) {
    this.#options = options;
    const { clock, settings } = options;
    this.#ticker = clock.setTicker(settings.replicatedSubscriptionsSnapshotFrequencyMillis, () =>
      this.#startSnapshot(),
    );
  }

  /** Called when a subscription has read a marker, which its consumers do not receive. */
  read(subscription: string, entry: Entry): void {
    if (
      entry.metadata.markerType !== MarkerType.REPLICATED_SUBSCRIPTION_SNAPSHOT ||
      entry.metadata.replicatedFrom !== undefined
    )
      return;
    const { localPosition, positions } = markerOf(entry) ?? {};
    if (localPosition === undefined || positions === undefined) return;
    const max = this.#options.settings.replicatedSubscriptionsSnapshotMaxCachedPerSubscription;
    this.#caches
      .getOrInsertComputed(subscription, () => new SnapshotCache(max))
      .add({ local: localPosition, others: positions });
  }

  /** Called when messages of a subscription were acknowledged. */
  acknowledged({ name, cursor }: Pick<Subscription, "name" | "cursor">): void {
    const snapshot = this.#caches.get(name)?.passed(cursor.markDeleted);
    if (snapshot === undefined || !isReplicated(cursor)) return;
    this.#write(MarkerType.REPLICATED_SUBSCRIPTION_UPDATE, { name, positions: snapshot.others });
  }

  /** Called when the topic has received a marker of another cluster. */
  received(entry: Entry, cluster: string): void {
    const marker = markerOf(entry);
    if (marker === undefined) return;
    const { markerType } = entry.metadata;
    if (markerType === MarkerType.REPLICATED_SUBSCRIPTION_SNAPSHOT_REQUEST) this.#answer(marker.name, cluster);
    else if (markerType === MarkerType.REPLICATED_SUBSCRIPTION_SNAPSHOT_RESPONSE) this.#collect(marker, entry);
    else if (markerType === MarkerType.REPLICATED_SUBSCRIPTION_UPDATE) this.#move(marker).catch(this.#options.onError);
  }

  close(): void {
    this.#ticker.cancel();
    this.#endPending();
  }

  #endPending(): void {
    if (this.#pending !== undefined) this.#options.snapshots.pending--;
    this.#pending = undefined;
  }

  #startSnapshot(): void {
    const { clock, random, settings, clusterName, remotes, subscriptions, published, snapshots } = this.#options;
    const timeoutMs = settings.replicatedSubscriptionsSnapshotTimeoutSeconds * 1000;
    if (this.#pending !== undefined) {
      if (clock.monotonicMs() - this.#pending.startedMs < timeoutMs) return;
      snapshots.timedOut++;
      this.#endPending();
    }
    const clusters = remotes();
    if (clusters.size === 0 || ![...subscriptions().values()].some(({ cursor }) => isReplicated(cursor))) return;
    if (published() === this.#covered || [...clusters.values()].some(({ isConnected }) => !isConnected)) return;
    this.#pending = new PendingSnapshot(randomUuid(random), clock.monotonicMs(), [...clusters.keys()]);
    this.#coveredByPending = published();
    snapshots.pending++;
    this.#write(MarkerType.REPLICATED_SUBSCRIPTION_SNAPSHOT_REQUEST, {
      name: this.#pending.id,
      sourceCluster: clusterName,
    });
  }

  #answer(id: string, cluster: string): void {
    const { clusterName, ledger } = this.#options;
    const positions = new Map([[clusterName, ledger.lastConfirmed]]);
    this.#write(MarkerType.REPLICATED_SUBSCRIPTION_SNAPSHOT_RESPONSE, { name: id, positions }, [cluster]);
  }

  #collect({ name: id, positions }: Marker, local: Position): void {
    const pending = this.#pending;
    const { snapshots, clock } = this.#options;
    if (pending?.id !== id) return;
    for (const [cluster, position] of positions ?? []) {
      const progress = pending.answered(cluster, position);
      if (progress === "ask again") {
        this.#write(MarkerType.REPLICATED_SUBSCRIPTION_SNAPSHOT_REQUEST, {
          name: id,
          sourceCluster: this.#options.clusterName,
        });
      } else if (progress === "complete") {
        this.#endPending();
        snapshots.completed++;
        snapshots.completedMs += clock.monotonicMs() - pending.startedMs;
        this.#covered = this.#coveredByPending;
        const { ledgerId, entryId } = local;
        this.#write(MarkerType.REPLICATED_SUBSCRIPTION_SNAPSHOT, {
          name: id,
          localPosition: { ledgerId, entryId },
          positions: pending.positions,
        });
      }
    }
  }

  /** Moves a subscription to the position that it has in another cluster. Creates it if necessary. */
  async #move({ name, positions }: Marker): Promise<void> {
    const { clusterName, subscriptions, create, settings } = this.#options;
    const position = positions?.get(clusterName);
    if (position === undefined) return;
    const subscription = subscriptions().get(name) ?? (await create(name));
    // Applications in two regions can use the same name independently, except in Pulsar.
    if (!isReplicated(subscription.cursor) && !profileOf(settings).movesUnreplicatedSubscriptions) return;
    if (comparePositions(position, subscription.cursor.markDeleted) > 0) subscription.expireUpTo(position);
  }

  #write(type: number, marker: Marker, replicateTo?: readonly string[]): void {
    const { ledger, clock } = this.#options;
    const publishTime = clock.now();
    const metadata: MessageMetadata = {
      producerName: "pulsar.marker",
      sequenceId: 0,
      publishTime,
      markerType: type,
      replicateTo,
    };
    // If a marker cannot be stored, the next snapshot replaces it.
    const ignore = { onAppended: () => undefined, onAppendFailed: () => undefined };
    ledger.append(encodeEntry(metadata, encodeMarker(type, marker)), ignore);
  }
}

/** Returns the content of a marker, or undefined if it is invalid. */
function markerOf(entry: Entry): Marker | undefined {
  try {
    const { metadata, payload } = parseEntry(entry.data);
    return decodeMarker(metadata.markerType ?? 0, payload);
  } catch (error) {
    // Ignore an invalid marker. It must not stop the replication of the topic.
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}
