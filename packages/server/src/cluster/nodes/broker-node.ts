import type { Random, ServerRuntime } from "@pulsewire/runtime";
import type { BookKeeperClient } from "../../bookkeeper/client/bookkeeper-client.ts";
import type { LossPolicy } from "../../bookkeeper/client/ledger-losses.ts";
import { createBookKeeperClient, type EntryPool, type LedgerObserver } from "../../bookkeeper/index.ts";
import type { Authorizer } from "../../broker/auth/authorizer.ts";
import { Broker } from "../../broker/broker.ts";
import type { CommandInterceptor } from "../../broker/connection/command-interceptor.ts";
import type { OpenConsumers } from "../../broker/connection/open-consumers.ts";
import type { ResourceGroupLimits } from "../../broker/limits/broker-limits.ts";
import type { Placement } from "../../broker/ownership/balancing/placement.ts";
import type { BrokerDirectory } from "../../broker/ownership/broker-directory.ts";
import { offloadCredentialsOf } from "../../broker/policies/offload-policies.ts";
import { createSubscription } from "../../broker/subscription/subscription.ts";
import type { ClientObserver } from "../../broker/topic/client-observer.ts";
import { BrokerListeners, type ListenerPorts } from "../../listeners/broker-listeners.ts";
import { createManagedLedgerFactory } from "../../managed-ledger/index.ts";
import type { MetadataService, MetadataStatistics, MetadataStore } from "../../metadata/index.ts";
import { Offloaders } from "../../offload/offloaders.ts";
import type { DeletionHold } from "../deletion/deletion-hold.ts";
import type { HttpHandler } from "../options/cluster-options.ts";
import type { ResolvedOptions } from "../options/resolved-options.ts";
import type { PolicyEventLog } from "../policy-events/policy-event-log.ts";
import type { OffloadStorage } from "../tiered-storage/offload-storage.ts";
import { HealthCheck } from "./health-check.ts";
import { NodeSession, sessionTimeoutOf } from "./node-session.ts";

export interface BrokerNodeOptions {
  index: number;
  /** The runtime of this node. */
  runtime: ServerRuntime;
  metadata: MetadataService;
  statistics: MetadataStatistics;
  directory: BrokerDirectory<Broker>;
  placement: Placement;
  resourceGroups: ResourceGroupLimits;
  policyEvents: PolicyEventLog;
  pool: EntryPool;
  offloadStorage: OffloadStorage;
  options: ResolvedOptions;
  authorizer: Authorizer;
  http: HttpHandler;
  interceptor: CommandInterceptor;
  observer: ClientObserver | undefined;
  /** Called with the reason when a listener refuses the origin or the host name of a request. */
  onRefused: (reason: string) => void;
  openConsumers: OpenConsumers;
  losses: LossPolicy;
  ledgerObserver: LedgerObserver | undefined;
  hold: DeletionHold | undefined;
  /** The ports to listen on when the broker is restarted: those of its previous process. */
  ports?: ListenerPorts;
}

/** Returns a broker's node name, which is unique in its cluster. */
export function brokerNodeId(index: number): string {
  return `broker-${index}`;
}

/** A running broker with its metadata session and its listeners. */
export interface BrokerNode {
  readonly nodeId: string;
  readonly broker: Broker;
  /** The current metadata session. */
  readonly session: MetadataStore;
  /** The metadata store as the broker sees it, across sessions and with faults. */
  readonly metadata: MetadataStore;
  readonly bookkeeper: BookKeeperClient;
  readonly health: HealthCheck;
  readonly listeners: BrokerListeners;
  /** Closes the broker and then its listeners. Closing the broker disconnects its clients. */
  close(): Promise<void>;
  /**
   * Stops the broker without closing anything, as in a crash. Returns the stopped node. Calling `close` on the stopped
   * node only ends its metadata session.
   */
  abandon(): BrokerNode;
}

/**
 * Opens the listeners and then starts the broker, because the broker's id and URLs contain the ports of the listeners.
 */
