import { type Codec, logText, type ServerRuntime } from "@pulsewire/runtime";
import { BookieRackTable } from "../admin/bookkeeper/bookie-rack-table.ts";
import { ClusterAdmin } from "../admin/cluster-admin.ts";
import { EntryPool, RecoveryStatistics, StorageError } from "../bookkeeper/index.ts";
import { bookieNodeId } from "../bookkeeper/wire/bookie-id.ts";
import type { Authorizer } from "../broker/auth/authorizer.ts";
import type { Broker } from "../broker/broker.ts";
import type { OpenConsumers } from "../broker/connection/open-consumers.ts";
import { ResourceGroupLimits } from "../broker/limits/broker-limits.ts";
import { LoadManager } from "../broker/ownership/balancing/load-manager.ts";
import { Placement } from "../broker/ownership/balancing/placement.ts";
import { BrokerDirectory } from "../broker/ownership/broker-directory.ts";
import { ownerOf } from "../broker/ownership/owner-of.ts";
import { DynamicSettings } from "../broker/resources/dynamic-settings.ts";
import { upgradePolicies } from "../broker/resources/policy-upgrade.ts";
import { bootstrapResources, Resources } from "../broker/resources/resources.ts";
import type { SchemaVersion } from "../broker/schemas/schema-info.ts";
import type { ListenerPorts } from "../listeners/broker-listeners.ts";
import { refusalLog } from "../listeners/refusal-log.ts";
import { ServerLog } from "../log/server-log.ts";
import {
  createMemoryMetadata,
  type MetadataService,
  MetadataStatistics,
  type MetadataStore,
} from "../metadata/index.ts";
import type { RateSampler } from "../metrics/rate-sampler.ts";
import { PitfallWatch } from "../pitfalls/pitfall-watch.ts";
import { ClusterHttp } from "./cluster-http.ts";
import type { BackupReport } from "./data-folder/backup/backup-report.ts";
import type { DataFolder } from "./data-folder/data-folder.ts";
import { DeletionHold } from "./deletion/deletion-hold.ts";
import { ClusterFaultControl } from "./faults/cluster-faults.ts";
import { watchCluster } from "./monitoring/cluster-watch.ts";
import { ledgerObserverOf, loggedCallbacks } from "./monitoring/reported-errors.ts";
import { addBookie } from "./nodes/add-bookie.ts";
import { type BrokerNode, brokerNodeId, fullMessage, startBrokerNode } from "./nodes/broker-node.ts";
import { BrokerShutdown } from "./nodes/broker-shutdown.ts";
import { DamageWatch } from "./nodes/damage-watch.ts";
import { sampleTopicRates, topicLoadsOf } from "./nodes/rate-measurement.ts";
import { RecoveryControl } from "./nodes/recovery-control.ts";
import type { UnstartedBookie } from "./nodes/storage-nodes.ts";
import {
  type BookieNode,
  type BookiesOptions,
  bookiePlaces,
  restartBookie,
  type StartedBookies,
  startBookies,
  stopBookies,
} from "./nodes/storage-nodes.ts";
import { storedLedgers } from "./nodes/stored-ledgers.ts";
import { TopicSweep } from "./nodes/topic-sweep.ts";
import { followRacks, putInZones } from "./nodes/zones.ts";
import { checkPorts } from "./options/check-ports.ts";
import { authorizerOf } from "./options/client-access.ts";
import type { ResolvedOptions } from "./options/resolved-options.ts";
import { journalDirectoryOf } from "./options/storage-settings.ts";
import { PolicyEventLog } from "./policy-events/policy-event-log.ts";
import { OffloadedObjects } from "./snapshot/offloaded-objects.ts";
import { OffloadStorage } from "./tiered-storage/offload-storage.ts";

/**
 * Fraction of the memory limit used for stored entries. Caches, queues and the process itself use the remaining memory.
 */
const ENTRIES_SHARE = 0.5;

