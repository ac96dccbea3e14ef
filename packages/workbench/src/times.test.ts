import { expect, it } from "vitest";
import { parseDate, parseDuration, parseSeconds, parseTime } from "./times.ts";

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
