import type { CliCommand } from "@pulsewire/tools/command";
import type { GivenSetting } from "@pulsewire/tools/files/properties-file";
import type { ClusterOptions } from "../cluster/options/cluster-options.ts";
import type { InternalClusterOptions } from "../cluster/options/resolved-options.ts";
import type { RunningCluster } from "../cluster/running-cluster.ts";
import type { RegionsOptions } from "../regions/region-options.ts";

/** Called when a cluster runs and its URLs have been printed. */
export type OnReady = (cluster: RunningCluster) => Promise<void>;

/** What the arguments and settings ask for. */
export interface ParsedStart {
  readonly cluster: ClusterOptions;
  /** The paths of the seed files. */
  readonly seeds: readonly string[];
  /** The clusters of `--clusters`. Undefined for a single one. */
  readonly regions: Pick<RegionsOptions, "regions" | "replicatedNamespaces"> | undefined;
}

/** Tells the user that clusters run, and decides when they stop. It is disposed of when they have closed. */
export interface Foreground extends Disposable {
  /** Resolves with the exit code when the clusters should close. */
  readonly ended: Promise<number>;
}

/** Where a cluster gets its options. */
export interface ServeInput {
  /** The arguments of `pulsewire`. */
  readonly args: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** The settings of a file that has already been read, in place of `--config`. */
  readonly fileSettings?: readonly GivenSetting[];
  /** The flag that sets the number of bookies, for error messages. Default: `--bookies`. */
  readonly bookiesFlag?: string;
  /** Returns the options to add to the parsed ones. */
  readonly moreOptions?: (options: ClusterOptions) => InternalClusterOptions;
  /** Called when the options are complete. A rejection prevents the start. */
  readonly beforeStart?: (options: ParsedStart) => Promise<void>;
  /** Fills the first cluster, before any cluster accepts clients. Default: applies the seed files, and skips the topics that exist. */
  readonly seed?: (cluster: RunningCluster, paths: readonly string[]) => Promise<unknown>;
  /** Called with the first cluster once it accepts clients. A rejection ends the start. */
  readonly afterSeed?: (cluster: RunningCluster) => Promise<void>;
  /** Called after the error of a failed start has been printed. */
  readonly afterFailure?: (error: unknown, options: ParsedStart) => Promise<void>;
  /** Called when the clusters run. Default: prints their URLs, and waits for a signal. */
  readonly foreground?: (clusters: readonly RunningCluster[]) => Foreground;
}

/** Runs a cluster as `pulsewire` does. Returns the exit code. */
export type Serve = (input: ServeInput, onReady?: OnReady) => Promise<number>;

/** A command that can run a cluster. */
export type ServingCommand = CliCommand<Serve>;