/** Resources shared by all parts of a cluster. */
interface Base extends BookiesOptions {
  codec: Codec;
  log: ServerLog | undefined;
  loader: Pick<ServerRuntime, "load">;
  /** Returns the CPU time of the process in ms. Undefined if it is not measured. */
  cpuTimeMs: ServerRuntime["cpuTimeMs"];
  /** The cluster's own metadata session. */
  session: MetadataStore;
  resources: Resources;
  authorizer: Authorizer;
  directory: BrokerDirectory<Broker>;
  placement: Placement;
  resourceGroups: ResourceGroupLimits;
  policyEvents: PolicyEventLog;
  dynamicSettings: DynamicSettings;
  /** Undefined without a data directory. */
  hold: DeletionHold | undefined;
  faults: ClusterFaultControl;
  offloadStorage: OffloadStorage;
  openConsumers: OpenConsumers;
  offloadedObjects: OffloadedObjects;
  pitfalls: PitfallWatch | undefined;
  onRefused: (reason: string) => void;
}

/** The running parts of a cluster. */
export interface Parts {
  brokers: BrokerNode[];
  shutdown: BrokerShutdown;
  bookies: BookieNode[];
  unstarted: readonly UnstartedBookie[];
  metadata: MetadataService;
  /** The cluster's own metadata session. */
  session: MetadataStore;
  /** The data directory. Undefined if the data is kept in memory. */
  folder: DataFolder | undefined;
  admin: ClusterAdmin;
  faults: ClusterFaultControl;
  recovery: RecoveryControl;
  damage: DamageWatch;
  http: ClusterHttp;
  /** Undefined without a logger. */
  log: ServerLog | undefined;
  /** Finds the failures for the log, once all nodes run. */
  watch?: Disposable;
  pool: EntryPool;
  offloadedObjects: OffloadedObjects;
  authorizer: Authorizer;
  /** The only part that outlasts a restore. */
  openConsumers: OpenConsumers;
  rates: RateSampler;
  loadManager: LoadManager<Broker>;
  sweep: TopicSweep;
  /** Undefined without a data directory. */
  hold: DeletionHold | undefined;
  /** Undefined if the cluster does not watch for pitfalls. */
  pitfalls: PitfallWatch | undefined;
}

/** The parts of a cluster that has started. Only one node can be added at a time, and none while the cluster closes. */
export interface GrowingParts extends Parts {
  addBookie(zone: number | undefined): Promise<BookieNode>;
  addBroker(): Promise<BrokerNode>;
}

/** @param ports The ports of each broker, if the cluster had brokers before. Default: as the options say. */
export async function startParts(
  given: ResolvedOptions,
  runtime: ServerRuntime,
  openConsumers: OpenConsumers,
  ports: readonly ListenerPorts[] = [],
): Promise<GrowingParts> {
  const base = { ...(await openBase(given, runtime)), openConsumers };
  const parts = partsOf(base, await startStorage(base));
  await startBrokers(base, parts, ports);
  const { brokers, bookies, metadata, faults } = parts;
  faults.serve({
    brokers,
    bookies,
    metadata,
    startBroker: (index, before) =>
      faults.startNode(
        () => startBroker(base, parts.http, index, before.listeners.ports),
        (node) => node.close(),
      ),
    startBookie: (before, wipe) =>
      faults.startNode(
        () => restartBookie(base, before, wipe),
        (node) => stopBookies([node]),
      ),
  });
  base.damage.start(bookies);
  const { log } = base;
  if (log !== undefined) parts.watch = watchCluster({ ...base, log, brokers, bookies, settings: given.settings });
  return growing(base, parts);
}

function growing(base: Base, parts: Parts): GrowingParts {
  const { faults, options, folder } = base;
  let nextPlace = Math.max(folder?.nextPlace ?? 0, Math.max(...bookiePlaces(base)) + 1);
  return {
    ...parts,
    addBookie: (zone) => {
      const place = nextPlace++;
      return faults.addNode(bookieNodeId(place), () => addBookie(base, parts.bookies, { place, zone }));
    },
    addBroker: async () => {
      const index = parts.brokers.length;
      const node = await faults.addNode(brokerNodeId(index), () => startBroker(base, parts.http, index));
      parts.brokers.push(node);
      options.settings.loadBalancerEnabled = options.balancesBrokers;
      parts.loadManager.start();
      return node;
    },
  };
}

