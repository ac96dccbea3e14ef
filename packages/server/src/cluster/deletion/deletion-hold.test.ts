import { TopicName } from "@pulsewire/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type AdminFixture, startAdminFixture } from "../../admin/admin-fixture.ts";
import { readPolicies } from "../../broker/resources/policy-source.ts";
import { parseSettings } from "../../broker/settings/broker-settings.ts";
import type { MetadataStore } from "../../metadata/index.ts";
import { DELETION_KEY, DeletionHold } from "./deletion-hold.ts";

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const FOREVER = { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 };
const TOPICS = ["backlog", "kept", "own"];

let f: AdminFixture;
let metadata: MetadataStore;
// `backlog` has 3 unacknowledged entries. `kept` has 5 entries without a subscription, and `own` has 2 and a retention.
beforeAll(async () => {
  f = await startAdminFixture(FOREVER);
  metadata = f.cluster.metadata.session();
  for (const topic of TOPICS) await f.ask("PUT", `~/${topic}`);
  await f.ask("PUT", "~/backlog/subscription/s", "earliest");
  await f.ask("POST", "~/own/retention", { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
  for (const [topic, count] of Object.entries({ backlog: 3, kept: 5, own: 2 })) {
    await f.publish(topic, ...Array(count).fill({ payload: "x" }));
    await f.ask("PUT", `~/${topic}/unload`);
  }
});
afterAll(() => f.close());

/** Returns a function that starts the runs of one data directory, which share a date. */
async function directory() {
  if (await metadata.exists(DELETION_KEY)) await metadata.delete(DELETION_KEY);
  const date = { ms: f.runtime.clock.now() };
  const start = async (given) => {
    let ranMs = 0;
    let tick: () => void;
    const setTicker = (_ms, callback) => {
      tick = callback;
      return { cancel: () => undefined };
    };
    const clock = { now: () => date.ms, monotonicMs: () => ranMs, setTicker };
    const source = {
      clusterName: "standalone",
      resources: f.cluster.admin.resources,
      settings: parseSettings({ ...FOREVER, ...given }),
    };
    const lines = [];
    const log = (level, text) => lines.push(`${level} ${text.replace("persistent://public/default/", "")}`);
    const hold = new DeletionHold({ ...source, clock, metadata, log, onChange: () => lines.push("policies change") });
    await hold.start();
    /** Lets the time pass. Returns the new lines, the topics with earlier defaults, and the days that policies ignore. */
    const after = async (minutes) => {
      ranMs += minutes * MINUTE;
      date.ms += minutes * MINUTE;
      tick();
      for (let i = 0; i < 5; i++) await f.runtime.clock.settle();
      const held = [];
      let leadDays = 0;
      for (const topic of TOPICS) {
        const { clockLeadMs, ...policies } = await hold.policiesOf(source, TopicName.parse(topic));
        if (JSON.stringify(policies) !== JSON.stringify(await readPolicies(source, TopicName.parse(topic))))
          held.push(topic);
        leadDays = Math.round(clockLeadMs() / DAY);
      }
      return { lines: lines.splice(0), held, leadDays };
    };
    return { hold, after, settings: source.settings };
  };
  return { date, start };
}

const QUIET = { lines: [], held: [], leadDays: 0 };
const ENDED = "info Deletion no longer waits. The current settings and the current date apply to all topics.";
const EVICTS = { backlogQuotaDefaultRetentionPolicy: "consumer_backlog_eviction" };
const BACKLOG = "up to 3 unacknowledged entries";

const warnings = (losses, minutes, reason) => [
  `warn Deletion from ${Object.keys(losses).length === 1 ? "1 topic" : "2 topics"} waits for ${minutes} min, because ${reason}.`,
  ...Object.entries(losses).map(([topic, loss]) => `warn Would delete from ${topic}: ${loss}.`),
];

const RETENTION = { backlog: "3 entries, once acknowledged (retention)", kept: "5 entries (retention)" };

it.each([
  ["defaultRetentionTimeInMinutes", 90_000, 30, RETENTION, {}],
  ["defaultRetentionSizeInMB", -1, 0, RETENTION, {}],
  ["ttlDurationDefaultInSeconds", 0, 3000, { backlog: `${BACKLOG} (time to live)` }, {}],
  ["subscriptionExpirationTimeMinutes", 90_000, 50, { backlog: "the subscriptions s (expiry)" }, {}],
  ["backlogQuotaDefaultLimitBytes", -1, 10, { backlog: `${BACKLOG} (backlog quota)` }, EVICTS],
  ["backlogQuotaDefaultLimitSecond", 90_000, 10, { backlog: `${BACKLOG} (backlog quota)` }, EVICTS],
])("a change of %s from %d to %d waits for an hour of running time", async (name, loose, strict, losses, others) => {
  const { start } = await directory();
  await start({ ...others, [name]: loose });
  const reason = `these settings are stricter than before: ${name}=${strict}. To keep the data, start the server with ${name}=${loose}. A policy of the namespace applies at once`;
  const waiting = (minutes) => ({ ...QUIET, lines: warnings(losses, minutes, reason), held: Object.keys(losses) });
  expect(await (await start({ ...others, [name]: strict })).after(40)).toEqual(waiting(60));
  const { after } = await start({ ...others, [name]: strict });
  expect(await after(19)).toEqual(waiting(20));
  expect(await after(1)).toEqual({ ...QUIET, lines: ["policies change", ENDED] });
  expect(await (await start({ ...others, [name]: loose })).after(1)).toEqual(QUIET);
});

it("does not wait for stricter settings that delete nothing within the hour", async () => {
  const { start } = await directory();
  await start({});
  const settings = {
    ttlDurationDefaultInSeconds: 3601,
    subscriptionExpirationTimeMinutes: 61,
    backlogQuotaDefaultLimitBytes: 1,
  };
  expect(await (await start({ ...settings, defaultRetentionTimeInMinutes: 61 })).after(1)).toEqual(QUIET);
});

it("assumes that a directory without a record kept everything, until an administrator changes the setting", async () => {
  const { hold, after, settings } = await (await directory()).start({ defaultRetentionSizeInMB: 0 });
  const reason =
    "the earlier settings of the data directory are unknown, and these delete data: defaultRetentionSizeInMB=0. " +
    "To keep the data, start the server with defaultRetentionSizeInMB=-1. A policy of the namespace applies at once";
  expect(await after(1)).toEqual({ ...QUIET, lines: warnings({ kept: RETENTION.kept }, 60, reason), held: ["kept"] });
  const { retention } = await hold.policiesOf(
    { resources: f.cluster.admin.resources, settings },
    TopicName.parse("kept"),
  );
  expect(retention).toEqual({ retentionTimeInMinutes: -1, retentionSizeInMB: 1 + 256 });
  settings.defaultRetentionSizeInMB = 1;
  hold.settingsChanged();
  expect(await after(1)).toEqual({ ...QUIET, lines: ["policies change", ENDED] });
});

it("ignores each far jump of the date for an hour, unless the date is set back", async () => {
  const { date, start } = await directory();
  const settings = { defaultRetentionTimeInMinutes: (7 * DAY) / MINUTE };
  const jumped = (days, minutes) => {
    const reason = `the date has jumped by ${days} days, or the server was stopped for that long. To keep the data, correct the clock or extend the policies`;
    return { ...QUIET, lines: warnings({ kept: RETENTION.kept }, minutes, reason), leadDays: days };
  };
  await start(settings);
  date.ms += 4 * DAY;
  expect(await (await start(settings)).after(1)).toEqual(QUIET);
  date.ms += 30 * DAY;
  expect(await (await start(settings)).after(25)).toEqual(jumped(30, 60));
  const { after } = await start(settings);
  expect(await after(15)).toEqual(jumped(30, 35));
  date.ms += 100 * DAY;
  expect(await after(0)).toEqual(jumped(130, 60));
  expect(await after(20)).toEqual({ ...QUIET, leadDays: 100 });
  date.ms -= 100 * DAY;
  expect(await after(1)).toEqual({ ...QUIET, lines: [ENDED] });
});
