export { type Bookie, type BookieStats, startBookie } from "./bookie/bookie.ts";
export type { BookieHealth } from "./bookie/bookie-health.ts";
export type { LedgerStorage, StorageFigures } from "./bookie/ledger-storage.ts";
export type { LostLedgers } from "./bookie/ledgers/deleted-ledgers.ts";
export { EntryPool } from "./bookie/memory/entry-pool.ts";
export { MemoryLedgerStorage, type SeenEntries } from "./bookie/memory/memory-ledger-storage.ts";
export {
  decodeEntries,
  encodeEntries,
  type LedgerImage,
  restoredLedgers,
  type StorageImage,
} from "./bookie/memory/storage-image.ts";
export { replaceFile } from "./bookie/replace-file.ts";
export { StorageError, type StorageErrorCode } from "./bookie/storage-error.ts";
export {
  BOOKIE_SETTINGS,
  type BookieSettings,
  bookieSettingNames,
  parseBookieSettings,
} from "./bookie/storage-settings.ts";
export type { LedgerObserver } from "./client/bookie-pool.ts";
export {
  BOOKIE_RACKS_KEY,
  type BookieRackGroups,
  type BookieRackInfo,
  decodeRackGroups,
  encodeRackGroups,
} from "./client/bookie-racks.ts";
export { type BookKeeperClient, createBookKeeperClient } from "./client/bookkeeper-client.ts";
export { BookKeeperError, type BookKeeperErrorCode } from "./client/bookkeeper-error.ts";
export {
  BOOKKEEPER_CLIENT_SETTINGS,
  type BookKeeperClientSettings,
  bookKeeperClientSettingNames,
  parseBookKeeperClientSettings,
} from "./client/client-settings.ts";
export type { LedgerMetadata } from "./client/ledger-metadata.ts";
export { LedgerMetadataStore } from "./client/ledger-metadata-store.ts";
export { auditorNode } from "./recovery/auditor.ts";
export { AutoRecovery } from "./recovery/auto-recovery.ts";
export { Decommissioner } from "./recovery/decommission.ts";
export { bookiesOf } from "./recovery/ledger-bookies.ts";
export { ledgersLostBy, markLost } from "./recovery/lost-ledgers.ts";
export {
  AUTO_RECOVERY_SETTINGS,
  type AutoRecoverySettings,
  autoRecoverySettingNames,
  parseAutoRecoverySettings,
} from "./recovery/recovery-settings.ts";
export { RecoveryStatistics } from "./recovery/recovery-statistics.ts";
export { AUDITOR_KEY, UnderReplication } from "./recovery/under-replication.ts";
export type { LedgerEntry } from "./wire/ledger-entry.ts";