async function openBase(given: ResolvedOptions, runtime: ServerRuntime): Promise<Omit<Base, "openConsumers">> {
  const { clock, codec } = runtime;
  const faults = new ClusterFaultControl({ clock, runtimeOf: (nodeId) => runtime.forNode?.(nodeId) ?? runtime });
  const metadataFor: ResolvedOptions["metadataFor"] = (session, nodeId) =>
    faults.metadataFor(given.metadataFor(session, nodeId), nodeId);
  const log = given.logger && new ServerLog(clock, given.logger);
  const options: ResolvedOptions = { ...given, metadataFor, ...(log && loggedCallbacks(log, given)) };
  const folder = await openFolder(options, runtime);
  const metadata = folder?.metadata ?? createMemoryMetadata({ clock, image: options.from?.metadata });
  const session = faults.sharedMetadata(metadata.session());
  const directory = new BrokerDirectory<Broker>(runtime.clock);
  const policyEvents = new PolicyEventLog({
    clusterName: options.clusterName,
    clock,
    load: async (topic) => (await ownerOf(directory.all[0], topic, false)).topics.load(topic, "always"),
    partitionsOf: (topic): Promise<number> => resources.partitionedTopics.partitions(topic),
    schemasOf: (topic): Promise<SchemaVersion[]> => resources.schemas.versions(topic),
    onError: (error) => options.onError?.(error),
  });
  const resources = new Resources(session, clock, options.settings, policyEvents.changed);
  const offloadedObjects = new OffloadedObjects(session, options.from !== undefined);
  const applySettings = (): void => {
    for (const broker of directory.all) broker.settingsChanged();
  };
  const { clusterName, settings } = options;
  const hold =
    folder &&
    new DeletionHold({
      clock,
      clusterName,
      settings,
      resources,
      metadata: session,
      onChange: applySettings,
      log: (level, text) => {
        if (log !== undefined) log.write(level, text);
        else if (level === "warn") console.warn(`pulsewire: ${logText(text, 2000)}`);
      },
    });
  return {
    hold,
    options,
    clock,
    codec,
    loader: runtime,
    log,
    cpuTimeMs: runtime.cpuTimeMs,
    runtimeOf: (nodeId) => faults.runtimeFor(nodeId),
    folder,
    metadata,
    session,
    statistics: new MetadataStatistics(),
    damage: new DamageWatch({ clock, session, log, options }),
    recovered: new RecoveryStatistics(),
    onRefused: refusalLog((reason) => log?.write("warn", reason)),
    pool: new EntryPool({
      bytesMax: options.memoryLimitBytes * ENTRIES_SHARE,
      openScratchFile: runtime.openScratchFile,
      ...(options.onError === undefined ? {} : { onError: options.onError }),
    }),
    resources,
    authorizer: authorizerOf(options, resources),
    policyEvents,
    directory,
    placement: new Placement({
      clusterName: options.clusterName,
      settings: options.settings,
      resources,
      brokers: () => directory.all,
    }),
    resourceGroups: new ResourceGroupLimits(clock),
    dynamicSettings: new DynamicSettings({
      metadata: session,
      settings: options.settings,
      onChange: () => {
        hold?.settingsChanged();
        applySettings();
      },
    }),
    faults,
    pitfalls: options.pitfalls
      ? new PitfallWatch({
          clock,
          codec,
          settings: options.settings,
          ignored: options.ignoredPitfalls,
          partitionedTopics: resources.partitionedTopics,
          loaded: (name) => directory.all.flatMap(({ topics }) => topics.loaded.get(name) ?? [])[0],
        })
      : undefined,
    offloadedObjects,
    offloadStorage: new OffloadStorage({
      clusterName: options.clusterName,
      maxMessageSize: options.settings.maxMessageSize,
      metadata: session,
      clock,
      objects: folder === undefined ? offloadedObjects : undefined,
      openStore: options.offloadStoreFor,
    }),
  };
}

/**
 * Starts the bookies and creates the default tenants and namespaces. If a step fails, stops everything that has been
 * started.
 */
