// Plays ordinary days with the official Java client and with ours on Pulsar 4.2.4. Ours may be better, but not worse.
import { afterAll, beforeAll, expect, it } from "vitest";
import type { RealBroker } from "../../support/real-broker.ts";
import { type App, startJavaApp } from "./apps.ts";
import { DAYS } from "./days.ts";
import { type Outcome, play, startBroker } from "./play.ts";

/** Both clients retry after random delays, so their requests may differ by this factor. */
const REQUESTS_FACTOR = 1.5;
const REQUESTS: readonly string[] = ["connections", "lookups", "subscribes", "requests"];

/** After a lost connection, a durable consumer checks that it is on the same topic: one subscription, three requests, one entry. */
const checks = (count: number): Partial<Outcome> => ({ subscribes: count, requests: 3 * count, entries: count });

/** What our client may need beyond Java's, by day. Each entry has a reason. */
const ACCEPTED: Readonly<Record<string, Partial<Outcome>>> = {
  "a subscription that is removed while its consumer is offline": checks(1),
  "refused lookups": checks(1),
  "lost connections under a subscribe rate": checks(3),
  "a short cut of the link": checks(1),
  // A waiting client also dials every 1.5 s. It reaches a broker that is still starting, which refuses up to 9 attempts in 30 s.
  "a restart of the broker": { entries: 1, connections: 9, lookups: 9, subscribes: 1 + 9, requests: 3 + 3 * 9 },
  // Our view finds out whether it has missed entries. Java's reports no gaps.
  "a table view through unload, trim and unload": { subscribes: 3, requests: 12 },
  // The client opens a second connection to tell a silent one from a dead network.
  "a throttled producer beside a consumer": { connections: 1, requests: 1 },
};

let broker: RealBroker;
let javaApp: App & AsyncDisposable;
beforeAll(async () => {
  [broker, javaApp] = await Promise.all([startBroker(), startJavaApp()]);
});
afterAll(() => Promise.all([broker?.stop(), javaApp?.[Symbol.asyncDispose]()]));

it.for(Object.entries(DAYS))("our client is no worse than Java's: %s", async ([title, day], { annotate }) => {
  const { java, ours } = await play(day, broker, javaApp);
  const names = Object.keys(java) as (keyof Outcome)[];
  await annotate(`ours / Java: ${names.map((name) => `${name} ${ours[name]} / ${java[name]}`).join(", ")}`);
  expect(java.missing, "the messages that Java misses").toBe(0);
  const limitOf = (name: keyof Outcome): number =>
    Math.ceil(java[name] * (REQUESTS.includes(name) ? REQUESTS_FACTOR : 1)) + (ACCEPTED[title]?.[name] ?? 0);
  const worse = names.filter((name) => ours[name] > limitOf(name));
  expect(worse.map((name) => `${name}: ${ours[name]}, but ${java[name]} with Java`)).toEqual([]);
});
