import { expect, test } from "vitest";
import type { MetadataStore } from "../../metadata/metadata-store.ts";
import type { AckSet, ManagedCursor } from "../managed-ledger.ts";
import { createManagedLedgerFactory } from "../managed-ledger-factory.ts";
import type { Position } from "../position.ts";
import { append, appendMany, StorageFixture, textOf } from "../storage-fixture.ts";
import { readAll, SMALL, setUp } from "./cursor-fixture.ts";

const last = <T>(items: readonly T[]): T => items.at(-1) as T;

test("a cursor moves the mark-delete position forward when entries are acknowledged in order", async () => {
  const { cursor, at } = await setUp(3);
  for (const position of at) {
    expect(cursor.acknowledge(position)).toEqual({ completed: true, messages: 1 });
    expect(cursor.markDeleted).toEqual(position);
  }
  expect(cursor.backlogEntries).toBe(0);
  expect(cursor.acknowledge(at[1] as Position)).toEqual({ completed: false, messages: 0 });
});

test("a cursor keeps the mark-delete position before the first unacknowledged entry", async () => {
  const { cursor, at, ledger } = await setUp(25);
  for (const [i, position] of at.entries()) if (i !== 8) cursor.acknowledge(position);
  expect(cursor.markDeleted).toEqual(at[7]);
  expect(cursor.backlogEntries).toBe(1);
  expect(cursor.deletedRanges.map((r) => `${r.lowerExclusive.entryId}..${r.upperInclusive.entryId}`)).toEqual([
    "8..9",
    "-1..9",
    "-1..4",
  ]);
  cursor.acknowledge(at[8] as Position);
  expect(cursor.markDeleted).toEqual(at[24]);
  expect(cursor.deletedRanges).toEqual([]);
  expect(ledger.ledgers).toHaveLength(3);
});

test("a cursor of an empty log has no more entries after another broker has terminated it", async () => {
  const { fixture, ledger } = await setUp(0);
  await ledger.close();
  const next = await fixture.open(SMALL);
  const cursor = await next.openCursor("sub");
  await next.terminate();
  cursor.rewind();
  expect(cursor.hasMoreEntries()).toBe(false);
});

test("a cursor skips acknowledged entries when it reads", async () => {
  const { cursor, at } = await setUp(20);
  for (const i of [0, 1, 5, 6, 7, 19]) cursor.acknowledge(at[i] as Position);
  const expected = [2, 3, 4, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18].map((i) => `m${i}`);
  expect(await readAll(cursor)).toEqual(expected);
  cursor.rewind();
  expect(cursor.readPosition).toEqual(at[2]);
  expect(await readAll(cursor)).toEqual(expected);
});

test("a cursor finds and skips unacknowledged entries across ledgers", async () => {
  const { cursor, at, ledger } = await setUp(25);
  for (let i = 3; i < 22; i++) cursor.acknowledge(at[i] as Position);
  expect(cursor.nextUnacknowledged(at[0] as Position)).toEqual(at[0]);
  expect(cursor.nextUnacknowledged(at[3] as Position)).toEqual(at[22]);
  cursor.skip(4);
  expect(cursor.markDeleted).toEqual(at[22]);
  cursor.skip(Number.MAX_SAFE_INTEGER);
  expect(cursor.backlogEntries).toBe(0);
  expect(cursor.nextUnacknowledged(at[5] as Position)).toEqual(ledger.nextPosition(last(at)));
});

test("a cursor reads at most the given number of entries and bytes, but at least one entry", async () => {
  const { cursor } = await setUp(5);
  expect(await cursor.read(2, 1e9)).toHaveLength(2);
  expect(await cursor.read(9, 1)).toHaveLength(1);
  expect(await cursor.read(9, 4)).toHaveLength(2);
  expect(await cursor.read(9, 4)).toHaveLength(0);
});

test("a cursor reads no further than the maximum read position", async () => {
  const { cursor, at, ledger } = await setUp(25);
  let max = at[11] as Position;
  cursor.limitReads(() => max);
  expect(await readAll(cursor)).toHaveLength(12);
  expect(await cursor.read(9, 1e9)).toEqual([]);
  max = at[12] as Position;
  expect(await readAll(cursor)).toEqual(["m12"]);
  max = ledger.lastConfirmed;
  expect(await readAll(cursor)).toHaveLength(12);
});

