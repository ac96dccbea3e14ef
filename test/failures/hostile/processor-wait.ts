import { readFileSync } from "node:fs";

/**
 * Returns how long a process has waited for a processor since its start, in ms. This delay is not the server's fault.
 * Always 0 on systems other than Linux.
 */
export function processorWaitMs(pid: number | "own"): number {
  const path = pid === "own" ? "/proc/thread-self/schedstat" : `/proc/${pid}/schedstat`;
  try {
    return Number(readFileSync(path, "utf8").split(" ")[1]) / 1e6;
  } catch {
    return 0;
  }
}
