import type { QuorumSizes } from "../bookkeeper/client/ledger-metadata.ts";
import type { ManagedLedgerOptions } from "./managed-ledger.ts";
import { OFFLOAD_DEFAULTS } from "./tiered/offload-options.ts";

/** The options of a managed ledger, with defaults filled in. */
export type ManagedLedgerSettings = Required<ManagedLedgerOptions>;

const DEFAULTS: ManagedLedgerSettings = {
  ensembleSize: 3,
  writeQuorum: 3,
  ackQuorum: 2,
  maxEntriesPerLedger: 50_000,
  maxSizePerLedgerBytes: 2048 * 1024 * 1024,
  minRolloverMs: 10 * 60_000,
  maxRolloverMs: 240 * 60_000,
  retentionMs: 0,
  retentionBytes: 0,
  clockLeadMs: undefined,
  maxRangesToPersist: Number.POSITIVE_INFINITY,
  persistsAcksByLedger: false,
  cursorPersistIntervalMs: 1_000,
  cursorFlushMs: 0,
  batchAcks: "stored",
  combinesBatchAcks: true,
  cursorMaxEntriesPerLedger: 50_000,
  cursorRolloverMs: 14_400_000,
  offload: OFFLOAD_DEFAULTS,
  stamps: { timestamp: false, index: false },
};

/** Returns a copy of `base` with the given options changed. */
export function settingsOf(
  options: ManagedLedgerOptions,
  base: ManagedLedgerSettings = DEFAULTS,
): ManagedLedgerSettings {
  return { ...base, ...options };
}

export function quorumSizesOf({ ensembleSize, writeQuorum, ackQuorum }: ManagedLedgerSettings): QuorumSizes {
  return { ensembleSize, writeQuorum, ackQuorum };
}
