import type { Clock } from "@pulsewire/runtime";
import { awaitEndOfNpx } from "../npx.ts";

/** Time in ms within which signals count as one. `npm run` forwards a signal that the terminal has already delivered. */
const SAME_REQUEST_MS = 1000;

const SIGNALS: readonly NodeJS.Signals[] =
  process.platform === "win32" ? ["SIGINT", "SIGBREAK", "SIGHUP"] : ["SIGINT", "SIGTERM", "SIGHUP"];

export interface StopListener {
  /** Called for the first request. The end of npm counts as SIGTERM, which its shell does not always forward. */
  stop(signal: NodeJS.Signals): void;
  /** Called for each later request. */
  kill(): void;
}

/** Reports the requests to stop this process. */
export function watchStopRequests(clock: Clock, listener: StopListener): Disposable {
  let lastMs: number | undefined;
  const onSignal = (signal: NodeJS.Signals): void => {
    const nowMs = clock.monotonicMs();
    if (lastMs !== undefined && nowMs - lastMs < SAME_REQUEST_MS) return;
    const isFirst = lastMs === undefined;
    lastMs = nowMs;
    if (isFirst) listener.stop(signal);
    else listener.kill();
  };
  for (const signal of SIGNALS) process.on(signal, onSignal);
  const npm = awaitEndOfNpx(clock, true);
  void npm.ended.then(() => {
    if (lastMs === undefined) onSignal("SIGTERM");
  });
  return {
    [Symbol.dispose]() {
      for (const signal of SIGNALS) process.off(signal, onSignal);
      npm.ignore();
    },
  };
}
