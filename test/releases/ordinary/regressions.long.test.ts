// The releases 0.2.0 and 0.3.0 are worse than their predecessors on these days. A comparison that misses one of them is
// too lenient.
import { beforeAll, expect, it } from "vitest";
import { type BuiltClient, builtClient } from "./built-client.ts";
import { compare } from "./comparison.ts";
import { type Day, drawPlan, type PartPlan, type Plan, type WorkerPlan } from "./plan.ts";
import { play } from "./play.ts";

const RELEASE = "0.1.0+ef05bc8";
const DAY: Day = {
  brokers: 1,
  partitions: 0,
  retention: "endless",
  history: 200,
  keys: 20,
  isBusy: false,
  outageMs: 0,
  events: [],
};
const WORKER: WorkerPlan = {
  role: "worker",
  way: "run",
  type: "Shared",
  start: "Latest",
  consumers: 1,
  hasDeadLetters: false,
};

let before: BuiltClient;
let after: BuiltClient;
beforeAll(() => {
  before = builtClient(RELEASE);
  after = builtClient("0.2.0");
});

function planOf(day: Partial<Day>, ...parts: PartPlan[]): Plan {
  return { day: { ...DAY, ...day }, program: { topicsAs: "names", parts } };
}

/** Returns the measures in which 0.2.0 is worse. */
async function regressionsOn(plan: Plan): Promise<string[]> {
  const runs = { plan, release: RELEASE, baseline: await play(plan, before), candidate: await play(plan, after) };
  return compare(runs).regressions.map(({ measure }) => measure);
}

it("finds the table view that an unload empties", async () => {
  const plan = planOf({ retention: "default", isBusy: true, events: ["unload"] }, WORKER, {
    role: "table",
    way: "listen",
  });
  expect(await regressionsOn(plan)).toEqual(expect.arrayContaining(["table: wrong keys", "table: deletions"]));
});

it("finds the history that a Latest consumer handles after its subscription has expired", async () => {
  const plan = planOf({ events: ["subscriptionExpiry"] }, WORKER);
  expect(await regressionsOn(plan)).toContain("worker: messages from before its start");
});

it("finds the oldest entry that a Latest consumer reads after an unload", async () => {
  const plan = planOf({ events: ["unload"] }, WORKER);
  expect(await regressionsOn(plan)).toEqual(
    expect.arrayContaining(["SUBSCRIBE requests", "needless dispatched bytes"]),
  );
});

it("finds the delay that this entry causes under a dispatch rate", async () => {
  expect(await regressionsOn(planOf({ events: ["dispatchRate"] }, WORKER))).toContain("longest delay ms");
});

it("finds the refused lookups that get no backoff", async () => {
  const plan = planOf({ partitions: 5, events: ["lookupsRefused"] }, { ...WORKER, start: "Earliest" });
  expect(await regressionsOn(plan)).toContain("LOOKUP requests");
});

it("passes a day on which the releases differ only in accepted ways", async () => {
  expect(await regressionsOn(planOf({ outageMs: 12_000, events: ["cut"] }, { ...WORKER, start: "Earliest" }))).toEqual(
    [],
  );
});

it.each([
  { seed: 1, measure: "sender: unmasked values" },
  { seed: 2, measure: "orders held by a sick worker" },
  { seed: 6, measure: "calls while switched off" },
])("finds the regression of 0.3.0 in $measure with seed $seed", async ({ seed, measure }) => {
  const plan = drawPlan(seed);
  const baseline = await play(plan, after);
  const candidate = await play(plan, builtClient("0.3.0"));
  const { regressions } = compare({ plan, release: "0.2.0", baseline, candidate });
  expect(regressions).toContainEqual(expect.objectContaining({ measure }));
});

it.each([2, 10])("observes the same in two runs of seed %i", async (seed) => {
  const first = await play(drawPlan(seed), after);
  expect(first.traffic.entries).not.toEqual([]);
  expect(await play(drawPlan(seed), after)).toEqual(first);
});
