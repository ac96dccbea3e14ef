import { LogLimiter, ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { Stalls } from "./stalls.ts";

const OUTAGE = { kind: "outage", topic: "t", subscription: "s", reason: "s pauses" } as const;

function start() {
  const clock = new ManualClock();
  const lines: string[] = [];
  const log = (level: string) => (text: string) => lines.push(`${level} ${text}`);
  const limiter = new LogLimiter(clock, { ...console, info: log("info"), warn: log("warn"), error: log("error") });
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

  it.each([0, 5000])("of many partitions gets three lines if it is reported after %i ms", (ageMs) => {
    const { lines, stalls } = start();
    for (let i = 0; i < 8; i++) stalls.report({}, { ...OUTAGE, topic: `t-partition-${i}`, ageMs });
    expect(lines).toEqual([0, 1, 2].map((i) => `error t-partition-${i}: s pauses`));
  });

  it.each(["outage", "disconnected", "slowHandler", "failingKey", "paused"] as const)(
    "of the kind %s logs each start and end after 5 s, however it ends",
    async (kind) => {
      const { clock, lines, stalls } = start();
      for (let i = 0; i < 18; i++) {
        let lasts = true;
        stalls.report(OUTAGE, { ...OUTAGE, kind, reason: `cause ${i}`, lasts: () => lasts });
        await clock.advance(5000);
        expect(lines.filter((line) => line.endsWith(`t: cause ${i}`) && !line.includes("more like"))).toHaveLength(1);
        if (i % 3 === 0) stalls.resolve(OUTAGE);
        if (i % 3 === 1) stalls.forget(OUTAGE);
        lasts = false;
        await clock.advance(1000);
        expect(lines.filter((line) => line.includes("has ended after"))).toHaveLength(i + 1);
      }
    },
  );

  it("is not logged if it is a short pause, or ends before its report is due", async () => {
    const { clock, lines, stalls } = start();
    stalls.report(lines, { ...OUTAGE, kind: "paused" });
    stalls.after(5000, OUTAGE, () => stalls.report(OUTAGE, OUTAGE));
    await clock.advance(4000);
    stalls.resolve(lines);
    stalls.resolve(OUTAGE);
    expect([lines, clock.pendingTimers]).toEqual([[], 0]);
  });

  it("of 1,000 topics gives few lines, and does not hide a later one", async () => {
    const { clock, lines, stalls } = start();
    const all = Array.from({ length: 1000 }, (_, i) => ({ ...OUTAGE, topic: `t${i}` }));
    for (const one of all) stalls.report(one, one);
    await clock.advance(30_000);
    for (const one of all) stalls.resolve(one);
    stalls.report({}, { ...OUTAGE, topic: "t1000" });
    await clock.advance(10_000);
    expect(lines).toContain("error t1000: s pauses");
    expect(lines.length).toBeLessThan(50);
  });

  it("gives few lines for a handler whose every call is slow", async () => {
    const { clock, lines, stalls } = start();
    for (let i = 0; i < 240; i++) {
      stalls.report(OUTAGE, { ...OUTAGE, kind: "slowHandler", ageMs: 10_000 });
      await clock.advance(15_000);
      stalls.resolve(OUTAGE);
    }
    expect(lines.length).toBeLessThan(70);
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
    ["paused", false, ["info"]],
  ] as const)("of the kind %s makes the client unready after 5 s: %s", async (kind, isUnready, levels) => {
    const { clock, lines, stalls } = start();
    stalls.report({}, { ...OUTAGE, kind });
    expect(stalls.isUnready).toBe(false);
    await clock.advance(5000);
    expect([stalls.isUnready, lines.map((line) => line.split(" ")[0])]).toEqual([isUnready, levels]);
  });
});

it("reminds of the stall of each subscription", async () => {
  const { clock, lines, stalls } = start();
  for (let i = 0; i < 10; i++) stalls.report({}, { ...OUTAGE, subscription: `s${i}` });
  await clock.advance(61_000);
  expect(lines.filter((line) => line.includes("still waiting"))).toHaveLength(10);
});

it.each([
  ["producer", "forget", "info"],
  ["disconnected", "forget", "info"],
  ["producer", "resolve", "warn"],
  ["outage", "forget", "warn"],
] as const)("ends a lasting stall of the kind %s after %s with the level %s", async (kind, end, level) => {
  const { clock, lines, stalls } = start();
  stalls.report(OUTAGE, { ...OUTAGE, kind });
  await clock.advance(5000);
  stalls[end](OUTAGE);
  expect(lines.at(-1)).toMatch(new RegExp(`^${level} .* has ended after 5 s`));
});
