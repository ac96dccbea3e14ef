// Schedules and merging keep their promises through kills, freezes, unloads, compactions and a restart of the broker.

import { setTimeout as sleep } from "node:timers/promises";
import { MessageId } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { siteOf } from "../../commands/tools/apply/apply-fixture.ts";
import { startRealBroker } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";
import { random, soon, useFleets } from "./fleet.ts";
import { TICK_MS } from "./trial-queue.ts";

const startFleet = useFleets();
const STARTS = "-workers-STARTS";
const SCHEDULES = Object.keys(TICK_MS);

/** Resolves with the stored jobs of each schedule. */
async function storedTicks({ sender, jobs }) {
  await using reader = await sender.createReader({ topic: jobs, startMessageId: MessageId.earliest });
  const messages = [];
  while (await reader.hasMessageAvailable()) messages.push(await reader.readNext());
  return SCHEDULES.map((name) => messages.filter(({ properties }) => properties.SCHEDULE === name).map((m) => m.value));
}

async function records({ sender, jobs }) {
  await using view = await sender.createTableView({ topic: jobs.name + STARTS });
  return new Map([...view.keys()].map((key) => [key, new TextDecoder().decode(view.get(key))]));
}

/** The broker refuses a second compaction, and an unload ends a running one. */
async function compact({ admin, jobs }) {
  await soon(async () => {
    await admin.topics.compact(jobs.name + STARTS);
    const statusOf = async () => (await admin.topics.compactionStatus(jobs.name + STARTS)).status;
    while ((await statusOf()) === "RUNNING") await sleep(200);
    expect(await statusOf()).toBe("SUCCESS");
  });
}

/** Resolves once each schedule has had a number of further calls. */
async function moreTicks(fleet, count) {
  const counts = () => SCHEDULES.map((name) => new Set(fleet.of("done", name).map((call) => call.name)).size);
  const before = counts();
  await soon(() => expect(Math.min(...counts().map((n, i) => n - before[i]))).toBeGreaterThanOrEqual(count));
}

/** Makes the next worker that stores a tick meet a fault, and resolves with its process id. */
async function trap(fleet, file, type) {
  const before = fleet.of(type).length;
  fleet.place(file);
  await soon(() => expect(fleet.of(type)).toHaveLength(before + 1));
  return fleet.of(type)[before].pid;
}

/** The worker holds the lock until the broker closes its connection. It wakes up with a tick that another has stored. */
async function freezeWithLock(fleet) {
  const pid = await trap(fleet, "freeze", "frozen");
  await moreTicks(fleet, 2);
  process.kill(pid, "SIGCONT");
}

/** The worker wakes up with its connection, and with calls and bids that are out of date. */
async function freezeBriefly(fleet) {
  await fleet.whenReady();
  const pid = fleet.pids[random(3)];
  process.kill(pid, "SIGSTOP");
  await sleep(3000);
  process.kill(pid, "SIGCONT");
}

