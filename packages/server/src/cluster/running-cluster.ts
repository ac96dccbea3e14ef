import {
  type Clock,
  guardedLogger,
  NetworkError,
  pause,
  Serial,
  type ServerRuntime,
  shareRuntime,
} from "@pulsewire/runtime";
import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import type { ClusterAdmin } from "../admin/cluster-admin.ts";
import { LEDGER_ID_KEY } from "../bookkeeper/client/ledger-metadata-store.ts";
import type { Authorizer } from "../broker/auth/authorizer.ts";
import type { Broker } from "../broker/broker.ts";
import { OpenConsumers } from "../broker/connection/open-consumers.ts";
import { checkNames } from "../check-names.ts";
import type { BrokerListeners } from "../listeners/broker-listeners.ts";
import type { MetadataService, MetadataStore } from "../metadata/index.ts";
import type { Pitfall } from "../pitfalls/pitfall.ts";
import type { PitfallWatch } from "../pitfalls/pitfall-watch.ts";
import type { AddBookieOptions, Cluster } from "./cluster.ts";
import { backUp, closeParts, type GrowingParts, startParts } from "./cluster-parts.ts";
import type { BackupReport } from "./data-folder/backup/backup-report.ts";
import type { ClusterFaultControl } from "./faults/cluster-faults.ts";
import { checkNothing, checkWhole } from "./faults/fault-arguments.ts";
import type { RecoveryControl } from "./nodes/recovery-control.ts";
import type { BookieNode, UnstartedBookie } from "./nodes/storage-nodes.ts";
import { takeSnapshot } from "./nodes/take-snapshot.ts";
import { authenticatorOf, openedTls } from "./options/client-access.ts";
import type { BrokerInfo, HttpHandler } from "./options/cluster-options.ts";
import { contradictionsIn } from "./options/contradictions.ts";
import {
  BOOKIES_MAX,
  BROKERS_MAX,
  type InternalClusterOptions,
  type ResolvedOptions,
  resolveOptions,
  restoredOptions,
} from "./options/resolved-options.ts";
import type { ParsedSeed } from "./seed/read-seed.ts";
import type { SeedRecord } from "./seed/seed-record.ts";
import type { SeedOptions } from "./seed/seeder.ts";
import type { ClusterSnapshot } from "./snapshot/cluster-snapshot.ts";
import { SnapshotError } from "./snapshot/snapshot-error.ts";
import { urlList } from "./url-list.ts";

/** Number of attempts to open ports that another program uses. */
const ATTEMPTS = 10;

/** Time between two attempts, in ms. */
const PAUSE_MS = 100;

/** Calls `start` again, for about a second, as long as it rejects because another program uses a port. */
async function retryPorts<T>(clock: Clock, start: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await start();
    } catch (error) {
      const isInUse = error instanceof NetworkError && error.code === "AddressInUse";
      if (!isInUse || attempt === ATTEMPTS) throw error;
    }
    await pause(clock, PAUSE_MS);
  }
}

/** Time in which the control server can return the error of a failed restore before it closes, in ms. */
const LAST_ANSWER_MS = 200;

/** A server over which other programs control a cluster. */
export interface ClusterControl {
  /** The URL of the port for other programs. Undefined if only the web console can control the cluster. */
  readonly url: string | undefined;
  /** Answers requests that arrive on the admin port, below `/control/`. */
  readonly answer: HttpHandler;
  close(): Promise<void>;
}

/** The implementation of `Cluster`. Its additional members are for tests and the command line. */
export class RunningCluster implements Cluster {
  readonly options: ResolvedOptions;
  readonly #runtime: ServerRuntime;
  #parts: GrowingParts;
  /** The largest number of bookies that the cluster has had. */
  #bookiesMax: number;
  #sharing: { runtime: ServerRuntime; shares: Disposable[] } | undefined;
  readonly #stopObserving: (() => void) | undefined;
  /** Restores and additions of nodes take turns. */
  readonly #changes = new Serial();
  readonly #seeds = new Serial();
  #control: ClusterControl | undefined;
  #closing: Promise<void> | undefined;
  #onLost: (error: unknown) => void = () => undefined;
  /**
   * Resolves with the error if the cluster cannot start again during a restore. The cluster is then closed. Resolves with
   * undefined when an administrator has shut down all brokers.
   */
  readonly lost: Promise<unknown> = new Promise((resolve) => {
    this.#onLost = resolve;
  });

