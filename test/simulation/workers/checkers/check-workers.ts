import type { AllowanceCounter } from "../../allowance-counter.ts";
import { optionsLine } from "../../plan-lines.ts";
import {
  noOtherJobDisappears,
  pauseHoldsWorkers,
  removedJobsDoNotStart,
  statusAddsUp,
} from "../queue/admin-checkers.ts";
import {
  attemptsRiseByOne,
  drainWaitsForJobs,
  longCallsAreQuiet,
  noJobStartsEarly,
  runningJobIsNotStarted,
} from "../queue/call-checkers.ts";
import { crashesAreCounted, marksAreFew, onlyCrashesCount } from "../queue/crash-checkers.ts";
import { jobsKeepTheirId, longDelaysLeaveTheQueue } from "../queue/job-checkers.ts";
import { eachJobGetsACall, noBidStays, onlyCoveredJobsAreDropped } from "../queue/merge-checkers.ts";
import { putOffJobsWait } from "../queue/postponing-checkers.ts";
import { ticksAreNotMissed, ticksAreStoredOnce, ticksDoNotPileUp } from "../queue/schedule-checkers.ts";
import {
  freeSlotsGetJobs,
  jobsDoNotBounce,
  noJobStopsOthers,
  noJobWaitsInWorker,
  topicsTakeTurns,
} from "../queue/slot-checkers.ts";
import type { WorkerHistory } from "../worker-history.ts";
import { blockingJobsStopRepeating, onlyStandstillsAreBlamed } from "./blocking-checkers.ts";
import { drainFinishes, drainStartsNothing, successIsFinal } from "./drain-checkers.ts";
import type { Checker } from "./evidence.ts";
import {
  callsDoNotOverlap,
  everyStallIsNamed,
  hangingCallHoldsOnlyItsKeys,
  outageMakesNoDeadLetter,
  pausesAreQuiet,
  stallsAreTrue,
  workResumes,
} from "./outage-checkers.ts";
import {
  keysEndWithNewest,
  keysStartInOrder,
  lostCopiesAreDropped,
  removedFreesItsKey,
  removedIsNotRetried,
  repeatsIncludeLaterJobs,
} from "./ownership-checkers.ts";
import { drainEndsProbes, failedProbePauses, probesDoNotOverlap, probesNeedAFailure } from "./probe-checkers.ts";
import {
  everyJobEnds,
  loopsDoNotFreeze,
  memoryIsBounded,
  nothingIsLeft,
  poisonHoldsOnlyItsKey,
  workersSurvive,
} from "./progress-checkers.ts";
import {
  attemptsAreBounded,
  calmCountsAreExact,
  deadLettersAreDeserved,
  deadLettersKeepEncryption,
  deadLettersSayWhy,
  retriesWait,
} from "./retry-checkers.ts";
import { timelineOf } from "./timeline.ts";
import { conflictsAreFinal, lostCopiesAreNotCommitted, resultsAreExact } from "./transaction-checkers.ts";

const AT_ANY_TIME: Readonly<Record<string, Checker>> = {
  workersSurvive,
  lostCopiesAreDropped,
  lostCopiesAreNotCommitted,
  conflictsAreFinal,
  keysStartInOrder,
  removedIsNotRetried,
  removedFreesItsKey,
  deadLettersAreDeserved,
  deadLettersKeepEncryption,
  deadLettersSayWhy,
  attemptsAreBounded,
  retriesWait,
  memoryIsBounded,
  poisonHoldsOnlyItsKey,
  drainStartsNothing,
  drainFinishes,
  successIsFinal,
  loopsDoNotFreeze,
  outageMakesNoDeadLetter,
  everyStallIsNamed,
  stallsAreTrue,
  workResumes,
  pausesAreQuiet,
  probesNeedAFailure,
  probesDoNotOverlap,
  failedProbePauses,
  drainEndsProbes,
  hangingCallHoldsOnlyItsKeys,
  callsDoNotOverlap,
  blockingJobsStopRepeating,
  onlyStandstillsAreBlamed,
};

const AT_THE_END: Readonly<Record<string, Checker>> = {
  everyJobEnds,
  resultsAreExact,
  nothingIsLeft,
  keysEndWithNewest,
  repeatsIncludeLaterJobs,
  calmCountsAreExact,
};

const OF_QUEUES: Readonly<Record<string, Checker>> = {
  workersSurvive,
  drainStartsNothing,
  successIsFinal,
  noJobWaitsInWorker,
  freeSlotsGetJobs,
  jobsDoNotBounce,
  topicsTakeTurns,
  attemptsRiseByOne,
  noJobStartsEarly,
  crashesAreCounted,
  onlyCrashesCount,
  marksAreFew,
  runningJobIsNotStarted,
  longCallsAreQuiet,
  drainWaitsForJobs,
  blockingJobsStopRepeating,
  onlyStandstillsAreBlamed,
  putOffJobsWait,
  noJobStopsOthers,
  jobsKeepTheirId,
  pauseHoldsWorkers,
};

const AT_THE_END_OF_QUEUES: Readonly<Record<string, Checker>> = {
  everyJobEnds,
  nothingIsLeft,
  longDelaysLeaveTheQueue,
  removedJobsDoNotStart,
  noOtherJobDisappears,
  statusAddsUp,
  ticksAreStoredOnce,
  ticksAreNotMissed,
  ticksDoNotPileUp,
  eachJobGetsACall,
  onlyCoveredJobsAreDropped,
  noBidStays,
};

/** Returns the first violation of each checker with its timeline, followed by the plan if the run has failed. */
export function checkWorkers(history: WorkerHistory, isSettled: boolean, counter: AllowanceCounter): string[] {
  const [atAnyTime, atTheEnd] = history.plan.queue ? [OF_QUEUES, AT_THE_END_OF_QUEUES] : [AT_ANY_TIME, AT_THE_END];
  const checkers: Readonly<Record<string, Checker>> = isSettled ? { ...atAnyTime, ...atTheEnd } : atAnyTime;
  const failures = Object.entries(checkers).flatMap(([name, checker]) => {
    const [first, ...others] = counter.judge((allows) => checker(history, allows));
    if (first === undefined) return [];
    const more = others.length > 0 ? ` (and ${others.length} more)` : "";
    const timeline = first.jobs === undefined ? [] : timelineOf(history, first.jobs, first.atMs);
    return [[`${name}: ${first.text}${more}`, ...timeline].join("\n    ")];
  });
  return failures.length > 0 || !isSettled
    ? [
        ...failures,
        `plan ${optionsLine({ ...history.plan, ...history.plan.queue, ...history.plan.features, ...history.plan.blocking, queue: undefined, features: undefined, blocking: undefined })}`,
      ]
    : [];
}
