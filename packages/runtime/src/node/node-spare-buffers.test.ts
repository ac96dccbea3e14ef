import { expect, it, vi } from "vitest";
import { NodeSpareBuffers } from "./node-spare-buffers.ts";
import { system } from "./system-timers.ts";

function inUse(memoryLimitBytes = 0) {
  const spares = new NodeSpareBuffers(memoryLimitBytes);
  spares.take(1);
  return spares;
}

it.each([
  ["above the client's limit", () => inUse(99_999)],
  ["if no producer takes any", () => new NodeSpareBuffers(0)],
])("keeps no buffer %s", (_, create) => {
  const spares = create();
  spares.add(new ArrayBuffer(100_000));
  expect(spares.take(50_000).byteLength).toBe(50_000);
});

it("hands out a large buffer once, and only for a large batch", () => {
  const spares = inUse();
  const buffer = new ArrayBuffer(100_000);
  spares.add(buffer);
  spares.add(new ArrayBuffer(100));
  expect(spares.take(500).byteLength).toBe(500);
  expect(spares.take(90_000)).toBe(buffer);
  expect(spares.take(90_000).byteLength).toBe(90_000);
});

it("keeps at most 64 MiB, and nothing after it is cleared", () => {
  const spares = inUse();
  for (const megabytes of [64, 2, 4, 1, 1]) spares.add(new ArrayBuffer(megabytes * 1e6));
  expect([1, 2, 3, 4].map(() => spares.take(50_000).byteLength)).toEqual([1e6, 2e6, 64e6, 50_000]);
  spares.add(new ArrayBuffer(1e6));
  spares.clear();
  expect(spares.take(50_000).byteLength).toBe(50_000);
});

it("drops the buffers that no batch has needed for a period, and then stops its timer", () => {
  using started = vi.spyOn(system, "setInterval");
  using stopped = vi.spyOn(system, "clearInterval");
  const spares = inUse();
  for (const bytes of [1e6, 2e6]) spares.add(new ArrayBuffer(bytes));
  const [[endPeriod]] = started.mock.calls;
  const [{ value: timer }] = started.mock.results;
  expect(timer.hasRef()).toBe(false);
  endPeriod();
  spares.add(spares.take(50_000));
  endPeriod();
  expect([1, 2].map(() => spares.take(50_000).byteLength)).toEqual([2e6, 50_000]);
  expect(stopped).not.toHaveBeenCalled();
  endPeriod();
  expect(stopped).toHaveBeenCalledWith(timer);
});
