import { isFake } from "./microtask.ts";

/** In Node.js, a body in memory ends within a few turns of the promise queue. A timer could be fake too. */
const TURNS_MAX = 100;

/**
 * Returns an explanation if a test framework has replaced a function without which the class `Response` of Node.js never
 * ends a body. Reading a body would then hang. Returns `undefined` if responses work.
 */
export async function brokenResponses(): Promise<string | undefined> {
  // A native `Response` never calls the global function. In Firefox, it would also fail the trial below.
  if (!isFake(globalThis.queueMicrotask) || /\[native code\]\s*}$/.test(String(Response))) return undefined;
  // Try it, because Jest replaces the function for tests only, and responses still work there.
  const reader = (new Response("x").body as ReadableStream<Uint8Array>).getReader();
  await reader.read();
  // Node never answers the second read.
  const second = await Promise.race([reader.read(), passTurns()]);
  if (second?.done) return undefined;
  await reader.cancel();
  return (
    "HTTP does not work in Node.js while queueMicrotask is fake; " +
    'remove "queueMicrotask" from the option toFake of vi.useFakeTimers()'
  );
}

async function passTurns(): Promise<undefined> {
  for (let turn = 0; turn < TURNS_MAX; turn++) await Promise.resolve();
}
