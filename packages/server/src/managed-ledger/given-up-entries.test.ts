import { describe, expect, it } from "vitest";
import { closedBy } from "../bookkeeper/client/ledger-verdict.ts";
import type { EntryRanges } from "../bookkeeper/wire/entry-ranges.ts";
import type { ManagedLedger } from "./managed-ledger.ts";
import { EARLIEST_POSITION } from "./position.ts";
import { readRemaining } from "./read-remaining.ts";
import { appendMany, bytesOf, textOf } from "./storage-fixture.ts";
import { offloadingTo, TieredFixture } from "./tiered/tiered-fixture.ts";

async function giveUp(fixture: TieredFixture, ledgerId: number, lost: EntryRanges, lastEntryId = 9): Promise<void> {
  const { ledgers } = fixture.node().bookkeeper;
  const ledger = await ledgers.read(ledgerId);
  const verdict = { lastEntryId, lost, isEndUnknown: true, lacking: new Map() };
  await ledgers.update(ledger, closedBy(ledger.metadata, verdict, 20));
}

async function texts(ledger: ManagedLedger): Promise<string> {
  const read: string[] = [];
  await readRemaining(ledger.newNonDurableCursor("all", EARLIEST_POSITION), (entry) =>
    read.push(entry.isLost ? "-" : textOf(entry.data)),
  );
  return read.join(" ");
}

describe("with entries that are given up", () => {
  it("a search ends directly before the first intact entry that does not match", async () => {
    const fixture = await TieredFixture.start();
    const { ledgerId } = (await fixture.filled(10)).firstPosition;
    await giveUp(fixture, ledgerId, [
      [0, 0],
      [3, 6],
      [9, 9],
    ]);
    const ledger = await fixture.open();
    const found = [];
    for (let n = 0; n < 10; n++) found.push(await ledger.findNewestMatching(({ data }) => textOf(data) < `m${n}`));
    expect(found.map((position) => position?.entryId)).toEqual([0, 0, 1, 6, 6, 6, 6, 6, 7, 9]);
  });

  it.each([-1, 2])("acknowledgements after the new last entry %i do not reduce the backlog", async (last) => {
    const fixture = await TieredFixture.start();
    const before = await fixture.open();
    const cursor = await before.openCursor("s");
    for (const position of (await appendMany(before, 8)).slice(2)) cursor.acknowledge(position);
    await cursor.flush();
    await giveUp(fixture, before.firstPosition.ledgerId, [], last);
    const ledger = await fixture.open();
    await appendMany(ledger, 3);
    expect(ledger.cursors.get("s")?.backlogEntries).toBe(last < 0 ? 3 : 5);
    expect(ledger.wasCutShort).toBe(true);
  });

  it.each([
    [3, 1],
    [0, 3],
  ])("a cursor that lacks its states from %i on has a backlog of %i", async (first, backlog) => {
    const fixture = await TieredFixture.start();
    const before = await fixture.open();
    const cursor = await before.openCursor("s");
    for (const position of await appendMany(before, 4)) {
      cursor.acknowledge(position);
      await cursor.flush();
    }
    await giveUp(fixture, before.firstPosition.ledgerId + 1, [[first, 3]], 3);
    expect((await fixture.open()).cursors.get("s")?.backlogEntries).toBe(backlog);
  });

  it("a ledger is offloaded with its holes", async () => {
    const fixture = await TieredFixture.start();
    await giveUp(fixture, (await fixture.filled(11)).firstPosition.ledgerId, [[1, 8]]);
    const ledger = await fixture.open(offloadingTo({ deletionLagMs: 0 }));
    await fixture.offloadAll(ledger);
    await fixture.clock.advance(1000);
    expect(ledger.ledgers[0]?.offload?.bookkeeperDeleted).toBe(true);
    expect(await texts(ledger)).toBe("m0 - - - - - - - - m9 m10");
  });

  it.each([false, true])("an earlier offloaded copy is read and kept (damaged: %s)", async (isDamaged) => {
    const fixture = await TieredFixture.start();
    const before = await fixture.filled(11);
    await fixture.offloadAll(before);
    const uuids = fixture.uuids();
    await giveUp(fixture, before.firstPosition.ledgerId, [[1, 8]]);
    const ledger = await fixture.open(offloadingTo({ deletionLagMs: 1000, readPriority: "bookkeeper-first" }));
    expect(await texts(ledger)).not.toContain("-");
    for (const [name, { bytes }] of fixture.store.objects) {
      if (isDamaged && !name.endsWith("-index")) bytes.set(bytesOf("x"), bytes.length - 1);
    }
    await fixture.clock.advance(60_000);
    expect(fixture.uuids()).toEqual(uuids);
    expect(ledger.ledgers[0]?.offload?.bookkeeperDeleted).toBe(!isDamaged);
  });
});
