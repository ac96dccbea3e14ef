import { afterEach, expect, it, vi } from "vitest";
import { webClock } from "./web-clock.ts";

afterEach(() => void vi.unstubAllGlobals());

function unsupported() {
  throw new Error("A Node.js API is used (MessageChannel) which is not supported in the Edge Runtime");
}

it.each([
  ["works", MessageChannel],
  ["is missing", undefined],
  ["throws", unsupported],
])("calls back once in a later task if MessageChannel %s", async (_, channel) => {
  vi.stubGlobal("MessageChannel", channel);
  const callback = vi.fn();
  webClock.soon(callback);
  await Promise.resolve();
  expect(callback).not.toHaveBeenCalled();
  await new Promise((resolve) => webClock.soon(resolve));
  expect(callback).toHaveBeenCalledOnce();
});
