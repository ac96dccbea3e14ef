import { expect, test } from "vitest";
import { LedgerMetadataStore } from "../bookkeeper/client/ledger-metadata-store.ts";
import { createManagedLedgerFactory } from "./managed-ledger-factory.ts";
import { comparePositions, formatPosition, type Position } from "./position.ts";
import { append, appendMany, bytesOf, RecordingListener, StorageFixture, textOf } from "./storage-fixture.ts";

const NO_MIN = { minRolloverMs: 0 };

test("a new managed ledger starts at entry -1 of its first ledger", async () => {
  const ledger = await (await StorageFixture.start()).open();
  const [first] = ledger.ledgers;
  expect(ledger.lastConfirmed).toEqual({ ledgerId: first?.ledgerId, entryId: -1 });
  expect(ledger.firstPosition).toEqual({ ledgerId: first?.ledgerId, entryId: 0 });
  const cursor = await ledger.openCursor("sub");
  expect(cursor.markDeleted).toEqual(ledger.lastConfirmed);
  expect(cursor.readPosition).toEqual(ledger.firstPosition);
  expect(cursor.hasMoreEntries()).toBe(false);
});

test("a managed ledger acknowledges appends in order and returns them from the cache", async () => {
  const ledger = await (await StorageFixture.start()).open();
  const cursor = await ledger.openCursor("sub");
  const positions = await appendMany(ledger, 100);
  expect(positions.map((p) => p.entryId)).toEqual(Array.from({ length: 100 }, (_, i) => i));
  const entries = cursor.read(1000, 1e9);
  expect(Array.isArray(entries)).toBe(true);
  expect((await entries).map((e) => textOf(e.data))).toEqual(Array.from({ length: 100 }, (_, i) => `m${i}`));
  expect(cursor.hasMoreEntries()).toBe(false);
  expect(cursor.read(10, 1e9)).toEqual([]);
});

test("a managed ledger replaces a ledger with the maximum number of entries without losing or reordering appends", async () => {
  const ledger = await (await StorageFixture.start()).open({ ...NO_MIN, maxEntriesPerLedger: 10 });
  await ledger.openCursor("pin");
  const positions = await appendMany(ledger, 35);
  expect(ledger.ledgers.map((l) => l.entries)).toEqual([10, 10, 10, 5]);
  expect([...positions].sort(comparePositions)).toEqual(positions);
  expect(new Set(positions.map(formatPosition)).size).toBe(35);
  const cursor = ledger.newNonDurableCursor("reader", { ledgerId: -1, entryId: -1 });
  expect((await cursor.read(100, 1e9)).map((e) => textOf(e.data))).toEqual(
    Array.from({ length: 35 }, (_, i) => `m${i}`),
  );
});

test("a managed ledger keeps a full ledger until the minimum rollover time has passed", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ maxEntriesPerLedger: 5, minRolloverMs: 600_000 });
  await ledger.openCursor("pin");
  await appendMany(ledger, 8);
  expect(ledger.ledgers.map((l) => l.entries)).toEqual([8]);
  await fixture.clock.advance(600_000);
  await append(ledger, "x");
  await append(ledger, "y");
  expect(ledger.ledgers.map((l) => l.entries)).toEqual([9, 1]);
});

test("a managed ledger replaces a ledger when it reaches the maximum age, unless it is empty", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ maxRolloverMs: 1_000 });
  await ledger.openCursor("pin");
  await fixture.clock.advance(5_000);
  expect(ledger.ledgers).toHaveLength(1);
  await append(ledger, "a");
  await fixture.clock.advance(1_000);
  expect(ledger.ledgers.map((l) => l.entries)).toEqual([1, 0]);
  expect(ledger.lastConfirmed.entryId).toBe(0);
});

test("a managed ledger gives a new owner all acknowledged entries and fences the old owner", async () => {
  const fixture = await StorageFixture.start();
  const old = await fixture.open();
  await appendMany(old, 20);
  const owner = await fixture.open();
  const zombie = new RecordingListener();
  old.append(bytesOf("late"), zombie);
  await fixture.clock.settle();
  expect(zombie.positions).toEqual([]);
  expect(zombie.errors.map((e) => e.code)).toEqual(["Fenced"]);
  expect(owner.entryCount).toBe(20);
  expect(owner.lastConfirmed.entryId).toBe(19);
  const next = await append(owner, "new");
  expect(comparePositions(next, owner.ledgers[0] as never)).toBeGreaterThan(0);
  const reader = owner.newNonDurableCursor("r", { ledgerId: -1, entryId: -1 });
  const texts = (await reader.read(100, 1e9)).map((e) => textOf(e.data));
  expect(texts).toEqual(Array.from({ length: 20 }, (_, i) => `m${i}`));
  expect((await reader.read(100, 1e9)).map((e) => textOf(e.data))).toEqual(["new"]);
});

