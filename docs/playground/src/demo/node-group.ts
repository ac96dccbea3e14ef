export interface ClusterNode {
  /** The id by which the cluster and the console know the node. */
  readonly id: string;
  readonly faults: { kill(): unknown; restart(): Promise<void> };
}

/** The brokers or the bookies of the cluster. Kills and restarts take turns, so that fast clicks cannot mix them up. */
export class NodeGroup {
  readonly nodes: readonly ClusterNode[];
  readonly dead: Set<ClusterNode> = new Set();
  #queue: Promise<unknown> = Promise.resolve();

  constructor(nodes: readonly ClusterNode[]) {
    this.nodes = nodes;
  }

  /** Kills a living node, if possible one of the preferred. Resolves with its id, or `undefined` if all are dead. */
  kill(preferred: readonly string[]): Promise<string | undefined> {
    return this.#inTurn(async () => {
      const living = this.nodes.filter((node) => !this.dead.has(node));
      // The first bookie runs the Auditor. Its successor would restore the lost copies at once, without the delay.
      const victim = living.findLast(({ id }) => preferred.includes(id)) ?? living.at(-1);
      if (victim === undefined) return undefined;
      await victim.faults.kill();
      this.dead.add(victim);
      return victim.id;
    });
  }

  /** Restarts all dead nodes, and resolves with their ids. */
  restart(): Promise<string[]> {
    return this.#inTurn(async () => {
      const dead = this.nodes.filter((node) => this.dead.has(node));
      for (const node of dead) {
        await node.faults.restart();
        this.dead.delete(node);
      }
      return dead.map(({ id }) => id);
    });
  }

  #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const changing = this.#queue.then(change, change);
    this.#queue = changing;
    return changing;
  }
}
