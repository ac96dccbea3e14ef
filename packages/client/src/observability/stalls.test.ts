import { LogLimiter, ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { Stalls } from "./stalls.ts";

const OUTAGE = { kind: "outage", topic: "t", subscription: "s", reason: "s pauses" } as const;

function start() {
  const clock = new ManualClock();
  const lines: string[] = [];
  const log = (level: string) => (text: string) => lines.push(`${level} ${text}`);
  const limiter = new LogLimiter(clock, { ...console, warn: log("warn"), error: log("error") });
  return { clock, lines, stalls: new Stalls(clock, limiter) };
}

describe("a stall", () => {
  it("is logged at its beginning, rarely while it lasts, and at its end", async () => {
    const { clock, lines, stalls } = start();
    const since = clock.now();
    for (let i = 0; i < 6; i++) {
      stalls.report(OUTAGE, { ...OUTAGE, error: new Error(`down ${i}`, { cause: "refused" }) });
      await clock.advance(100_000);
    }
    expect(stalls.list()).toEqual([{ ...OUTAGE, reason: "s pauses: Error: down 5, caused by refused", since }]);
    stalls.resolve(OUTAGE);
    expect(lines).toEqual([
      expect.stringMatching(/^error t: s pauses: Error: down 0\n {4}at .*caused by refused$/s),
      expect.stringContaining("still waiting after 60 s"),
      expect.stringContaining("still waiting after 300 s"),
      "warn t: the outage has ended after 600 s, and subscription s resumes",
    ]);
    expect([stalls.list(), clock.pendingTimers]).toEqual([[], 0]);
  });

  it("gives a few lines if it comes and goes", async () => {
    const { clock, lines, stalls } = start();
    for (let i = 0; i < 300; i++) {
      stalls.report(OUTAGE, OUTAGE);
      await clock.advance(1000);
      stalls.resolve(OUTAGE);
    }
    expect(lines).toHaveLength(10);
  });

  it("of 1,000 partitions gives a few lines, and does not hide another one", async () => {
    const { clock, lines, stalls } = start();
    for (let i = 0; i < 1000; i++) stalls.report({}, { ...OUTAGE, topic: `t-partition-${i}` });
    stalls.report({}, { ...OUTAGE, topic: "other" });
    await clock.advance(10_000);
    expect(lines.slice(3)).toEqual(["error other: s pauses", expect.stringContaining("997 more like this")]);
    expect([stalls.list().length, stalls.list()[1]?.topic]).toEqual([21, "other"]);
  });

  it.each([
    ["outage", true, ["error"]],
    ["deadLetterTopic", false, ["error"]],
    ["slowHandler", false, ["warn"]],
    ["paused", false, []],
  ] as const)("of the kind %s makes the client unready after 5 s: %s", async (kind, isUnready, levels) => {
    const { clock, lines, stalls } = start();
    stalls.report({}, { ...OUTAGE, kind });
    expect(stalls.isUnready).toBe(false);
    await clock.advance(5000);
    expect([stalls.isUnready, lines.map((line) => line.split(" ")[0])]).toEqual([isUnready, levels]);
  });
});