describe.each(["4.2.4", "3.0.7"] as const)("schedules and merging on %s", (version) => {
  // By default, a broker needs up to a minute to notice a frozen worker.
  const broker = forSuite(() => startRealBroker(["keepAliveIntervalSeconds=5"], { version, hasDefaults: true }));

  it("store each tick once, and follow each job with a call", { timeout: 600_000 }, async ({ annotate }) => {
    await using fleet = await startFleet(siteOf(broker()), { isScheduled: true, concurrency: 8 });
    const { admin, queue, jobs } = fleet;
    // This subscription keeps the finished jobs.
    await admin.subscriptions.create(jobs.name, "audit", "earliest");

    const sends = [];
    const figures = { keys: 0, unconfirmed: 0, compactions: 0, freezes: 0, crashesWithLock: 0 };
    async function send(job, options) {
      const sentNs = Number(process.hrtime.bigint());
      try {
        await fleet.send([job], options);
        sends.push({ ...job, sentNs });
      } catch (error) {
        if (error.code !== "Timeout") throw error;
        figures.unconfirmed++;
      }
    }
    /** A key lives briefly, so that the call for a later job cannot hide a lost one. */
    async function burst() {
      const key = `page-${figures.keys++}`;
      // With a delay of its own, a job does not wait for the window, and so races with the calls for its key.
      const options = random(2) === 0 ? {} : { deliverAfterMs: 0 };
      for (let wave = random(5); wave >= 0; wave--) {
        const job = { key, ms: random(400), failures: random(6) === 0 ? 1 : 0, postponedShare: 0.1 };
        await Promise.all([0, 1, 2].map((i) => send({ name: `edit ${key} ${wave} ${i}`, ...job }, options)));
        await sleep(random(250));
      }
      await sleep(500);
    }
    async function meetFaults() {
      const { kills, unloads } = fleet.faults;
      await fleet.inChaos(() =>
        soon(() =>
          expect([fleet.faults.kills >= kills + 3, fleet.faults.unloads >= unloads + 5]).toEqual([true, true]),
        ),
      );
      for (const freeze of [freezeBriefly, freezeWithLock]) {
        await freeze(fleet);
        figures.freezes++;
      }
      for (const _ of [1, 2]) {
        await trap(fleet, "crash", "crashing");
        figures.crashesWithLock++;
        await moreTicks(fleet, 1);
      }
      await compact(fleet);
      figures.compactions++;
    }
    const faults = async () => {
      await meetFaults();
      await broker().restart();
      await moreTicks(fleet, 1);
      await meetFaults();
    };
    await fleet.during(faults, burst, burst, burst);

    const uncalled = () => {
      const calls = Map.groupBy(fleet.of("done", "edit"), ({ key }) => key);
      return sends.filter(({ key, sentNs }) => !calls.get(key)?.some(({ beganNs }) => beganNs > sentNs));
    };
    await soon(() => expect(uncalled()).toEqual([]));
    await soon(async () =>
      expect(await fleet.counts()).toEqual({ waiting: 0, running: 0, delayed: 0, retrying: 0, failed: 0 }),
    );
    await soon(async () => expect([...(await records(fleet)).keys()].filter((key) => /^merge:/.test(key))).toEqual([]));
    const successes = fleet.of("done", "edit").length;
    expect(successes).toBeLessThan(sends.length / 2);

    // New workers learn the pause and the latest ticks from the compacted records alone.
    await queue.pause();
    await soon(() => expect(fleet.stalls("paused").flat()).toHaveLength(3));
    const paused = await soon(async () => {
      const [ticks, stored] = [await storedTicks(fleet), await records(fleet)];
      expect(SCHEDULES.map((name) => JSON.parse(stored.get(`schedule:${name}`)).tick)).toEqual(
        ticks.map((list) => list.at(-1).time),
      );
      return { ticks, stored };
    });
    await compact(fleet);
    await fleet.unload(STARTS);
    await fleet.kill([0, 1, 2]);
    const startsBefore = fleet.of("start").length;
    await send({ name: "edit paused", key: "paused" });
    await soon(() => expect(fleet.stalls("paused").flat()).toHaveLength(3));
    await sleep(2 * TICK_MS.cron);
    const compacted = await records(fleet);
    const keys = ["paused", ...SCHEDULES.map((name) => `schedule:${name}`)];
    expect(keys.map((key) => compacted.get(key))).toEqual(["1", ...keys.slice(1).map((key) => paused.stored.get(key))]);
    const { compactedLedger } = await admin.topics.internalStats(jobs.name + STARTS);
    expect(compactedLedger.entries).toBeGreaterThan(0);
    expect([await storedTicks(fleet), fleet.of("start").length]).toEqual([paused.ticks, startsBefore]);
    await queue.resume();
    await moreTicks(fleet, 2);

    const ticks = await storedTicks(fleet);
    for (const [i, list] of ticks.entries()) {
      const times = list.map(({ time }) => time);
      expect(list.map(({ previousTime }) => previousTime)).toEqual([undefined, ...times.slice(0, -1)]);
      expect(list.filter(({ time, previousTime = 0 }) => time <= previousTime || time % TICK_MS[SCHEDULES[i]])).toEqual(
        [],
      );
    }
    await soon(() => expect([fleet.unfinished(ticks.flat()), uncalled()]).toEqual([[], []]));
    const called = SCHEDULES.flatMap((name) => fleet.of("start", name)).map(({ name }) => name);
    expect((await storedTicks(fleet)).flat().map(({ name }) => name)).toEqual(expect.arrayContaining(called));
    const calls = fleet.of("start", "edit").length;
    const counts = { sends: sends.length, calls, successes, ticks: ticks.map(({ length }) => length) };
    await annotate(JSON.stringify({ ...fleet.faults, ...figures, ...counts, compacted: compactedLedger.entries }));
  });
});
