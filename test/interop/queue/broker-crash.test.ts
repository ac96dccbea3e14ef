// A reminder must not make Pulsar forget the acknowledgements of later jobs when its broker crashes.

import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { siteOf } from "../../commands/tools/apply/apply-fixture.ts";
import { startRealBroker } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";
import { jobsOf, soon, TOMORROW, useFleets } from "./fleet.ts";

const startFleet = useFleets();

/** Resolves once a job has finished, and only the reminder is left. */
async function settle(fleet, name) {
  const jobs = await fleet.send([{ name }]);
  await soon(async () => {
    const { waiting, running, delayed } = await fleet.counts();
    expect([fleet.unfinished(jobs), waiting + running + delayed]).toEqual([[], 1]);
  });
}

/** Pulsar 4.2 stores the acknowledgements behind an open message ledger by ledger, and stops after 10,000 entries. */
async function finishTwoLedgers(fleet) {
  for (let i = 0; i < 21; i++) await fleet.send(jobsOf(`finished first-${i}`, 500));
  await settle(fleet, "marker 0");
  await fleet.unload("");
  for (let i = 0; i < 4; i++) await fleet.send(jobsOf(`finished second-${i}`, 500));
  // The broker stores a cursor at most once a second, and only for an acknowledgement.
  for (const i of [1, 2, 3]) {
    await settle(fleet, `marker ${i}`);
    await sleep(1500);
  }
  expect(new Set(fleet.of("done", "finished").map(({ name }) => name)).size).toBe(12_500);
  expect((await fleet.admin.topics.internalStats(fleet.jobs.name)).lastConfirmedEntry.split(":")[0]).not.toBe(
    String(fleet.sent.get("marker 0").ledgerId),
  );
}

describe.each([
  ["4.2.4", true],
  ["3.0.7", false],
] as const)("after kill -9 of a broker of %s", (version, forgets) => {
  const broker = forSuite(() => startRealBroker([], { version, hasDefaults: true }));

  it("one reminder makes no finished job repeat", { timeout: 600_000 }, async ({ annotate }) => {
    await using fleet = await startFleet(siteOf(broker()), { concurrency: 50 });
    await using control = await startFleet(siteOf(broker()), { concurrency: 50 });
    await fleet.send([{ name: "reminder 0" }], TOMORROW);
    // A producer that knows only the name stores the reminder among the other jobs.
    const { name: topic, schema } = control.jobs;
    await using producer = await control.sender.createProducer({ topic, schema });
    await producer.send({ name: "reminder 0" }, TOMORROW);
    const both = [fleet, control];
    await Promise.all(both.map(finishTwoLedgers));
    const before = both.map((one) => one.of("start", "finished").length);

    await broker().restart({ isCrash: true });
    await Promise.all(both.map((one) => soon(() => settle(one, "marker 4"))));
    const [repeats, repeatsByName] = both.map((one, i) => one.of("start", "finished").length - before[i]);
    await annotate(JSON.stringify({ callsBefore: before, repeats, repeatsByName }));
    expect([repeats, repeatsByName >= 2000]).toEqual([0, forgets]);
    expect((await Array.fromAsync(fleet.queue.jobs("delayed"))).map(({ id }) => id)).toEqual([
      fleet.idOf({ name: "reminder 0" }),
    ]);
  });
});
