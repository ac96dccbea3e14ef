import type { AllowanceCounter, Allows } from "../allowance-counter.ts";
import { check } from "../checkers/index.ts";
import { comparePlaces, type History } from "../history.ts";
import type { RegionHistory } from "./region-history.ts";

type RegionChecker = (history: RegionHistory, allows: Allows) => string[];

/** Maximum number of reported failures per checker. */
const FAILURES_MAX = 3;

/** No message returns to its region, and each one comes directly from the region where it was published. */
const nothingLoopsBack: RegionChecker = ({ regions, logs }) => {
  const homes = new Map([...regions].flatMap(([region, { sent }]) => sent.map(({ text }) => [text, region] as const)));
  return [...logs].flatMap(([region, log]) =>
    log
      .filter(({ text, from }) => (from ?? region) !== homes.get(text))
      .map(({ text, from }) => `${region} received ${text} of ${homes.get(text)} from ${from ?? "a producer"}`),
  );
};

/**
 * Without deduplication, a region receives messages again only after the replicators of another region have connected
 * again. They then continue with the first message without a receipt.
 */
const repeatsFollowReconnects: RegionChecker = ({ logs, connects }) =>
  [...logs].flatMap(([region, log]) =>
    [...logs].flatMap(([from, source]) => {
      const places = new Map<string, number>();
      for (const [i, { text }] of source.entries()) if (!places.has(text)) places.set(text, i);
      const order = log.filter((seen) => seen.from === from).map(({ text }) => places.get(text) ?? 0);
      const steps = order.filter((place, i) => i > 0 && place <= (order[i - 1] as number)).length;
      // A producer can store a message twice as well.
      const repeated = source.length - places.size;
      const allowed = Math.max(0, (connects.get(`${from}>${region}`) ?? 0) - 1) + 2 * repeated;
      return steps <= allowed
        ? []
        : [`${region} received messages of ${from} again ${steps} times after ${allowed} reconnections`];
    }),
  );

/** A replicated subscription has never passed a message that the application had not acknowledged in any region. */
const subscriptionIsNeverAhead: RegionChecker = ({ regions, logs, positions, acknowledgedMs }, allows) => {
  const selective = new Set(
    [...regions.values()].flatMap(({ sent }) => sent.filter((s) => s.replicateTo !== undefined).map((s) => s.text)),
  );
  const failures = new Map<string, string>();
  for (const { region, atMs, markDeleted } of positions) {
    const end = { ...markDeleted, batchIndex: Number.POSITIVE_INFINITY };
    for (const { text, place } of logs.get(region) ?? []) {
      if (comparePlaces(place, end) > 0) break;
      if ((acknowledgedMs.get(text) ?? Number.POSITIVE_INFINITY) <= atMs) continue;
      if (selective.has(text) && allows("selectiveReplication")) continue;
      const detail = `passed ${text} at ${atMs.toFixed(0)} ms, which was acknowledged at ${acknowledgedMs.get(text)}`;
      if (!failures.has(text)) failures.set(text, `the subscription in ${region} had ${detail}`);
    }
  }
  return [...failures.values()];
};

const CHECKERS: Readonly<Record<string, RegionChecker>> = {
  nothingLoopsBack,
  repeatsFollowReconnects,
  subscriptionIsNeverAhead,
};

/**
 * Checks a history. The checkers of a single cluster apply to each region, which must have its own messages and those of
 * the other regions that name it.
 */
export function checkRegions(
  history: RegionHistory,
  options: { deduplication: boolean },
  counter: AllowanceCounter,
): string[] {
  const failures = Object.entries(CHECKERS).flatMap(([name, checker]) =>
    counter
      .judge((allows) => checker(history, allows))
      .slice(0, FAILURES_MAX)
      .map((failure) => `${name}: ${failure}`),
  );
  for (const [region, own] of history.regions) {
    const expected: History = Object.assign(Object.create(own), { sent: [...own.sent, ...history.sentTo(region)] });
    failures.push(...check(expected, options, counter).map((failure) => `${failure} (${region})`));
  }
  return failures;
}