export async function startBrokerNode(node: BrokerNodeOptions): Promise<BrokerNode> {
  const { index, runtime, options, http, ports } = node;
  const nodeId = brokerNodeId(index);
  const listeners = await BrokerListeners.open({
    network: runtime.network,
    codec: runtime.codec,
    random: runtime.random,
    readFile: runtime.readFile,
    options,
    first: index === 0,
    http,
    onRefused: node.onRefused,
    ports,
  });
  const { clock, messenger } = runtime;
  const session = new NodeSession({ ...node, nodeId, clock, timeoutMs: sessionTimeoutOf(options.settings) });
  const common = { clock, random: runtime.random.fork(nodeId), messenger, metadata: session.metadata, nodeId };
  const bookkeeper = createBookKeeperClient({
    ...common,
    settings: options.storage.client,
    losses: node.losses,
    observer: node.ledgerObserver,
  });
  try {
    const broker = await startBroker(node, { ...common, bookkeeper }, listeners);
    listeners.serve(broker);
    return brokerNode(nodeId, broker, session, listeners, bookkeeper);
  } catch (error) {
    bookkeeper.close();
    await session.metadata.close();
    await listeners.close();
    throw error;
  }
}

function brokerNode(
  nodeId: string,
  broker: Broker,
  session: NodeSession,
  listeners: BrokerListeners,
  bookkeeper: BookKeeperClient,
): BrokerNode {
  const node: BrokerNode = {
    nodeId,
    broker,
    metadata: session.metadata,
    bookkeeper,
    health: new HealthCheck(broker.clock, bookkeeper, broker.settings),
    get session() {
      return session.current;
    },
    listeners,
    close: async () => {
      await broker.close().finally(() => bookkeeper.close());
      await listeners.close();
    },
    abandon: () => {
      broker.abandon();
      const stopped: BrokerNode = {
        ...node,
        session: session.current,
        close: () => session.current.close(),
        abandon: () => stopped,
      };
      return stopped;
    },
  };
  return node;
}

function startBroker(
  node: BrokerNodeOptions,
  common: { metadata: MetadataStore; random: Random; bookkeeper: BookKeeperClient },
  { urls }: BrokerListeners,
): Promise<Broker> {
  const { runtime, directory, options } = node;
  const { clock, codec, random } = runtime;
  const { metadata, bookkeeper } = common;
  return Broker.start({
    policiesOf: node.hold?.policiesOf,
    clusterName: options.clusterName,
    urls,
    settings: options.settings,
    clock,
    codec,
    random: common.random,
    connectToCluster: options.connectToCluster,
    metadata,
    ledgers: createManagedLedgerFactory({
      clock,
      bookkeeper,
      metadata,
      cacheBytesMax: options.settings.managedLedgerCacheSizeMB * 1024 * 1024,
      offloaders: new Offloaders({
        // Not a fork, because a restarted broker must not use the ids of its previous process again.
        random,
        open: (target) => node.offloadStorage.open(target, clock),
        credentialsFor: (driver) => offloadCredentialsOf(driver, options.settings),
        concurrentMax: options.settings.managedLedgerOffloadMaxThreads,
      }),
      onError: (error) => options.onError?.(error),
    }),
    createSubscription,
    storageFull: () => (node.pool.hasRoom() ? undefined : fullMessage(options)),
    directory,
    placement: node.placement,
    resourceGroups: node.resourceGroups,
    topicPoliciesChanged: node.policyEvents.changed,
    authenticator: options.authenticator,
    authorizer: node.authorizer,
    interceptor: node.interceptor,
    observer: node.observer,
    openConsumers: node.openConsumers,
    onError: options.onError,
  });
}

/** Explains why brokers reject messages while the memory is full. */
export function fullMessage({ memoryLimitBytes }: ResolvedOptions): string {
  return (
    `The memory for messages is full (memoryLimitBytes=${memoryLimitBytes}), and the disk has no room for temporary files. ` +
    "Acknowledge messages, free disk space, or increase the limit"
  );
}
