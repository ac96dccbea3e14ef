import type { DamagedTopic } from "../../admin/damage-report.ts";
import type { LedgerSurvey } from "../../bookkeeper/client/ledger-survey.ts";
import { closedBy } from "../../bookkeeper/client/ledger-verdict.ts";
import { bookiesIn } from "../../bookkeeper/recovery/ledger-bookies.ts";
import { countOf } from "../../bookkeeper/wire/entry-ranges.ts";
import { topicNameOfLedger } from "../../broker/resources/names.ts";
import { lacksNeededEntries, useOf } from "../../managed-ledger/ledger-lists.ts";
import { originOf } from "../../managed-ledger/ledger-properties.ts";
import type { MetadataStore } from "../../metadata/index.ts";

/** Number of ranges, and of ledgers, that a summary names. */
const NAMED_MAX = 5;

/** Groups losses by topic. Omits those that no topic needs. Rejects with a `MetadataError`. */
export async function damagedTopicsOf(store: MetadataStore, losses: Iterable<LedgerSurvey>): Promise<DamagedTopic[]> {
  const byTopic = new Map<string, LedgerSurvey[]>();
  for (const loss of losses) {
    if (await isNeeded(store, loss)) byTopic.set(topicOf(loss), [...(byTopic.get(topicOf(loss)) ?? []), loss]);
  }
  return Array.from(byTopic, ([topic, own]) => ({
    topic,
    summary: firstOf(own.map(lossText)).join("; "),
    ledgers: own.map(({ ledgerId, metadata, verdict: { lost, isEndUnknown } }) => ({
      ledgerId,
      bookies: bookiesIn(metadata),
      lostEntries: lost,
      isEndUnknown,
    })),
  })).sort((a, b) => (a.topic < b.topic ? -1 : 1));
}

/** Returns the topic of a ledger. A log of pending acknowledgements counts as part of its topic. */
export function topicOf({ metadata }: LedgerSurvey): string {
  return topicNameOfLedger(originOf(metadata.properties)?.ledgerName ?? "");
}

export function lossText({ ledgerId, metadata, verdict: { lost, isEndUnknown, lastEntryId } }: LedgerSurvey): string {
  const cursorName = originOf(metadata.properties)?.cursorName;
  const ids = firstOf(lost.map(([first, last]) => (first === last ? `${first}` : `${first} to ${last}`))).join(", ");
  const parts = [
    ...(lost.length > 0 ? [`has lost ${countOf(lost) === 1 ? "entry" : "entries"} ${ids}`] : []),
    ...(isEndUnknown ? [`may have lost entries from ${lastEntryId + 1} on`] : []),
  ];
  return `ledger ${ledgerId}${cursorName === undefined ? "" : ` of cursor "${cursorName}"`} ${parts.join(" and ")}`;
}

function firstOf(texts: readonly string[]): readonly string[] {
  return texts.length > NAMED_MAX ? [...texts.slice(0, NAMED_MAX), "and more"] : texts;
}

/** A topic needs neither orphans, nor ledgers with a copy in tiered storage, nor the earlier states of a cursor. */
async function isNeeded(store: MetadataStore, { ledgerId, metadata, verdict }: LedgerSurvey): Promise<boolean> {
  return lacksNeededEntries(closedBy(metadata, verdict, 0), await useOf(store, ledgerId, metadata));
}
