import type { StorageImage } from "../../bookkeeper/index.ts";
import type { MetadataImage } from "../../metadata/index.ts";

/** The content of a cluster at one moment. */
export interface SnapshotContent {
  readonly clusterName: string;
  /** The version of Pulsar that the cluster behaved as. Missing in the snapshots of earlier releases. */
  readonly pulsarVersion?: string | undefined;
  /** Time of the snapshot by the cluster's clock, in ms since 1970. */
  readonly takenAtMs: number;
  readonly metadata: MetadataImage;
  /** The stored entries of each bookie, by the bookie's id. */
  readonly bookies: ReadonlyMap<string, StorageImage>;
}
