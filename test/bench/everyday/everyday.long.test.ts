import { afterEach, expect, it, vi } from "vitest";
import { type Figure, isMissed, tables, withoutJvmLimits } from "../figures.ts";
import { isLevel, type Sample, type Series, type Side } from "./measure.ts";
import { pausesDuring } from "./pauses.ts";
import { figuresOf } from "./report.ts";
import type { RowName } from "./rows.ts";

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Returns a row whose rounds cost the given times in each phase. */
function series(name: RowName, side: Side, costsUs: readonly number[], pausesMs: readonly number[] = []): Series {
  const sampleOf = (cpuUs: number): Sample => {
    const phase = { cpuUs, perSecond: 1e6 / cpuUs, pausesMs };
    return { send: phase, receive: phase, serverUs: cpuUs };
  };
  return { name, side, samples: costsUs.map(sampleOf) };
}

const named = (figures: readonly Figure[], what: string): Figure[] => figures.filter((f) => f.what === what);

it("sees work that never yields as one long pause", async () => {
  vi.useFakeTimers();
  const now = vi.spyOn(performance, "now").mockReturnValue(1000);
  expect(await pausesDuring(async () => now.mockReturnValue(1300))).toEqual([300]);
});

it("sees work that yields as short pauses", async () => {
  vi.useFakeTimers();
  expect(await pausesDuring(() => vi.advanceTimersByTimeAsync(10))).toEqual([4, 4, 2]);
});

it("takes ratios within each round, and checks only the required value", () => {
  const figures = figuresOf([series("bytes", "now", [10, 40, 20]), series("LZ4", "now", [18, 72, 80])]);
  expect(named(figures, "LZ4 : bytes; send").map((f) => [f.value, isMissed(f)])).toEqual([[1.8, false]]);
  expect(named(figures, "LZ4 : bytes; receive").map(isMissed)).toEqual([true]);
  expect(tables(figures)).toMatch(/bytes; send .* ≤ 2\.00: reached \| +≤ 1\.50: missed/);
});

it("compares with the better of Java and Go, and requires nothing of that ratio", () => {
  const rows = [series("Java", "peer", [30]), series("typed service", "now", [40]), series("Go", "peer", [20])];
  const [first] = figuresOf(rows);
  expect(first).toMatchObject({ value: 2, target: 1 });
  expect(isMissed(first as Figure)).toBe(false);
});

it("fails the check if a worker in transactions costs twice as much as Java's", () => {
  const figures = figuresOf([series("transactions", "now", [40]), series("Java, transactions", "peer", [20])]);
  expect(figures.filter(isMissed).map(({ what }) => what)).toEqual(["transactions : Java, transactions; receive"]);
});

it("judges no ratio to Java in a quick run", () => {
  const rows = [
    series("Java", "peer", [30]),
    series("Java's work", "now", [20]),
    series("bytes", "now", [1]),
    series("LZ4", "now", [1]),
  ];
  const judged = withoutJvmLimits(figuresOf(rows)).filter(({ target }) => target !== undefined);
  expect(judged.map(({ what }) => what)).toEqual(["LZ4 : bytes; send", "LZ4 : bytes; receive"]);
});

it("takes a row for level once its time has stopped falling", () => {
  const falling = Array.from({ length: 12 }, (_, round) => 40 - round);
  expect([falling.slice(0, 3), falling, [...falling, ...Array(9).fill(29)]].map(isLevel)).toEqual([false, false, true]);
});

it("compares with the baseline's row and with its bytes", () => {
  const now = [series("bytes", "now", [5]), series("LZ4", "now", [10])];
  const figures = figuresOf([...now, series("bytes", "baseline", [10]), series("LZ4", "baseline", [40])]);
  expect(named(figures, "LZ4 : bytes; send").map(({ value }) => value)).toEqual([2, 4, 1]);
  expect(named(figures, "LZ4").find(({ section }) => section === "Now : baseline")?.value).toBe(0.25);
});

it("shows the 99th percentile of our pauses and the longest, without a goal", () => {
  const pausesMs = [...Array<number>(98).fill(4), 21, 300];
  const figures = figuresOf([series("bytes", "now", [1], pausesMs), series("official", "peer", [1], pausesMs)]);
  expect(figures.filter(isMissed)).toEqual([]);
  expect(figures).toContainEqual(expect.objectContaining({ what: "bytes", who: "receive, 99 %", value: 21 }));
  expect(figures.find(({ who }) => who === "receive, longest")?.value).toBe(300);
});
