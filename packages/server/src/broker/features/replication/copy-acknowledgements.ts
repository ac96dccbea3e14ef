import { parseEntry } from "@pulsewire/protocol";
import { type Clock, Timeout } from "@pulsewire/runtime";
import { comparePositions, type ManagedCursor, type Position } from "../../../managed-ledger/index.ts";
import { sourcePositionOf } from "../../topic/publishing/remote-producer.ts";
import type { RemoteCluster, RemoteConsumer } from "./remote-cluster.ts";

/** Number of messages to receive before their acknowledgements are sent. */
const ROUND_MESSAGES = 1000;
/** Maximum time to receive so many messages, in ms. */
const ROUND_MS = 15_000;

export interface CopyAcknowledgementsOptions {
  readonly clock: Clock;
  readonly remote: Pick<RemoteCluster, "openConsumer">;
  readonly topic: string;
  /** The name of this cluster. */
  readonly clusterName: string;
  /** A Shared subscription that exists in both clusters. */
  readonly subscription: string;
  /** The cursor of the subscription in this cluster. */
  readonly cursor: Pick<ManagedCursor, "isAcknowledged" | "backlogEntries">;
  /** The position in the other cluster up to which everything is acknowledged. Undefined before the first entry. */
  readonly after: Position | undefined;
  /** The position of the last replicated entry in the other cluster. */
  readonly end: Position;
}

/**
 * Acknowledges in another cluster what a subscription has acknowledged individually in this one. Resolves with whether
 * the other cluster has all its unacknowledged messages: some can have expired there. Rejects if the connection breaks.
 */
export async function copyAcknowledgements(options: CopyAcknowledgementsOptions): Promise<boolean> {
  const { remote, topic, subscription, after } = options;
  const broken = Promise.withResolvers<never>();
  // The error is only relevant while the copy waits for something.
  broken.promise.catch(() => undefined);
  const onClosed = (error: Error): void => broken.reject(error);
  const common = { topic, onClosed };
  const owner = await remote.openConsumer({ ...common, subscription, durable: true, onEntry: () => undefined });
  try {
    const entries = new ReplicatedEntries(options);
    const onEntry = (position: Position, entry: Uint8Array): void => entries.add(position, entry);
    const name = `${subscription}-acknowledgements`;
    const reader = await remote.openConsumer({ ...common, subscription: name, durable: false, after, onEntry });
    try {
      return await Promise.race([broken.promise, entries.copy(reader, owner)]);
    } finally {
      await reader.close();
    }
  } finally {
    await owner.close();
  }
}

/** The entries of the other cluster, received in rounds. */
class ReplicatedEntries {
  readonly #options: CopyAcknowledgementsOptions;
  #end: Position;
  #missing: number;
  #acknowledged: Position[] = [];
  #messages = 0;
  #hasEnded = false;
  #round = Promise.withResolvers<void>();

  constructor(options: CopyAcknowledgementsOptions) {
    this.#options = options;
    this.#end = options.end;
    this.#missing = options.cursor.backlogEntries;
  }

  async copy(reader: RemoteConsumer, owner: RemoteConsumer): Promise<boolean> {
    const last = await reader.last();
    if (last === undefined) return false;
    // The last replicated entry can be a marker, which consumers do not receive.
    if (comparePositions(last, this.#end) < 0) this.#end = last;
    while (!this.#hasEnded) {
      this.#messages = 0;
      this.#round = Promise.withResolvers();
      reader.request(ROUND_MESSAGES);
      await this.#received();
      const acknowledged = this.#acknowledged;
      this.#acknowledged = [];
      if (acknowledged.length > 0) await owner.acknowledge(acknowledged);
    }
    return this.#missing === 0;
  }

  add(position: Position, entry: Uint8Array): void {
    const { cursor, clusterName } = this.#options;
    if (this.#hasEnded) return;
    const { metadata } = parseEntry(entry);
    const source = metadata.replicatedFrom === clusterName ? sourcePositionOf(metadata) : undefined;
    const isReplicated = source !== undefined && comparePositions(position, this.#end) <= 0;
    if (isReplicated && cursor.isAcknowledged(source)) this.#acknowledged.push(position);
    else if (isReplicated) this.#missing--;
    this.#messages += metadata.numMessagesInBatch ?? 1;
    this.#hasEnded = comparePositions(position, this.#end) >= 0;
    if (this.#hasEnded || this.#messages >= ROUND_MESSAGES) this.#round.resolve();
  }

  async #received(): Promise<void> {
    const { clock, topic } = this.#options;
    const timeout = new Timeout(clock, ROUND_MS, () => {
      throw new Error(`${topic}: the other cluster does not deliver its messages`);
    });
    await timeout.run(() => this.#round.promise);
  }
}
