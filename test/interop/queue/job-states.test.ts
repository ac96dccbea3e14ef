// Postponing, long delays, the pause and removals keep their promises through kills and unloads, also with the least rights.

import { setTimeout as sleep } from "node:timers/promises";
import { tokenFileAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { describe, expect, it } from "vitest";
import { siteOf } from "../../commands/tools/apply/apply-fixture.ts";
import { startLockedCluster } from "../../packaging/production/locked-cluster.ts";
import { startOurServer } from "../../support/process.ts";
import { forSuite } from "../../support/suite-options.ts";
import { startVersion } from "../versions/start-version.ts";
import { ENDINGS, jobsOf, random, soon, TOMORROW, useFleets } from "./fleet.ts";

const startFleet = useFleets();
const TRIALS = { concurrent: true, timeout: 480_000 };
const MINUTE = { deliverAfterMs: 60_000 };
const DELAYED = "-workers-DELAYED";
const NONE = { waiting: 0, running: 0, delayed: 0, retrying: 0, failed: 0 };

const namesOf = (jobs) => [...new Set(jobs.map(({ name }) => name))].sort();
const expectCounts = (fleet, counts) => soon(async () => expect(await fleet.counts()).toEqual({ ...NONE, ...counts }));
const expectDone = (fleet, jobs) => soon(() => expect(fleet.unfinished(jobs)).toEqual([]));
const fallbacks = (fleet) => fleet.warnings.filter((text) => text.includes("jobs with a long delay stay"));

/** Returns the jobs whose calls have another id than their send. If an unload loses a receipt, that id lacks the position. */
function wrongIds(fleet) {
  return [...Map.groupBy(fleet.of("start"), ({ name }) => name)].flatMap(([name, calls]) => {
    const { jobId, isDuplicate } = fleet.sent.get(name);
    const ids = [...new Set(calls.map((call) => call.jobId))];
    const isRight = ids.length === 1 && (isDuplicate ? ids[0].startsWith(`${jobId}-`) : ids[0] === jobId);
    return isRight ? [] : [{ name, jobId, isDuplicate, ids }];
  });
}

/** Resolves after a number of further kills, and two further unloads of each topic. */
async function moreFaults({ faults }, count) {
  const { kills, unloads } = faults;
  await soon(() => expect([faults.kills >= kills + count, faults.unloads >= unloads + 11]).toEqual([true, true]));
}

async function postponeAndDelay(fleet) {
  await fleet.send(jobsOf("hopeless", 3, { isHopeless: true }));
  await expectCounts(fleet, { failed: 3 });
  const open = fleet.place("limit");
  // The workers have 12 slots.
  const limited = await fleet.send(jobsOf("limited", 15, { postponedBy: "limit" }));
  const unlucky = await fleet.send(jobsOf("unlucky", 10, { failures: 1, postponedBy: "limit" }));
  const others = [];
  const dueAt = Date.now() + MINUTE.deliverAfterMs;
  let later = [];
  await fleet.inChaos(
    async () => {
      later = await fleet.send(jobsOf("later", 20), MINUTE);
      await fleet.send(jobsOf("reminder", 7), TOMORROW);
      await moreFaults(fleet, 8);
      await expectDone(fleet, later);
    },
    async () => {
      const job = { name: `other ${others.length}`, ms: random(300), failures: random(5) === 0 ? 1 : 0 };
      others.push(...(await fleet.send([job])));
      await sleep(50);
    },
  );
  await expectDone(fleet, others);
  const timesOf = ({ name }) => fleet.of("postponed").filter((call) => call.name === name).length;
  // A job has three attempts.
  await soon(() => expect(Math.min(...[...limited, ...unlucky].map(timesOf))).toBeGreaterThan(3));
  open();
  await expectDone(fleet, [...limited, ...unlucky]);
  await expectCounts(fleet, { delayed: 7, failed: 3 });

  const attemptsOf = (type, kind) => [...new Set(fleet.of(type, kind).map(({ attempt }) => attempt))].sort();
  expect([attemptsOf("start", "limited"), attemptsOf("start", "unlucky")]).toEqual([[1], [1, 2]]);
  expect(wrongIds(fleet)).toEqual([]);
  const calls = fleet.of("start", "later");
  expect(calls.filter(({ topic, beganAt }) => topic !== fleet.jobs.name + DELAYED || beganAt < dueAt)).toEqual([]);
  expect([fleet.of("start", "reminder"), fallbacks(fleet)]).toEqual([[], []]);
  const [starts, postponed] = [fleet.of("start").length, fleet.of("postponed").length];
  const lostReceipts = [...fleet.sent.values()].filter(({ isDuplicate }) => isDuplicate).length;
  return JSON.stringify({ ...fleet.faults, sends: fleet.sent.size, lostReceipts, calls: starts, postponed });
}

async function pauseAndRemove(fleet) {
  const { queue } = fleet;
  const hopeless = await fleet.send(jobsOf("hopeless", 4, { isHopeless: true }));
  const openLimit = fleet.place("limit");
  const limited = await fleet.send(jobsOf("limited", 6, { postponedBy: "limit" }));
  const openHold = fleet.place("hold");
  const held = await fleet.send(jobsOf("held", 2, { heldBy: "hold" }));
  await soon(() => expect([namesOf(fleet.of("postponed")).length, fleet.of("start", "held").length]).toEqual([6, 2]));
  await queue.pause();
  await soon(() => expect(fleet.stalls("paused").flat()).toHaveLength(3));
  await expectCounts(fleet, { running: 2, retrying: 6, failed: 4 });
  const startsBefore = fleet.of("start").length;
  // The successors have to find the pause by themselves.
  await fleet.kill([0, 1, 2]);
  openLimit();
  openHold();

  const kept = [];
  let samples = 0;
  const left = { waiting: 30, delayed: 5, retrying: 4, failed: 3 };
  /** Removes the first jobs, and returns the others. */
  async function removeFirst(count, jobs) {
    for (const job of jobs.slice(0, count)) expect(await queue.remove(fleet.idOf(job)), job.name).toBe(true);
    return jobs.slice(count);
  }
  await fleet.inChaos(async () => {
    await fleet.send(jobsOf("cleared-later", 9), MINUTE);
    await queue.clear("delayed");
    kept.push(...(await removeFirst(3, await fleet.send(jobsOf("later", 8), MINUTE))));
    const dueAt = Date.now() + MINUTE.deliverAfterMs;
    await fleet.send(jobsOf("cleared", 50));
    await expectCounts(fleet, { waiting: 50 + held.length, delayed: 5, retrying: 6, failed: 4 });
    await queue.clear("waiting");
    kept.push(...(await removeFirst(10, await fleet.send(jobsOf("waiting", 40)))));
    kept.push(...(await removeFirst(2, limited)));
    await removeFirst(1, hopeless);
    const faults = moreFaults(fleet, 8);
    for (; Date.now() < dueAt + 2000; samples++) {
      expect([await fleet.counts(), await queue.isPaused()]).toEqual([{ ...NONE, ...left }, true]);
      await sleep(1000);
    }
    await faults;
  });
  expect(fleet.of("start").slice(startsBefore)).toEqual([]);

  await fleet.inChaos(async () => {
    await queue.resume();
    await expectDone(fleet, kept);
  });
  await expectCounts(fleet, { failed: 3 });
  expect(namesOf(fleet.of("start").slice(startsBefore))).toEqual(namesOf(kept));
  expect(wrongIds(fleet)).toEqual([]);
  await soon(async () => expect((await queue.status()).workers).toBe(3));
  return JSON.stringify({ ...fleet.faults, sends: fleet.sent.size, kept: kept.length, samples });
}

/** Expects that the sender and the workers that ran without the topic of long delays come to use it. */
async function expectHealing(fleet, pids) {
  const topic = fleet.jobs.name + DELAYED;
  let count = 0;
  await soon(async () => {
    await fleet.send([{ name: `reminder ${count++}` }], TOMORROW);
    expect((await fleet.counts()).delayed).toBeGreaterThan(0);
  });
  await expectDone(fleet, await fleet.send(jobsOf("healed", 5), MINUTE));
  expect(new Set(fleet.of("done", "healed").map((call) => call.topic))).toEqual(new Set([topic]));
  await soon(async () =>
    expect((await fleet.admin.topics.stats(topic)).subscriptions.workers.consumers).toHaveLength(3),
  );
  await soon(() => expect(fleet.stalls("subscribe")).toEqual([[], [], []]));
  expect([fleet.pids, fallbacks(fleet).length, wrongIds(fleet)]).toEqual([pids, 1, []]);
}

/** The four topics that `apply` of 0.7.0 creates for a queue. */
const WITHOUT_DELAYED = `
export const jobs = defineTopic(NS + "/jobs", { schema: jsonSchema(), setup: {} });
export const workers = defineSubscription({
  topic: jobs, subscription: "workers", type: "Shared", retryEnable: true, deadLetterPolicy: { maxRedeliverCount: 2 },
});
export const starts = defineTopic(NS + "/jobs-workers-STARTS", { setup: { policies: { compactionThreshold: 100_000 } } });`;

describe.each([
  ["Pulsewire", () => startOurServer()],
  ["4.2.4", () => startVersion({ version: "4.2.4" })],
  ["3.0.7", () => startVersion({ version: "3.0.7" })],
])("the states of jobs on %s", (_, start) => {
  const server = forSuite(start);

  it("postponed and delayed jobs keep their attempts and ids, and hold up no other", TRIALS, async ({ annotate }) => {
    await using fleet = await startFleet(siteOf(server()));
    await annotate(await postponeAndDelay(fleet));
  });

  it("the pause holds, removed jobs never start, and the counts add up", TRIALS, async ({ annotate }) => {
    await using fleet = await startFleet(siteOf(server()));
    await annotate(await pauseAndRemove(fleet));
  });

  it("an unload right after a removal does not undo it", TRIALS, async () => {
    await using fleet = await startFleet(siteOf(server()));
    const { queue } = fleet;
    await queue.pause();
    await soon(() => expect(fleet.stalls("paused").flat()).toHaveLength(3));
    const left = [];
    // Each round's removal is the first acknowledgement since the broker has loaded the topic.
    for (let round = 0; round < 20; round++) {
      const [job] = await fleet.send(jobsOf(`round-${round}`, 1));
      await (round % 2 === 0 ? queue.remove(fleet.idOf(job)) : queue.clear("waiting"));
      await fleet.unload("");
      left.push((await fleet.counts()).waiting);
    }
    expect(left).toEqual(left.map(() => 0));
  });

  it("a queue of 0.7.0 works without the topic of long delays, until apply adds it", TRIALS, async () => {
    await using fleet = await startFleet(siteOf(server()), { module: WITHOUT_DELAYED });
    const { admin, queue, jobs } = fleet;
    const later = await fleet.send(jobsOf("later", 4), MINUTE);
    const [reminder] = await fleet.send(jobsOf("removed", 1), TOMORROW);
    const endings = ENDINGS.filter((ending) => ending !== DELAYED);
    for (const ending of endings) await fleet.unload(ending);
    await fleet.kill();
    const { pids } = fleet;
    await expectDone(fleet, await fleet.send(jobsOf("other", 20, { failures: 1 })));
    await queue.clear("delayed");
    expect([await Array.fromAsync(queue.jobs("delayed")), await queue.remove(fleet.idOf(reminder))]).toEqual([
      [],
      true,
    ]);
    // Within this minute, the workers look for the topic again.
    await expectDone(fleet, later);
    await expectCounts(fleet, {});
    const topics = await admin.namespaces.topics(jobs.name.split("/").slice(2, 4).join("/"));
    expect(topics.filter((topic) => topic.startsWith(jobs.name)).sort()).toEqual(
      endings.map((ending) => jobs.name + ending).sort(),
    );
    expect(fallbacks(fleet)).toEqual([expect.stringContaining("run pulsewire apply")]);

    await fleet.apply();
    await expectHealing(fleet, pids);
  });
});

describe.each(["4.2.4", "3.0.7"] as const)("the states of jobs with the least rights on %s", (version) => {
  const cluster = forSuite(() => startLockedCluster({ version }));
  const BOTH = ["produce", "consume"];
  /** The rows of docs/reference/permissions.md, in the order of `ENDINGS`. */
  const RIGHTS = {
    sender: [["produce"], ["produce"], [], [], []],
    worker: [["consume"], ["consume"], BOTH, BOTH, BOTH],
    operator: [["consume"], ["consume"], BOTH, ["consume"], BOTH],
  };
  const tokens = new Map();

  async function grant(queue, role, endings) {
    for (const ending of endings) {
      const rights = RIGHTS[role][ENDINGS.indexOf(ending)];
      // Pulsar keeps the grants of a namespace in one record, and refuses a change that races with another.
      if (rights.length > 0) await soon(() => cluster().admin.topics.grant(queue + ending, role, rights));
    }
  }

  /** @param endings The topics on which senders and workers get their rights. */
  async function startLockedFleet(endings = ENDINGS) {
    const { admin, adminUrl, serviceUrl, caFile, issueToken } = cluster();
    const tokenOf = (role) => tokens.getOrInsertComputed(role, () => issueToken(role));
    const accessOf = async (role) => ({
      tls: { caFile },
      authentication: tokenFileAuthentication(await tokenOf(role)),
    });
    const flags = ["--admin-url", adminUrl, "--tls-trust-cert-path", caFile, "--token-file", await tokenOf("platform")];
    const rolesOf = async (queue) => {
      for (const role of ["sender", "worker"]) await grant(queue, role, endings);
      await grant(queue, "operator", ENDINGS);
      const operator = await accessOf("operator");
      return {
        worker: { caFile, tokenFile: await tokenOf("worker") },
        sender: { serviceUrl, ...(await accessOf("sender")) },
        operator: {
          clientOptions: { serviceUrl, ...operator },
          admin: new PulsarAdmin({ serviceUrl: adminUrl, ...operator }),
        },
      };
    };
    return startFleet({ admin, flags, clientOptions: { serviceUrl } }, { rolesOf });
  }

  it("postponed and delayed jobs keep their attempts and ids, and hold up no other", TRIALS, async ({ annotate }) => {
    await using fleet = await startLockedFleet();
    await annotate(await postponeAndDelay(fleet));
  });

  it("the pause holds, removed jobs never start, and the counts add up", TRIALS, async ({ annotate }) => {
    await using fleet = await startLockedFleet();
    await annotate(await pauseAndRemove(fleet));
  });

  it("workers and senders go on without the right on long delays, until it is granted", TRIALS, async () => {
    await using fleet = await startLockedFleet(ENDINGS.filter((ending) => ending !== DELAYED));
    const { jobs, pids } = fleet;
    const later = await fleet.send(jobsOf("later", 4), MINUTE);
    await expectDone(fleet, await fleet.send(jobsOf("other", 20, { failures: 1 })));
    await soon(() => expect(fleet.stalls("subscribe")).toEqual(pids.map(() => [jobs.name + DELAYED])));
    expect(fallbacks(fleet)).toEqual([expect.stringContaining("grant produce")]);

    for (const role of ["sender", "worker"]) await grant(jobs.name, role, [DELAYED]);
    await expectDone(fleet, later);
    expect(new Set(fleet.of("done", "later").map(({ topic }) => topic))).toEqual(new Set([jobs.name]));
    await expectHealing(fleet, pids);
  });
});
