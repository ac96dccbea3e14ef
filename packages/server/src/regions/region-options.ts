import { RESOURCE_NAME } from "../admin/resource-name.ts";
import { checkNames } from "../check-names.ts";
import type { ClusterOptions } from "../cluster/options/cluster-options.ts";
import { CLUSTER_OPTION_NAMES } from "../cluster/options/resolved-options.ts";
import { journalDirectoryOf, parseStorageSettings } from "../cluster/options/storage-settings.ts";
import { checkLogger, loggerOf } from "../log/levels.ts";
import type { LinkOptions } from "./region-link.ts";

/** Difference between the ports of two regions. */
const PORTS_PER_REGION = 10;

/** Options that cannot be the same for several clusters. */
type OwnOption = "clusterName" | "controlPort" | "from" | "http";
const OWN_OPTIONS: ReadonlySet<string> = new Set<OwnOption>(["clusterName", "controlPort", "from", "http"]);

/**
 * Options of `startClusters`. All options of `startCluster` that are not listed here apply to each cluster. The clusters
 * use the given ports plus 0, 10, 20 and so on, and folders in `dataDir` with the names of the regions.
 */
export interface RegionsOptions extends Omit<ClusterOptions, OwnOption> {
  /** The names of the clusters, one for each region. */
  regions: readonly string[];
  /**
   * Namespaces that all regions replicate, such as `public/default`. They are created if they do not exist. Default:
   * none. The admin REST API can replicate further ones.
   */
  replicatedNamespaces?: readonly string[];
  /** Properties of the network between the regions. Default: without latency, loss and limit. */
  link?: LinkOptions;
  /** `virtual` lets a program move time ahead with `time.advance(ms)`. Otherwise time passes as usual. Default: `real`. */
  clock?: "real" | "virtual";
}

/** Checks the options. Throws a `TypeError` if one is invalid. */
export function checkRegions(options: RegionsOptions): void {
  const shared = CLUSTER_OPTION_NAMES.filter((name) => !OWN_OPTIONS.has(name));
  checkNames(
    "startClusters",
    options,
    ["regions", "replicatedNamespaces", "link", "clock", ...shared],
    ["defaultBookies", "ignoredPitfalls", "isStarting"],
  );
  const { regions, replicatedNamespaces = [], clock = "real" } = options;
  const isName = (name: unknown): boolean => typeof name === "string" && RESOURCE_NAME.test(name);
  if (!Array.isArray(regions) || regions.length === 0) {
    throw new TypeError(`regions must be a list of cluster names, not ${JSON.stringify(regions)}`);
  }
  const wrong: unknown = regions.find((name) => !isName(name));
  if (wrong !== undefined) {
    const allowed = "letters, digits, and the characters - = : . _";
    throw new TypeError(`regions: ${JSON.stringify(wrong)} is not a cluster name. It can contain ${allowed}`);
  }
  const twice = regions.find((name, index) => regions.indexOf(name) !== index);
  if (twice !== undefined)
    throw new TypeError(`regions contains ${JSON.stringify(twice)} twice; each needs its own name`);
  const isNamespace = (name: unknown): boolean => {
    const parts = typeof name === "string" ? name.split("/") : [];
    return parts.length === 2 && parts.every(isName);
  };
  if (!Array.isArray(replicatedNamespaces) || !replicatedNamespaces.every(isNamespace)) {
    const given = JSON.stringify(replicatedNamespaces);
    throw new TypeError(`replicatedNamespaces must be a list such as ["public/default"], not ${given}`);
  }
  if (clock !== "real" && clock !== "virtual") {
    throw new TypeError(`clock must be real or virtual, not ${JSON.stringify(clock)}`);
  }
}

/** Returns the options of one cluster. */
export function clusterOptionsOf(options: RegionsOptions, region: string): ClusterOptions {
  const { regions, replicatedNamespaces: _namespaces, link: _link, clock: _clock, ...shared } = options;
  const logger = checkLogger(shared.logger);
  const offset = regions.indexOf(region) * PORTS_PER_REGION;
  const { port, httpPort, tlsPort, httpsPort, dataDir } = shared;
  const ports = Object.entries({ port, httpPort, tlsPort, httpsPort }).flatMap(([name, value]) =>
    value === undefined || value === 0 ? [] : [[name, value + offset]],
  );
  // The path of the data directory moves the journals back into it, so it stands for the region's folder too.
  const journals = journalDirectoryOf(parseStorageSettings({ ...shared.settings }).bookie);
  const isInside = dataDir !== undefined && journals === dataDir;
  return {
    ...shared,
    ...(isInside ? { settings: { ...shared.settings, journalDirectories: [`${dataDir}/${region}`] } } : {}),
    ...Object.fromEntries(ports),
    ...(dataDir === undefined ? {} : { dataDir: `${dataDir}/${region}` }),
    ...(logger && { logger: loggerOf((level, text) => logger[level](`[${region}] ${text}`)) }),
    clusterName: region,
  };
}
