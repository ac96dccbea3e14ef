import type { Clock, NodeId, ServerRuntime } from "@pulsewire/runtime";
import { checkNames } from "../../check-names.ts";
import type { MetadataStore } from "../../metadata/index.ts";
import { BookieFaultControl } from "./bookie-faults.ts";
import { BrokerFaultControl } from "./broker-faults.ts";
import { CommandFaultControl } from "./command-faults.ts";
import type {
  BookieFaults,
  BrokerFaults,
  ClusterFaults,
  CommandFault,
  CommandFilter,
  FailSendOptions,
  HeldCommands,
  MetadataFaults,
  Nodes,
} from "./contracts.ts";
import { checkedNodes } from "./fault-arguments.ts";
import { FaultLinks, undoing } from "./fault-links.ts";
import type { FaultyCluster } from "./faulty-cluster.ts";
import { gatedMetadata, METADATA_NODE } from "./gated-metadata.ts";
import { gatedClock, gatedRuntime } from "./gated-runtime.ts";
import { MetadataFaultControl } from "./metadata-faults.ts";
import { NodeGate } from "./node-gate.ts";

export interface ClusterFaultControlOptions {
  /** A clock that keeps running while nodes are paused. */
  clock: Clock;
  runtimeOf: (nodeId: NodeId) => ServerRuntime;
}

/** Injects failures into a cluster. */
export class ClusterFaultControl implements ClusterFaults {
  readonly commands: CommandFaultControl;
  readonly #options: ClusterFaultControlOptions;
  readonly #links = new FaultLinks();
  readonly #delayClock: Clock;
  readonly #gates = new Map<NodeId, NodeGate>();
  readonly #runtimes = new Map<NodeId, ServerRuntime>();
  #cluster: FaultyCluster | undefined;
  #closed = false;
  #metadata: MetadataFaultControl | undefined;