test("a cursor requests no entries beyond the maximum read position from bookies", async () => {
  const fixture = await StorageFixture.start();
  const uncached = fixture.node(0);
  const ledger = await uncached.factory.open("public/default/persistent/t", SMALL);
  const cursor = await ledger.openCursor("sub");
  const at = await appendMany(ledger, 25);
  cursor.limitReads(() => at[13] as Position);
  expect(await readAll(cursor)).toHaveLength(14);
});

test("a cursor reads a list of positions in order and skips acknowledged and missing entries", async () => {
  const { cursor, at } = await setUp(20);
  cursor.acknowledge(at[4] as Position);
  const wanted = [at[12], at[4], at[3], { ledgerId: 999, entryId: 0 }, { ledgerId: last(at).ledgerId, entryId: 77 }];
  const entries = await cursor.readAt(wanted as Position[]);
  expect(entries.map((e) => textOf(e.data))).toEqual(["m3", "m12"]);
});

test("a cumulative acknowledgement covers all earlier entries and never moves the cursor back", async () => {
  const { cursor, at } = await setUp(25);
  cursor.acknowledge(at[13] as Position);
  cursor.acknowledgeCumulative(at[12] as Position);
  expect(cursor.markDeleted).toEqual(at[13]);
  cursor.acknowledgeCumulative(at[2] as Position);
  expect(cursor.markDeleted).toEqual(at[13]);
  expect(cursor.readPosition).toEqual(at[14]);
});

test("a cursor ignores a cumulative acknowledgement of a message from another topic", async () => {
  const { cursor, at } = await setUp(5);
  cursor.acknowledgeCumulative(at[1] as Position);
  cursor.acknowledgeCumulative({ ledgerId: 9_999, entryId: 9_999 });
  expect(cursor.markDeleted).toEqual(at[1]);
});

test("a cursor ignores an acknowledgement of an entry that does not exist yet", async () => {
  const { ledger, cursor, at } = await setUp(3);
  const next = ledger.nextPosition(last(at));
  expect(cursor.acknowledge(next)).toEqual({ completed: false, messages: 0 });
  await append(ledger, "x");
  expect(cursor.isAcknowledged(next)).toBe(false);
});

test("a cursor acknowledges a batch once all its messages have been acknowledged", async () => {
  const { cursor, at } = await setUp(2);
  const [position] = at as [Position];
  const set = (bits: number): AckSet => [{ low: bits, high: 0 }];
  expect(cursor.acknowledge(position, set(0b101), 3)).toEqual({ completed: false, messages: 1 });
  expect(cursor.ackSetOf(position)).toEqual(set(0b101));
  expect(cursor.acknowledge(position, set(0b101), 3)).toEqual({ completed: false, messages: 0 });
  expect(cursor.acknowledge(position, set(0b110), 3)).toEqual({ completed: false, messages: 1 });
  expect(cursor.ackSetOf(position)).toEqual(set(0b100));
  expect(cursor.isAcknowledged(position)).toBe(false);
  expect(cursor.acknowledge(position, set(0), 3)).toEqual({ completed: true, messages: 1 });
  expect(cursor.ackSetOf(position)).toBeUndefined();
  expect(cursor.markDeleted).toEqual(position);
});

test("a cursor accepts ack sets without trailing zero words for batches of more than 64 messages", async () => {
  const { cursor, at } = await setUp(1);
  const [position] = at as [Position];
  expect(cursor.acknowledge(position, [{ low: 0xffffffff, high: 0xffffffff }], 100).messages).toBe(36);
  expect(cursor.acknowledge(position, undefined, 100)).toEqual({ completed: true, messages: 64 });
});

test("a cursor keeps the later messages of a batch after a cumulative acknowledgement of a message in that batch", async () => {
  const { cursor, at } = await setUp(5);
  cursor.acknowledgeCumulative(at[2] as Position, [{ low: 0b1100, high: 0 }]);
  expect(cursor.markDeleted).toEqual(at[1]);
  expect(cursor.ackSetOf(at[2] as Position)).toEqual([{ low: 0b1100, high: 0 }]);
  expect(cursor.readPosition).toEqual(at[2]);
});

