import * as fc from "fast-check";
import { expect, it } from "vitest";
import { inLargerBuffer, wholeNumber } from "../../../edges-fixture.ts";
import { openMemoryIndex } from "../disk/storage-fixture.ts";
import { decodeLedgerMap, encodeLedgerMap } from "./entry-log.ts";
import { decodedRuns, LocationIndex } from "./location-index.ts";

const LEDGERS = [0, 255, 256, 2 ** 32];
const placeOf = ({ ledgerId, firstEntryId, logId, offset }) => [ledgerId, firstEntryId, logId, offset];
const byPlace = (a, b) =>
  placeOf(a)
    .map((number, i) => number - placeOf(b)[i])
    .find(Boolean) ?? 0;

const runs = fc.uniqueArray(
  fc.record({
    ledgerId: fc.constantFrom(...LEDGERS),
    firstEntryId: fc.constantFrom(0, 1, 999, 2 ** 32 - 1, 2 ** 32),
    count: fc.constantFrom(1, 2, 1000),
    logId: wholeNumber,
    offset: wholeNumber,
    lengthBytes: fc.constantFrom(52, 2 ** 16, 2 ** 31),
  }),
  { minLength: 3, maxLength: 8, selector: (run) => String(placeOf(run)) },
);

it("finds each run of an entry or a ledger, in the order of their numbers", async () => {
  const property = fc.property(runs, wholeNumber, fc.constantFrom(...LEDGERS), async (all, sequence, deleted) => {
    const level = await openMemoryIndex();
    const writer = new LocationIndex(level, "owner");
    await writer.write(all, [], 0);
    await writer.deleteLedgers([deleted]);
    await writer.write([], [all[0]], sequence);
    const kept = all.filter((run, i) => i > 0 && run.ledgerId !== deleted).sort(byPlace);

    const index = new LocationIndex(level, "owner");
    expect([await index.sequence(), await Array.fromAsync(decodedRuns(index.records()))]).toEqual([sequence, kept]);
    for (const { ledgerId, firstEntryId, count } of all) {
      const own = kept.filter((run) => run.ledgerId === ledgerId);
      expect(await Array.fromAsync(index.runsOf(ledgerId))).toEqual(own);
      for (const id of [firstEntryId, firstEntryId + count - 1, firstEntryId + count]) {
        const containing = own.filter((run) => run.firstEntryId <= id && id < run.firstEntryId + run.count);
        expect(await Array.fromAsync(index.find(ledgerId, id))).toEqual(containing.reverse());
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 10 });
});

it("stores the ledger map of an entry log as pairs of big-endian doubles", async () => {
  const property = fc.property(fc.array(fc.tuple(wholeNumber, wholeNumber), { maxLength: 3 }), (pairs) => {
    const ledgers = new Map(pairs);
    const stored = Buffer.from(Float64Array.from([...ledgers].flat()).buffer).swap64();
    expect(encodeLedgerMap(ledgers).toHex()).toBe(stored.toHex());
    expect(decodeLedgerMap(inLargerBuffer(stored))).toEqual([...ledgers]);
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
});
