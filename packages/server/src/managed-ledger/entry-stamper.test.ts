import { encodeEntry } from "@pulsewire/protocol";
import { expect, test } from "vitest";
import type { ManagedLedger } from "./managed-ledger.ts";
import type { Position } from "./position.ts";
import { StorageFixture } from "./storage-fixture.ts";

const INDEXED = { stamps: { timestamp: false, index: true } };

/** Appends a message or a batch, and returns the index of its last message. */
async function indexOfNext(ledger: ManagedLedger, numMessagesInBatch?: number): Promise<number | undefined> {
  const data = encodeEntry({ producerName: "p", sequenceId: 0, publishTime: 1, numMessagesInBatch }, new Uint8Array(1));
  const position = await new Promise<Position>((onAppended, onAppendFailed) =>
    ledger.append(data, { onAppended, onAppendFailed }),
  );
  return (await ledger.readEntry(position))?.lastIndex;
}

test("indexes count the messages of batches, and continue in the next ledger", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ ...INDEXED, maxEntriesPerLedger: 2, minRolloverMs: 0 });
  await ledger.openCursor("s");
  const sizes = [undefined, 3, undefined, 2, 1];
  expect(await Promise.all(sizes.map((size) => indexOfNext(ledger, size)))).toEqual([0, 3, 4, 6, 7]);
});

test("indexes continue after a takeover, and after all entries are deleted", async () => {
  const fixture = await StorageFixture.start();
  await indexOfNext(await fixture.open(INDEXED), 5);
  const second = await fixture.open(INDEXED);
  expect(await indexOfNext(second)).toBe(5);
  await second.rollover();
  await second.truncate();
  await second.close();
  const third = await fixture.open(INDEXED);
  expect(third.entryCount).toBe(0);
  expect(await indexOfNext(third)).toBe(6);
});

test("indexes continue after they were disabled for a while", async () => {
  const fixture = await StorageFixture.start();
  expect(await indexOfNext(await fixture.open())).toBeUndefined();
  expect(await indexOfNext(await fixture.open(INDEXED), 2)).toBe(1);
  const plain = await fixture.open();
  await plain.truncate();
  expect(await indexOfNext(plain)).toBeUndefined();
  expect(await indexOfNext(await fixture.open(INDEXED))).toBe(2);
});
