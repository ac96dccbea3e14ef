import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseDate, parseDuration, parseOptionTime, parseSeconds, parseTime } from "./times.ts";

it.each([
  ["500ms", 500, 0.5],
  ["1.5h", 5_400_000, 5400],
  ["1w", 604_800_000, 604_800],
  ["1y", 31_536_000_000, 31_536_000],
  ["30", undefined, 30],
  [".5", undefined, 0.5],
  ["1M", undefined, undefined],
  ["-1", undefined, undefined],
  [" ", undefined, undefined],
  ["Infinity", undefined, undefined],
])("reads the duration %j as %s ms, and as %s where seconds are the default", (text, ms, seconds) => {
  expect([parseDuration(text), parseSeconds(text)]).toEqual([ms, seconds]);
});

it.each([
  "2028-02-29",
  "2028-02-29T02:00+02:00",
  "+002028-02-29T00:00Z",
  "2028/02/29 UTC",
  "Feb 29, 2028 UTC",
  "Tue, 29 Feb 2028 00:00:00 GMT",
])("reads the date %s", (text) => {
  expect(parseDate(text)).toBe(Date.UTC(2028, 1, 29));
});

it.each(["10", "2026", "2026-02-30", "2026-13-01", "2026/02/30", "4/31/2026", "Feb 30, 2026", "2026-01-01T25:00"])(
  "rejects the date %s",
  (text) => {
    expect(parseDate(text)).toBeUndefined();
  },
);

it.each(["24:00", "14:60", "14:18:60", "14:1", "15:204", "2027-01-08 25:00", "2027-02-30"])(
  "rejects the time %s",
  (text) => {
    expect(parseTime(text, 0)).toBeUndefined();
  },
);

it("reads a duration in each unit as that time before now", async () => {
  const UNITS = {
    ms: { milliseconds: 1 },
    s: { seconds: 1 },
    m: { minutes: 1 },
    h: { hours: 1 },
    d: { days: 1 },
    w: { days: 7 },
    y: { days: 365 },
  };
  const property = fc.property(fc.constantFrom("0", "1", "010", "0.5", "1.25", "100000"), fc.nat(), (amount, nowMs) => {
    for (const [unit, length] of Object.entries(UNITS)) {
      const ms = Math.round(amount * Temporal.Duration.from(length).total("milliseconds"));
      const text = amount + unit;
      expect([parseDuration(text), parseSeconds(text), parseOptionTime(text, nowMs)]).toEqual([
        ms,
        ms / 1000,
        nowMs - ms,
      ]);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
});

it("reads a point in time from each form in which programs print it", async () => {
  // The hours are those in which no zone repeats a local time.
  const day = fc.constantFrom("2028-02-29", "2026-12-31", "2027-01-01", "2027-10-09");
  const clock = fc.constantFrom("09:05", "14:18:33", "14:00:00.5", "19:59:09.05", "20:00:59.999");
  const property = fc.property(day, clock, (day, clock) => {
    const local = Temporal.PlainDateTime.from(`${day}T${clock}`).toZonedDateTime(Temporal.Now.timeZoneId());
    const ms = local.epochMilliseconds;
    const elsewhere = local.withTimeZone("-03:30").toString({ timeZoneName: "never" });
    const forms = [
      `${ms}`,
      `${local.toInstant()}`,
      elsewhere,
      `${day}T${clock}`,
      `${day} ${clock}`,
      clock,
      clock.replace(/^0/, ""),
    ];
    for (const parse of [parseTime, parseOptionTime])
      expect(forms.map((text) => parse(text, ms - 3_600_000))).toEqual(forms.map(() => ms));
    const starts = [local.startOfDay().epochMilliseconds, Date.parse(`${day}T00:00Z`)];
    expect([parseTime(day, 0), parseOptionTime(day, 0)]).toEqual(starts);
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
});
