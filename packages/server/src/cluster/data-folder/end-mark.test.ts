import { createMemoryDisk, ManualClock } from "@pulsewire/runtime";
import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import { FailingDisk } from "../../bookkeeper/bookie/disk/failing-disk-fixture.ts";
import { wholeNumber } from "../../edges-fixture.ts";
import { EndMark } from "./end-mark.ts";

const RECORD_BYTES = 20;
const place = fc.tuple(wholeNumber, fc.oneof(wholeNumber, fc.constant(-1)));
/** The moves of 20 ms. The disk can fail in the middle of a record. */
const interval = fc.record({
  moves: fc.array(place, { minLength: 1, maxLength: 3 }),
  fails: fc.constantFrom(false, false, true),
});
const cases = fc.record({
  path: fc.constantFrom("store.end", "folder/store.end"),
  first: place,
  intervals: fc.array(interval, { minLength: 1, maxLength: 5 }),
  last: place,
  cutBytes: fc.constantFrom(0, 1, RECORD_BYTES - 1),
  damagedAt: fc.nat(RECORD_BYTES - 1),
});

it("an end mark stores the last position of each 20 ms, and skips torn and damaged records", async () => {
  const property = fc.property(cases, async ({ path, first, intervals, last, cutBytes, damagedAt }) => {
    const [disk, clock] = [createMemoryDisk(), new ManualClock()];
    const failing = new FailingDisk(disk);
    failing.tornBytes = 7;
    const read = () => EndMark.read(disk, path);
    expect([await read(), await disk.list("")]).toEqual([undefined, []]);
    const mark = new EndMark({ disk: failing, path, clock });
    await mark.begin(first);
    let records = [first];
    let isTorn = false;
    for (const { moves, fails } of intervals) {
      failing.failure = () => (fails ? new Error("ENOSPC") : undefined);
      for (const move of moves) mark.move(move);
      await clock.advance(19);
      expect(await read()).toEqual(records.at(-1));
      await clock.advance(1);
      if (!fails) records = [...(isTorn ? [] : records), moves.at(-1)];
      isTorn = fails;
      expect(await read()).toEqual(records.at(-1));
    }
    failing.failure = () => undefined;
    // Closing also writes a position whose write has failed.
    if (!isTorn) mark.move(last);
    records = isTorn ? [intervals.at(-1).moves.at(-1)] : [...records, last];
    await mark.close();

    const file = await disk.open(path);
    while (records.length > 0) {
      expect([await read(), file.sizeBytes]).toEqual([records.pop(), (records.length + 1) * RECORD_BYTES]);
      const record = (await file.read(records.length * RECORD_BYTES, RECORD_BYTES - cutBytes)).slice();
      record[damagedAt] ^= 1;
      await file.truncate(records.length * RECORD_BYTES);
      await file.append(record);
      expect(await read()).toEqual(records.at(-1));
      await file.truncate(records.length * RECORD_BYTES);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 12 });
});

it("an end mark starts a new file at 64 KiB", async () => {
  const [disk, clock] = [createMemoryDisk(), new ManualClock()];
  const mark = new EndMark({ disk, path: "end", clock });
  const opened = vi.spyOn(disk, "open");
  await mark.begin([0, 0]);
  await opened.mock.settledResults.at(-1).value.append(new Uint8Array(3275 * RECORD_BYTES));
  for (const sizeBytes of [3277 * RECORD_BYTES, RECORD_BYTES, 2 * RECORD_BYTES]) {
    mark.move([sizeBytes, 0]);
    await clock.advance(20);
    expect([(await disk.open("end")).sizeBytes, await EndMark.read(disk, "end")]).toEqual([sizeBytes, [sizeBytes, 0]]);
  }
});