  constructor(options: ResolvedOptions, runtime: ServerRuntime, parts: GrowingParts) {
    this.options = options;
    this.#runtime = runtime;
    this.#parts = parts;
    this.#bookiesMax = options.bookies;
    if (parts.folder !== undefined) this.#stopObserving = runtime.observeDisk?.(() => this.#waitsForDisk);
    this.#awaitShutdown();
  }

  /** A callback that `#restore` created would share its scope, and so keep the previous parts in memory. */
  #awaitShutdown(): void {
    void this.#parts.shutdown.lastClosed.then(() => this.#onLost(undefined));
  }

  get serviceUrl(): string {
    return urlList(this.#listeners.map(({ urls }) => urls.serviceUrl)) ?? "";
  }

  get serviceUrlTls(): string | undefined {
    return urlList(this.#listeners.map(({ urls }) => urls.serviceUrlTls));
  }

  get webSocketUrl(): string {
    return urlList(this.#listeners.map(({ webSocketUrl }) => webSocketUrl)) ?? "";
  }

  get webSocketUrlTls(): string | undefined {
    return urlList(this.#listeners.map(({ webSocketUrlTls }) => webSocketUrlTls));
  }

  get adminUrl(): string {
    return this.#first.urls.webServiceUrl;
  }

  get adminUrlTls(): string | undefined {
    return this.#first.urls.webServiceUrlTls;
  }

  get controlUrl(): string | undefined {
    return this.#control?.url;
  }

  /** Answers the requests of the web console, if it can control the cluster. */
  get controlRequests(): HttpHandler | undefined {
    return this.#control?.answer;
  }

  /** Closes a control server together with the cluster. */
  controlledBy(control: ClusterControl): void {
    this.#control = control;
  }

  get brokers(): readonly Broker[] {
    return this.#parts.brokers.map((node) => node.broker);
  }

  get bookies(): readonly BookieNode[] {
    return this.#parts.bookies;
  }

  async addBookie(options: AddBookieOptions = {}): Promise<BookieNode> {
    checkNames("addBookie", options, ["zone"]);
    const { zone } = options;
    if (zone !== undefined) {
      checkWhole("zone", zone, 0);
      if (zone >= BOOKIES_MAX) throw new TypeError(`zone must be below ${BOOKIES_MAX}, not ${zone}`);
    }
    return this.#changes.run(async () => {
      this.#checkRoom("bookie", this.bookies.length + this.unstartedBookies.length, BOOKIES_MAX);
      const node = await this.#parts.addBookie(zone);
      this.#bookiesMax = Math.max(this.#bookiesMax, this.bookies.length);
      return node;
    });
  }

  async addBroker(...nothing: readonly []): Promise<Broker> {
    checkNothing("addBroker", nothing);
    return this.#changes.run(async () => {
      this.#checkRoom("broker", this.brokers.length, BROKERS_MAX);
      const { broker } = await this.#parts.addBroker();
      this.#share(this.brokers);
      return broker;
    });
  }

  #checkRoom(kind: "broker" | "bookie", count: number, max: number): void {
    if (this.#closing !== undefined) throw new TypeError(`cannot add a ${kind}: the cluster is closed`);
    if (count >= max) throw new TypeError(`cannot add a ${kind}: the cluster has ${max} ${kind}s, which is the limit`);
  }

  /** Gives a runtime to the clients in this process that use the URL of a broker, until the result is disposed. */
  shareRuntime(runtime: ServerRuntime): Disposable {
    this.#sharing = { runtime, shares: [] };
    this.#share(this.brokers);
    return {
      [Symbol.dispose]: () => {
        this.#share([]);
        this.#sharing = undefined;
      },
    };
  }

  /** Keeps one share for each broker. Brokers join and leave at the end of the list. */
  #share(brokers: readonly Broker[]): void {
    if (this.#sharing === undefined) return;
    const { runtime, shares } = this.#sharing;
    for (const share of shares.splice(brokers.length)) share[Symbol.dispose]();
    for (const { urls } of brokers.slice(shares.length)) shares.push(shareRuntime(Object.values(urls), runtime));
  }

  get unstartedBookies(): readonly UnstartedBookie[] {
    return this.#parts.unstarted;
  }

  /** The metadata store that all nodes use. */
  get metadata(): MetadataService {
    return this.#parts.metadata;
  }

  get faults(): ClusterFaultControl {
    return this.#parts.faults;
  }

  /** Returns the current metadata session of a broker. */
  sessionOf(broker: BrokerInfo): MetadataStore {
    const node = this.#parts.brokers.find((n) => n.broker === broker);
    if (node === undefined) throw new TypeError(`${broker.urls.brokerId} is not a broker of this cluster`);
    return node.session;
  }

  /** See `Cluster.backUp`. */
  backUp(folder: string): Promise<BackupReport> {
    return backUp(this.#parts, folder);
  }

  get recovery(): RecoveryControl {
    return this.#parts.recovery;
  }

  /** Decides what clients can do. */
  get authorizer(): Authorizer {
    return this.#parts.authorizer;
  }

  /** The operations that the admin REST API offers. */
  get admin(): ClusterAdmin {
    return this.#parts.admin;
  }

  /** Undefined if the cluster does not watch for pitfalls. */
  get pitfallWatch(): PitfallWatch | undefined {
    return this.#parts.pitfalls;
  }

  async pitfalls(): Promise<Pitfall[]> {
    if (this.pitfallWatch !== undefined) return this.pitfallWatch.list();
    throw new TypeError("This cluster does not watch for pitfalls. Start it with pitfalls: true");
  }

  snapshot(): Promise<ClusterSnapshot> {
    const { clusterName, clock } = this.admin;
    return takeSnapshot({ pulsarVersion: this.options.settings.pulsarVersion, ...this.#parts, clusterName, clock });
  }

  restore(from?: ClusterSnapshot): Promise<void> {
    return this.#changes.run(() => this.#restore(from));
  }

  async #restore(from: ClusterSnapshot | undefined): Promise<void> {
    if (this.#closing !== undefined) throw new SnapshotError("NotAllowed", "the cluster is closed");
    const options = restoredOptions(this.options, from, this.#bookiesMax);
    this.options.onLastPitfalls?.(await this.pitfalls());
    const { brokers, faults, openConsumers } = this.#parts;
    const ports = brokers.map(({ listeners }) => listeners.ports);
    const connections = brokers.flatMap(({ broker }) => [...broker.connections]);
    openConsumers.onRestoring(connections, this.#runtime.clock.monotonicMs());
    // After a mere loss of its connection, a Shared consumer would acknowledge the snapshot's messages again.
    for (const connection of connections) connection.dismissSharedConsumers();
    // Kill the brokers instead of closing them, because nothing that they would store is needed any more.
    await Promise.all(brokers.map((_, index) => faults.broker(index).kill()));
    await closeParts(this.#parts);
    faults.killAll();
    this.#parts.admin.dynamicSettings.revert();
    const ledgerId = options.from?.metadata.sequences.get(LEDGER_ID_KEY) ?? 0;
    openConsumers.onRestored({ ledgerId, entryId: 0 }, this.#runtime.clock.monotonicMs());
    try {
      this.#parts = await retryPorts(this.#runtime.clock, () =>
        startParts(options, this.#runtime, openConsumers, ports),
      );
      this.#awaitShutdown();
      this.#share(this.brokers);
    } catch (error) {
      this.#closing = this.#closeControl();
      this.#onLost(error);
      throw error;
    }
  }

  /** Closes the control server, which is all that is left after a failed restore. */
  async #closeControl(): Promise<void> {
    if (this.#control === undefined) return;
    await pause(this.#runtime.clock, LAST_ANSWER_MS);
    await this.#control.close();
  }

  async seed(source: string | readonly SeedRecord[], options: SeedOptions = {}): Promise<void> {
    checkNames("seed", options, ["skipExisting"]);
    if (typeof source !== "string" && !Array.isArray(source)) {
      throw new TypeError(`seed needs records or the path of a file, not ${JSON.stringify(source)}`);
    }
    await this.seedAll([source], options);
  }

  /**
   * @internal Applies the `topics` of definitions and several sources as one seed, so that a later one can add to the topics of an
   * earlier one. Resolves with the full names of the topics that it has skipped.
   */
  async seedAll(
    sources: readonly (string | readonly SeedRecord[])[],
    options: SeedOptions,
    topics: readonly WantedTopic[] = [],
  ): Promise<string[]> {
    if (sources.length + topics.length === 0) return [];
    const { loadHeapMeter, markQueues, Seeder, topicsSeed } = await import("./seed/index.ts");
    const heapLeftBytes = await loadHeapMeter();
    const seeds: ParsedSeed[] = [await topicsSeed(this.admin, topics)];
    for (const source of sources) {
      if (typeof source !== "string") seeds.push({ records: source });
      else seeds.push(await (await import("./seed/read-seed.ts")).readSeedFile(source));
    }
    const add = async (): Promise<string[]> => {
      const skipped = await new Seeder(this.admin, options, heapLeftBytes).add(seeds);
      await markQueues(
        this.admin,
        topics.filter(({ name }) => skipped.includes(name)),
      );
      return skipped;
    };
    if (options.skipExisting !== true) return add();
    // Take turns, because the topics of a running seed look like those of an interrupted one.
    return this.#seeds.run(add);
  }

  async exportTopics(topics: readonly string[]): Promise<SeedRecord[]> {
    if (!Array.isArray(topics))
      throw new TypeError(`exportTopics needs a list of topics, not ${JSON.stringify(topics)}`);
    const { exportTopic } = await import("./seed/index.ts");
    const records: SeedRecord[] = [];
    for (const topic of topics) for await (const record of exportTopic(this.admin, topic)) records.push(record);
    return records;
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#stopObserving?.();
    await this.#control?.close();
    await this.#changes.idle;
    this.options.onLastPitfalls?.(await this.pitfalls());
    await closeParts(this.#parts);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  get #listeners(): readonly BrokerListeners[] {
    return this.#parts.brokers.map(({ listeners }) => listeners);
  }

  get #waitsForDisk(): boolean {
    const { folder, bookies } = this.#parts;
    return folder?.metadata.isWriting() === true || bookies.some(({ bookie }) => bookie.isBusy);
  }

  get #first(): BrokerListeners {
    return this.#listeners[0] as BrokerListeners;
  }
}

/** Starts a cluster and returns it with additional members for tests. See `startCluster`. */
export async function startRunningCluster(options: InternalClusterOptions = {}): Promise<RunningCluster> {
  const given = resolveOptions(options, await storedBookies(options?.dataDir));
  for (const warning of contradictionsIn(options, given.settings)) {
    if (given.logger === undefined) console.warn(`pulsewire: ${warning}`);
    else guardedLogger(given.logger).warn(warning);
  }
  const runtime = options.runtime ?? (await nodeRuntime());
  const secured = {
    ...given,
    tls: openedTls(given, runtime),
    authenticator: given.authenticator ?? (await authenticatorOf(given, runtime)),
  };
  return new RunningCluster(secured, runtime, await startParts(secured, runtime, new OpenConsumers()));
}

/** Returns the number of bookies in a data directory. Leaves an invalid path to the check of the options. */
async function storedBookies(dataDir: unknown): Promise<number> {
  if (typeof dataDir !== "string") return 0;
  return (await import("./data-folder/bookie-places.ts")).countBookies(dataDir);
}

/** Creates the runtime of Node.js. Loads its module on demand, so that a cluster can also run in a web page. */
async function nodeRuntime(): Promise<ServerRuntime> {
  const { createNodeRuntime } = await import("@pulsewire/runtime/node");
  return createNodeRuntime();
}
