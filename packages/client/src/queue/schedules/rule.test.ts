import { expect, it } from "vitest";
import { latestTick, ruleOf } from "./rule.ts";

const ruleFor = (schedule) => ruleOf({}, "chores", { name: "a", job: "clean", ...schedule });

async function ticksAfter(start, count, cron, timeZone) {
  const rule = await ruleFor({ cron, timeZone });
  let time = Date.parse(start);
  return Array.from({ length: count }, () => {
    time = rule.next(time);
    return new Date(time).toISOString().slice(5, 19).replace(/:00$/, "");
  }).join(" ");
}

it.each([
  ["0 3 * * *", undefined, "01-11T03:00 01-12T03:00"],
  ["  0  3\t* * *\n", undefined, "01-11T03:00 01-12T03:00"],
  ["*/20 * * * * *", undefined, "01-10T06:00:20 01-10T06:00:40"],
  ["@daily", undefined, "01-11T00:00 01-12T00:00"],
  ["0/5 * * * *", undefined, "01-10T06:05 01-10T06:10"],
  ["0 9 * * tue,FRI", undefined, "01-12T09:00 01-15T09:00"],
  ["0 0 12 ? * MON", undefined, "01-11T12:00 01-18T12:00"],
  ["0 0 12 15 * ?", undefined, "01-15T12:00 02-15T12:00"],
  ["0 0 L * *", undefined, "01-31T00:00 02-28T00:00"],
  ["0 3 * * *", "europe/berlin", "01-11T02:00 01-12T02:00"],
  ["0 3 * * *", "+05:30", "01-10T21:30 01-11T21:30"],
  ["0 3 * * *", "GMT", "01-11T03:00 01-12T03:00"],
])("reads %j in the zone %s", async (cron, timeZone, expected) => {
  expect(await ticksAfter("2027-01-10T06:00:07Z", 2, cron, timeZone)).toBe(expected);
});

it.each([
  ["fires a skipped time after the gap", "30 2 * * *", "2027-03-27T12:00Z", "03-28T01:00 03-29T00:30 03-30T00:30"],
  ["fires a doubled time once", "30 2 * * *", "2027-10-30T12:00Z", "10-31T00:30 11-01T01:30 11-02T01:30"],
  ["fires no doubled time from between both", "30 2 * * *", "2027-10-31T01:10Z", "11-01T01:30 11-02T01:30 11-03T01:30"],
  ["keeps an hourly pace in spring", "0 * * * *", "2027-03-27T23:30Z", "03-28T00:00 03-28T01:00 03-28T02:00"],
  ["keeps an hourly pace in autumn", "0 * * * *", "2027-10-30T23:30Z", "10-31T00:00 10-31T01:00 10-31T02:00"],
])("%s", async (_, cron, start, expected) => {
  expect(await ticksAfter(start, 3, cron, "Europe/Berlin")).toBe(expected);
});

it("takes another spelling for the same rule, and another zone for a new one", async () => {
  const schedules = [
    { cron: "0 9 * * MON" },
    { cron: " 0 9  * * mon", timeZone: "utc" },
    { cron: "0 9 * * MON", timeZone: "Asia/Tokyo" },
  ];
  const [first, respelled, moved] = await Promise.all(schedules.map(ruleFor));
  expect([respelled.text === first.text, moved.text === first.text]).toEqual([true, false]);
});

it.each([
  { everyMs: 7001 },
  { cron: "*/20 3 * * * *" },
  { cron: "30 2 * * *", timeZone: "Europe/Berlin" },
  { cron: "*/20 2 * * *", timeZone: "Europe/Berlin" },
])("finds the same latest tick of %j as a walk, across both clock changes", async (schedule) => {
  const rule = await ruleFor(schedule);
  for (const start of [Date.parse("2027-03-27T22:00Z"), Date.parse("2027-10-30T22:00Z")]) {
    const due = rule.next(start);
    let walked = due;
    for (let now = due; now < start + 6 * 3_600_000; now += 600_000) {
      while (rule.next(walked) <= now) walked = rule.next(walked);
      expect(latestTick(rule, due, now)).toBe(walked);
    }
  }
});

it("finds the latest of millions of ticks in a few steps", () => {
  let steps = 0;
  const next = (after) => (++steps && Math.floor(after / 1000) + 1) * 1000;
  expect(latestTick({ text: "", next }, 1000, 9_000_000_500)).toBe(9_000_000_000);
  expect(steps).toBeLessThan(80);
});
