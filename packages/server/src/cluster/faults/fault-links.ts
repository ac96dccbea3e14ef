import type { NodeId } from "@pulsewire/runtime";
import type { Nodes } from "./contracts.ts";
import { NodeGate } from "./node-gate.ts";

export function nodesOf(nodes: Nodes): readonly NodeId[] {
  return typeof nodes === "string" ? [nodes] : nodes;
}

/**
 * The state of the links between the nodes of a cluster: whether they are blocked, and how slow they are. Several
 * faults can affect the same link. Each fault lasts until it is disposed.
 */
export class FaultLinks {
  /** Owns the timers of delayed messages. They outlive their senders, and end with the cluster. */
  readonly delays: NodeGate = new NodeGate("network");
  readonly #blocked = new Map<string, number>();
  readonly #slow = new Map<NodeId, number>();

  /** Whether no link is blocked or slow. This is a quick check, because it is made for every message. */
  get clear(): boolean {
    return this.#blocked.size === 0 && this.#slow.size === 0;
  }

  isBlocked(from: NodeId, to: NodeId): boolean {
    return this.#blocked.has(`${nodeOf(from)}>${nodeOf(to)}`);
  }

  /** Returns the additional delay from one node to another, in ms. */
  extraDelayMs(from: NodeId, to: NodeId): number {
    return (this.#slow.get(nodeOf(from)) ?? 0) + (this.#slow.get(nodeOf(to)) ?? 0);
  }

  /** Blocks everything between two groups of nodes until the result is disposed. */
  partition(a: Nodes, b: Nodes): Disposable {
    const links: string[] = [];
    for (const x of nodesOf(a)) for (const y of nodesOf(b)) links.push(`${x}>${y}`, `${y}>${x}`);
    for (const link of links) this.#count(link, 1);
    return undoing(() => {
      for (const link of links) this.#count(link, -1);
    });
  }

  /** Delays everything sent to and from a node until the result is disposed. The delays of several faults are added. */
  slow(node: NodeId, delayMs: number): Disposable {
    this.#slow.set(node, (this.#slow.get(node) ?? 0) + delayMs);
    return undoing(() => {
      const left = (this.#slow.get(node) ?? 0) - delayMs;
      if (left > 0) this.#slow.set(node, left);
      else this.#slow.delete(node);
    });
  }

  #count(link: string, by: number): void {
    const count = (this.#blocked.get(link) ?? 0) + by;
    if (count > 0) this.#blocked.set(link, count);
    else this.#blocked.delete(link);
  }
}

/** Returns the node that a part of a node belongs to. For example, `<node>/auto-recovery` belongs to `<node>`. */
function nodeOf(name: NodeId): NodeId {
  const end = name.indexOf("/");
  return end < 0 ? name : name.slice(0, end);
}

/** Returns a `Disposable` that calls `undo` once. */
export function undoing(undo: () => void): Disposable {
  let done = false;
  return {
    [Symbol.dispose]: () => {
      if (done) return;
      done = true;
      undo();
    },
  };
}
