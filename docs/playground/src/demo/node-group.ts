import type { MetadataFaults } from "@pulsewire/server";

export interface ClusterNode {
  /** The id by which the cluster and the console know the node. */
  readonly id: string;
  readonly faults: { readonly node: string; kill(): unknown; restart(): Promise<void> };
}

/** Time after which the cluster notices that a node is dead, in ms. A real one takes 30 seconds. */
const NOTICE_MS = 2000;

/** The brokers or the bookies of the cluster. Kills and restarts take turns, so that fast clicks cannot mix them up. */
export class NodeGroup {
  readonly nodes: readonly ClusterNode[];
  /** The ids of the killed nodes. */
  readonly dead: Set<string> = new Set();
  /** The number of kills and restarts so far. */
  changes = 0;
  #queue: Promise<unknown> = Promise.resolve();
  readonly #metadata: MetadataFaults;
  /** The timers that end the sessions of killed nodes. */
  readonly #expiries = new Map<string, ReturnType<typeof setTimeout>>();

  constructor(nodes: readonly ClusterNode[], metadata: MetadataFaults) {
    this.nodes = nodes;
    this.#metadata = metadata;
  }

  get living(): number {
    return this.nodes.length - this.dead.size;
  }

  /** Kills a living node, or restarts a dead one. */
  toggle({ id, faults }: ClusterNode): Promise<void> {
    const change = async (): Promise<void> => {
      if (this.dead.has(id)) {
        // A restart ends the old session itself.
        clearTimeout(this.#expiries.get(id));
        await faults.restart();
        this.dead.delete(id);
      } else {
        await faults.kill();
        this.dead.add(id);
        this.#expiries.set(
          id,
          setTimeout(() => this.#metadata.expireSession(faults.node), NOTICE_MS),
        );
      }
      this.changes++;
    };
    const changing = this.#queue.then(change, change);
    this.#queue = changing;
    return changing;
  }
}
