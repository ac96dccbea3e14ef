import type { OrphansFound } from "../../bookkeeper/recovery/orphan-collector.ts";

export type { OrphansFound } from "../../bookkeeper/recovery/orphan-collector.ts";

/** A ledger that has fewer copies than its write quorum requires. */
export interface UnderReplicatedLedger {
  /** The ledger's id in BookKeeper. */
  readonly ledgerId: number;
  /** Ids of the bookies that have lost their copies. */
  readonly missingReplicas: readonly string[];
  /** Ids of the bookies that are being decommissioned and still have copies. */
  readonly leavingReplicas: readonly string[];
  /** Whether a worker is copying the ledger now. */
  readonly replicating: boolean;
}

/** The state of auto-recovery. */
export interface RecoveryProgress {
  /** Whether auto-recovery restores lost copies. See `setEnabled`. */
  readonly enabled: boolean;
  /** The id of the bookie that runs the Auditor, or `undefined` during an election. */
  readonly auditor: string | undefined;
  /** Ledgers that lack copies. */
  readonly underReplicated: readonly UnderReplicatedLedger[];
}

/** Options of `recovery.decommission`. */
export interface DecommissionOptions {
  /**
   * Time limit in ms. If the bookie still stores ledgers at that time, it stays in the cluster and remains read-only.
   * Default: no limit.
   */
  timeoutMs?: number;
}

/**
 * Controls auto-recovery of lost copies, and decommissions bookies. All methods reject with a `MetadataError` if the
 * metadata store fails.
 */
export interface ClusterRecovery {
  /** Returns the state of auto-recovery. */
  progress(): Promise<RecoveryProgress>;
  /** Enables or disables the restoration of lost copies. Ledgers that lack copies are recorded in both cases. */
  setEnabled(enabled: boolean): Promise<void>;
  /**
   * Checks immediately for lost bookies, and records the ledgers that lack copies. Returns false if no Auditor is
   * elected.
   */
  audit(): Promise<boolean>;
  /**
   * Reads every copy of all ledgers immediately, and records the ledgers that lack copies. Returns false if no
   * Auditor is elected.
   */
  checkAllLedgers(): Promise<boolean>;
  /**
   * Searches for orphaned ledgers, which no topic or subscription uses. Deletes those that the Auditor found at least
   * `orphanLedgerGracePeriod` ago. Returns `undefined` if no Auditor is elected.
   */
  collectOrphans(): Promise<OrphansFound | undefined>;
  /**
   * Removes a bookie permanently. Makes the bookie read-only, copies its entries to other bookies, stops it, and
   * deletes its folder in the data directory.
   *
   * Rejects with a `BookKeeperError`:
   * - `NotEnoughBookies` if a ledger needs more bookies than remain.
   * - `DecommissionFailed` if the bookie is unknown, the time limit has passed, or auto-recovery is disabled.
   *
   * Rejects with a `StorageError` if the bookie was removed but its files could not be deleted.
   *
   * @example
   * await cluster.recovery.decommission("127.0.0.1:3182", { timeoutMs: 60_000 });
   */
  decommission(bookieId: string, options?: DecommissionOptions): Promise<void>;
}
