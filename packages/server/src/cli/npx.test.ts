import type { Clock } from "@pulsewire/runtime";
import { afterEach, expect, it, vi } from "vitest";
import { awaitEndOfNpx } from "./npx.ts";

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

it.each([
  ["ESRCH", true],
  ["EPERM", false],
])("if the parent's id stays the same and checking it fails with %s, npx has ended: %s", async (code, expected) => {
  vi.stubEnv("npm_lifecycle_event", "npx");
  vi.stubEnv("npm_lifecycle_script", "pulsewire");
  vi.spyOn(process, "kill").mockImplementation(() => {
    throw Object.assign(new Error(code), { code });
  });
  const setTicker = vi.fn<Clock["setTicker"]>();
  const { ended } = awaitEndOfNpx({ setTicker } as unknown as Clock);
  setTicker.mock.calls[0]?.[1]();
  expect(await Promise.race([ended, Promise.resolve("running")])).toBe(expected ? undefined : "running");
});

it.each([
  ["pulsewire dev -- vite", true],
  ["tsc && pulsewire dev -- node worker.js 2>&1", true],
  ["pulsewire dev &", false],
  ["vitest", false],
])("dev follows the shell of the script %j: %s", (script, expected) => {
  vi.stubEnv("npm_lifecycle_event", "dev");
  vi.stubEnv("npm_lifecycle_script", script);
  const setTicker = vi.fn<Clock["setTicker"]>();
  awaitEndOfNpx({ setTicker } as unknown as Clock, true);
  expect(setTicker.mock.calls.length > 0).toBe(expected);
});
