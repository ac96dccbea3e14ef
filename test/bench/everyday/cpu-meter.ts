import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";

const QUIET_MS = 10;
/** The share of a processor below which processes count as quiet. */
const QUIET_SHARE = 0.1;
const SETTLE_MS_MAX = 500;

/** Returns the result, or `undefined` if the process or thread has ended. */
function unlessEnded<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (["ENOENT", "ESRCH"].includes((error as NodeJS.ErrnoException).code as string)) return undefined;
    throw error;
  }
}

/** Reads the CPU time of all threads of some processes, which Linux counts in nanoseconds. */
export class CpuMeter {
  readonly #pids: readonly number[];
  /** Keeps the threads that have ended, so that the sum never falls. */
  readonly #threadsNs = new Map<string, number>();

  constructor(pids: readonly number[]) {
    this.#pids = pids;
  }

  readMs(): number {
    for (const pid of this.#pids) {
      for (const thread of unlessEnded(() => readdirSync(`/proc/${pid}/task`)) ?? []) {
        const times = unlessEnded(() => readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "utf8"));
        if (times !== undefined) this.#threadsNs.set(thread, Number.parseInt(times, 10));
      }
    }
    return [...this.#threadsNs.values()].reduce((sum, ns) => sum + ns, 0) / 1e6;
  }

  /**
   * Waits until the processes are quiet, and reads their time. Garbage collection and compilation in the background
   * then count for the work that caused them, and not for the next.
   */
  async settledMs(): Promise<number> {
    const endMs = performance.now() + SETTLE_MS_MAX;
    let beforeMs = this.readMs();
    for (;;) {
      await delay(QUIET_MS);
      const usedMs = this.readMs();
      if (usedMs - beforeMs < QUIET_MS * QUIET_SHARE || performance.now() > endMs) return usedMs;
      beforeMs = usedMs;
    }
  }
}
