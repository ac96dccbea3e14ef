import type { Clock } from "@pulsewire/runtime";
import { type MetadataService, type MetadataStore, MeteredMetadata, RenewingMetadata } from "../../metadata/index.ts";
import type { MetadataStatistics } from "../../metadata/metadata-statistics.ts";
import type { ResolvedOptions } from "../options/resolved-options.ts";

export interface NodeSessionOptions {
  nodeId: string;
  /** The clock of this node. */
  clock: Clock;
  timeoutMs: number;
  metadata: MetadataService;
  statistics: MetadataStatistics;
  options: Pick<ResolvedOptions, "metadataFor">;
}

/** Returns the timeout of a broker's session. As in Pulsar, the former name of the setting takes precedence. */
export function sessionTimeoutOf(settings: ResolvedOptions["settings"]): number {
  const { zooKeeperSessionTimeoutMillis: formerMs, metadataStoreSessionTimeoutMillis } = settings;
  return formerMs > 0 ? formerMs : metadataStoreSessionTimeoutMillis;
}

/** Shorter sessions would expire during ordinary work. ZooKeeper also raises them to a minimum. */
const TIMEOUT_MS_MIN = 500;

/** The metadata session of a node. An expired session is replaced with a new one. */
export class NodeSession {
  /** The session that the node uses. */
  readonly metadata: RenewingMetadata;
  #current: MetadataStore;
  #isExpired = false;

  constructor({ nodeId, clock, timeoutMs: givenMs, metadata, statistics, options }: NodeSessionOptions) {
    const timeoutMs = Math.max(givenMs, TIMEOUT_MS_MIN);
    const over = (session: MetadataStore): MetadataStore =>
      new MeteredMetadata(options.metadataFor(session, nodeId), clock, statistics);
    let first: MetadataStore | undefined = metadata.session({ clock, timeoutMs });
    this.#current = first;
    this.metadata = new RenewingMetadata(() => {
      this.#current = first ?? metadata.session({ clock, timeoutMs });
      first = undefined;
      this.#isExpired = false;
      this.#current.onSessionExpired(() => {
        this.#isExpired = true;
        statistics.observer?.onSessionExpired(nodeId);
      });
      return over(this.#current);
    });
  }

  /** Whether the session has expired, and the node has not opened the next one. */
  get isExpired(): boolean {
    return this.#isExpired;
  }

  /** The current session, without request statistics and fault injection. */
  get current(): MetadataStore {
    return this.#current;
  }
}
