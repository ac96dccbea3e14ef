import { type Call, NEVER, type WorkerHistory } from "../worker-history.ts";
import type { WorkerPlan } from "../worker-plan.ts";
import { happened, isFinal, pairs, type Violation } from "./evidence.ts";
import { failedMs, isPaused } from "./probe-answers.ts";

/** The default of `probeTimeoutMs`. */
const PROBE_TIMEOUT_MS = 10_000;
/** Time in ms that a drain can take after its last call. */
const CLOSING_MS = 2_500;

/** Outside a pause, each probe has a failure of its own. Final errors and `UnavailableError` get none. */
export function* probesNeedAFailure({ plan, workers }: WorkerHistory): Iterable<Violation> {
  for (const { name, probes, calls } of workers.filter(({ hasProbe }) => hasProbe)) {
    const failuresMs = calls.flatMap((call) => reasonsToProbeMs(plan, call)).sort((a, b) => a - b);
    const asked = probes.filter((_, i) => (probes[i - 1]?.answer ?? "up") === "up");
    const atMs = asked.find(({ startMs }, i) => startMs + 1 < (failuresMs[i] ?? NEVER))?.startMs;
    if (atMs !== undefined) yield { text: `${name} probes at ${atMs.toFixed(0)} ms without a failure`, jobs: [], atMs };
  }
}

/** A call can exceed its time limit, and then also throw. Its commit can fail too. */
function reasonsToProbeMs({ trouble, transactional }: WorkerPlan, call: Call): number[] {
  const attempts = call.jobs.flatMap((job) => job.attempts.filter((one) => one.call === call));
  const isExplained =
    call.fate === "refused" ? trouble === "unavailable" : attempts.length > 0 && attempts.every(isFinal);
  const hasError = attempts.some(({ outcome }) => outcome === "throw" || (transactional && outcome === "unconfirmed"));
  return [
    ...(call.expiresMs <= call.endMs ? [failedMs(call)] : []),
    ...((call.hasThrown || hasError) && !isExplained ? [call.endMs] : []),
  ];
}

/** A worker runs one probe at a time, and aborts it at its time limit. */
export function* probesDoNotOverlap(history: WorkerHistory): Iterable<Violation> {
  const { probeTimeoutMs = PROBE_TIMEOUT_MS } = history.plan;
  for (const { name, probes } of history.workers) {
    for (const [{ startMs, endMs }, { startMs: atMs }] of pairs(probes)) {
      if (atMs < endMs) yield { text: `${name} runs two probes at ${atMs.toFixed(0)} ms`, jobs: [], atMs };
      if (endMs <= startMs + probeTimeoutMs + 1 || happened(history, "disruption", startMs, endMs)) continue;
      yield { text: `${name} waits ${(endMs - startMs).toFixed(0)} ms for a probe`, jobs: [], atMs };
    }
  }
}

/** No handler starts between a failed probe and a successful one. `drainStartsNothing` judges the time of a drain. */
export function* failedProbePauses({ workers }: WorkerHistory): Iterable<Violation> {
  for (const { worker, jobs, startMs } of workers.flatMap(({ calls }) => calls)) {
    if (!isPaused(worker, startMs) || !isPaused(worker, Math.min(startMs, worker.drain?.fromMs ?? NEVER))) continue;
    const text = `${worker.name} calls its handler at ${startMs.toFixed(0)} ms, although its probe has failed`;
    yield { text, jobs: jobs.slice(0, 1), atMs: startMs };
  }
}

/** A drain aborts the running probe, does not wait for it, and starts no other one. */
export function* drainEndsProbes(history: WorkerHistory): Iterable<Violation> {
  for (const { name, drain, probes, calls } of history.workers) {
    const last = probes.at(-1);
    if (drain === undefined || last === undefined || last.endMs < drain.fromMs) continue;
    const { fromMs, untilMs: atMs, wasConnected } = drain;
    if (last.endMs > fromMs) yield { text: `${name} has a probe during its drain`, jobs: [], atMs };
    const idleMs = atMs - Math.max(fromMs, ...calls.map(({ endMs }) => endMs));
    if (idleMs <= CLOSING_MS || !wasConnected || happened(history, "disruption", fromMs, atMs)) continue;
    yield { text: `${name} drains for ${idleMs.toFixed(0)} ms without a running handler`, jobs: [], atMs };
  }
}