test("a reset moves the cursor backwards or forwards and discards later acknowledgements", async () => {
  const { cursor, at } = await setUp(25);
  cursor.acknowledgeCumulative(at[20] as Position);
  await cursor.reset(at[10] as Position);
  expect(cursor.markDeleted).toEqual(at[9]);
  expect((await readAll(cursor))[0]).toBe("m10");
  await cursor.reset({ ledgerId: -1, entryId: -1 });
  expect((await readAll(cursor)).length).toBe(25);
  await cursor.reset({ ledgerId: 9_999, entryId: 0 });
  expect(cursor.markDeleted).toEqual(at[24]);
  expect(cursor.hasMoreEntries()).toBe(false);
});

test("a cursor skips the given number of unacknowledged entries", async () => {
  const { cursor, at } = await setUp(15);
  for (const i of [1, 2]) cursor.acknowledge(at[i] as Position);
  cursor.skip(3);
  expect(cursor.markDeleted).toEqual(at[4]);
  cursor.skip(100);
  expect(cursor.backlogEntries).toBe(0);
});

test("a skip passes acknowledged ranges in several ledgers, and counts none of them", async () => {
  const { cursor, at } = await setUp(25);
  for (const i of [22, 2, 3, 9, 10, 11, 13, 20]) cursor.acknowledge(at[i] as Position);
  const firstOpen = [2, 5, 1, 3, 4].map((count) => {
    cursor.skip(count);
    return cursor.nextUnacknowledged(at[0] as Position);
  });
  expect(firstOpen).toEqual([4, 12, 14, 17, 23].map((i) => at[i]));
});

test("a cursor returns the entries at the new position if it moves during a read", async () => {
  const fixture = await StorageFixture.start();
  const ledger = await fixture.node(0).factory.open("public/default/persistent/t", SMALL);
  const cursor = await ledger.openCursor("sub");
  const at = await appendMany(ledger, 20);
  const reading = cursor.read(3, 1e9);
  await cursor.reset(at[15] as Position);
  expect((await reading).map((e) => textOf(e.data))).toEqual(["m15", "m16", "m17"]);
  const back = cursor.read(1, 1e9);
  await cursor.reset(at[2] as Position);
  expect((await back).map((e) => textOf(e.data))).toEqual(["m2"]);
  await cursor.reset(at[18] as Position);
  const again = cursor.read(3, 1e9);
  cursor.acknowledge(at[18] as Position);
  expect((await again).map((e) => textOf(e.data))).toEqual(["m19"]);
});

test("a cursor restores acknowledged ranges and partly acknowledged batches for the next owner", async () => {
  const { fixture, cursor, at } = await setUp(30);
  await cursor.setProperties({ a: "1" });
  for (const i of [0, 1, 4, 5, 12, 29]) cursor.acknowledge(at[i] as Position);
  cursor.acknowledge(at[7] as Position, [{ low: 0b10, high: 0 }], 3);
  await cursor.flush();
  const next = await fixture.open(SMALL);
  const taken = next.cursors.get("sub") as ManagedCursor;
  expect(taken.markDeleted).toEqual(at[1]);
  expect(taken.deletedRanges).toEqual(cursor.deletedRanges);
  expect(taken.backlogEntries).toBe(30 - 6);
  expect(taken.ackSetOf(at[7] as Position)).toEqual([{ low: 0b10, high: 0 }]);
  expect(taken.properties).toEqual({ a: "1" });
  expect((await readAll(taken)).slice(0, 4)).toEqual(["m2", "m3", "m6", "m7"]);
});

test("a cursor stores its latest state immediately when it is closed", async () => {
  const { fixture, ledger, cursor, at } = await setUp(5);
  cursor.acknowledge(at[0] as Position);
  await cursor.flush();
  cursor.acknowledge(at[2] as Position);
  await ledger.close();
  const next = await fixture.open(SMALL);
  const taken = next.cursors.get("sub") as ManagedCursor;
  expect(taken.isAcknowledged(at[2] as Position)).toBe(true);
});

