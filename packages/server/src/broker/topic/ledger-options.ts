import type { EntryStamps, ManagedLedgerOptions } from "../../managed-ledger/managed-ledger.ts";
import type { OffloadOptions } from "../../managed-ledger/tiered/offload-options.ts";
import { INT_MAX } from "../../setting-table.ts";
import type { EffectivePolicies } from "../policies/effective-policies.ts";
import { offloadTargetOf } from "../policies/offload-policies.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import { INDEX_INTERCEPTOR, TIMESTAMP_INTERCEPTOR } from "../settings/entry-settings.ts";
import { READ_PRIORITY_POLICIES } from "../settings/offload-settings.ts";
import { batchPartsOf, profileOf } from "../settings/profiles.ts";

const MEGABYTE = 1024 * 1024;
const MINUTE_MS = 60_000;

/** Returns the options of a topic's managed ledger. Called again when the policies change. */
export function ledgerOptionsOf(settings: BrokerSettings, policies: EffectivePolicies): ManagedLedgerOptions {
  const { retentionTimeInMinutes, retentionSizeInMB } = policies.retention;
  const rate = policies.markDeleteRate;
  const { storesAcksLate, storesAcksByLedger, forgetsBatchAcks } = profileOf(settings);
  const keptBatchAcks = forgetsBatchAcks ? "until closed" : "stored";
  return {
    ensembleSize: policies.ensembleSize,
    writeQuorum: policies.writeQuorum,
    ackQuorum: policies.ackQuorum,
    maxEntriesPerLedger: settings.managedLedgerMaxEntriesPerLedger,
    maxSizePerLedgerBytes: settings.managedLedgerMaxSizePerLedgerMbytes * MEGABYTE,
    minRolloverMs: settings.managedLedgerMinLedgerRolloverTimeMinutes * MINUTE_MS,
    maxRolloverMs: settings.managedLedgerMaxLedgerRolloverTimeMinutes * MINUTE_MS,
    retentionMs: retentionTimeInMinutes < 0 ? -1 : retentionTimeInMinutes * MINUTE_MS,
    retentionBytes: retentionSizeInMB < 0 ? -1 : retentionSizeInMB * MEGABYTE,
    clockLeadMs: policies.clockLeadMs,
    maxRangesToPersist: settings.managedLedgerMaxUnackedRangesToPersist,
    persistsAcksByLedger: storesAcksByLedger && settings.managedLedgerPersistIndividualAckAsLongArray,
    cursorPersistIntervalMs: rate > 0 ? 1000 / rate : 0,
    cursorFlushMs: storesAcksLate ? Math.min(settings.managedLedgerCursorPositionFlushSeconds * 1000, INT_MAX) : 0,
    batchAcks: settings.acknowledgmentAtBatchIndexLevelEnabled ? keptBatchAcks : "ignored",
    combinesBatchAcks: batchPartsOf(settings) === "combined",
    cursorMaxEntriesPerLedger: settings.managedLedgerCursorMaxEntriesPerLedger,
    cursorRolloverMs: settings.managedLedgerCursorRolloverTimeInSeconds * 1000,
    offload: offloadOptionsOf(settings, policies),
  };
}

/** Returns what the brokers add to the entries of topics. */
export function entryStampsOf({ brokerEntryMetadataInterceptors: names }: BrokerSettings): EntryStamps {
  return { timestamp: names.includes(TIMESTAMP_INTERCEPTOR), index: names.includes(INDEX_INTERCEPTOR) };
}

function offloadOptionsOf(settings: BrokerSettings, { offload }: EffectivePolicies): OffloadOptions {
  const seconds = offload?.managedLedgerOffloadThresholdInSeconds ?? settings.managedLedgerOffloadThresholdInSeconds;
  const priority = offload?.managedLedgerOffloadedReadPriority;
  return {
    target: offloadTargetOf(settings, offload),
    thresholdBytes:
      offload?.managedLedgerOffloadThresholdInBytes ?? settings.managedLedgerOffloadAutoTriggerSizeThresholdBytes,
    thresholdMs: seconds < 0 ? -1 : seconds * 1000,
    deletionLagMs: offload?.managedLedgerOffloadDeletionLagInMillis ?? settings.managedLedgerOffloadDeletionLagMs,
    readPriority: priority === undefined ? settings.managedLedgerDataReadPriority : READ_PRIORITY_POLICIES[priority],
  };
}
