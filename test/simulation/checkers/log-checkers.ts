import type { Allows } from "../allowance-counter.ts";
import { comparePlaces, type History, type Seen, type Sent, textOfPlace } from "../history.ts";

/** Returns a line for each failure. */
export type Checker = (history: History, allows: Allows) => string[];

function logOf(history: History, topic: string): readonly Seen[] {
  return history.logs.get(topic) ?? [];
}

/**
 * Every acknowledged message is in the log, at the position that the producer received, unless its transaction is
 * aborted. The receipt of a duplicate has no position, so the message can be anywhere.
 */
export const acknowledgedIsStored: Checker = (history) => {
  const failures: string[] = [];
  for (const [topic, log] of history.logs) {
    const byPlace = new Map(log.map((seen) => [textOfPlace(seen.place), seen.text]));
    const texts = new Set(log.map((seen) => seen.text));
    for (const { outcome, text, transaction } of history.sent.filter((s) => s.topic === topic)) {
      if (outcome.kind !== "stored" || (transaction !== undefined && transaction.outcome !== "committed")) continue;
      const place = textOfPlace(outcome.place);
      const found = outcome.place.ledgerId < 0 ? texts.has(text) && text : byPlace.get(place);
      if (found !== text) failures.push(`${topic}: ${text} was acknowledged at ${place}, which contains ${found}`);
    }
  }
  return failures;
};

/** Every message in the log was sent, and positions increase. */
export const logIsWhatWasSent: Checker = (history) => {
  const failures: string[] = [];
  for (const [topic, log] of history.logs) {
    const keys = new Map(history.sent.filter((s) => s.topic === topic).map((s) => [s.text, s.key]));
    for (const [i, { text, key, place }] of log.entries()) {
      if (keys.get(text) !== key) failures.push(`${topic}: ${text} (${key}) at ${textOfPlace(place)} was never sent`);
      const before = log[i - 1];
      if (before !== undefined && comparePlaces(before.place, place) >= 0) {
        failures.push(`${topic}: ${textOfPlace(place)} follows ${textOfPlace(before.place)}`);
      }
    }
  }
  return failures;
};

/** The messages of a lane are stored in the order in which they were sent. Of duplicates, the first one counts. */
export const producersKeepTheirOrder: Checker = (history) => {
  const failures: string[] = [];
  for (const topic of history.logs.keys()) {
    const numbers = new Map<string, [lane: string, number: number]>();
    const counts = new Map<string, number>();
    for (const { lane, text } of history.sent.filter((s) => s.topic === topic)) {
      const number = counts.get(lane) ?? 0;
      counts.set(lane, number + 1);
      numbers.set(text, [lane, number]);
    }
    failures.push(...outOfOrder(topic, firsts(logOf(history, topic)), numbers));
  }
  return failures;
};

function outOfOrder(
  topic: string,
  log: readonly Seen[],
  numbers: ReadonlyMap<string, [lane: string, number: number]>,
): string[] {
  const failures: string[] = [];
  const last = new Map<string, number>();
  for (const { text } of log) {
    const found = numbers.get(text);
    if (found === undefined) continue;
    const [lane, number] = found;
    if (number < (last.get(lane) ?? -1)) failures.push(`${topic}: ${text} follows a later message of ${lane}`);
    last.set(lane, Math.max(number, last.get(lane) ?? -1));
  }
  return failures;
}

function firsts(log: readonly Seen[]): Seen[] {
  const seen = new Set<string>();
  return log.filter(({ text }) => !seen.has(text) && seen.add(text));
}

/** With deduplication, no message is stored twice. */
export const nothingIsStoredTwice: Checker = (history) => {
  const failures: string[] = [];
  for (const [topic, log] of history.logs) {
    const places = new Map<string, string>();
    for (const { text, place } of log) {
      const before = places.get(text);
      if (before !== undefined) failures.push(`${topic}: ${text} is at ${before} and at ${textOfPlace(place)}`);
      places.set(text, textOfPlace(place));
    }
  }
  return failures;
};

/** Readers received the whole log, in its order and without duplicates. */
export const readersSeeOneSequence: Checker = (history) => {
  const failures: string[] = [];
  for (const [reader, seen] of history.followed) {
    const topic = seen[0]?.topic;
    if (topic === undefined) continue;
    const log = logOf(history, topic);
    failures.push(...differences(reader, seen, log));
    if (seen.length < log.length) failures.push(`${reader} saw ${seen.length} of ${log.length} messages of ${topic}`);
  }
  return failures;
};

/** Readers that start again see the start of the log, also while its ledgers are moved to tiered storage. */
export const rereadsSeeTheStart: Checker = (history) =>
  history.rereads.flatMap(({ topic, seen }, i) => differences(`pass ${i} of ${topic}`, seen, logOf(history, topic)));

/** Returns the first message that is not at the same place in the log. */
function differences(reader: string, seen: readonly Seen[], log: readonly Seen[]): string[] {
  for (const [i, { place, text }] of seen.entries()) {
    const expected = log[i];
    if (expected !== undefined && expected.text === text && comparePlaces(expected.place, place) === 0) continue;
    const there = expected === undefined ? "nothing" : `${expected.text} at ${textOfPlace(expected.place)}`;
    return [`${reader}: message ${i} is ${text} at ${textOfPlace(place)}, but the log contains ${there}`];
  }
  return [];
}

/** Every send has settled. */
export const sendsSettle: Checker = (history) =>
  history.sent
    .filter((sent: Sent) => sent.outcome.kind === "pending")
    .map(({ topic, text }) => `${topic}: the send of ${text} never settled`);