test("a cursor stores its state at most once per interval", async () => {
  const { fixture, cursor, at } = await setUp(30);
  let adds = 0;
  fixture.messenger.rule = (_from, to, message) => {
    if (to === "bookie-0" && (message as { type: string }).type === "add") adds++;
    return "pass";
  };
  for (let i = 0; i < 9; i++) {
    cursor.acknowledge(at[i] as Position);
    await fixture.clock.advance(100);
  }
  expect(adds).toBe(1);
  await fixture.clock.advance(1_000);
  expect(adds).toBe(2);
  await fixture.clock.advance(10_000);
  expect(adds).toBe(2);
});

test("a cursor stores new acknowledgements after a write with an unknown result", async () => {
  for (const fate of ["lost", "answer lost"] as const) {
    const fixture = await StorageFixture.start();
    const node = fixture.unreliableNode();
    const ledger = await createManagedLedgerFactory({ clock: fixture.clock, ...node }).open("t", SMALL);
    const cursor = await ledger.openCursor("sub");
    const at = await appendMany(ledger, 5);
    node.metadata.changes = fate;
    node.metadata.changedKeys = /\/t\/sub$/;
    cursor.acknowledge(at[0] as Position);
    await expect(cursor.flush()).rejects.toMatchObject({ code: "MetadataUnavailable" });
    node.metadata.changes = "answered";
    for (const position of [at[1], at[3]]) {
      cursor.acknowledge(position as Position);
      await cursor.flush();
    }
    const next = await fixture.open(SMALL, "t");
    expect(await readAll(await next.openCursor("sub")), fate).toEqual(["m2", "m4"]);
  }
});

test("a cursor stores at most the configured number of acknowledged ranges", async () => {
  const options = { maxRangesToPersist: 3, maxEntriesPerLedger: 1_000 };
  const { fixture, cursor, at } = await setUp(20, options);
  for (let i = 1; i < 20; i += 2) cursor.acknowledge(at[i] as Position);
  await cursor.flush();
  const next = await fixture.open({ ...SMALL, ...options });
  const taken = next.cursors.get("sub") as ManagedCursor;
  expect(at.map((p) => taken.isAcknowledged(p)).flatMap((acked, i) => (acked ? [i] : []))).toEqual([1, 3, 5]);
});

test("a cursor cannot be stored once another owner has taken it over", async () => {
  const { fixture, cursor, at } = await setUp(10);
  cursor.acknowledge(at[0] as Position);
  await cursor.flush();
  const next = await fixture.open(SMALL);
  cursor.acknowledge(at[5] as Position);
  await expect(cursor.flush()).rejects.toMatchObject({ code: "Fenced" });
  await next.close();
  const third = await fixture.open(SMALL);
  expect(third.cursors.get("sub")?.markDeleted).toEqual(at[0]);
  expect(third.cursors.get("sub")?.isAcknowledged(at[5] as Position)).toBe(false);
});

test("a cursor fences its managed ledger once if another owner has taken over", async () => {
  for (const notice of ["by a flush", "in the background"] as const) {
    const { fixture, ledger, cursor, at } = await setUp(10);
    let calls = 0;
    ledger.onFenced(() => calls++);
    await fixture.open(SMALL);
    cursor.acknowledge(at[5] as Position);
    if (notice === "by a flush") await expect(cursor.flush()).rejects.toMatchObject({ code: "Fenced" });
    else await fixture.clock.advance(2_000);
    expect([notice, calls]).toEqual([notice, 1]);
    await expect(append(ledger, "x")).rejects.toMatchObject({ code: "Fenced" });
    await expect(cursor.flush()).rejects.toMatchObject({ code: "Fenced" });
    await fixture.clock.advance(10_000);
    expect(calls).toBe(1);
  }
});

test("a cursor of a terminated managed ledger reports that another owner has taken over", async () => {
  const { fixture, ledger, cursor, at } = await setUp(10);
  let calls = 0;
  ledger.onFenced(() => calls++);
  await ledger.terminate();
  await fixture.open(SMALL);
  cursor.acknowledge(at[5] as Position);
  await expect(cursor.flush()).rejects.toMatchObject({ code: "Fenced" });
  expect(calls).toBe(1);
});

test("a cursor rejects its first write if another owner has already taken over", async () => {
  const { fixture, cursor, at } = await setUp(5);
  const next = await fixture.open(SMALL);
  cursor.acknowledge(at[0] as Position);
  await expect(cursor.flush()).rejects.toMatchObject({ code: "Fenced" });
  await next.close();
  expect((await fixture.open(SMALL)).cursors.get("sub")?.isAcknowledged(at[0] as Position)).toBe(false);
});

