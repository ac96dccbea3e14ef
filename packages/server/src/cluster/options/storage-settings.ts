import {
  AUTO_RECOVERY_SETTINGS,
  type AutoRecoverySettings,
  autoRecoverySettingNames,
  BOOKIE_SETTINGS,
  BOOKKEEPER_CLIENT_SETTINGS,
  type BookieSettings,
  type BookKeeperClientSettings,
  bookieSettingNames,
  bookKeeperClientSettingNames,
  parseAutoRecoverySettings,
  parseBookieSettings,
  parseBookKeeperClientSettings,
} from "../../bookkeeper/index.ts";
import type { SettingTable } from "../../setting-table.ts";

/** The settings of bookies, of their clients, and of auto-recovery. */
export interface StorageSettings {
  bookie: BookieSettings;
  client: BookKeeperClientSettings;
  recovery: AutoRecoverySettings;
}

export const STORAGE_SETTINGS: SettingTable<BookieSettings & BookKeeperClientSettings & AutoRecoverySettings> = {
  ...BOOKIE_SETTINGS,
  ...BOOKKEEPER_CLIENT_SETTINGS,
  ...AUTO_RECOVERY_SETTINGS,
};

/** Returns the journal directory that the settings name, if any. */
export function journalDirectoryOf({ journalDirectories, journalDirectory }: BookieSettings): string | undefined {
  return journalDirectories[0] || journalDirectory || undefined;
}

export function storageSettingNames(): readonly string[] {
  return [...bookieSettingNames(), ...bookKeeperClientSettingNames(), ...autoRecoverySettingNames()];
}

/** Checks settings and adds defaults. Throws a `TypeError` for an invalid value. */
export function parseStorageSettings(given: Readonly<Record<string, unknown>>): StorageSettings {
  const pick = (names: readonly string[]): Record<string, unknown> =>
    Object.fromEntries(names.flatMap((name) => (name in given ? [[name, given[name]]] : [])));
  return {
    bookie: parseBookieSettings(pick(bookieSettingNames())),
    client: parseBookKeeperClientSettings(pick(bookKeeperClientSettingNames())),
    recovery: parseAutoRecoverySettings(pick(autoRecoverySettingNames())),
  };
}
