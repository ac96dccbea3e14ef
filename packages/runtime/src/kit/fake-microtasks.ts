import { isFake } from "./microtask.ts";

/**
 * Returns an explanation if a test framework has replaced a function without which the class `Response` of Node.js never
 * ends a body. Reading a body would then fill the memory. Returns `undefined` if responses work.
 */
export async function brokenResponses(): Promise<string | undefined> {
  if (!isFake(globalThis.queueMicrotask)) return undefined;
  // Try it, because Jest replaces the function for tests only, and responses still work there.
  const reader = (new Response("x").body as ReadableStream<Uint8Array>).getReader();
  await reader.read();
  const { done } = await reader.read();
  if (done) return undefined;
  await reader.cancel();
  return (
    "HTTP does not work in Node.js while queueMicrotask is fake; " +
    'remove "queueMicrotask" from the option toFake of vi.useFakeTimers(), whose default includes it in early releases of vitest 3.0'
  );
}
