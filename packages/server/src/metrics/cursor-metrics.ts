import type { TopicName } from "@pulsewire/protocol";
import type { CursorStorage, ManagedLedger } from "../managed-ledger/managed-ledger.ts";
import { gauge, labelsOf, type MetricTable, type Series, SeriesTable } from "./series/series.ts";

interface CursorSample {
  readonly storage: CursorStorage;
  readonly ranges: number;
}

const PREFIX = "pulsar_ml_cursor";

const CURSORS: readonly Series<CursorSample>[] = [
  gauge(`${PREFIX}_nonContiguousDeletedMessagesRange`, "Ranges of acknowledged entries", ({ ranges }) => ranges),
  gauge(`${PREFIX}_persistLedgerSucceed`, "Writes to a ledger", ({ storage }) => storage.ledgerWrites),
  gauge(`${PREFIX}_persistLedgerErrors`, "Failed writes to a ledger", ({ storage }) => storage.ledgerFailures),
  gauge(`${PREFIX}_persistZookeeperSucceed`, "Writes to the metadata", ({ storage }) => storage.metadataWrites),
  gauge(`${PREFIX}_persistZookeeperErrors`, "Failed writes to the metadata", ({ storage }) => storage.metadataFailures),
];

/** Returns the metrics of the durable cursors of these topics. */
export function cursorMetrics(
  cluster: string,
  topics: Iterable<{ name: TopicName; ledger: ManagedLedger }>,
): MetricTable {
  const table = new SeriesTable(CURSORS);
  for (const { name, ledger } of topics) {
    for (const [cursor_name, { storage, deletedRanges }] of ledger.cursors) {
      if (storage === undefined) continue;
      const labels = labelsOf({
        cluster,
        cursor_name,
        ledger_name: ledger.name,
        namespace: `${name.namespace}/persistent`,
      });
      table.add(labels, { storage, ranges: deletedRanges.length });
    }
  }
  return table;
}
