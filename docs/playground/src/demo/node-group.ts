export interface ClusterNode {
  /** The id by which the cluster and the console know the node. */
  readonly id: string;
  readonly faults: { kill(): unknown; restart(): Promise<void> };
}

/** The brokers or the bookies of the cluster. Kills and restarts take turns, so that fast clicks cannot mix them up. */
export class NodeGroup {
  readonly nodes: readonly ClusterNode[];
  /** The ids of the killed nodes. */
  readonly dead: Set<string> = new Set();
  /** The number of kills and restarts so far. */
  changes = 0;
  #queue: Promise<unknown> = Promise.resolve();

  constructor(nodes: readonly ClusterNode[]) {
    this.nodes = nodes;
  }

  get living(): number {
    return this.nodes.length - this.dead.size;
  }

  /** Kills a living node, or restarts a dead one. */
  toggle({ id, faults }: ClusterNode): Promise<void> {
    const change = async (): Promise<void> => {
      if (this.dead.has(id)) {
        await faults.restart();
        this.dead.delete(id);
      } else {
        await faults.kill();
        this.dead.add(id);
      }
      this.changes++;
    };
    const changing = this.#queue.then(change, change);
    this.#queue = changing;
    return changing;
  }
}
