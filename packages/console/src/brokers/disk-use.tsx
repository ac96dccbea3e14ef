import { formatBytes } from "@pulsewire/runtime/units";
import type { ReactNode } from "react";
import { readMetrics } from "../cluster/access/metrics.ts";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { type Column, DataTable } from "../ui/data-table.tsx";

/** A bookie, with the values of its metrics by their names. */
type BookieRow = readonly [bookie: string, values: ReadonlyMap<string, number>];

const LINE = /^(\w+)\{bookie="([^"]*)"\} (\S+)/gm;
const JOURNAL = "pulsewire_bookie_journal_bytes";
const REFRESH_MS = 10_000;
/** Time after which to ask a cluster again that reported no disks, in ms. */
const ABSENT_MS = 600_000;

function sizeColumn(title: string, metric: string): Column<BookieRow> {
  return { title, isNumber: true, cell: ([, values]) => formatBytes(values.get(metric) ?? 0) };
}

const COLUMNS: Column<BookieRow>[] = [
  { title: "Bookie", cell: ([bookie]) => <span className="mono">{bookie}</span> },
  sizeColumn("Live entries", "bookie_held_bytes"),
  sizeColumn("Entry logs", "bookie_ENTRY_LOG_SPACE_BYTES"),
  { ...sizeColumn("Journal", JOURNAL), isExtra: true },
  { ...sizeColumn("Index", "pulsewire_bookie_index_bytes"), isExtra: true },
  sizeColumn("Free on disk", "pulsewire_bookie_disk_free_bytes"),
];

function bookiesOnDisk(metrics: string): BookieRow[] {
  const bookies = new Map<string, Map<string, number>>();
  for (const [, name = "", bookie = "", value] of metrics.matchAll(LINE)) {
    bookies.getOrInsert(bookie, new Map()).set(name, Number(value));
  }
  return [...bookies].filter(([, values]) => (values.get(JOURNAL) ?? 0) > 0);
}

/** The space that each bookie uses. Only Pulsewire's server with a data directory reports it. */
export function DiskUse(): ReactNode {
  const { data: rows = [] } = useAnswer<BookieRow[]>(
    ["disks"],
    async (cluster, signal) => bookiesOnDisk(await readMetrics(cluster, signal)),
    { everyMs: (known) => (known?.length === 0 ? ABSENT_MS : REFRESH_MS) },
  );
  if (rows.length === 0) return null;
  return (
    <section className="card" aria-label="Disk use">
      <header>
        <h2>Disk use</h2>
        <span className="soft">Bookies free the space of deleted ledgers in the background.</span>
      </header>
      <DataTable label="Bookies on disk" columns={COLUMNS} rows={rows} keyOf={([bookie]) => bookie} />
    </section>
  );
}