test("a deleted cursor no longer keeps ledgers from being deleted", async () => {
  const { fixture, ledger } = await setUp(25, { retentionMs: 0, retentionBytes: 0 });
  expect(ledger.ledgers).toHaveLength(3);
  await ledger.deleteCursor("sub");
  await fixture.clock.settle();
  expect(ledger.ledgers).toHaveLength(1);
  await expect(ledger.deleteCursor("sub")).rejects.toMatchObject({ code: "CursorNotFound" });
  await ledger.close();
  expect((await fixture.open()).cursors.size).toBe(0);
});

test("a cursor replaces its ledger when the ledger is large or old", async () => {
  const options = { cursorMaxEntriesPerLedger: 5, cursorRolloverMs: 60_000, cursorPersistIntervalMs: 0 };
  const { fixture, cursor, at } = await setUp(30, options);
  const ledgersSeen = new Set<number>();
  const cursorLedger = async (): Promise<number> => {
    const found = await fixture.metadata.session().get("/managed-ledgers/public/default/persistent/t/sub");
    return JSON.parse(new TextDecoder().decode(found?.value)).cursorsLedgerId as number;
  };
  for (let i = 0; i < 12; i++) {
    cursor.acknowledge(at[i * 2] as Position);
    await cursor.flush();
    ledgersSeen.add(await cursorLedger());
  }
  expect(ledgersSeen.size).toBe(3);
  await fixture.clock.advance(60_000);
  cursor.acknowledge(at[25] as Position);
  await cursor.flush();
  ledgersSeen.add(await cursorLedger());
  expect(ledgersSeen.size).toBe(4);
  const next = await fixture.open({ ...SMALL, ...options });
  expect(next.cursors.get("sub")?.isAcknowledged(at[22] as Position)).toBe(true);
  expect(next.cursors.get("sub")?.isAcknowledged(at[25] as Position)).toBe(true);
});

test("a cursor cannot be opened while the managed ledger is being closed", async () => {
  const { ledger, fixture, at } = await setUp(3);
  const closing = ledger.close();
  await expect(ledger.openCursor("sub")).rejects.toMatchObject({ code: "Closed" });
  await closing;
  const next = await fixture.open(SMALL);
  await expect(ledger.openCursor("sub")).rejects.toMatchObject({ code: "Closed" });
  await expect(ledger.openCursor("another")).rejects.toMatchObject({ code: "Closed" });
  const taken = next.cursors.get("sub") as ManagedCursor;
  taken.acknowledge(at[0] as Position);
  await taken.flush();
});

test("a managed ledger waits for cursors that are being opened before it closes", async () => {
  const fixture = await StorageFixture.start();
  const { bookkeeper, metadata } = fixture.node();
  const steps: string[] = [];
  const hold = Promise.withResolvers<void>();
  const slow = new Proxy(metadata, {
    get: (store, name: keyof MetadataStore) => {
      const value: unknown = Reflect.get(store, name, store);
      if (typeof value !== "function") return value;
      if (name !== "put") return value.bind(store);
      return async (key: string, ...rest: unknown[]) => {
        if (key.endsWith("/late")) await hold.promise;
        return value.call(store, key, ...rest);
      };
    },
  });
  const factory = createManagedLedgerFactory({ clock: fixture.clock, bookkeeper, metadata: slow });
  const ledger = await factory.open("t", SMALL);
  const opening = ledger.openCursor("late").then(() => steps.push("opened"));
  const closing = ledger.close().then(() => steps.push("closed"));
  await fixture.clock.settle();
  expect(steps).toEqual([]);
  hold.resolve();
  await Promise.all([opening, closing]);
  expect(steps).toEqual(["opened", "closed"]);
});

test("a cursor rejects a flush if an entry was acknowledged after it had been closed", async () => {
  const { cursor, at } = await setUp(3);
  cursor.acknowledge(at[0] as Position);
  await cursor.close();
  await cursor.flush();
  cursor.acknowledge(at[1] as Position);
  await expect(cursor.flush()).rejects.toMatchObject({ code: "Closed" });
});
