import type { OffloadLocation, OffloadTarget } from "../../offload/offload-target.ts";

/** When and where the closed ledgers of a topic are offloaded. */
export interface OffloadOptions {
  /** The storage, or `undefined` to keep all ledgers on the bookies. */
  target: OffloadTarget | undefined;
  /** Bytes of the latest ledgers to keep on the bookies. -1 disables this rule. */
  thresholdBytes: number;
  /** Milliseconds after which a closed ledger is offloaded. -1 disables this rule. */
  thresholdMs: number;
  /** Milliseconds for which the bookies keep their copies after a ledger was offloaded. */
  deletionLagMs: number;
  /** Which copy is read while both exist. */
  readPriority: "tiered-storage-first" | "bookkeeper-first";
}

export const OFFLOAD_DEFAULTS: OffloadOptions = {
  target: undefined,
  thresholdBytes: -1,
  thresholdMs: -1,
  deletionLagMs: 4 * 60 * 60_000,
  readPriority: "tiered-storage-first",
};

/**
 * The copy of a ledger in tiered storage, stored with the ledger in the list of its topic. It is written before the
 * first byte of the copy, so that an interrupted copy can be found and deleted.
 */
export interface OffloadRecord {
  uuid: string;
  location: OffloadLocation;
  complete: boolean;
  /** Whether the bookies' copies have been deleted. */
  bookkeeperDeleted: boolean;
  /** The time of the last change, in ms since 1970. */
  changedMs: number;
  /** Set if the copy came with a backup. Its objects are never deleted, because the original cluster can need them. */
  isInherited?: true;
}

/** Progress of the last request to offload a topic. The names of the states are Pulsar's. */
export type OffloadStatus =
  | { status: "NOT_RUN" | "RUNNING" }
  /** `firstUnoffloaded` is the first ledger that is still only on the bookies. */
  | { status: "SUCCESS"; firstUnoffloaded: number }
  | { status: "ERROR"; lastError: string };
