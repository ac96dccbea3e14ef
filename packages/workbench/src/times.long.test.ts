// Only a process of its own can change its time zone.
import { afterEach, expect, it, vi } from "vitest";
import { parseTime } from "./times.ts";

afterEach(() => vi.unstubAllEnvs());

it.each([
  ["Asia/Kolkata", "2027-01-08 14:18:33.151", "2027-01-08T08:48:33.151Z"],
  ["Asia/Kolkata", "2027-01-08", "2027-01-07T18:30:00.000Z"],
  ["Asia/Kolkata", "2027-01-08Z", "2027-01-08T00:00:00.000Z"],
  ["Asia/Kolkata", "14:18:33.151", "2027-01-09T08:48:33.151Z"],
  ["America/New_York", "14:18:33.5", "2027-01-08T19:18:33.500Z"],
  ["America/New_York", "9:05", "2027-01-08T14:05:00.000Z"],
  ["America/New_York", "2027-07-01", "2027-07-01T04:00:00.000Z"],
])("reads a typed time in the zone %s: %s", (zone, text, expected) => {
  vi.stubEnv("TZ", zone);
  expect(parseTime(text, Date.parse("2027-01-08T22:00Z"))).toBe(Date.parse(expected));
});
