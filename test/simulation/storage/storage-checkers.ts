import type { AllowanceCounter, Allows } from "../allowance-counter.ts";
import { type Append, placeOf, type StorageHistory } from "./storage-history.ts";

/** Returns a line for each failure. */
type StorageChecker = (history: StorageHistory, plan: { ledger: { ackQuorum: number } }, allows: Allows) => string[];

function textsByPlace(history: StorageHistory, log: string): Map<string, string> {
  return new Map((history.kept.get(log) ?? []).map((entry) => [placeOf(entry), entry.text]));
}

function firstLedgerOf(history: StorageHistory, log: string): number {
  return history.ledgers.get(log)?.[0]?.ledgerId ?? Number.POSITIVE_INFINITY;
}

function storedOf(history: StorageHistory, log: string): (Append & { outcome: { kind: "stored" } })[] {
  return history.appends.filter((a) => a.log === log && a.outcome.kind === "stored") as never;
}

/**
 * Every acknowledged entry is at the position that its owner received, unless the cursor passed it and retention
 * removed it.
 */
const acknowledgedIsKept: StorageChecker = (history) =>
  [...history.kept.keys()].flatMap((log) => {
    const texts = textsByPlace(history, log);
    const first = firstLedgerOf(history, log);
    const asked = history.asked.get(log);
    return storedOf(history, log).flatMap(({ text, outcome }) => {
      const found = texts.get(outcome.place);
      if (found === text) return [];
      if (found === undefined && outcome.ledgerId < first && asked?.has(outcome.place)) return [];
      return [`${log}: ${text} was acknowledged at ${outcome.place}, which contains ${found ?? "nothing"}`];
    });
  });

/** Every entry that was ever read is in the log at the end. */
const readIsKept: StorageChecker = (history) =>
  [...history.kept.keys()].flatMap((log) => {
    const texts = textsByPlace(history, log);
    const first = firstLedgerOf(history, log);
    return history.reads
      .filter((read) => read.log === log)
      .flatMap(({ place, text, tenure }) => {
        const found = texts.get(place);
        if (found === text || (found === undefined && Number(place.split(":")[0]) < first)) return [];
        return [`${log}: ${tenure} read ${text} at ${place}, which contains ${found ?? "nothing"}`];
      });
  });

/** The entries of each owner are in the order of its calls, without duplicates. */
const ownersKeepTheirOrder: StorageChecker = (history) =>
  [...history.kept].flatMap(([log, kept]) => {
    const last = new Map<string, number>();
    return kept.flatMap(({ text }) => {
      const at = text.lastIndexOf("/");
      const [tenure, number] = [text.slice(0, at), Number(text.slice(at + 1))];
      const before = last.get(tenure) ?? -1;
      last.set(tenure, Math.max(before, number));
      return number > before ? [] : [`${log}: ${text} follows number ${before}`];
    });
  });

/** Entries stay acknowledged after a flush, and only requested ones are acknowledged. */
const cursorsRemember: StorageChecker = (history) =>
  [...history.kept].flatMap(([log, kept]) => {
    const [asked, confirmed] = [history.asked.get(log), history.confirmed.get(log)];
    return kept.flatMap((entry) => {
      const place = placeOf(entry);
      if (!entry.acknowledged && confirmed?.has(place))
        return [`${log}: the stored acknowledgement of ${place} is missing`];
      if (entry.acknowledged && !asked?.has(place)) return [`${log}: ${place} is acknowledged without a request`];
      return [];
    });
  });

/**
 * The ids of the ledgers increase, all ledgers except the last one are closed at the listed entry, and no entry is
 * missing.
 */
const listAgreesWithLedgers: StorageChecker = (history) =>
  [...history.ledgers].flatMap(([log, ledgers]) =>
    ledgers.flatMap(({ ledgerId, listedEntries, closedInList, state, lastEntryId }, i) => {
      const what = `${log}: ledger ${ledgerId}`;
      const before = ledgers[i - 1];
      if (before !== undefined && before.ledgerId >= ledgerId) return [`${what} follows ledger ${before.ledgerId}`];
      if (state === undefined) return [`${what} is listed but does not exist`];
      if (i === ledgers.length - 1 && !closedInList) return [];
      if (state !== "CLOSED") return [`${what} is ${state} although it is not the last one`];
      const held = (history.kept.get(log) ?? []).filter((entry) => entry.ledgerId === ledgerId).length;
      if ((lastEntryId ?? -1) + 1 !== listedEntries)
        return [`${what} ends at ${lastEntryId}, but is listed with ${listedEntries} entries`];
      return held === listedEntries ? [] : [`${what} has ${listedEntries} entries, but only ${held} can be read`];
    }),
  );

/** Every ledger belongs to only one log or cursor. */
const ledgersHaveOneOwner: StorageChecker = (history) => {
  const owner = new Map<number, string>();
  const failures: string[] = [];
  const claim = (ledgerId: number, by: string): void => {
    const before = owner.get(ledgerId);
    if (before !== undefined) failures.push(`ledger ${ledgerId} is listed by ${before} and by ${by}`);
    owner.set(ledgerId, by);
  };
  for (const [log, ledgers] of history.ledgers) for (const { ledgerId } of ledgers) claim(ledgerId, log);
  for (const [log, ids] of history.cursorLedgers) for (const id of ids) claim(id, `the cursor of ${log}`);
  return failures;
};

/** Every entry is on as many bookies as confirmed it. */
const entriesHaveTheirCopies: StorageChecker = (history, { ledger: { ackQuorum } }, allows) =>
  [...history.kept].flatMap(([log, kept]) =>
    kept
      .filter(({ copies, mayHaveRotted }) => copies + Number(mayHaveRotted && allows("flippedBits")) < ackQuorum)
      .map((entry) => `${log}: ${placeOf(entry)} has ${entry.copies} copies, but ${ackQuorum} were confirmed`),
  );

/** Ledgers are never reopened, their end never changes, and their ids are unique. */
const metadataGoesForward: StorageChecker = ({ metadataBreaches }) => metadataBreaches;

/** A crash removes only unsynced data and damages no file. */
const crashesLeaveNoDamage: StorageChecker = ({ damage }) => damage;

/** At the end, metadata and disks contain no unused data. */
const nothingIsOrphaned: StorageChecker = ({ orphans }) => orphans;

const CHECKERS: Readonly<Record<string, StorageChecker>> = {
  acknowledgedIsKept,
  readIsKept,
  ownersKeepTheirOrder,
  cursorsRemember,
  listAgreesWithLedgers,
  ledgersHaveOneOwner,
  entriesHaveTheirCopies,
  metadataGoesForward,
  crashesLeaveNoDamage,
  nothingIsOrphaned,
};

const FAILURES_MAX = 3;

/** Checks a history. Returns a line for each failure, with the name of the checker. */
export function checkStorage(
  history: StorageHistory,
  plan: Parameters<StorageChecker>[1],
  counter: AllowanceCounter,
): string[] {
  return Object.entries(CHECKERS).flatMap(([name, checker]) => {
    const failures = counter.judge((allows) => checker(history, plan, allows));
    const reported = failures.slice(0, FAILURES_MAX).map((failure) => `${name}: ${failure}`);
    return failures.length > reported.length
      ? [...reported, `${name}: and ${failures.length - reported.length} more`]
      : reported;
  });
}
