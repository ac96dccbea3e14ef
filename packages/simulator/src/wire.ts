import type { NodeId, Random } from "@pulsewire/runtime";
import { between, happens } from "./chance.ts";
import type { NetworkFaults } from "./faults.ts";
import type { TimelineEvent } from "./timeline.ts";
import type { World } from "./world.ts";

/** Data that is sent in one piece. */
export interface Segment {
  bytes: number;
  /** Called at the receiving node when the data arrives. */
  arrive: () => void;
}

/** The state of a wire. A `dead` wire loses all data without notifying either end. */
type WireState = "live" | "dead";

export interface WireOptions {
  world: World;
  faults: NetworkFaults;
  random: Random;
  from: NodeId;
  to: NodeId;
  /** Called when the connection breaks while data is being sent. */
  onCut: () => void;
}

/** One direction of a connection. Segments arrive in order or are lost. */
export class Wire {
  readonly #options: WireOptions;
  readonly #travelling = new Set<TimelineEvent>();
  #waiting: Segment[] = [];
  #healed: Disposable | undefined;
  #lastDueMs = 0;
  #state: WireState = "live";

  constructor(options: WireOptions) {
    this.#options = options;
  }

  get from(): NodeId {
    return this.#options.from;
  }

  get to(): NodeId {
    return this.#options.to;
  }

  send(segment: Segment): void {
    if (this.#state === "dead") return;
    const { world, faults, random, from, to, onCut } = this.#options;
    if (happens(random, faults.cutProbability)) {
      world.trace.note(from, `~ ${to}: connection lost`);
      onCut();
    } else if (this.#waiting.length > 0 || world.links.isBlocked(from, to)) this.#wait(segment);
    else this.#travel(segment);
  }

  /** Breaks the wire. All segments in transit and all later segments are lost. */
  kill(): void {
    this.#state = "dead";
    for (const event of this.#travelling) event.cancelled = true;
    this.#travelling.clear();
    this.#waiting = [];
    this.#healed?.[Symbol.dispose]();
  }

  #wait(segment: Segment): void {
    this.#waiting.push(segment);
    this.#healed ??= this.#options.world.links.onHealed(() => this.#resume());
  }

  #resume(): void {
    const { world, from, to } = this.#options;
    if (world.links.isBlocked(from, to)) return;
    this.#healed?.[Symbol.dispose]();
    this.#healed = undefined;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const segment of waiting) this.#travel(segment);
  }

  #travel({ bytes, arrive }: Segment): void {
    const { world, faults, random, from, to } = this.#options;
    const { timeline, links } = world;
    const { delayMsMin, delayMsMax, bandwidthBytesPerSecond } = faults;
    const sendingMs = bandwidthBytesPerSecond > 0 ? (bytes / bandwidthBytesPerSecond) * 1000 : 0;
    const delayMs = between(random, delayMsMin, delayMsMax) + links.extraDelayMs(from, to);
    const leavesMs = timeline.elapsedMs + world.node(from).aheadMs;
    // Do not let a segment arrive before the previous one.
    this.#lastDueMs = Math.max(leavesMs + delayMs, this.#lastDueMs) + sendingMs;
    const event = timeline.at(
      this.#lastDueMs,
      () => {
        this.#travelling.delete(event);
        arrive();
      },
      world.node(to),
    );
    this.#travelling.add(event);
  }
}