async function startStorage(base: Base): Promise<StartedBookies> {
  const { options, resources, session, folder, dynamicSettings } = base;
  const starting = [
    startBookies(base),
    bootstrapResources(resources, options.clusterName, options.settings.defaultNumberOfNamespaceBundles),
    putInZones(session, bookiePlaces(base).map(bookieNodeId), options.zones),
    dynamicSettings.load(),
    upgradePolicies(session),
  ] as const;
  try {
    const [bookies] = await Promise.all(starting);
    await base.hold?.start();
    return bookies;
  } catch (error) {
    const [nodes] = await Promise.allSettled(starting);
    if (nodes.status === "fulfilled") await stopBookies(nodes.value.nodes);
    await session.close();
    await folder?.close();
    throw error;
  }
}

/** Creates all parts of the cluster except the brokers. */
function partsOf(base: Base, { nodes: bookies, unstarted }: StartedBookies): Parts {
  const { options, clock, codec, session, metadata, folder, resources, directory, statistics, faults, pool } = base;
  const { clusterName, settings, storage } = options;
  const onError = (error: unknown): void => options.onError?.(error);
  const periodMs = settings.statsUpdateFrequencyInSecs * 1000;
  const rates = sampleTopicRates({ clock, directory, periodMs, onError });
  const admin = new ClusterAdmin({
    clusterName,
    settings,
    replicates: options.connectToCluster !== undefined,
    dynamicSettings: base.dynamicSettings,
    resources,
    clock,
    codec,
    directory,
    rates,
    placement: base.placement,
    bookies: () => [...bookies, ...unstarted].map(({ id }) => id).sort(),
    bookieRacks: new BookieRackTable(session),
    storedLedgers: (ids) => storedLedgers(session, ids),
    regionAware: storage.client.bookkeeperClientRegionawarePolicyEnabled,
    openOffloader: (target) => base.offloadStorage.open(target, clock),
  });
  const recovery = new RecoveryControl({
    clock,
    session,
    bookies,
    statistics: base.recovered,
    autoRecovery: storage.recovery.autoRecoveryDaemonEnabled,
  });
  const loadManager = new LoadManager<Broker>({
    clock,
    settings,
    placement: base.placement,
    brokers: () => directory.all,
    topicsOf: (broker) => topicLoadsOf(broker, rates),
    cpuTimeMs: base.cpuTimeMs,
    split: ({ namespace, range }) =>
      admin.splitBundle(namespace, range, {
        algorithm: settings.defaultNamespaceBundleSplitAlgorithm,
        unload: settings.loadBalancerAutoUnloadSplitBundlesEnabled,
      }),
    onError,
  });
  const sweep = new TopicSweep({
    policiesOf: base.hold?.policiesOf,
    onDeleted: (text) => base.log?.write("info", text),
    clock,
    clusterName,
    settings,
    resources,
    metadata: session,
    brokers: () => directory.all,
    onError,
  });
  const brokers: BrokerNode[] = [];
  const shutdown = new BrokerShutdown({ clock, brokers: () => brokers, onError });
  const http = new ClusterHttp({
    runtime: base.loader,
    rackOf: followRacks(session),
    clock,
    admin,
    directory,
    rates,
    loadManager,
    sweep,
    bookies,
    unstarted,
    statistics,
    pool,
    offloads: base.offloadStorage.statistics,
    brokers,
    memoryFailure: () => (pool.hasRoom() ? undefined : fullMessage(options)),
    metadataFailure: () => folder?.failure,
    recovery,
    damage: base.damage,
    authorizer: base.authorizer,
    shutDownBroker: (brokerId) => shutdown.start(brokerId),
    backUp: (to) => backUp(base, to),
    fallback: options.http,
    control: options.controlRequests,
    pitfalls: base.pitfalls,
  });
  const { authorizer, offloadedObjects } = base;
  return {
    brokers,
    shutdown,
    bookies,
    unstarted,
    metadata,
    session,
    folder,
    admin,
    faults,
    recovery,
    damage: base.damage,
    http,
    log: base.log,
    pool,
    offloadedObjects,
    authorizer,
    openConsumers: base.openConsumers,
    rates,
    loadManager,
    sweep,
    hold: base.hold,
    pitfalls: base.pitfalls,
  };
}

