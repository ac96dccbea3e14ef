import type { NodeId } from "@pulsewire/runtime";
import type { BrokerNode } from "../nodes/broker-node.ts";
import type { BrokerFaults } from "./contracts.ts";
import { checkNothing } from "./fault-arguments.ts";
import { undoing } from "./fault-links.ts";
import type { FaultyCluster } from "./faulty-cluster.ts";
import type { NodeGate } from "./node-gate.ts";

export interface BrokerFaultControlOptions {
  index: number;
  cluster: FaultyCluster;
  gateOf: (node: NodeId) => NodeGate;
}

/** Injects failures into one broker. */
export class BrokerFaultControl implements BrokerFaults {
  readonly #options: BrokerFaultControlOptions;

  constructor(options: BrokerFaultControlOptions) {
    this.#options = options;
  }

  get node(): NodeId {
    return this.#node.nodeId;
  }

  async kill(...nothing: readonly []): Promise<void> {
    checkNothing("kill", nothing);
    const { cluster, index } = this.#options;
    const node = this.#node;
    this.#gate.kill();
    // Keep the stopped node in the list, so that its metadata session ends with the cluster.
    const stopped = node.abandon();
    if (stopped === node) return;
    cluster.brokers[index] = stopped;
    await node.listeners.close();
  }

  async restart(...nothing: readonly []): Promise<void> {
    checkNothing("restart", nothing);
    const { cluster, index } = this.#options;
    await this.kill();
    const before = this.#node;
    cluster.metadata.expire(before.session);
    cluster.brokers[index] = await cluster.startBroker(index, before);
  }

  pause(...nothing: readonly []): Disposable {
    checkNothing("pause", nothing);
    const gate = this.#gate;
    const { broker } = this.#node;
    gate.pause();
    const reason = Symbol("paused by a fault");
    const connections = [...broker.connections];
    for (const { readPauses } of connections) readPauses.add(reason);
    return undoing(() => {
      gate.resume();
      if (gate.dead) return;
      for (const { readPauses } of connections) readPauses.remove(reason);
    });
  }

  disconnectClients(...nothing: readonly []): number {
    checkNothing("disconnectClients", nothing);
    const connections = [...this.#node.broker.connections];
    for (const { channel } of connections) channel.destroy(new Error("disconnected by a fault"));
    return connections.length;
  }

  get #node(): BrokerNode {
    return this.#options.cluster.brokers[this.#options.index] as BrokerNode;
  }

  get #gate(): NodeGate {
    return this.#options.gateOf(this.#node.nodeId);
  }
}
