import type { Clock, ServerRuntime } from "@pulsewire/runtime";
import type { RequestHandler } from "../admin/admin-api.ts";
import type { BackUp } from "../admin/bookkeeper/backup-routes.ts";
import type { ClusterAdmin } from "../admin/cluster-admin.ts";
import { EXPLAIN_PATH } from "../admin/explain/explain-path.ts";
import type { RequestBindings } from "../admin/request-bindings.ts";
import type { BookieHealth, EntryPool, StorageError } from "../bookkeeper/index.ts";
import type { Authorizer, ClientRoles } from "../broker/auth/authorizer.ts";
import type { Broker } from "../broker/broker.ts";
import type { BrokerLoad } from "../broker/ownership/balancing/broker-load.ts";
import type { LoadManager } from "../broker/ownership/balancing/load-manager.ts";
import type { BrokerDirectory } from "../broker/ownership/broker-directory.ts";
import { isLocalRequest } from "../listeners/local-request.ts";
import type { MetadataStatistics } from "../metadata/index.ts";
import type { MetricsSource } from "../metrics/metrics-source.ts";
import type { RateSampler } from "../metrics/rate-sampler.ts";
import type { TopicSample } from "../metrics/series/topic-series.ts";
import type { OffloadStatistics } from "../offload/offload-statistics.ts";
import type { PitfallWatch } from "../pitfalls/pitfall-watch.ts";
import { bookieHealth, isDown, shortageOfBookies } from "./nodes/bookie-health.ts";
import type { BrokerNode } from "./nodes/broker-node.ts";
import type { DamageWatch } from "./nodes/damage-watch.ts";
import type { RecoveryControl } from "./nodes/recovery-control.ts";
import type { BookieNode, UnstartedBookie } from "./nodes/storage-nodes.ts";
import type { TopicSweep } from "./nodes/topic-sweep.ts";
import type { HttpContext, HttpHandler } from "./options/cluster-options.ts";

export interface ClusterHttpOptions {
  clock: Clock;
  /** Keeps virtual time from passing while the routes load. */
  runtime: Pick<ServerRuntime, "load">;
  admin: ClusterAdmin;
  directory: BrokerDirectory<Broker>;
  /** The rates of all loaded topics. */
  rates: RateSampler;
  loadManager: LoadManager<Broker>;
  sweep: TopicSweep;
  brokers: readonly BrokerNode[];
  bookies: readonly BookieNode[];
  /** Bookies that could not be started. */
  unstarted: readonly UnstartedBookie[];
  statistics: MetadataStatistics;
  pool: EntryPool;
  /** The use of tiered storage. */
  offloads: OffloadStatistics;
  /** Returns the reason metadata cannot be written, or `undefined` if it can. */
  metadataFailure: () => StorageError | undefined;
  /** Returns an explanation if the memory for messages is full. */
  memoryFailure: () => string | undefined;
  recovery: RecoveryControl;
  damage: DamageWatch;
  authorizer: Authorizer;
  /** Starts to close a broker. Without an id, closes the first one. */
  shutDownBroker: (brokerId: string | undefined) => void;
  /** Copies the data directory to a folder. Rejects with a `StorageError`. */
  backUp: BackUp;
  rackOf: MetricsSource["rackOf"];
  /** Answers all requests other than those for the admin REST API, the HTTP lookup and the metrics. */
  fallback: HttpHandler | undefined;
  /** Returns the function that answers requests below `/control/`, if the web console can control the cluster. */
  control: () => HttpHandler | undefined;
  /** Undefined if the cluster does not watch for pitfalls. */
  pitfalls: PitfallWatch | undefined;
}

type RestApis = Readonly<Record<"admin" | "bookkeeper", RequestHandler>>;

function rolesOf({ role, originalRole, roles }: HttpContext): ClientRoles {
  return { role, originalRole, roles };
}

/** Answers the HTTP requests of a cluster. */
export class ClusterHttp {
  readonly #options: ClusterHttpOptions;
  #apis: Promise<RestApis> | undefined;

  constructor(options: ClusterHttpOptions) {
    this.#options = options;
  }