  constructor(options: ClusterFaultControlOptions) {
    this.#options = options;
    this.#delayClock = gatedClock(options.clock, this.#links.delays);
    this.commands = new CommandFaultControl(this.#delayClock);
  }

  broker(which: number | string): BrokerFaults {
    const cluster = this.#running;
    const names = cluster.brokers.map(({ nodeId }) => nodeId);
    const index = typeof which === "string" ? names.indexOf(which) : which;
    if (names[index] === undefined) {
      throw new TypeError(`broker ${String(which)} does not exist; the brokers are ${names.join(", ")}`);
    }
    return new BrokerFaultControl({ index, cluster, gateOf: (node) => this.#gateOf(node) });
  }

  bookie(which: number | string): BookieFaults {
    const cluster = this.#running;
    const found = typeof which === "number" ? cluster.bookies[which] : cluster.bookies.find(({ id }) => id === which);
    if (found === undefined) {
      const ids = cluster.bookies.map(({ id }) => id).join(", ");
      throw new TypeError(`bookie ${String(which)} does not exist; the bookies are ${ids}`);
    }
    return new BookieFaultControl({ id: found.id, cluster, gateOf: (node) => this.#gateOf(node), links: this.#links });
  }

  get metadata(): MetadataFaults {
    const { metadata } = this.#running;
    this.#metadata ??= new MetadataFaultControl({ metadata, links: this.#links, sessionOf: this.#sessionOf });
    return this.#metadata;
  }

  partition(a: Nodes, b: Nodes): Disposable {
    const known = [...this.#nodes, METADATA_NODE];
    const [left, right] = [checkedNodes(a, known), checkedNodes(b, known)];
    const both = left.find((node) => right.includes(node));
    if (both !== undefined) throw new TypeError(`partition needs different nodes, but ${both} is in both groups`);
    const cut = this.#links.partition(left, right);
    const offline = [...(left.includes(METADATA_NODE) ? right : []), ...(right.includes(METADATA_NODE) ? left : [])];
    const { metadata } = this.#running;
    for (const node of offline) metadata.disconnect(this.#sessionOf(node));
    return undoing(() => {
      cut[Symbol.dispose]();
      if (this.#closed) return;
      for (const node of offline) {
        if (!this.#links.isBlocked(node, METADATA_NODE)) metadata.reconnect(this.#sessionOf(node));
      }
    });
  }

  failNextSend(options: FailSendOptions = {}): CommandFault {
    checkNames("failNextSend", options, ["error", "message", "topic", "count"]);
    const { error = "NotAllowedError", message = "failed on purpose", count = 1, topic } = options;
    return this.commands.failSend(error, message, topic === undefined ? { count } : { count, topic });
  }

  holdReceipt(options: CommandFilter = {}): HeldCommands {
    checkNames("holdReceipt", options, ["topic", "count"]);
    const { count = 1, topic } = options;
    return this.commands.hold("SEND_RECEIPT", topic === undefined ? { count } : { count, topic });
  }

  /** Returns whether the broker at an index is paused. Also answers while the cluster is restored. */
  isPaused(broker: number): boolean {
    const node = this.#cluster?.brokers[broker]?.nodeId;
    const gate = node === undefined ? undefined : this.#gates.get(node);
    return gate !== undefined && !gate.open && !gate.dead;
  }

  /** Returns the current process of a node. A restart replaces it. */
  processOf(node: NodeId): { readonly dead: boolean } {
    return this.#gateOf(node);
  }

  /**
   * Returns the runtime for a node's current process, or for its next process if the current one was killed. Only the
   * cluster calls this method.
   */
  runtimeFor(node: NodeId): ServerRuntime {
    const gate = this.#gates.get(node);
    const runtime = this.#runtimes.get(node);
    if (gate?.dead === false && runtime !== undefined) return runtime;
    const next = new NodeGate(node);
    const gated = gatedRuntime(this.#options.runtimeOf(node), next, this.#links);
    this.#gates.set(node, next);
    this.#runtimes.set(node, gated);
    return gated;
  }

  /** Wraps the metadata session of a node's process, so that faults affect it. Only the cluster calls this method. */
  metadataFor(session: MetadataStore, node: NodeId): MetadataStore {
    return gatedMetadata(session, { gate: this.#gateOf(node), links: this.#links, clock: this.#delayClock });
  }

  /**
   * Wraps the cluster's own metadata session, which holds the tenants, namespaces and policies of all brokers. It belongs
   * to no node, so only the faults of the store affect it. Only the cluster calls this method.
   */
  sharedMetadata(session: MetadataStore): MetadataStore {
    return gatedMetadata(session, { gate: new NodeGate("cluster"), links: this.#links, clock: this.#delayClock });
  }

  /**
   * Rejects all further faults. Also resumes all paused nodes, because a paused one cannot stop. Only the cluster calls
   * this method, when it stops.
   */
  close(): void {
    this.#closed = true;
    for (const gate of this.#gates.values()) gate.resumeNow();
  }

  /** Discards delayed commands and messages. Only the cluster calls this method, once it has stopped. */
  discardDelayed(): void {
    this.#links.delays.kill();
  }

  /** Starts a new node. Ends its process if it cannot start. Only the cluster calls this method. */
  async addNode<T>(node: NodeId, start: () => Promise<T>): Promise<T> {
    try {
      return await start();
    } catch (error) {
      this.#gates.get(node)?.kill();
      this.#gates.delete(node);
      this.#runtimes.delete(node);
      throw error;
    }
  }

  /** Ends the processes of all nodes. Only the cluster calls this method, once it has stopped. */
  killAll(): void {
    for (const gate of this.#gates.values()) gate.kill();
  }

  /** Sets the cluster that faults apply to. The cluster calls this method once it has started. */
  serve(cluster: FaultyCluster): void {
    this.#cluster = cluster;
  }

  /** Starts a node again. Stops it if the cluster has been closed in the meantime. Only the cluster calls this method. */
  async startNode<T>(start: () => Promise<T>, stop: (node: T) => Promise<void>): Promise<T> {
    this.#checkOpen();
    const node = await start();
    if (this.#closed) await stop(node);
    this.#checkOpen();
    return node;
  }

  #checkOpen(): void {
    if (this.#closed) throw new Error("faults cannot be injected: the cluster is closed");
  }

  get #running(): FaultyCluster {
    this.#checkOpen();
    if (this.#cluster === undefined) throw new Error("faults cannot be injected while the cluster is starting");
    return this.#cluster;
  }

  #gateOf(node: NodeId): NodeGate {
    const gate = this.#gates.get(node);
    if (gate === undefined) throw this.#unknownNode(node);
    return gate;
  }

  /** The names of all brokers and bookies. */
  get #nodes(): readonly NodeId[] {
    const { brokers, bookies } = this.#running;
    return [...brokers.map(({ nodeId }) => nodeId), ...bookies.map(({ id }) => id)];
  }

  #unknownNode(name: unknown): TypeError {
    return new TypeError(`node ${String(name)} does not exist; the nodes are ${this.#nodes.join(", ")}`);
  }

  readonly #sessionOf = (node: NodeId): MetadataStore => {
    const { brokers, bookies } = this.#running;
    const found =
      brokers.find(({ nodeId }) => nodeId === node)?.session ?? bookies.find(({ id }) => id === node)?.metadata;
    if (found === undefined) throw this.#unknownNode(node);
    return found;
  };
}
