import { ManualClock } from "@pulsewire/runtime";
import * as fc from "fast-check";
import { MemoryLevel } from "memory-level";
import { expect, it } from "vitest";
import { bytes } from "../edges-fixture.ts";
import { openDiskMetadata } from "./disk-metadata-store.ts";

/** Keys that are prefixes of each other, or that look like the store's own records. */
const KEYS = ["/a", "/ab", "/a/b", "/a/b/c", "/é", "/digest", "/s"];

const step = (weight, kind, fields = {}) => ({
  weight,
  arbitrary: fc.record({ kind: fc.constant(kind), key: fc.constantFrom(...KEYS), ...fields }),
});
const steps = fc.array(
  fc.oneof(
    step(5, "put", { value: bytes }),
    step(1, "ephemeral", { value: bytes }),
    step(2, "delete"),
    step(2, "number", { count: fc.constantFrom(1, 99, 100, 101) }),
    step(1, "crash"),
  ),
  { maxLength: 20, size: "max" },
);

/** Opens a copy of a database, as a process does after `kill -9`. */
async function openCopy(clock, before) {
  const level = new MemoryLevel({ valueEncoding: "view", storeEncoding: "view" });
  await level.open();
  for (const [key, value] of (await before?.iterator().all()) ?? []) await level.put(key, value);
  return { level, session: (await openDiskMetadata({ clock, level })).session() };
}

it("restores each lasting key with its version and times, and repeats no number of a sequence or session", async () => {
  const property = fc.property(steps, async (sequence) => {
    const clock = new ManualClock();
    let { level, session } = await openCopy(clock);
    const model = new Map();
    const numbers = new Map();
    for (const { kind, key, value, count } of [...sequence, { kind: "crash" }]) {
      await clock.advance(7);
      const before = model.get(key)?.stat;
      if (kind === "put" || kind === "ephemeral") {
        await session.put(key, value, { ephemeral: kind === "ephemeral" });
        const ephemeral = kind === "ephemeral" || before?.ephemeral === true;
        const [version, modifiedMs] = [(before?.version ?? -1) + 1, clock.now()];
        model.set(key, { value, stat: { version, createdMs: before?.createdMs ?? modifiedMs, modifiedMs, ephemeral } });
      } else if (kind === "delete") {
        if (model.delete(key)) await session.delete(key);
      } else if (kind === "number") {
        const drawn = await Promise.all(Array.from({ length: count }, () => session.nextSequence(key)));
        expect(drawn[0]).toBeGreaterThan(numbers.get(key) ?? -1);
        numbers.set(key, drawn.at(-1));
      } else {
        const { sessionId } = session;
        ({ level, session } = await openCopy(clock, level));
        for (const [name, { stat }] of model) if (stat.ephemeral) model.delete(name);
        expect(await Promise.all(KEYS.map((name) => session.get(name)))).toEqual(KEYS.map((name) => model.get(name)));
        expect(session.sessionId).toBeGreaterThan(sessionId);
      }
    }
    for (const [key, last] of numbers) expect(await session.nextSequence(key)).toBeGreaterThan(last);
  });
  await fc.assert(property, { seed: 1, numRuns: 10 });
});