test("a managed ledger lets only one of two competing owners continue", async () => {
  const fixture = await StorageFixture.start();
  const [a, b] = [await fixture.open({ ...NO_MIN, maxEntriesPerLedger: 3 }), await fixture.open(NO_MIN)];
  const [forA, forB] = [new RecordingListener(), new RecordingListener()];
  for (let i = 0; i < 10; i++) {
    a.append(bytesOf(`a${i}`), forA);
    b.append(bytesOf(`b${i}`), forB);
    await fixture.clock.settle();
  }
  expect(forA.positions).toEqual([]);
  expect(forA.errors).toHaveLength(10);
  expect(forB.positions).toHaveLength(10);
  expect(b.entryCount).toBe(10);
});

test("a managed ledger fences an old owner that is replacing its ledger during the takeover", async () => {
  const fixture = await StorageFixture.start();
  const old = await fixture.open();
  await old.openCursor("pin");
  await append(old, "a");
  const rolling = old.rollover().then(
    () => "done",
    (error: { code: string }) => error.code,
  );
  const owner = await fixture.open();
  await rolling;
  const zombie = new RecordingListener();
  old.append(bytesOf("z"), zombie);
  await fixture.clock.settle();
  expect(zombie.positions).toEqual([]);
  expect(zombie.errors[0]?.code).toBe("Fenced");
  expect(owner.entryCount).toBe(1);
});

test("a managed ledger tells an idle old owner on request that another broker has taken over", async () => {
  const fixture = await StorageFixture.start();
  const old = await fixture.open();
  await append(old, "a");
  await old.confirmOwner();
  const owner = await fixture.open();
  await expect(old.confirmOwner()).rejects.toMatchObject({ code: "Fenced" });
  await expect(append(old, "b")).rejects.toMatchObject({ code: "Fenced" });
  await owner.confirmOwner();
});

test("a managed ledger fences an idle old owner at its next rollover and deletes the ledger created for that rollover", async () => {
  const fixture = await StorageFixture.start();
  const old = await fixture.open();
  await old.openCursor("pin");
  await append(old, "a");
  const owner = await fixture.open();
  await expect(old.rollover()).rejects.toMatchObject({ code: "Fenced" });
  await expect(append(old, "b")).rejects.toMatchObject({ code: "Fenced" });
  await fixture.clock.settle();
  expect(await fixture.node().bookkeeper.listLedgers()).toEqual(owner.ledgers.map((l) => l.ledgerId));
  await append(owner, "c");
});

test("a managed ledger fails appends while too few bookies are running and continues once enough are running", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open();
  await append(ledger, "a");
  await fixture.bookies[0]?.stop();
  const listener = new RecordingListener();
  ledger.append(bytesOf("b"), listener);
  ledger.append(bytesOf("c"), listener);
  await fixture.clock.advance(5_000);
  // These entries are acknowledged, because two of three bookies stored them. The failed bookie cannot be replaced, and
  // no new ledger can be created.
  expect(listener.positions.map((p) => p.entryId)).toEqual([1, 2]);
  ledger.append(bytesOf("d"), listener);
  await fixture.clock.settle();
  expect(listener.errors.map((e) => e.code)).toEqual(["NotEnoughBookies"]);
  expect(listener.errors[0]?.message.match(/NotEnoughBookies/g)).toHaveLength(1);
  await fixture.addBookie();
  await fixture.clock.advance(10_000);
  await append(ledger, "e");
  expect(ledger.entryCount).toBe(4);
  expect(ledger.ledgers).toHaveLength(1 + 1);
});

test("a managed ledger replaces a ledger whose writer has failed as soon as a new ledger can be created", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open();
  await ledger.openCursor("pin");
  await append(ledger, "a");
  await fixture.bookies[0]?.stop();
  await appendMany(ledger, 2);
  await fixture.clock.advance(5_000);
  const ledgers = new LedgerMetadataStore(fixture.metadata.session());
  const { ledgerId } = ledger.lastConfirmed;
  expect((await ledgers.read(ledgerId)).metadata.state).toBe("OPEN");
  await fixture.addBookie();
  await fixture.clock.advance(10_000);
  await append(ledger, "b");
  // The writer closes the ledger at the last acknowledged entry. A recovery could find more entries, or fail if bookies
  // have lost some.
  expect((await ledgers.read(ledgerId)).metadata).toMatchObject({ state: "CLOSED", lastEntryId: 2 });
  expect(ledger.ledgers[0]).toMatchObject({ ledgerId, entries: 3 });
});

