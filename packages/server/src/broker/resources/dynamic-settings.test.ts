import { ManualClock } from "@pulsewire/runtime";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { createMemoryMetadata } from "../../metadata/metadata-service.ts";
import { BROKER_SETTINGS, parseSettings } from "../settings/broker-settings.ts";
import { DYNAMIC_SETTINGS, TUNING_SETTINGS } from "../settings/dynamic-names.ts";
import { DynamicSettings } from "./dynamic-settings.ts";

const INITIAL = parseSettings({ maxTenants: 7, defaultNumPartitions: 5 });
const NAMES = [...new Set([...DYNAMIC_SETTINGS, ...Object.keys(TUNING_SETTINGS)])].sort();
const specOf = (name) => BROKER_SETTINGS[name]?.[0] ?? TUNING_SETTINGS[name];

function valuesOf({ kind, min, max, of }) {
  if (kind === "boolean") return fc.boolean();
  if (kind === "list") return fc.subarray(of ?? ["a", "ab"]);
  return fc.constantFrom(...(kind === "text" ? ["", "a"] : (of ?? [min, Math.min(max, 2 ** 53 - 1)])));
}

/** Starts with the settings of the configuration, as a cluster does. */
async function start(metadata = createMemoryMetadata({ clock: new ManualClock() }).session()) {
  const started = { metadata, settings: { ...INITIAL }, changes: 0 };
  started.dynamic = new DynamicSettings({ ...started, onChange: () => started.changes++ });
  await started.dynamic.load();
  return started;
}

it("a dynamic setting takes effect, survives a restart, and returns to its first value", async () => {
  const independent = NAMES.filter((name) => name !== "maxNumPartitionsPerPartitionedTopic");
  const changes = fc
    .subarray(independent, { minLength: 10, maxLength: 12 })
    .chain((names) =>
      fc.record(Object.fromEntries([...names, "maxTenants"].map((name) => [name, valuesOf(specOf(name))]))),
    );
  const property = fc.property(changes, async (all) => {
    const first = await start();
    const names = Object.keys(all);
    const removed = new Set([...names.slice(0, 2), "maxTenants"]);
    for (const name of names) await first.dynamic.set(name, String(all[name]));
    for (const name of removed) await first.dynamic.remove(name);
    const kept = Object.entries(all).filter(([name]) => !removed.has(name));
    for (const { dynamic, settings } of [first, await start(first.metadata)]) {
      expect(await dynamic.changed()).toEqual(Object.fromEntries(kept.map(([name, value]) => [name, String(value)])));
      expect(settings).toEqual({ ...INITIAL, ...Object.fromEntries(kept.filter(([name]) => name in INITIAL)) });
      dynamic.revert();
      expect(settings).toEqual(INITIAL);
    }
    expect([first.dynamic.names, first.changes]).toEqual([NAMES, names.length + removed.size]);
  });
  await fc.assert(property, { seed: 1, numRuns: 2, endOnFailure: true });
});

it("stores no invalid value", async () => {
  const { dynamic } = await start();
  for (const name of ["maxTenants", "dispatcherMaxReadBatchSize"])
    await expect(dynamic.set(name, "1.5")).rejects.toThrow(`settings.${name} must be`);
  expect(await dynamic.changed()).toEqual({});
});

it("lowers the default number of partitions to their maximum", async () => {
  const { dynamic, settings } = await start();
  for (const [name, value, partitions] of [
    ["maxNumPartitionsPerPartitionedTopic", 0, 5],
    ["maxNumPartitionsPerPartitionedTopic", 4, 4],
    ["defaultNumPartitions", 3, 3],
    ["defaultNumPartitions", 9, 4],
  ]) {
    await dynamic.set(name, String(value));
    expect(settings.defaultNumPartitions).toBe(partitions);
  }
});
