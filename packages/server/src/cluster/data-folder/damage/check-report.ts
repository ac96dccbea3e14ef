import { countOf, type EntryRanges } from "../../../bookkeeper/wire/entry-ranges.ts";
import { topicNameOfLedger } from "../../../broker/resources/names.ts";
import { lacksNeededEntries } from "../../../managed-ledger/ledger-lists.ts";
import { originOf } from "../../../managed-ledger/ledger-properties.ts";
import { FORMAT_FILE } from "../data-format.ts";
import { pathOf } from "./stored-bookie.ts";
import type { JudgedLedger, Survey } from "./survey.ts";

export type Status = "whole" | "healable" | "lost";

/** Consecutive entries of a ledger that cannot be read. A message id starts with its ledger and its entry. */
export interface Loss {
  readonly of: "messages" | "compacted messages" | "acknowledgements";
  /** The subscription of lost acknowledgements. */
  readonly subscription?: string | undefined;
  readonly ledgerId: number;
  readonly firstEntryId: number;
  /** `null` stands for all later entries of the ledger, if it had any. */
  readonly lastEntryId: number | null;
}

export interface TopicReport {
  readonly topic: string;
  status: Status;
  /** The readable entries with messages. An entry is one message or one batch. */
  intactEntries: number;
  /** The entries that have lost a copy and have another one, including those with acknowledgements. */
  healableEntries: number;
  /** Set if a lost entry can be the commit of a transaction, whose other messages then count as aborted. */
  hasTransactions?: true;
  readonly lost: Loss[];
  /** The losses that have been accepted. */
  readonly givenUp: Loss[];
}

export interface FileProblem {
  readonly path: string;
  readonly problem: string;
}

/** The result of a check, as `--json` prints it. */
export interface CheckReport {
  readonly status: Status;
  /** Why the metadata is unusable. The topics are unknown then, and only a backup helps. */
  readonly needsBackup?: string;
  /** How many of the latest changes to topics, subscriptions and policies are lost. */
  readonly lostMetadataChanges: number;
  readonly files: readonly FileProblem[];
  readonly topics: readonly TopicReport[];
}

/** @param others Problems that are known apart from the survey. */
export function reportOf(path: string, survey: Survey | string, others: readonly FileProblem[] = []): CheckReport {
  if (typeof survey === "string") {
    return { status: "lost", needsBackup: survey, lostMetadataChanges: 0, files: others, topics: [] };
  }
  const problems = new Map(others.map((file) => [file.path, file.problem]));
  if (survey.lacksFormat) problems.set(`${path}/${FORMAT_FILE}`, "the file is missing or damaged");
  for (const bookie of survey.bookies) {
    for (const [file, problem] of bookie.problems) problems.set(pathOf(bookie, file), problem);
  }
  const files = Array.from(problems, ([file, problem]) => ({ path: file, problem }));
  const topics = topicsOf(survey);
  const lostMetadataChanges = survey.cluster.missingChanges;
  const has = (status: Status): boolean => topics.some((topic) => topic.status === status);
  const status = statusOf(lostMetadataChanges > 0 || has("lost"), files.length > 0 || has("healable"));
  return { status, lostMetadataChanges, files, topics };
}

function statusOf(isLost: boolean, isDamaged: boolean): Status {
  if (isLost) return "lost";
  return isDamaged ? "healable" : "whole";
}

function topicsOf({ ledgers, cluster }: Survey): TopicReport[] {
  const topics = new Map<string, TopicReport>();
  for (const ledger of ledgers) {
    const origin = originOf(ledger.metadata.properties);
    if (ledger.use === undefined || origin === undefined) continue;
    const topic = topicNameOfLedger(origin.ledgerName);
    const empty: TopicReport = { topic, status: "whole", intactEntries: 0, healableEntries: 0, lost: [], givenUp: [] };
    const report = topics.getOrInsert(topic, empty);
    if (cluster.transactional.has(origin.ledgerName)) report.hasTransactions = true;
    addLedger(report, ledger, origin.cursorName);
  }
  return [...topics.values()].sort((a, b) => (a.topic < b.topic ? -1 : 1));
}

function addLedger(report: TopicReport, ledger: JudgedLedger, subscription: string | undefined): void {
  const { ledgerId, metadata, use, verdict } = ledger;
  const { givenUp = [], isCutShort = false } = metadata;
  const kind: Pick<Loss, "of" | "subscription"> =
    use === "cursor"
      ? { of: "acknowledgements", subscription }
      : { of: use === "compacted" ? "compacted messages" : "messages" };
  const add = (losses: Loss[], ranges: EntryRanges, isEndUnknown: boolean): void => {
    for (const [firstEntryId, lastEntryId] of ranges) losses.push({ ...kind, ledgerId, firstEntryId, lastEntryId });
    if (isEndUnknown) losses.push({ ...kind, ledgerId, firstEntryId: verdict.lastEntryId + 1, lastEntryId: null });
  };
  if (ledger.isLost) add(report.lost, verdict.lost, verdict.isEndUnknown);
  if (lacksNeededEntries(metadata, use)) add(report.givenUp, givenUp, isCutShort);
  if (kind.of === "messages")
    report.intactEntries += verdict.lastEntryId + 1 - countOf(verdict.lost) - countOf(givenUp);
  report.healableEntries += countOf(ledger.healable);
  report.status = statusOf(report.lost.length > 0, report.healableEntries > 0);
}
