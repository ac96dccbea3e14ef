import type { Position } from "../../managed-ledger/index.ts";
import type { BrokerConsumer } from "../subscription/contracts.ts";
import type { ConnectedConsumer } from "./connected-consumer.ts";

/** A client can vanish without closing its consumers, so the oldest ones are forgotten beyond this number. */
const CONSUMERS_MAX = 10_000;
/** Time that a consumer has to return from a restore before another restore forgets it. It is twice the usual longest backoff. */
const RETURN_MS_MAX = 120_000;
/**
 * Time for which a closed consumer may only be subscribing again, as ours does at the start of `run`: CLOSE_CONSUMER ->
 * restore -> a producer sends -> SUBSCRIBE with the same name and id.
 */
const RESUBSCRIBE_MS_MAX = 5000;

/** What a consumer repeats when it subscribes again. Consumers of different clients can have the same names and id. */
interface ConsumerNames {
  readonly topic: string;
  readonly subscription: string;
  readonly consumerName: string;
  readonly consumerId: number;
}

/** The times at which consumers were closed, by their identities. The oldest comes first. */
type Closings = Map<string, number>;

interface OpenConsumer {
  /** Its topic and subscription. */
  readonly key: string;
  readonly identity: string;
  state: { kind: "connected" } | { kind: "disconnected" } | { kind: "restored"; sinceMs: number };
  /** Whether it was connected when the latest restore began. */
  wasConnected: boolean;
}

/**
 * The consumers that clients have not closed, whether they are connected or not. They outlast a restore of the cluster,
 * which can remove their subscriptions: restore -> a producer sends -> the consumer or a new peer creates the subscription
 * at the end. Such a subscription starts at the restore instead, so the restore need not wait for any client.
 *
 * A consumer that was already away may be gone for good, so it gives that start only to itself, and to no new peer.
 */
export class OpenConsumers {
  /** The oldest comes first. */
  readonly #all = new Set<OpenConsumer>();
  readonly #bySubscription = new Map<string, Set<OpenConsumer>>();
  readonly #byConsumer = new WeakMap<BrokerConsumer, OpenConsumer>();
  readonly #closedByConnection = new WeakMap<object, Closings>();
  readonly #closedBeforeRestore: Closings = new Map();
  /** The first position after the latest restore. */
  #restoredAt: Position | undefined;

  /** Records a new consumer, or the return of one that was away. */
  add(connected: ConnectedConsumer, connection: object): void {
    const names = namesOf(connected);
    const key = keyOf(names);
    const identity = identityOf(names);
    this.#closedByConnection.get(connection)?.delete(identity);
    this.#closedBeforeRestore.delete(identity);
    const earlier = this.#find(key, (peer) => peer.identity === identity && peer.state.kind !== "connected");
    if (earlier !== undefined) this.#forget(earlier);
    const open: OpenConsumer = { key, identity, state: { kind: "connected" }, wasConnected: false };
    this.#all.add(open);
    this.#bySubscription.getOrInsert(key, new Set()).add(open);
    this.#byConsumer.set(connected.consumer, open);
    if (this.#all.size > CONSUMERS_MAX) this.#forget(this.#all.values().next().value as OpenConsumer);
  }

  /** Forgets a consumer that its client has closed or unsubscribed. */
  delete({ consumer }: ConnectedConsumer): void {
    const open = this.#byConsumer.get(consumer);
    if (open !== undefined) this.#forget(open);
  }

  onClosed(connected: ConnectedConsumer, connection: object, nowMs: number): void {
    this.delete(connected);
    const closings = this.#closedByConnection.getOrInsertComputed(connection, () => new Map());
    closings.set(identityOf(namesOf(connected)), nowMs);
    for (const [identity, closedMs] of closings) {
      if (nowMs - closedMs <= RESUBSCRIBE_MS_MAX && closings.size <= CONSUMERS_MAX) break;
      closings.delete(identity);
    }
  }

  onDisconnected({ consumer }: ConnectedConsumer): void {
    const open = this.#byConsumer.get(consumer);
    if (open?.state.kind === "connected") open.state = { kind: "disconnected" };
  }

  /** Notes the consumers that are connected or may be subscribing again. Call it before the restore ends the `connections`. */
  onRestoring(connections: readonly object[], nowMs: number): void {
    for (const open of this.#all) open.wasConnected = open.state.kind === "connected";
    const recent = connections.flatMap((connection) => [...(this.#closedByConnection.get(connection) ?? [])]);
    for (const [identity, closedMs] of [...this.#closedBeforeRestore, ...recent]) {
      if (nowMs - closedMs <= RESUBSCRIBE_MS_MAX) this.#closedBeforeRestore.set(identity, closedMs);
      else this.#closedBeforeRestore.delete(identity);
    }
  }

  /** @param position The first position that the restored content has not used. */
  onRestored(position: Position, nowMs: number): void {
    this.#restoredAt = position;
    for (const open of this.#all) {
      if (open.state.kind !== "restored") open.state = { kind: "restored", sinceMs: nowMs };
      else if (nowMs - open.state.sinceMs > RETURN_MS_MAX) this.#forget(open);
    }
  }

  /** Returns the first position after the restore, if this consumer or a peer that the restore has disconnected has yet to return. */
  restoredAt(names: ConsumerNames): Position | undefined {
    if (this.#restoredAt === undefined) return undefined;
    const identity = identityOf(names);
    if (this.#closedBeforeRestore.has(identity)) return this.#restoredAt;
    const isExpected = (open: OpenConsumer): boolean =>
      open.state.kind === "restored" && (open.wasConnected || open.identity === identity);
    return this.#find(keyOf(names), isExpected) && this.#restoredAt;
  }

  #find(key: string, matches: (open: OpenConsumer) => boolean): OpenConsumer | undefined {
    for (const open of this.#bySubscription.get(key) ?? []) if (matches(open)) return open;
    return undefined;
  }

  #forget(open: OpenConsumer): void {
    this.#all.delete(open);
    const peers = this.#bySubscription.get(open.key);
    peers?.delete(open);
    if (peers?.size === 0) this.#bySubscription.delete(open.key);
  }
}

function namesOf({ topic, subscription, consumer }: ConnectedConsumer): ConsumerNames {
  const { consumerName, consumerId } = consumer.options;
  return { topic: topic.name.toString(), subscription, consumerName, consumerId };
}

function identityOf({ topic, subscription, consumerName, consumerId }: ConsumerNames): string {
  return JSON.stringify([topic, subscription, consumerName, consumerId]);
}

function keyOf({ topic, subscription }: ConsumerNames): string {
  return JSON.stringify([topic, subscription]);
}