test("a managed ledger creates another ledger if the writer of the next ledger fails before its first append", async () => {
  const fixture = await StorageFixture.start();
  const { metadata, bookkeeper } = fixture.unreliableNode();
  const factory = createManagedLedgerFactory({ clock: fixture.clock, metadata, bookkeeper });
  const ledger = await factory.open("public/default/persistent/t", { ...NO_MIN, maxEntriesPerLedger: 3 });
  await ledger.openCursor("pin");
  // Let the next ledger be created, but not added to the list.
  metadata.changedKeys = /managed-ledgers/;
  metadata.changes = "lost";
  await appendMany(ledger, 3);
  await fixture.clock.settle();
  // Make the writer of that ledger fail, because it cannot replace a lost bookie.
  metadata.changedKeys = /^/;
  await fixture.addBookie();
  await fixture.bookies[0]?.stop();
  await fixture.clock.settle();
  metadata.changes = "answered";
  await fixture.clock.advance(10_000);
  const appended = append(ledger, "x");
  await fixture.clock.advance(10_000);
  expect(await Promise.race([appended, "no answer"])).toMatchObject({ entryId: 0 });
});

test("a managed ledger writes the unacknowledged entries of a failed ledger to the next ledger, once and in order", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open();
  await ledger.openCursor("pin");
  await append(ledger, "a");
  const listener = new RecordingListener();
  fixture.messenger.rule = (_from, to) => (to === "bookie-0" || to === "bookie-1" ? "lose" : "pass");
  for (const text of ["b", "c", "d"]) ledger.append(bytesOf(text), listener);
  await fixture.clock.advance(4_999);
  fixture.messenger.rule = () => "pass";
  ledger.append(bytesOf("e"), listener);
  await fixture.clock.advance(1);
  await fixture.clock.settle();
  expect(listener.errors).toEqual([]);
  expect(listener.positions).toHaveLength(4);
  const reader = ledger.newNonDurableCursor("r", { ledgerId: -1, entryId: -1 });
  expect((await reader.read(100, 1e9)).map((e) => textOf(e.data))).toEqual(["a", "b", "c", "d", "e"]);
});

test("a managed ledger keeps a full ledger while metadata is unavailable and replaces it afterwards", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ ...NO_MIN, maxEntriesPerLedger: 3 });
  await ledger.openCursor("pin");
  fixture.metadata.available = false;
  await appendMany(ledger, 10);
  expect(ledger.ledgers.map((l) => l.entries)).toEqual([10]);
  await expect(ledger.rollover()).rejects.toMatchObject({ code: "MetadataUnavailable" });
  fixture.metadata.available = true;
  await fixture.clock.advance(10_000);
  await append(ledger, "x");
  await append(ledger, "y");
  expect(ledger.ledgers.map((l) => l.entries)).toEqual([11, 1]);
});

test("a terminated managed ledger rejects appends, even after a takeover", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open();
  const pending = appendMany(ledger, 5);
  const end = await ledger.terminate();
  expect(end).toEqual((await pending).at(-1));
  await expect(append(ledger, "x")).rejects.toMatchObject({ code: "Terminated" });
  expect(await ledger.terminate()).toEqual(end);
  await ledger.close();
  const next = await fixture.open();
  expect(next.terminatedAt).toEqual(end);
  expect(next.lastConfirmed).toEqual(end);
  await expect(append(next, "x")).rejects.toMatchObject({ code: "Terminated" });
});

test("a managed ledger keeps the first ledger with an unacknowledged entry, and all later ledgers", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ ...NO_MIN, maxEntriesPerLedger: 2 });
  const cursor = await ledger.openCursor("sub");
  const positions = await appendMany(ledger, 7);
  for (const [i, position] of positions.entries()) if (i !== 2) cursor.acknowledge(position);
  await fixture.clock.settle();
  // The cursor is at the end of the first ledger, and has not left it.
  expect(ledger.ledgers.map((l) => l.entries)).toEqual([2, 2, 2, 1]);
  await ledger.trim();
  expect(ledger.ledgers.map((l) => l.entries)).toEqual([2, 2, 1]);
  expect(cursor.backlogEntries).toBe(1);
  cursor.acknowledge(positions[2] as never);
  await fixture.clock.settle();
  expect(ledger.ledgers.map((l) => l.entries)).toEqual([1]);
  expect(cursor.markDeleted).toEqual(positions[6]);
});

