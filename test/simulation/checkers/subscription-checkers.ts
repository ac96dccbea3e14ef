import {
  comparePlaces,
  type Delivered,
  type History,
  type Place,
  type Receipt,
  type Seen,
  textOfPlace,
} from "../history.ts";
import type { Checker } from "./log-checkers.ts";

/** Time that a message can wait in a consumer's queue before the application receives it, in ms. */
const QUEUED_MS_MAX = 20_000;

interface Group {
  topic: string;
  subscription: string;
  delivered: Delivered[];
}

function groupsOf(history: History): Group[] {
  const groups = new Map<string, Group>();
  for (const delivered of history.delivered) {
    const { topic, subscription } = delivered;
    const key = `${topic} ${subscription}`;
    groups.getOrInsertComputed(key, () => ({ topic, subscription, delivered: [] })).delivered.push(delivered);
  }
  return [...groups.values()];
}

function byPlace(log: readonly Seen[]): Map<string, Seen> {
  return new Map(log.map((seen) => [textOfPlace(seen.place), seen]));
}

/** Every delivered message is in the log, at the same position. */
export const deliveredIsStored: Checker = (history) => {
  const failures: string[] = [];
  for (const { topic, subscription, delivered } of groupsOf(history)) {
    const log = byPlace(history.logs.get(topic) ?? []);
    for (const { place, text, consumer } of delivered) {
      const found = log.get(textOfPlace(place));
      if (found?.text !== text) {
        failures.push(
          `${subscription}: ${consumer} received ${text} at ${textOfPlace(place)}, which contains ${found?.text}`,
        );
      }
    }
  }
  return failures;
};

/** Every subscription received all messages. */
export const everythingIsDelivered: Checker = (history) => {
  const failures: string[] = [];
  for (const { topic, subscription, delivered } of groupsOf(history)) {
    const got = new Set(delivered.map(({ place }) => textOfPlace(place)));
    for (const { place, text } of history.logs.get(topic) ?? []) {
      if (!got.has(textOfPlace(place))) failures.push(`${topic} ${subscription}: ${text} was never delivered`);
    }
  }
  return failures;
};

/** Exclusive and Failover: the first deliveries are in the order of the log. */
export const firstDeliveriesAreInOrder: Checker = (history) =>
  groupsOf(history)
    .filter(({ subscription }) => subscription === "sub-Exclusive" || subscription === "sub-Failover")
    .flatMap((group) => disordered(group, () => ""));

/**
 * Key_Shared: the first deliveries of each key are in the order of the log. A batch goes to the consumer of its first
 * message's key.
 */
export const keysAreInOrder: Checker = (history, allows) =>
  groupsOf(history)
    .filter(({ subscription }) => subscription === "sub-Key_Shared")
    .flatMap((group) => {
      const keys = new Map<string, string>();
      for (const { place, key } of history.logs.get(group.topic) ?? []) {
        if (place.batchIndex <= 0) keys.set(entryOf(place), key);
      }
      const byBatch = disordered(group, ({ place, key }) => keys.get(entryOf(place)) ?? key);
      return allows("batchFollowsFirstKey") ? byBatch : disordered(group, ({ key }) => key);
    });

function entryOf({ ledgerId, entryId }: Place): string {
  return `${ledgerId}:${entryId}`;
}

function disordered({ topic, subscription, delivered }: Group, laneOf: (d: Delivered) => string): string[] {
  const failures: string[] = [];
  const highest = new Map<string, Delivered>();
  const seen = new Set<string>();
  for (const delivery of delivered) {
    const place = textOfPlace(delivery.place);
    if (seen.has(place)) continue;
    seen.add(place);
    const before = highest.get(laneOf(delivery));
    if (before !== undefined && comparePlaces(before.place, delivery.place) > 0) {
      failures.push(
        `${topic} ${subscription}: ${delivery.text} (${place}) was first delivered to ${delivery.consumer} at ${delivery.atMs}, ` +
          `after ${before.text} (${textOfPlace(before.place)}, ${before.consumer}, ${before.atMs})`,
      );
    } else highest.set(laneOf(delivery), delivery);
  }
  return failures;
}

/** A message with a confirmed acknowledgement is never delivered again. */
export const confirmedStaysAcknowledged: Checker = (history, allows) => {
  const failures: string[] = [];
  const receipts = new Map(
    history.receipts.map((r) => [`${r.topic} ${r.subscription} ${textOfPlace(r.place)}`, r] as const),
  );
  for (const { topic, subscription, place, text, consumer, atMs, openedMs = 0 } of history.delivered) {
    const receipt = receipts.get(`${topic} ${subscription} ${textOfPlace(place)}`);
    if (receipt === undefined) continue;
    const mayBeQueued = openedMs <= receipt.atMs && atMs < receipt.atMs + QUEUED_MS_MAX;
    if (mayBeQueued && (atMs <= receipt.atMs || allows("queuedCopy"))) continue;
    failures.push(
      `${topic} ${subscription}: ${consumer} received ${text} at ${atMs}, although its acknowledgement was confirmed at ${receipt.atMs}`,
    );
  }
  return failures;
};

/** A backlog has every message that was not delivered, and none whose acknowledgement was confirmed. */
export const backlogsAreWhole: Checker = (history) =>
  history.backlogs.flatMap(({ topic, subscription, waiting }) => {
    const placesOf = (all: readonly Receipt[]): Set<string> =>
      new Set(
        all
          .filter((one) => one.topic === topic && one.subscription === subscription)
          .map(({ place }) => textOfPlace(place)),
      );
    const delivered = placesOf(history.delivered);
    const confirmed = placesOf(history.receipts);
    const backlog = byPlace(waiting);
    return [...byPlace(history.logs.get(topic) ?? [])].flatMap(([place, { text }]) => {
      if (backlog.has(place))
        return confirmed.has(place) ? [`${topic} ${subscription}: ${text} is unacknowledged again`] : [];
      return delivered.has(place) ? [] : [`${topic} ${subscription}: ${text} is neither delivered nor waiting`];
    });
  });
