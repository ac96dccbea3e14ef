import { type Clock, createSeededRandom, type NodeId, type Random, type ServerRuntime } from "@pulsewire/runtime";
import { checkOptions } from "./check-options.ts";
import { NO_REMOTE_FAULTS, type RemoteFaults } from "./faults.ts";
import type { Links } from "./links.ts";
import { type RemoteOptions, remoteOf } from "./remote.ts";
import { SimulatedClock } from "./simulated-clock.ts";
import { simulatedCodec } from "./simulated-codec.ts";
import { SimulatedDisk } from "./simulated-disk.ts";
import { SimulatedHosts } from "./simulated-hosts.ts";
import { SimulatedMessenger } from "./simulated-messenger.ts";
import { SimulatedNetwork } from "./simulated-network.ts";
import { SimulationError } from "./simulation-error.ts";
import type { SimulationOptions } from "./simulation-options.ts";
import { Timeline } from "./timeline.ts";
import type { Trace } from "./trace.ts";
import { World } from "./world.ts";

/** Default time limit of `until` and `finish`, in ms of virtual time. */
const LIMIT_MS_DEFAULT = 300_000;

/** Number of trace lines to include in the error message when a run fails. */
const LINES_IN_ERROR = 20;

/** The runtime of a simulated node. */
export interface SimulatedRuntime extends ServerRuntime {
  readonly network: SimulatedNetwork;
  readonly disk: SimulatedDisk;
}

/**
 * Simulates nodes, their disks and the network between them. Uses virtual time, and one seed for all random numbers.
 * Create a simulation with `createSimulation`.
 *
 * @example
 * const simulation = createSimulation({ seed: 1, drain: drainMicrotasks });
 * const cluster = await simulation.finish(startCluster({ runtime: simulation.runtimeFor("cluster") }));
 */
export class Simulation {
  readonly seed: number;
  /** A clock that does not belong to any node and is therefore never paused. */
  readonly clock: Clock;
  /** Random numbers for use in the test. They do not affect the devices, which have separate sources. */
  readonly random: Random;
  readonly trace: Trace;
  /** Blocks and delays the links between nodes. */
  readonly links: Links;
  /** Cuts, stalls and refuses connections. */
  readonly network: SimulatedHosts;
  /** Delivers messages between nodes. Its `faults` can be changed. */
  readonly messenger: SimulatedMessenger;
  /** Faults of all services that `remote` returns. They can be changed at any time. */
  readonly remoteFaults: RemoteFaults;
  readonly #world: World;
  readonly #options: SimulationOptions;
  readonly #startMs: number;
  readonly #nodes = new Map<NodeId, { runtime: SimulatedRuntime; incarnation: number }>();
  readonly #disks = new Map<NodeId, SimulatedDisk>();

