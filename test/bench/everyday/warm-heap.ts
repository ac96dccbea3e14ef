// A row waits while the others run. V8 would use that time to shrink its heap and to discard compiled code, which can
// triple the cost of the next round. A busy program never sees that.

/** Flags that keep the young generation at its default maximum, because V8 lowers a larger minimum to that. */
export const WARM_HEAP_FLAGS: readonly string[] = ["--no-memory-reducer", "--min-semi-space-size=1024"];

const GARBAGE_MB = 160;

/** Fills the young generation with garbage several times, so that the system has mapped all its pages again. */
export function touchYoungGeneration(): void {
  const kept: number[][] = [];
  for (let kb = 0; kb < GARBAGE_MB * 1024; kb++) kept[kb % 2] = new Array(128);
}
