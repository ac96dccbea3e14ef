import { count, flag, orUnlimited, parseSettingsOf, positive, type SettingTable } from "../../setting-table.ts";

/** Settings of auto-recovery, with BookKeeper's names. */
export interface AutoRecoverySettings {
  /** Whether to restore lost copies. Default: true. */
  autoRecoveryDaemonEnabled: boolean;
  /** Seconds to wait for the return of a lost bookie before its copies are restored. Default: 0. */
  lostBookieRecoveryDelay: number;
  /**
   * Seconds between periodic checks for lost bookies. 0 disables them. The Auditor also checks each time a bookie is
   * lost. Default: 86,400.
   */
  auditorPeriodicBookieCheckInterval: number;
  /** Seconds between checks of all copies of all ledgers. 0 disables them. Default: 604,800. */
  auditorPeriodicCheckInterval: number;
  /**
   * Milliseconds that the writer of an open ledger has to replace a lost bookie. Afterwards the writer is treated as
   * dead and the ledger is recovered. Default: 30,000.
   */
  openLedgerRereplicationGracePeriod: number;
  /** Number of entries to copy at once. Default: 100 (BookKeeper: 10). */
  rereplicationEntryBatchSize: number;
  /** Maximum number of bytes that one worker copies per second. -1 means no limit. Default: -1. */
  replicationRateByBytes: number;
  /** Milliseconds between a failed attempt to copy a ledger and the next attempt. Default: 5,000. */
  rwRereplicateBackoffMs: number;
  /** Seconds between checks for orphaned ledgers. 0 disables them. Default: 3,600. Pulsewire only. */
  orphanLedgerCheckInterval: number;
  /**
   * Minimum milliseconds between the discovery of an orphaned ledger and its deletion. During this time, the ledger's
   * creator can still add it to its list. Default: 3,600,000. Pulsewire only.
   */
  orphanLedgerGracePeriod: number;
}

export const AUTO_RECOVERY_SETTINGS: SettingTable<AutoRecoverySettings> = {
  autoRecoveryDaemonEnabled: [flag, true],
  lostBookieRecoveryDelay: [count, 0],
  auditorPeriodicBookieCheckInterval: [count, 86_400],
  auditorPeriodicCheckInterval: [count, 604_800],
  openLedgerRereplicationGracePeriod: [count, 30_000],
  rereplicationEntryBatchSize: [positive, 100],
  replicationRateByBytes: [orUnlimited, -1],
  rwRereplicateBackoffMs: [positive, 5_000],
  orphanLedgerCheckInterval: [count, 3_600],
  orphanLedgerGracePeriod: [{ kind: "integer", min: 100, max: 2 ** 31 - 1 }, 3_600_000],
};

export function autoRecoverySettingNames(): readonly string[] {
  return Object.keys(AUTO_RECOVERY_SETTINGS);
}

/**
 * Validates settings and fills in defaults.
 * @throws TypeError for an unknown setting or an invalid value.
 */
export function parseAutoRecoverySettings(given: Readonly<Record<string, unknown>> = {}): AutoRecoverySettings {
  return parseSettingsOf(AUTO_RECOVERY_SETTINGS, given);
}
