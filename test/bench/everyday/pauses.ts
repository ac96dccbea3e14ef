/** A faster timer would add to the CPU time, and browsers do not offer one. */
export const TICK_MS = 4;

/**
 * Runs some work, and returns the times between the ticks of a timer, in ms. Each exceeds the pause of the event loop in
 * it by at most `TICK_MS`. The start and the end count as ticks, so work that never yields is one long pause.
 * Node's `monitorEventLoopDelay` would report nothing for it.
 */
export async function pausesDuring(work: () => Promise<unknown>): Promise<number[]> {
  const pausesMs: number[] = [];
  let lastMs = performance.now();
  const tick = (): void => {
    const nowMs = performance.now();
    pausesMs.push(nowMs - lastMs);
    lastMs = nowMs;
  };
  const timer = setInterval(tick, TICK_MS);
  try {
    await work();
  } finally {
    clearInterval(timer);
  }
  tick();
  return pausesMs;
}
