import { memoryUsage } from "node:process";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

setFlagsFromString("--expose-gc");
const collect = runInNewContext("gc") as () => void;

/** Collects all garbage now. */
export function collectGarbage(): void {
  // Buffers are released in the background. The second collection waits for that.
  collect();
  collect();
}

/** Returns the memory of the objects and buffers that are in use. Garbage does not count, as its amount is random. */
export function retainedBytes(): number {
  collectGarbage();
  const { heapUsed, arrayBuffers } = memoryUsage();
  return heapUsed + arrayBuffers;
}