test("a reader that passes the end of a ledger does not delete it", async () => {
  const fixture = await StorageFixture.start();
  await appendMany(await fixture.open(), 2);
  const ledger = await fixture.open();
  const reader = ledger.newNonDurableCursor("reader", { ledgerId: -1, entryId: -1 });
  reader.acknowledgeCumulative(await append(ledger, "later"));
  await fixture.clock.settle();
  expect(ledger.entryCount).toBe(3);
});

test("a managed ledger deletes acknowledged ledgers that exceed either the retention time or the retention size", async () => {
  const fixture = await StorageFixture.start();
  const options = { ...NO_MIN, maxEntriesPerLedger: 2, retentionMs: 1_000, retentionBytes: -1 };
  const ledger = await fixture.open(options);
  const cursor = await ledger.openCursor("sub");
  await appendMany(ledger, 8);
  cursor.clearBacklog();
  await fixture.clock.settle();
  expect(ledger.ledgers.map((l) => l.entries)).toEqual([2, 2, 2, 2, 0].slice(0, ledger.ledgers.length));
  ledger.configure({ retentionBytes: 9 });
  await ledger.trim();
  expect(ledger.entryCount).toBe(6);
  await fixture.clock.advance(1_000);
  await ledger.trim();
  expect(ledger.entryCount).toBe(0);
  expect(cursor.markDeleted).toEqual({ ledgerId: ledger.ledgers[0]?.ledgerId, entryId: -1 });
});

test("trimming ignores non-durable cursors and moves them to the first remaining entry", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ ...NO_MIN, maxEntriesPerLedger: 2 });
  const reader = ledger.newNonDurableCursor("reader", ledger.lastConfirmed);
  await appendMany(ledger, 5);
  await ledger.trim();
  expect(ledger.entryCount).toBe(1);
  expect((await reader.read(10, 1e9)).map((e) => textOf(e.data))).toEqual(["m4"]);
});

test("truncating moves all cursors to the end and deletes closed ledgers", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ ...NO_MIN, maxEntriesPerLedger: 2, retentionMs: -1, retentionBytes: -1 });
  const cursor = await ledger.openCursor("sub");
  await appendMany(ledger, 5);
  await ledger.truncate();
  expect(cursor.backlogEntries).toBe(0);
  expect(ledger.ledgers).toHaveLength(1);
});

test("a managed ledger counts the entries between positions in different ledgers", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ ...NO_MIN, maxEntriesPerLedger: 3 });
  await ledger.openCursor("pin");
  const at = await appendMany(ledger, 8);
  const start = ledger.previousPosition(at[0] as never);
  expect(start.entryId).toBe(-1);
  for (let i = 0; i < 8; i++) {
    expect(ledger.countEntries(start, at[i] as never)).toBe(i + 1);
    expect(ledger.positionAfter(start, i + 1)).toEqual(at[i]);
    if (i > 0) expect(ledger.previousPosition(at[i] as never)).toEqual(at[i - 1]);
    if (i > 0) expect(ledger.nextPosition(at[i - 1] as never)).toEqual(at[i]);
  }
  expect(ledger.positionAfter(start, 100)).toEqual(at[7]);
  expect(ledger.countEntries(at[5] as never, at[2] as never)).toBe(0);
});

test("a managed ledger finds the newest matching entry without reading all entries", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ ...NO_MIN, maxEntriesPerLedger: 7 });
  await ledger.openCursor("pin");
  const at = await appendMany(ledger, 50);
  for (const wanted of [0, 6, 7, 30, 49]) {
    let asked = 0;
    const found = await ledger.findNewestMatching((entry) => {
      asked++;
      return Number(textOf(entry.data).slice(1)) <= wanted;
    });
    expect(found).toEqual(at[wanted]);
    expect(asked).toBeLessThan(8);
  }
  expect(await ledger.findNewestMatching(() => false)).toBeUndefined();
});

test("a managed ledger reads evicted entries from any bookie that has a copy", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.node(100).factory.open("public/default/persistent/t");
  const cursor = await ledger.openCursor("sub");
  await appendMany(ledger, 200);
  fixture.bookies[1]?.kill();
  const texts: string[] = [];
  while (cursor.hasMoreEntries()) {
    const read = cursor.read(30, 1e9);
    await fixture.clock.advance(10_000);
    for (const entry of await read) texts.push(textOf(entry.data));
  }
  expect(texts).toEqual(Array.from({ length: 200 }, (_, i) => `m${i}`));
});

