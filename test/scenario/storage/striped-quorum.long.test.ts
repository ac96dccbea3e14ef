import { expect, test } from "vitest";
import { add, addMany, numberedFrom, textsOfLedger } from "../../simulation/ledger-steps.ts";
import { startSimulatedStorage } from "../../simulation/simulated-storage.ts";

const faults = { messenger: { delayMsMin: 0.5, delayMsMax: 2 } };
const STRIPED = { ensembleSize: 6, writeQuorum: 4, ackQuorum: 3 };

test("with E=6, Qw=4 and Qa=3, writes continue immediately without one bookie, and after a replacement without two", async () => {
  const { simulation, bookkeeper, bookies } = await startSimulatedStorage({ seed: 64, bookies: 8, faults });
  const writer = await simulation.finish(bookkeeper("writer").createLedger(STRIPED));
  await addMany(simulation, writer, 60);
  const ensemble = writer.metadata.fragments[0]?.bookies ?? [];
  const gone = bookies.filter(({ id }) => id === ensemble[0] || id === ensemble[1]);
  gone[0]?.kill();
  const before = simulation.elapsedMs;
  const one = add(writer, "one lost");
  await simulation.until(() => one.outcome !== undefined);
  expect(simulation.elapsedMs - before).toBeLessThan(20);
  gone[1]?.kill();
  const added = await addMany(simulation, writer, 60, "f");
  expect(added.map(({ outcome }) => outcome)).toEqual(Array.from({ length: 60 }, (_, i) => 61 + i));
  expect(writer.metadata.fragments.length).toBeGreaterThan(1);
  await simulation.finish(writer.close());
  const texts = await textsOfLedger(simulation, bookkeeper("reader"), writer.ledgerId);
  expect(texts).toEqual([...numberedFrom("e", 60), "one lost", ...numberedFrom("f", 60)]);
});

test("with E=6, Qw=4 and Qa=3, a recovery without two bookies finds all acknowledged entries", async () => {
  for (let seed = 1; seed <= 15; seed++) {
    const { simulation, bookkeeper, bookies } = await startSimulatedStorage({ seed, bookies: 8, faults });
    const writer = await simulation.finish(bookkeeper("writer").createLedger(STRIPED));
    const added = await addMany(simulation, writer, 60);
    simulation.pause("writer");
    const ensemble = writer.metadata.fragments[0]?.bookies ?? [];
    const first = seed % 6;
    // Every write quorum still has enough bookies: recovery needs Qw - Qa + 1 = 2 of each.
    const lost = new Set([ensemble[first], ensemble[(first + 3) % 6]]);
    for (const bookie of bookies) if (lost.has(bookie.id)) bookie.kill();
    const texts = await textsOfLedger(simulation, bookkeeper("successor"), writer.ledgerId);
    expect(texts, `seed ${seed}`).toEqual(added.map(({ text }) => text));
  }
});