export async function backUp(
  { folder, log, damage }: Pick<Base, "folder" | "log" | "damage">,
  to: string,
): Promise<BackupReport> {
  if (typeof to !== "string" || to === "") throw new TypeError(`backUp needs the path of a folder, not ${String(to)}`);
  if (folder === undefined) throw new StorageError("Unreadable", "the cluster has no data directory to back up");
  const onDamage = (lostLedgerIds: readonly number[]): void => {
    log?.write("warn", "A backup found damage in the data directory. Stop the server, and run `pulsewire check` on it");
    for (const ledgerId of lostLedgerIds) damage.suspect(ledgerId);
  };
  return folder.backUp(to, onDamage).catch((error: Error) => {
    log?.limited("error", "backup", `A backup failed: ${error.message}`);
    throw error;
  });
}

/** Starts the brokers. Closes the cluster if a broker cannot be started. */
async function startBrokers(base: Base, parts: Parts, ports: readonly ListenerPorts[]): Promise<void> {
  try {
    const starting = Array.from({ length: base.options.brokers }, (_, index) =>
      startBroker(base, parts.http, index, ports[index]),
    );
    for (const result of await Promise.allSettled(starting)) {
      if (result.status === "fulfilled") parts.brokers.push(result.value);
    }
    await Promise.all(starting);
  } catch (error) {
    await closeParts(parts);
    throw error;
  }
}

function startBroker(base: Base, http: ClusterHttp, index: number, ports?: ListenerPorts): Promise<BrokerNode> {
  const {
    runtimeOf,
    metadata,
    statistics,
    directory,
    placement,
    resourceGroups,
    policyEvents,
    options,
    authorizer,
    faults,
    pool,
    offloadStorage,
  } = base;
  return startBrokerNode({
    hold: base.hold,
    policyEvents,
    resourceGroups,
    pool,
    offloadStorage,
    index,
    runtime: runtimeOf(brokerNodeId(index)),
    metadata,
    statistics,
    directory,
    placement,
    options,
    authorizer,
    http: http.handle,
    interceptor: faults.commands,
    observer: base.pitfalls,
    onRefused: base.onRefused,
    openConsumers: base.openConsumers,
    losses: base.damage,
    ledgerObserver: base.log && ledgerObserverOf(base.log, brokerNodeId(index)),
    ...(ports === undefined ? {} : { ports }),
  });
}

/** Opens the data directory, if one is configured. Loads its module on demand, because it has a native dependency. */
async function openFolder(
  options: ResolvedOptions,
  { clock, random, network }: ServerRuntime,
): Promise<DataFolder | undefined> {
  const { dataDir: path, clusterName, bookies, storage } = options;
  const { onError = () => undefined, onRecovered = () => undefined } = options;
  if (path === undefined) return undefined;
  const { DataFolder } = await import("./data-folder/data-folder.ts");
  return DataFolder.open({
    path,
    clusterName,
    bookies,
    settings: storage.bookie,
    journalDirectory: journalDirectoryOf(storage.bookie),
    clock,
    random,
    onError,
    onRecovered,
    beforeChange: () => checkPorts(options, network),
  });
}

export async function closeParts(parts: Parts): Promise<void> {
  const { brokers, bookies, session, recovery, rates, loadManager, folder, pool, faults, pitfalls } = parts;
  parts.watch?.[Symbol.dispose]();
  faults.close();
  await folder?.endBackup();
  for (const part of [recovery, parts.damage, parts.sweep, parts.hold, loadManager, rates, pitfalls])
    part?.[Symbol.dispose]();
  // Close the other parts of the cluster even if a broker fails to close.
  const closed = await Promise.allSettled(brokers.map((node) => node.close()));
  await stopBookies(bookies);
  faults.discardDelayed();
  await pool.close();
  await session.close();
  await folder?.close();
  parts.log?.flush();
  for (const result of closed) if (result.status === "rejected") throw result.reason;
}
