import { AllowanceCounter } from "../allowance-counter.ts";
import type { History } from "../history.ts";
import {
  acknowledgedIsStored,
  type Checker,
  logIsWhatWasSent,
  nothingIsStoredTwice,
  producersKeepTheirOrder,
  readersSeeOneSequence,
  rereadsSeeTheStart,
  sendsSettle,
} from "./log-checkers.ts";
import { metadataIsSound } from "./metadata-checkers.ts";
import {
  backlogsAreWhole,
  confirmedStaysAcknowledged,
  deliveredIsStored,
  everythingIsDelivered,
  firstDeliveriesAreInOrder,
  keysAreInOrder,
} from "./subscription-checkers.ts";
import { eachInputIsTransformedOnce, transactionsAreWhole, uncommittedIsHidden } from "./transaction-checkers.ts";

const ALWAYS: Readonly<Record<string, Checker>> = {
  sendsSettle,
  acknowledgedIsStored,
  logIsWhatWasSent,
  producersKeepTheirOrder,
  readersSeeOneSequence,
  rereadsSeeTheStart,
  deliveredIsStored,
  everythingIsDelivered,
  firstDeliveriesAreInOrder,
  keysAreInOrder,
  confirmedStaysAcknowledged,
  transactionsAreWhole,
  eachInputIsTransformedOnce,
  uncommittedIsHidden,
  metadataIsSound,
  copiesExistUntilReplaced,
  nothingIsOrphaned,
  crashesLeaveNoDamage,
  backupsEqualACrash,
};

/** What holds at any moment of a run, and therefore after a crash at that moment. */
const AFTER_CRASH: Readonly<Record<string, Checker>> = {
  acknowledgedIsStored,
  logIsWhatWasSent,
  producersKeepTheirOrder,
  deliveredIsStored,
  backlogsAreWhole,
  transactionsAreWhole,
  eachInputIsTransformedOnce,
};

/** A restored backup has a state that a crash at its start could have left. */
function backupsEqualACrash({ backupBreaches }: History): string[] {
  return backupBreaches;
}

/** Bookies delete a ledger only when its copy in tiered storage is complete, and the deletion lag has passed. */
function copiesExistUntilReplaced({ offloadBreaches }: History): string[] {
  return offloadBreaches;
}

/** At the end, metadata, disks and tiered storage contain no unused data. */
function nothingIsOrphaned({ orphans }: History): string[] {
  return orphans;
}

/** A crash removes only unsynced data and damages no file. */
function crashesLeaveNoDamage({ damage }: History): string[] {
  return damage;
}

/** Maximum number of reported failures per checker. */
const FAILURES_MAX = 3;

/** Checks a history. Returns a line for each failure, with the name of the checker. */
export function check(history: History, options: { deduplication: boolean }, counter: AllowanceCounter): string[] {
  return checkWith(ALWAYS, history, options, counter);
}

/** Checks the logs and backlogs of a restored backup against what the clients had observed when it began. */
export function checkBackup(history: History, options: { deduplication: boolean }): string[] {
  // These checkers have no allowances.
  return checkWith(AFTER_CRASH, history, options, new AllowanceCounter());
}

function checkWith(
  always: typeof ALWAYS,
  history: History,
  options: { deduplication: boolean },
  counter: AllowanceCounter,
): string[] {
  const checkers = options.deduplication ? { ...always, nothingIsStoredTwice } : always;
  return Object.entries(checkers).flatMap(([name, checker]) => {
    const failures = counter.judge((allows) => checker(history, allows));
    const reported = failures.slice(0, FAILURES_MAX).map((failure) => `${name}: ${failure}`);
    const more = failures.length - reported.length;
    return more > 0 ? [...reported, `${name}: and ${more} more`] : reported;
  });
}