  readonly handle: HttpHandler = async (request, context) => {
    const { pathname } = new URL(request.url);
    if (pathname === "/metrics") return Response.redirect(new URL("/metrics/", request.url), 301);
    if (pathname === "/metrics/") {
      // Load the metrics module on demand, because most clusters in tests do not need it.
      const { renderMetrics } = await import("../metrics/prometheus.ts");
      const problems = await this.#problems(context.broker.urls.brokerId, "recentProblem");
      return renderMetrics(this.#source(problems.length === 0), this.#options.clock);
    }
    if (pathname.startsWith(EXPLAIN_PATH)) return this.#explain(request, context);
    if (pathname.startsWith("/api/v1/"))
      return (await this.#rest).bookkeeper(request, this.#clientOf(request, context));
    const control = pathname.startsWith("/control/") ? this.#options.control() : undefined;
    if (control !== undefined) return control(request, context);
    const { fallback, pitfalls, authorizer } = this.#options;
    // The console also lists the pitfalls of a cluster that it cannot control.
    if (pitfalls !== undefined && pathname === "/control/pitfalls" && request.method === "GET") {
      const { guardedPitfallsResponse } = await import("../pitfalls/pitfalls-response.ts");
      return guardedPitfallsResponse(pitfalls, authorizer, this.#clientOf(request, context));
    }
    if (fallback === undefined || pathname.startsWith("/admin/") || pathname.startsWith("/lookup/")) {
      // Brokers reject the pages of each other's consoles, and the network in memory follows no redirects.
      const isOfPage = request.headers.has("origin") || request.headers.has("referer");
      const reachesOtherBrokers = !isOfPage && context.remoteAddress !== "memory";
      const { brokerId } = context.broker.urls;
      return (await this.#rest).admin(request, { ...rolesOf(context), brokerId, reachesOtherBrokers });
    }
    return fallback(request, context);
  };

  #clientOf(request: Request, context: HttpContext): RequestBindings["Bindings"] {
    return {
      ...rolesOf(context),
      isLocal: isLocalRequest(request, context.remoteAddress),
      isAnonymous: context.role === this.#options.admin.settings.anonymousUserRole,
    };
  }

  async #explain(request: Request, context: HttpContext): Promise<Response> {
    // Load the module on demand, because few clusters are asked to explain anything.
    const { explainRequest } = await import("../admin/explain/explain-request.ts");
    // The answers to these requests depend on the rights of the client.
    const ask = async (path: string): Promise<Response> => {
      const { headers } = request;
      const own = new Request(new URL(path, request.url), { headers });
      return (await this.#rest).admin(own, { ...rolesOf(context), brokerId: context.broker.urls.brokerId });
    };
    return explainRequest(request, this.#options.clock, ask);
  }

  /** Created on first use, because their many routes take longer to add than the rest of a cluster takes to start. */
  get #rest(): Promise<RestApis> {
    this.#apis ??= this.#createApis().catch((error: unknown) => {
      // Loading fails if the process has too many open files, for example.
      this.#apis = undefined;
      throw error;
    });
    return this.#apis;
  }

  async #createApis(): Promise<RestApis> {
    const { admin: context, authorizer, rates, loadManager, recovery, backUp, runtime } = this.#options;
    const loading = import("../admin/rest-apis.ts");
    const { createAdminApi, createBookKeeperApi } = await (runtime.load?.(loading) ?? loading);
    const damage: DamageWatch["report"] = () => this.#options.damage.report();
    const loads = (): readonly BrokerLoad[] => loadManager.loads;
    return {
      admin: createAdminApi({
        context,
        authorizer,
        rates,
        loads,
        memoryBytes: (user) => this.#memoryBytes(user),
        shutDownBroker: this.#options.shutDownBroker,
        problems: (brokerId) => this.#problems(brokerId, "problem"),
        damage,
      }),
      bookkeeper: createBookKeeperApi({ recovery, authorizer, backUp, damage, bookies: () => this.#health }),
    };
  }

  #memoryBytes(user: "ml-cache" | "default"): number {
    const { directory, pool } = this.#options;
    if (user === "default") return pool.memoryBytes;
    return directory.all.reduce((sum, { entryCache }) => sum + entryCache.usedBytes, 0);
  }

  /** Returns why a broker cannot store and read messages. Tries it, unless the state of the nodes rules it out. */
  async #problems(brokerId: string | undefined, check: "problem" | "recentProblem"): Promise<readonly string[]> {
    const { brokers, bookies, unstarted, admin, metadataFailure, memoryFailure } = this.#options;
    const known = [
      metadataFailure()?.message,
      memoryFailure(),
      ...this.#health.map(({ failure }) => failure),
      ...shortageOfBookies(bookies, unstarted, admin.settings.managedLedgerDefaultEnsembleSize),
    ].filter((problem) => problem !== undefined);
    if (known.length > 0) return known;
    const node = brokers.find(({ broker }) => broker.urls.brokerId === brokerId);
    const problem = node === undefined ? "the broker is still starting" : await node.health[check]();
    return problem === undefined ? [] : [problem];
  }

  get #health(): readonly BookieHealth[] {
    return bookieHealth(this.#options.bookies, this.#options.unstarted);
  }

  #source(isHealthy: boolean): MetricsSource {
    const { admin, directory, bookies, statistics, recovery, pool } = this.#options;
    const down = new Set(bookies.filter(isDown).map(({ id }) => id));
    return {
      metadata: statistics,
      metadataFailing: this.#options.metadataFailure() !== undefined,
      recovery: recovery.statistics,
      entryPool: pool,
      offloads: this.#options.offloads,
      clusterName: admin.clusterName,
      topics: () => this.#samples(),
      unloadedTopics: () => this.#options.sweep.samples(),
      ledgers: () => admin.loadedLedgers(),
      loadTimes: () => directory.all.map(({ topics }) => topics.loadTimes),
      resources: admin.resources,
      bookies: () =>
        bookies.map(({ id, bookie }) => ({
          id,
          down: down.has(id),
          writable: !bookie.readOnly,
          ledgers: bookie.storage.ledgerCount,
          bytes: bookie.storage.storedBytes,
          stats: bookie.stats,
          storage: bookie.storage.figures,
        })),
      bookieHealth: () => this.#health,
      rackOf: this.#options.rackOf,
      caches: () => directory.all.map((broker) => broker.entryCache),
      scalableTopics: () => directory.all.map((broker) => broker.scalable.controllers),
      snapshots: () => directory.all.map((broker) => broker.replication.context.snapshots),
      connections: () =>
        directory.all.map(({ urls, connections, lookupLimit, counters }) => ({
          host: urls.brokerId.replace(/:\d+$/, ""),
          active: connections.size,
          pendingLookups: lookupLimit.underWay,
          counters,
        })),
      coordinators: () => admin.transactionCoordinators(),
      settings: admin.settings,
      rates: this.#options.rates,
      load: this.#options.loadManager,
      healthy: () => isHealthy,
    };
  }

  *#samples(): Iterable<TopicSample> {
    const { directory, rates } = this.#options;
    for (const broker of directory.all) {
      for (const [topic, loaded] of broker.topics.loaded) {
        yield { namespace: loaded.name.namespace, topic, stats: loaded.stats(), rates: rates.ratesOf(topic) };
      }
    }
  }
}
