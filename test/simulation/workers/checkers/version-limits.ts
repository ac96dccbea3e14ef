// The promises that a version of Pulsar cannot keep. docs/reference/pulsar-versions.md and delivery.md list the same limits.
import type { Attempt, WorkerHistory } from "../worker-history.ts";
import { isOldPulsar, isShared, lacksBatchIndexes, type WorkerPlan } from "../worker-plan.ts";

/**
 * Returns whether a draining worker may need an attempt to finish a started batch. With an order, it needs earlier entries
 * too. `runBatches` starts an entry when it collects a message for a call.
 */
export function finishesBatch({ plan, attempts }: WorkerHistory, { worker, entry }: Attempt): boolean {
  // With a transaction, an entry has started before its handler is called. The beginning takes up to two round trips.
  const begunMs = plan.transactional ? (worker.drain?.fromMs ?? 0) + 4 * plan.networkDelayMsMax : 0;
  const started = attempts.filter((one) => one.worker === worker && (!one.startedInDrain || one.startMs < begunMs));
  const refused = worker.calls.filter(
    ({ fate, startMs }) => fate === "refused" && startMs <= (worker.drain?.fromMs ?? 0),
  );
  const entries = [...started.map((one) => one.entry), ...refused.flatMap((call) => call.entries)];
  return isOldPulsar(plan) && entries.some((one) => plan.ordered || worker.way === "runBatches" || one === entry);
}

/** Returns whether a drain can fail because a started batch takes too long, or waits behind a failed message. */
export function drainsWholeBatches(plan: WorkerPlan): boolean {
  return isOldPulsar(plan) && plan.packing === "batches";
}

/** Returns whether a redelivery repeats the acknowledged messages of a batch. Retry letters also come in batches. */
export function repeatsBatches(plan: WorkerPlan): boolean {
  const leavesOut = isShared(plan) && plan.pulsarVersion !== "2.10";
  return lacksBatchIndexes(plan) && !leavesOut && (plan.packing === "batches" || plan.retryEnable);
}

/** Returns whether a batch can stay in the backlog after several workers have each acknowledged a part. */
export function keepsSplitBatches({ plan }: WorkerHistory): boolean {
  return plan.pulsarVersion === "2.10" && isShared(plan) && repeatsBatches(plan);
}

/** Returns whether a batch with several keys can return after later messages of one of them are acknowledged. */
export function repeatsMixedBatches({ pulsarVersion, packing, defined, type }: WorkerPlan): boolean {
  return pulsarVersion !== undefined && packing === "batches" && !defined && type !== "Key_Shared";
}

/** Returns whether the messages of a worker that leaves lose an attempt. */
export function countsLeaving({ plan, workers }: WorkerHistory): boolean {
  return plan.pulsarVersion === "2.10" && isShared(plan) && workers.length > 1;
}

/** Returns whether a worker that joins can get a key that another one still holds, and waits for all earlier messages. */
export function hasClassicKeyShared({ plan: { pulsarVersion, type }, workers }: WorkerHistory): boolean {
  return pulsarVersion !== undefined && pulsarVersion < "4" && type === "Key_Shared" && workers.length > 1;
}
