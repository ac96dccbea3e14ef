import type { NodeId, Random } from "@pulsewire/runtime";
import { Links } from "./links.ts";
import { SimulatedNode } from "./simulated-node.ts";
import type { Timeline } from "./timeline.ts";
import { Trace, type TraceOptions } from "./trace.ts";

/** The state that all simulated devices share. */
export class World {
  readonly timeline: Timeline;
  readonly random: Random;
  readonly trace: Trace;
  readonly links: Links;
  readonly #nodes = new Map<NodeId, SimulatedNode>();

  constructor(random: Random, timeline: Timeline, trace: TraceOptions) {
    this.timeline = timeline;
    this.random = random;
    this.trace = new Trace(() => this.timeline.elapsedMs, trace);
    this.timeline.trace = this.trace;
    this.links = new Links((what) => this.trace.note("links", what));
  }

  /** Returns a node. Creates the node when its name is used for the first time. */
  node(name: NodeId): SimulatedNode {
    return this.#nodes.getOrInsertComputed(name, () => new SimulatedNode(name, this.timeline));
  }
}
