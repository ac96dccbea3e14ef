import { createSeededRandom } from "@pulsewire/runtime";
import { expect, test, vi } from "vitest";
import { createBookKeeperClient } from "../bookkeeper/client/bookkeeper-client.ts";
import { MetadataStatistics, MeteredMetadata } from "../metadata/metadata-statistics.ts";
import { createManagedLedgerFactory } from "./managed-ledger-factory.ts";
import { append, appendMany, StorageFixture, textOf } from "./storage-fixture.ts";

const NAME = "public/default/persistent/t";

/** Returns a broker whose writes to the metadata store are counted. */
function countedNode(fixture: StorageFixture) {
  const { clock, messenger } = fixture;
  const random = createSeededRandom(1);
  const statistics = new MetadataStatistics();
  const metadata = new MeteredMetadata(fixture.metadata.session(), clock, statistics);
  const bookkeeper = createBookKeeperClient({ clock, random, messenger, metadata, nodeId: "counted" });
  const count = (type: string): number => statistics.latencies.get(`${type} success`)?.count ?? 0;
  return {
    factory: createManagedLedgerFactory({ clock, bookkeeper, metadata }),
    /** Writes without the reservation of ledger ids. */
    writes: () => count("put") + count("del") - 1,
  };
}

test.each([0, 1, 5])("a takeover needs three metadata writes with %d active cursors", async (cursors) => {
  const fixture = await StorageFixture.start();
  const before = await fixture.open({}, NAME);
  await appendMany(before, 10);
  for (let i = 0; i < cursors; i++) {
    const cursor = await before.openCursor(`c/${i}`, { initialPosition: "earliest" });
    cursor.acknowledgeCumulative({ ledgerId: before.lastConfirmed.ledgerId, entryId: i });
    await cursor.flush();
  }
  const node = countedNode(fixture);
  const after = await node.factory.open(NAME);
  await fixture.clock.settle();
  expect(node.writes()).toBe(3);
  expect(after.cursors.size).toBe(cursors);
  for (let i = 0; i < cursors; i++) expect(after.cursors.get(`c/${i}`)?.markDeleted.entryId).toBe(i);
  expect((await after.readEntry(before.lastConfirmed))?.data).toBeDefined();
});

test("a cursor keeps its position over several takeovers without new acknowledgements", async () => {
  const fixture = await StorageFixture.start();
  let ledger = await fixture.open({}, NAME);
  const positions = await appendMany(ledger, 10);
  const cursor = await ledger.openCursor("c", { initialPosition: "earliest" });
  cursor.acknowledgeCumulative(positions[6] as (typeof positions)[0]);
  await cursor.flush();
  for (let round = 0; round < 3; round++) {
    ledger = await fixture.open({}, NAME);
    expect(ledger.cursors.get("c")?.markDeleted).toEqual(positions[6]);
  }
  const last = ledger.cursors.get("c");
  last?.acknowledgeCumulative(positions[8] as (typeof positions)[0]);
  await last?.flush();
  await ledger.close();
  await fixture.clock.settle();
  // No earlier ledger of the cursor is left.
  const ids = await fixture.node().bookkeeper.listLedgers();
  expect(ids).toEqual(ledger.ledgers.map(({ ledgerId }) => ledgerId));
  const next = await fixture.open({}, NAME);
  expect(next.cursors.get("c")?.markDeleted).toEqual(positions[8]);
});

test("a previous owner can neither store its cursor nor append after a takeover", async () => {
  const fixture = await StorageFixture.start();
  const before = await fixture.open({}, NAME);
  const positions = await appendMany(before, 3);
  const active = await before.openCursor("active", { initialPosition: "earliest" });
  const idle = await before.openCursor("idle", { initialPosition: "earliest" });
  active.acknowledge(positions[0] as (typeof positions)[0]);
  await active.flush();
  const after = await fixture.open({}, NAME);
  for (const cursor of [idle, active]) {
    cursor.acknowledgeCumulative(positions[2] as (typeof positions)[0]);
    await expect(cursor.flush()).rejects.toMatchObject({ code: "Fenced" });
  }
  await expect(append(before, "late")).rejects.toMatchObject({ code: "Fenced" });
  expect(after.cursors.get("active")?.markDeleted).toEqual(positions[0]);
  await append(after, "next");
  expect(textOf((await after.readEntry(after.lastConfirmed))?.data as Uint8Array)).toBe("next");
});

test("a flush stores a state that only the last entry of the previous owner contains", async () => {
  const fixture = await StorageFixture.start();
  const first = await fixture.open({}, NAME);
  await appendMany(first, 10);
  const { ledgerId } = first.lastConfirmed;
  const cursor = await first.openCursor("c", { initialPosition: "earliest" });
  for (const entryId of [2, 6]) {
    cursor.acknowledgeCumulative({ ledgerId, entryId });
    await cursor.flush();
  }
  const second = await fixture.open({}, NAME);
  await second.cursors.get("c")?.flush();
  // An entry that has reached too few bookies can be missing in a later recovery.
  const third = fixture.node();
  vi.spyOn(third.bookkeeper, "lastEntry").mockResolvedValue(undefined);
  expect((await third.factory.open(NAME)).cursors.get("c")?.markDeleted).toEqual({ ledgerId, entryId: 6 });
});