test("a managed ledger notifies listeners at most once per turn of the event loop", async () => {
  const ledger = await (await StorageFixture.start()).open();
  let calls = 0;
  const watch = ledger.onAdvance(() => calls++);
  await appendMany(ledger, 50);
  await undefined;
  expect(calls).toBe(1);
  watch[Symbol.dispose]();
  await append(ledger, "x");
  await undefined;
  expect(calls).toBe(1);
});

test("a deleted managed ledger leaves no data in the metadata and on the bookies", async () => {
  const fixture = await StorageFixture.start();
  const node = fixture.node();
  const name = "public/default/persistent/gone";
  const ledger = await node.factory.open(name, { ...NO_MIN, maxEntriesPerLedger: 3 });
  const cursor = await ledger.openCursor("sub/with:odd name");
  const at = await appendMany(ledger, 10);
  cursor.acknowledge(at[1] as never);
  await cursor.flush();
  expect(await node.bookkeeper.listLedgers()).toHaveLength(5);
  await ledger.delete();
  await fixture.clock.settle();
  expect(await node.factory.exists(name)).toBe(false);
  expect(await node.bookkeeper.listLedgers()).toEqual([]);
  expect(fixture.bookies.map((b) => b.storage.storedBytes)).toEqual([0, 0, 0]);
});

test("a closed managed ledger can be deleted by name", async () => {
  const fixture = await StorageFixture.start();
  const node = fixture.node();
  const name = "public/default/persistent/t";
  const ledger = await node.factory.open(name);
  await ledger.openCursor("sub");
  await append(ledger, "x");
  await ledger.close();
  await expect(append(ledger, "y")).rejects.toMatchObject({ code: "Closed" });
  await node.factory.delete(name);
  expect(await node.factory.exists(name)).toBe(false);
  expect(await node.bookkeeper.listLedgers()).toEqual([]);
});

test("a managed ledger fails a pending append with Fenced if the metadata shows another owner, regardless of the bookies' responses", async () => {
  const fixture = await StorageFixture.start();
  const old = await fixture.open();
  await old.openCursor("pin");
  await append(old, "a");
  await old.rollover();
  await append(old, "b");
  fixture.messenger.rule = (_from, to, message) =>
    to === "broker-0" && (message as { type: string }).type === "added" ? "hold" : "pass";
  const owner = await fixture.open();
  const zombie = new RecordingListener();
  old.append(bytesOf("z"), zombie);
  await old.truncate();
  fixture.messenger.release();
  await fixture.clock.settle();
  expect(zombie.positions).toEqual([]);
  expect(zombie.errors.map(({ code }) => code)).toEqual(["Fenced"]);
  expect(owner.entryCount).toBe(2);
});

test("the backlog includes all bytes from the ledger of the first unacknowledged entry onward", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ maxEntriesPerLedger: 10, minRolloverMs: 0 });
  const cursor = await ledger.openCursor("slow", { initialPosition: "earliest" });
  const fast = await ledger.openCursor("fast", { initialPosition: "earliest" });
  const at: Position[] = [];
  for (let i = 0; i < 35; i++) at.push(await append(ledger, "0123456789"));
  await fixture.clock.settle();
  expect(ledger.backlogBytes).toBe(350);
  fast.clearBacklog();
  for (const [i, position] of at.entries()) if (i !== 12) cursor.acknowledge(position);
  await ledger.trim();
  expect(ledger.sizeBytes).toBe(250);
  expect(ledger.backlogBytes).toBe(250);
  cursor.acknowledge(at[12] as Position);
  await ledger.trim();
  expect(ledger.backlogBytes).toBe(0);
  expect(ledger.ledgers.length).toBe(1);
});

test("a managed ledger applies changed retention settings without being reopened", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.open({ retentionMs: 60_000, retentionBytes: -1 });
  await append(ledger, "a");
  await ledger.rollover();
  await ledger.trim();
  expect(ledger.entryCount).toBe(1);
  await fixture.clock.advance(59_000);
  await ledger.trim();
  expect(ledger.entryCount).toBe(1);
  ledger.configure({ retentionMs: 0, retentionBytes: 0 });
  await ledger.trim();
  expect(ledger.entryCount).toBe(0);
});
