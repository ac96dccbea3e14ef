import type { NodeId } from "@pulsewire/runtime";

/** The state of one process. `dead` is final, because the next process of the node has its own gate. */
type GateState = { kind: "open" } | { kind: "paused"; waiting: (() => void)[] } | { kind: "dead" };

const OPEN: GateState = { kind: "open" };
const DEAD: GateState = { kind: "dead" };

/**
 * Pauses and kills one process of a node. All events of the process pass through this gate, which can delay or drop
 * them.
 */
export class NodeGate {
  readonly node: NodeId;
  /** Number of active `fill` faults. The bookie is writable again when the last one ends. */
  fills = 0;
  #state: GateState = OPEN;
  /** Number of active pauses, which can overlap. */
  #pauses = 0;
  readonly #owned = new Set<Disposable>();
  readonly #death = Promise.withResolvers<void>();

  constructor(node: NodeId) {
    this.node = node;
  }

  get open(): boolean {
    return this.#state === OPEN;
  }

  get dead(): boolean {
    return this.#state === DEAD;
  }

  /** Runs an event now, or when the node resumes if it is paused. Drops the event if the process has been killed. */
  pass(effect: () => void): void {
    if (this.#state.kind === "open") effect();
    else if (this.#state.kind === "paused") this.#state.waiting.push(effect);
  }

  /** Waits until the node is running. Never resolves if the process has been killed. */
  passed(): Promise<void> {
    return new Promise((resolve) => this.pass(resolve));
  }

  /** Resolves when the process is killed. */
  get died(): Promise<void> {
    return this.#death.promise;
  }

  pause(): void {
    this.#pauses++;
    if (this.#state.kind === "open") this.#state = { kind: "paused", waiting: [] };
  }

  /** Ends one pause. The node resumes when no pause is left. */
  resume(): void {
    this.#pauses--;
    if (this.#pauses <= 0) this.resumeNow();
  }

  /** Ends all pauses. */
  resumeNow(): void {
    if (this.#state.kind !== "paused") return;
    const { waiting } = this.#state;
    this.#state = OPEN;
    // Pass each event through the gate again, because an earlier event may have paused the node.
    for (const effect of waiting) this.pass(effect);
  }

  /** Kills the process and disposes all objects registered with `own`. */
  kill(): void {
    this.#state = DEAD;
    this.#death.resolve();
    for (const held of this.#owned) held[Symbol.dispose]();
    this.#owned.clear();
  }

  /** Registers an object that must be disposed when the process is killed. */
  own(held: Disposable): void {
    this.#owned.add(held);
  }

  /** Removes an object that has already been disposed. */
  disown(held: Disposable): void {
    this.#owned.delete(held);
  }
}
