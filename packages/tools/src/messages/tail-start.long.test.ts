// Only a process of its own can change its time zone.
import { expect, it, onTestFinished, vi } from "vitest";
import { tailStartOf } from "./tail-start.ts";

it("starts tail at midnight in UTC for a date alone, and at a local time otherwise", () => {
  vi.stubEnv("TZ", "Asia/Kolkata");
  onTestFinished(() => vi.unstubAllEnvs());
  const starts = ["2027-01-08", "2027-01-08 05:30", "05:30"].map((from) =>
    tailStartOf({ from }, Date.UTC(2027, 0, 8, 9)),
  );
  expect(starts).toEqual(Array(3).fill({ kind: "time", timeMs: Date.UTC(2027, 0, 8) }));
});
