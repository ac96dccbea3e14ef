import * as fc from "fast-check";
import { expect, it } from "vitest";
import { EARLIEST_POSITION } from "../index.ts";
import { appendMany, bytesOf, StorageFixture, textOf } from "../storage-fixture.ts";
import { withCompactedProgress } from "./compacted-progress.ts";
import { CompactedSource } from "./compacted-source.ts";
import { StoredEntries } from "./stored-entries.ts";

const PER_LEDGER = 4;
const ALL = Array.from({ length: 14 }, (_, i) => i);
const OPTIONS = { minRolloverMs: 0, maxEntriesPerLedger: PER_LEDGER, retentionMs: -1, retentionBytes: -1 };

/** A topic whose entries are compacted up to `horizon`, and whose log has deleted those before `first`. */
const topics = fc
  .record({
    first: fc.constantFrom(2, 3, 1, 0).map((ledgers) => ledgers * PER_LEDGER),
    beyond: fc.nat(2),
    dropped: fc.subarray(ALL, { maxLength: 6 }),
  })
  .map(({ first, beyond, dropped }) => {
    const horizon = Math.max(0, first - 1 + beyond);
    return { first, horizon, kept: ALL.filter((i) => i <= horizon && !dropped.includes(i)) };
  });

/** In each round, a reader reads some entries, acknowledges some of them in any order, and starts again. */
const rounds = fc.array(
  fc.record({
    reads: fc.array(fc.integer({ min: 1, max: 6 }), { minLength: 1, maxLength: 3 }),
    acks: fc.array(fc.nat(20), { maxLength: 4 }),
    isCumulative: fc.constantFrom(false, false, false, true),
    isTakeover: fc.constantFrom(false, false, true),
  }),
  { minLength: 1, maxLength: 5 },
);

async function openCompacted({ first, horizon, kept }) {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ ...OPTIONS, retentionMs: 0, retentionBytes: 0 });
  const holder = await ledger.openCursor("holder");
  const at = await appendMany(ledger, ALL.length, "");
  const writer = await ledger.compacted.create();
  for (const i of kept) await writer.add(at[i], bytesOf(String(i)));
  await writer.close();
  await ledger.compacted.replace(writer, at[horizon]);
  if (first > 0) holder.acknowledgeCumulative(at[first - 1]);
  await holder.flush();
  await ledger.trim();
  expect(ledger.firstPosition).toEqual(at[first]);
  ledger.configure(OPTIONS);
  return { fixture, ledger, at };
}

const REPLICATOR = {
  sees: ({ first, kept }) => ALL.filter((i) => i >= first || kept.includes(i)),
  open(cursor) {
    const source = new StoredEntries(cursor);
    return { source, acknowledge: (position) => source.acknowledge(position) };
  },
};

const CONSUMER = {
  sees: ({ horizon, kept }) => ALL.filter((i) => i > horizon || kept.includes(i)),
  canAcknowledgeCumulatively: true,
  open(cursor) {
    const source = new CompactedSource(cursor, cursor.ledger.compacted);
    const acknowledge = (position, isCumulative) => {
      if (isCumulative) cursor.acknowledgeCumulative(position);
      else cursor.acknowledge(position);
      source.acknowledged(position, undefined, isCumulative);
    };
    return { source, acknowledge };
  },
};

it.each([
  ["a replicator", REPLICATOR],
  ["a consumer with readCompacted", CONSUMER],
])("gives %s each unacknowledged entry of a compacted topic again, in order", async (_, kind) => {
  const property = fc.property(topics, rounds, async (topic, steps) => {
    let { fixture, ledger, at } = await openCompacted(topic);
    const properties = withCompactedProgress({}, EARLIEST_POSITION);
    let reader = kind.open(await ledger.openCursor("s", { initialPosition: "earliest", properties }));
    let open = kind.sees(topic);
    /** The last entry whose acknowledgement has left no earlier one open. */
    let done = -1;
    /** Acknowledged entries that can come again. Of those that the log has deleted, a cursor stores only a position. */
    let forgotten = [];
    const read = async (count) => {
      const entries = reader.source.hasMoreEntries() ? await reader.source.read(count, 1e6) : [];
      const numbers = entries.map(({ data }) => Number(textOf(data)));
      expect(entries).toMatchObject(numbers.map((i) => at[i]));
      open = ALL.filter((i) => open.includes(i) || (forgotten.includes(i) && numbers.includes(i)));
      forgotten = forgotten.filter((i) => !numbers.includes(i));
      return numbers;
    };
    for (const { reads, acks, isCumulative, isTakeover } of steps) {
      const held = [];
      for (const count of reads) held.push(...(await read(count)));
      expect(held).toEqual(open.slice(0, held.length));
      for (const choice of acks.slice(0, held.length)) {
        const index = choice % held.length;
        const isAll = isCumulative && kind.canAcknowledgeCumulatively === true;
        if (held.length > 0) reader.acknowledge(at[held[index]], isAll);
        const acked = isAll ? held.splice(0, index + 1) : held.splice(index, 1);
        if (acked.includes(open[0])) done = acked.at(-1);
        open = open.filter((i) => !acked.includes(i));
      }
      if (!isTakeover) {
        reader.source.rewind();
        continue;
      }
      await ledger.close();
      ledger = await fixture.open(OPTIONS);
      reader = kind.open(await ledger.openCursor("s"));
      forgotten = kind.sees(topic).filter((i) => i > done && i < topic.first);
    }
    const rest = [];
    for (let turns = 0; turns < ALL.length && reader.source.hasMoreEntries(); turns++) {
      const numbers = await read(5);
      for (const i of numbers) reader.acknowledge(at[i], false);
      rest.push(...numbers);
    }
    expect(rest).toEqual(open);
    reader.source.rewind();
    expect([await read(5), await read(5)]).toEqual([[], []]);
  });
  await fc.assert(property, { seed: 1, numRuns: 8 });
});
