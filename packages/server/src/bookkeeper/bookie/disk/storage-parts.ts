import type { Clock } from "@pulsewire/runtime";
import type { Checkpointer } from "../checkpoint/checkpointer.ts";
import type { EntryLogs } from "../entry-log/entry-logs.ts";
import type { LocationIndex } from "../entry-log/location-index.ts";
import type { Journal } from "../journal/journal.ts";
import type { LedgerTable } from "../ledgers/ledger-table.ts";
import type { BookieSettings } from "../storage-settings.ts";
import type { DiskGauges } from "./disk-storage-options.ts";
import type { EntryReader } from "./entry-reader.ts";
import type { StorageHealth } from "./storage-health.ts";

/** The parts of a recovered storage. */
export interface StorageParts {
  clock: Clock;
  settings: BookieSettings;
  table: LedgerTable;
  journal: Journal;
  logs: EntryLogs;
  index: LocationIndex;
  gauges: DiskGauges | undefined;
  checkpointer: Checkpointer;
  reader: EntryReader;
  health: StorageHealth;
  onError: (error: unknown) => void;
}
