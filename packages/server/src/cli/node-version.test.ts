import { afterEach, expect, it, vi } from "vitest";
import { requireNode } from "./node-version.mjs";

afterEach(() => void vi.unstubAllGlobals());

function outcomeOn(versions) {
  using errors = vi.spyOn(console, "error").mockReturnValue();
  const exit = vi.fn();
  vi.stubGlobal("process", { versions, exit });
  requireNode(">=26.12");
  vi.unstubAllGlobals();
  return [...errors.mock.calls, ...exit.mock.calls].flat();
}

it.each(["8.17.0", "20.19.0", "25.13.0", "26.2.0", "26.11.9"])("stops Node %s with one sentence", (node) => {
  expect(outcomeOn({ node })).toEqual([`Pulsewire needs Node 26.12 or later, but this is Node ${node}.`, 1]);
});

it.each([
  { node: "26.12.0" },
  { node: "26.100.1" },
  { node: "27.0.0-nightly" },
  { node: "24.3.0", bun: "1.5.0" },
  { node: "24.2.0", deno: "2.9.0" },
])("accepts %j", (versions) => expect(outcomeOn(versions)).toEqual([]));
