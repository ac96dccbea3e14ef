import { SimulationError } from "./simulation-error.ts";
import type { Timeline, TimelineEvent, TimelineNode } from "./timeline.ts";

/** The state of a node. A crash ends the current incarnation of the node, and a restart begins the next one. */
type NodeState = { kind: "running" } | { kind: "paused"; waiting: TimelineEvent[] } | { kind: "crashed" };

const RUNNING: NodeState = { kind: "running" };
const CRASHED: NodeState = { kind: "crashed" };

/** Synchronous work that occupies the event loop of a node, and the events that have become due meanwhile. */
interface LoopBlock {
  untilMs: number;
  readonly overdue: TimelineEvent[];
}

/** A simulated node. It can pause, block its event loop, crash and restart. */
export class SimulatedNode implements TimelineNode {
  readonly name: string;
  /** Difference between the node's wall clock and the virtual time, in ms. */
  skewMs = 0;
  readonly #timeline: Timeline;
  #state: NodeState = RUNNING;
  #incarnation = 0;
  #block: LoopBlock | undefined;

  constructor(name: string, timeline: Timeline) {
    this.name = name;
    this.#timeline = timeline;
  }

  get state(): NodeState["kind"] {
    return this.#state.kind;
  }

  get incarnation(): number {
    return this.#incarnation;
  }

  /** Time in ms until the event loop is free. The code of the node is ahead of the virtual time by this much. */
  get aheadMs(): number {
    return this.#block === undefined ? 0 : this.#block.untilMs - this.#timeline.elapsedMs;
  }

  admits(event: TimelineEvent): boolean {
    if (event.incarnation !== this.#incarnation) return false;
    if (this.#block !== undefined) {
      this.#block.overdue.push(event);
      return false;
    }
    if (this.#state.kind === "running") return true;
    if (this.#state.kind === "paused") this.#state.waiting.push(event);
    return false;
  }

  pause(): void {
    if (this.#state.kind !== "running") throw this.#wrongState("paused");
    this.#state = { kind: "paused", waiting: [] };
  }

  resume(): void {
    if (this.#state.kind !== "paused") throw this.#wrongState("resumed");
    const { waiting } = this.#state;
    this.#state = RUNNING;
    for (const event of waiting) this.#timeline.again(event);
  }

  /** Holds back all events for a time. A second call before the end adds its time. */
  blockLoop(durationMs: number): void {
    if (this.#state.kind === "crashed") throw this.#wrongState("blocked");
    const block = this.#block ?? { untilMs: 0, overdue: [] };
    // The second step lets the events that are due at the very end line up behind the overdue ones.
    const { dueMs } = this.#timeline.after(this.aheadMs + durationMs, () =>
      this.#timeline.after(0, () => this.#unblock(block, dueMs)),
    );
    block.untilMs = dueMs;
    this.#block = block;
  }

  crash(): void {
    if (this.#state.kind === "crashed") throw this.#wrongState("crashed");
    this.#state = CRASHED;
    this.#block = undefined;
    this.#incarnation++;
  }

  restart(): void {
    if (this.#state.kind !== "crashed") throw this.#wrongState("restarted");
    this.#state = RUNNING;
  }

  #unblock(block: LoopBlock, untilMs: number): void {
    if (this.#block !== block || block.untilMs !== untilMs) return;
    this.#block = undefined;
    for (const event of block.overdue) this.#timeline.again(event);
  }

  #wrongState(verb: string): SimulationError {
    return new SimulationError("WrongState", `node ${this.name} is ${this.#state.kind} and cannot be ${verb}`);
  }
}
