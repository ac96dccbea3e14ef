import { formatTimeline, type Line, timeOf } from "../../timeline-lines.ts";
import type { ApplicationRecord, ClientHistory, Life } from "../client-history.ts";
import { incidentsIn, livesIn, type Violation } from "./evidence.ts";

/** Returns what an application did until a violation, the incidents that concern it, and what the partition stored. */
export function timelineOf(
  history: ClientHistory,
  application: ApplicationRecord,
  { atMs, partition, text }: Violation,
): string[] {
  const span = { fromMs: 0, untilMs: atMs };
  const incidents = incidentsIn(history, application, span).map(({ fromMs, untilMs, cluster, topic, what }): Line => {
    const end = untilMs > fromMs ? `, until ${timeOf(untilMs)}` : "";
    return [fromMs, `* ${[cluster, topic, what].filter(Boolean).join(" ")}${end}`];
  });
  const resumed = application.observations.flatMap((seen) =>
    seen.kind === "resume" ? [`stores position ${seen.after}`] : [],
  );
  const notes = history.notes
    .filter((note) => note.application === application.plan.name)
    .filter((note) => !partition || !note.text.includes("feed-") || note.text.includes(partition))
    .filter((note) => !note.text.startsWith("stores position") || resumed.includes(note.text))
    .map((note): Line => [note.atMs, note.text]);
  const lives = livesIn(history, application, span).filter(
    (life) => partition !== undefined && life.partition.startsWith(partition),
  );
  const labels = text.match(/\w+#\d+/g) ?? [];
  const lines = [...incidents, ...notes, ...lives.flatMap((life) => linesOf(life, labels))];
  return formatTimeline(withoutRoutine(lines.filter(([ms]) => ms <= atMs).sort(([a], [b]) => a - b)), atMs);
}

function linesOf({ cluster, partition, ledgers, messages, untilMs }: Life, labels: readonly string[]): Line[] {
  return [
    ...ledgers
      .filter(({ removedMs }) => removedMs < untilMs)
      .map(({ removedMs, ledgerId }): Line => [removedMs, `* ${cluster} removes ledger ${ledgerId} of ${partition}`]),
    ...messages
      .filter(({ label }) => labels.includes(label))
      .map(
        ({ storedMs, label, place, key }): Line => [
          storedMs,
          `+ ${cluster} stores ${label} (${key}) at ${place} of ${partition}`,
        ],
      ),
  ];
}

/** Keeps the first line and the last two of each series of ordinary events. */
function withoutRoutine(lines: readonly Line[]): Line[] {
  const isRoutine = (at: number): boolean =>
    /^(gets|has|loses|calls send|send )|cannot (connect|check|watch)/.test(lines[at]?.[1] ?? "");
  return lines.filter((_, at) => ![at - 1, at, at + 1, at + 2].every(isRoutine));
}
