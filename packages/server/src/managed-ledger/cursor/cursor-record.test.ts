import * as fc from "fast-check";
import { expect, it } from "vitest";
import { name, properties } from "../../edges-fixture.ts";
import { formatPosition } from "../position.ts";
import { appendMany, StorageFixture } from "../storage-fixture.ts";
import { SMALL } from "./cursor-fixture.ts";

const ENTRIES = 40;
/** The number of messages of each entry, around the words of an ack set. */
const sizeOf = (entry) => [2, 32, 33, 64, 65][entry % 5];
const indexesOf = (entry) => Array.from({ length: sizeOf(entry) }, (_, i) => i);

const step = (weight, kind, fields = {}) => ({
  weight,
  arbitrary: fc.record({ kind: fc.constant(kind), at: fc.nat(ENTRIES - 1), ...fields }),
});
const steps = fc.array(
  fc.oneof(
    step(6, "ack", { count: fc.constantFrom(1, 1, 2, 8) }),
    step(3, "part", { indexes: fc.subarray([0, 1, 31, 32, 63, 64], { minLength: 1 }) }),
    step(1, "cumulative"),
    step(1, "reset"),
    step(1, "properties", { values: properties }),
    step(2, "read"),
    step(1, "close"),
    step(1, "crash"),
  ),
  { minLength: 5, maxLength: 20, size: "max" },
);

/** Returns the ack set of a batch in which these messages are unacknowledged. */
function ackSetOf(entry, unacknowledged) {
  const words = Array.from({ length: Math.ceil(sizeOf(entry) / 64) }, () => ({ low: 0, high: 0 }));
  for (const i of unacknowledged) words[i >> 6][i % 64 < 32 ? "low" : "high"] += 2 ** (i % 32);
  return words;
}

it("a cursor has the acknowledgements and properties of a simple model, also after a takeover", async () => {
  const property = fc.property(name, fc.constantFrom(7, 32, 33), steps, async (cursorName, perLedger, sequence) => {
    const options = { ...SMALL, maxEntriesPerLedger: perLedger, batchAcks: "stored" };
    const fixture = await StorageFixture.start();
    let ledger = await fixture.open(options);
    let cursor = await ledger.openCursor(cursorName, { initialPosition: "earliest" });
    const at = await appendMany(ledger, ENTRIES);
    /** The unacknowledged messages of each entry. */
    let left = at.map((_, entry) => indexesOf(entry));
    let stored = {};
    for (const { kind, at: i, count, indexes, values } of [...sequence, { kind: "crash" }, { kind: "close" }]) {
      if (kind === "ack") {
        for (let entry = i; entry < Math.min(i + count, ENTRIES); entry++) {
          expect(cursor.acknowledge(at[entry]).completed).toBe(left[entry].length > 0);
          left[entry] = [];
        }
      } else if (kind === "part") {
        const isOther = (index) => !indexes.includes(index);
        cursor.acknowledge(at[i], ackSetOf(i, indexesOf(i).filter(isOther)), sizeOf(i));
        left[i] = left[i].filter(isOther);
      } else if (kind === "cumulative") {
        cursor.acknowledgeCumulative(at[i]);
        left.fill([], 0, i + 1);
      } else if (kind === "reset") {
        await cursor.reset(at[i]);
        left = at.map((_, entry) => (entry < i ? [] : indexesOf(entry)));
      } else if (kind === "properties") {
        await cursor.setProperties(values);
        stored = values;
      } else if (kind === "read") {
        cursor.rewind();
        const read = [];
        while (cursor.hasMoreEntries()) read.push(...(await cursor.read(i + 1, 1e9)));
        expect(read.map(formatPosition)).toEqual(at.filter((_, entry) => left[entry].length > 0).map(formatPosition));
      } else {
        await (kind === "close" ? ledger.close() : cursor.flush());
        ledger = await fixture.open(options);
        expect([...ledger.cursors.keys()]).toEqual([cursorName]);
        cursor = ledger.cursors.get(cursorName);
      }
      const firstOpen = left.findIndex((messages) => messages.length > 0);
      const stateOf = (messages, entry) =>
        messages.length === 0 || (messages.length < sizeOf(entry) && ackSetOf(entry, messages));
      const isWhole = (entry) => left[entry].length === sizeOf(entry);
      expect({
        markDeleted: cursor.markDeleted,
        backlog: cursor.backlogEntries,
        entries: at.map(
          (position, entry) => cursor.isAcknowledged(position) || (!isWhole(entry) && cursor.ackSetOf(position)),
        ),
        properties: Object.entries(cursor.properties),
      }).toEqual({
        markDeleted: firstOpen === 0 ? ledger.previousPosition(at[0]) : at.at(Math.max(firstOpen, 0) - 1),
        backlog: left.filter((messages) => messages.length > 0).length,
        entries: left.map(stateOf),
        properties: Object.entries(stored),
      });
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 8 });
});
