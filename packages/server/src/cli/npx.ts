import type { Clock } from "@pulsewire/runtime";

/** Time between two checks, in ms. */
const PERIOD_MS = 500;

/**
 * Waits until `npx` has ended, if it started this server. A program that ends `npx` wants to stop the server, but `npx`
 * only ends the shell in between.
 *
 * A server that was started in any other way continues without its parent, because it can run in the background. So does
 * `npx pulsewire &`, because `npx` then continues too.
 * @param followsScripts Whether the same holds for `npm run`, unless its script runs something in the background.
 */
export function awaitEndOfNpx(clock: Clock, followsScripts = false): { ended: Promise<void>; ignore(): void } {
  const ended = Promise.withResolvers<void>();
  const { npm_lifecycle_event: event, npm_lifecycle_script: script = "" } = process.env;
  // Programs that npx has started pass these variables on to the servers that they start.
  const isOfNpx = event === "npx" && /^\W*pulsewire\b/.test(script);
  const isOfScript = followsScripts && /\bpulsewire\b/.test(script) && !/(?<![&>])&(?![&>])/.test(script);
  if (!isOfNpx && !isOfScript) return { ended: ended.promise, ignore: () => undefined };
  const parent = process.ppid;
  const ticker = clock.setTicker(PERIOD_MS, () => {
    if (process.ppid !== parent || !isRunning(parent)) ended.resolve();
  });
  return { ended: ended.promise, ignore: () => ticker.cancel() };
}

/** Returns whether a process exists. Windows gives an orphan no new parent, so `process.ppid` stays the same there. */
function isRunning(pid: number): boolean {
  try {
    // The signal 0 is not delivered. It only checks the process.
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== "ESRCH";
  }
}