  constructor(options: SimulationOptions) {
    checkOptions(options);
    const { seed, drain, faults = {}, startMs = 1_700_000_000_000, trace = {}, eventsAtOnceMax = 1_000_000 } = options;
    this.seed = seed;
    this.#options = options;
    this.#startMs = startMs;
    const root = createSeededRandom(seed);
    this.#world = new World(root.fork("world"), new Timeline(drain, eventsAtOnceMax), trace);
    this.random = root.fork("test");
    this.clock = new SimulatedClock(this.#timeline, startMs);
    this.trace = this.#world.trace;
    this.links = this.#world.links;
    this.network = new SimulatedHosts(this.#world, faults.network);
    this.messenger = new SimulatedMessenger(this.#world, faults.messenger);
    this.remoteFaults = Object.seal({ ...NO_REMOTE_FAULTS, ...faults.remote });
  }

  /** Virtual time since the start, in ms. */
  get elapsedMs(): number {
    return this.#timeline.elapsedMs;
  }

  /** Number of events since the start, such as expired timers and received messages. */
  get events(): number {
    return this.#timeline.events;
  }

  /** Returns the runtime of a node. A cluster calls this method itself for its brokers and bookies. */
  runtimeFor(name: NodeId): SimulatedRuntime {
    const node = this.#world.node(name);
    const known = this.#nodes.get(name);
    if (known !== undefined && known.incarnation === node.incarnation) return known.runtime;
    if (known === undefined) this.#skew(name);
    const runtime: SimulatedRuntime = {
      clock: new SimulatedClock(this.#timeline, this.#startMs, node),
      random: this.#world.random.fork(`node/${name}/${node.incarnation}`),
      network: new SimulatedNetwork(this.network, name),
      messenger: this.messenger,
      codec: this.#options.codec ?? simulatedCodec,
      disk: this.diskOf(name),
      forNode: (other) => this.runtimeFor(other),
      load: (loading) => this.#timeline.load(loading),
    };
    this.#nodes.set(name, { runtime, incarnation: node.incarnation });
    return runtime;
  }

  /** Returns the disk of a node. The disk survives crashes of the node. */
  diskOf(name: NodeId): SimulatedDisk {
    return this.#disks.getOrInsertComputed(
      name,
      () => new SimulatedDisk(this.#world, this.#world.node(name), this.#options.faults?.disk),
    );
  }

  /**
   * Returns a version of a service, such as a metadata store, that one node calls remotely. Depending on the faults,
   * calls are delayed or lost.
   */
  remote<T extends object>(target: T, options: RemoteOptions<T>): T {
    return remoteOf(this.#world, this.remoteFaults, target, options);
  }

  /** Pauses a node. Its timers and messages wait until it resumes. */
  pause(name: NodeId): void {
    this.trace.note(name, "paused");
    this.#world.node(name).pause();
  }

  resume(name: NodeId): void {
    this.trace.note(name, "resumed");
    this.#world.node(name).resume();
  }

  /**
   * Stands for synchronous work of `durationMs` in a node, and returns at once. Call it from the node's own code.
   *
   * The code that follows sees the node's clocks after the work, and its data leaves the node only then. The other nodes
   * go on meanwhile. The node runs its overdue timers and reads its input after that code. Only clocks, connections and
   * HTTP requests take the work into account, which covers all that a client uses.
   */
  blockLoop(name: NodeId, durationMs: number): void {
    this.trace.note(name, `blocks its event loop for ${durationMs} ms`);
    this.#world.node(name).blockLoop(durationMs);
  }

  /**
   * Crashes a node. Its timers never expire, and its disk can lose unsynced data. Its connections are reset. With
   * `silent`, the other ends are not notified, so their connections hang.
   *
   * Do not use the objects of the crashed node any more. To continue, call `restart` and then `runtimeFor`.
   */
  crash(name: NodeId, options: { silent?: boolean } = {}): void {
    this.trace.note(name, "crashed");
    this.#world.node(name).crash();
    this.network.crashed(name, options.silent ?? false);
    this.#disks.get(name)?.crashed();
  }

  /** Restarts a crashed node. `runtimeFor` then returns the runtime of its next process. */
  restart(name: NodeId): void {
    this.trace.note(name, "restarted");
    this.#world.node(name).restart();
  }

  stateOf(name: NodeId): "running" | "paused" | "crashed" {
    return this.#world.node(name).state;
  }

  /** Sets the difference between a node's wall clock and the virtual time, in ms. */
  skew(name: NodeId, skewMs: number): void {
    this.#world.node(name).skewMs = skewMs;
  }

  /** Advances the virtual time by `durationMs`. */
  async run(durationMs: number): Promise<void> {
    this.#checkIdle();
    await this.#timeline.run(this.elapsedMs + durationMs, () => false);
  }

  /**
   * Advances the time until a condition is true. Rejects with a `SimulationError` if the condition is still false after
   * `limitMs` (default: 300,000).
   */
  async until(condition: () => boolean, limitMs: number = LIMIT_MS_DEFAULT): Promise<void> {
    this.#checkIdle();
    const end = await this.#timeline.run(this.elapsedMs + limitMs, condition);
    if (end === "done" || condition()) return;
    throw this.#gotNowhere(end, limitMs);
  }

  /**
   * Advances the time until a promise settles, and returns its result. Rejects with a `SimulationError` if the promise
   * has not settled after `limitMs` (default: 300,000).
   */
  async finish<T>(promise: Promise<T>, limitMs: number = LIMIT_MS_DEFAULT): Promise<T> {
    let settled = false;
    const settle = (): void => {
      settled = true;
    };
    promise.then(settle, settle);
    await this.until(() => settled, limitMs);
    return promise;
  }

  get #timeline(): Timeline {
    return this.#world.timeline;
  }

  #skew(name: NodeId): void {
    const skewMsMax = this.#options.faults?.clock?.skewMsMax ?? 0;
    if (skewMsMax <= 0) return;
    this.skew(name, Math.round((2 * this.#world.random.fork(`clock/${name}`).float() - 1) * skewMsMax));
  }

  #checkIdle(): void {
    if (this.#timeline.running)
      throw new SimulationError("WrongState", "another run is in progress; wait for that run first");
  }

  #gotNowhere(end: "time" | "idle" | "done", limitMs: number): SimulationError {
    const lines = this.trace.lines.slice(-LINES_IN_ERROR).join("\n");
    const what =
      end === "idle"
        ? "no event is left, so the condition cannot be met"
        : `the condition was not met within ${limitMs} ms`;
    const detail = `seed ${this.seed}, at ${this.elapsedMs.toFixed(3)} ms: ${what}\n${lines}`;
    return new SimulationError(end === "idle" ? "Stuck" : "TimeLimit", detail);
  }
}

/**
 * Creates a simulation.
 * @throws TypeError for an unknown or invalid option.
 */
export function createSimulation(options: SimulationOptions): Simulation {
  return new Simulation(options);
}
