import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { LedgerList } from "../ledger-list.ts";
import { settingsOf } from "../ledger-settings.ts";
import { parsePosition as at, formatPosition } from "../position.ts";
import { LedgerCursor } from "./ledger-cursor.ts";
import { SharedTimers } from "./shared-timers.ts";

/**
 * Creates a cursor at the start of a managed ledger.
 * @param ledgers The sizes of the entries in the ledgers 1, 2, …
 */
function setUp({ ledgers = [[2, 2, 2], [], [2, 2, 2]], cached = true, durable = true, settings = {} } = {}) {
  const clock = new ManualClock({ startMs: 1_000 });
  const list = new LedgerList();
  for (const [i, sizes] of ledgers.entries()) {
    list.append({ ledgerId: i + 1, entries: sizes.length, sizeBytes: sizes.reduce((sum, size) => sum + size, 0) });
  }
  const entryAt = (ledgerId, entryId) => ({
    ledgerId,
    entryId,
    messageCount: 3,
    data: { length: ledgers[ledgerId - 1][entryId] },
  });
  const requests = [];
  const host = {
    clock,
    list,
    ledger: { lastConfirmed: list.lastEntry() },
    cursorTimers: new SharedTimers(clock),
    cursorSettings: settingsOf(settings),
    cached: (ledgerId, entryId) => (cached === true || cached[entryId] ? entryAt(ledgerId, entryId) : undefined),
    async readEntries(ledgerId, first, last) {
      requests.push(`${ledgerId}:${first}-${last}`);
      return Array.from({ length: last - first + 1 }, (_, i) => entryAt(ledgerId, first + i));
    },
    onLedgerConsumed: vi.fn(),
    onCursorClosed: vi.fn(),
  };
  const store = { save: vi.fn(), moveToMetadata: vi.fn(), delete: vi.fn(), hasHistory: true };
  const record = { markDeleted: at("1:-1"), acked: [], partial: [], properties: {}, lastActiveMs: 7 };
  const cursor = new LedgerCursor({ name: "sub", host, record, store: durable ? store : undefined });
  const read = async (entries = 99, bytes = 1e9) => textOf(await cursor.read(entries, bytes));
  return {
    clock,
    list,
    host,
    store,
    cursor,
    read,
    requests,
    saved: () => store.save.mock.calls.map(([state]) => state),
  };
}

const textOf = (entries) => entries.map(formatPosition).join(" ");

describe.each([true, false])("a cursor whose entries are cached: %s", (cached) => {
  it("reads up to the limit of bytes, but at least one entry, and continues there", async () => {
    const { read } = setUp({ ledgers: [[3, 3, 1, 9, 1, 1, 1, 1, 1, 1]], cached });
    expect([await read(9, 6), await read(9, 6), await read(9, 6), await read(2, 6)]).toEqual([
      "1:0 1:1",
      "1:2",
      "1:3",
      "1:4 1:5",
    ]);
  });

  it("skips acknowledged entries and empty ledgers, and waits at the end for new entries", async () => {
    const ledgers = [[2, 2, 2], [], [2, 2, 2], []];
    const { cursor, read, list, host } = setUp({ ledgers, cached });
    for (const position of ["1:1", "3:0", "3:2"]) cursor.acknowledge(at(position));
    expect([await read(2), await read(), await read()].join(" ").trim()).toBe("1:0 1:2 3:1");
    expect(cursor.hasMoreEntries()).toBe(false);
    ledgers[3].push(2);
    list.grow(list.last, 2);
    expect([cursor.hasMoreEntries(), await read()]).toEqual([false, ""]);
    host.ledger.lastConfirmed = list.lastEntry();
    expect([cursor.hasMoreEntries(), await read()]).toEqual([true, "4:0"]);
  });

  it.each(["1:1", "1:2"])("reads nothing after the limit %s, even from a later position", async (limit) => {
    const { cursor, read } = setUp({ cached });
    cursor.limitReads(() => at(limit));
    expect((await read()).slice(-3)).toBe(limit);
    cursor.continueAfter(at("3:0"));
    expect([cursor.hasMoreEntries(), await read()]).toEqual([false, ""]);
  });
});

describe("a read from the ledgers", () => {
  it.each([
    [5, 1e9, "1:0-4"],
    [9, 7, "1:0-2"],
    [9, 1, "1:0-0"],
    [5_000, 1e9, "1:0-999"],
  ])("of %d entries and %d bytes requests %s", async (entries, bytes, request) => {
    const { cursor, requests } = setUp({ ledgers: [new Array(1_001).fill(2)], cached: false });
    await cursor.read(entries, bytes);
    expect(requests).toEqual([request]);
  });

  it("starts only once the cached entries have been returned, and stays in one ledger", async () => {
    const { cursor, read, requests } = setUp({ ledgers: [[2, 2, 2], [2]], cached: [true] });
    expect(textOf(cursor.read(9, 99))).toBe("1:0");
    expect([await read(), requests]).toEqual(["1:1 1:2", ["1:1-2"]]);
  });

  it("excludes a second read until it has failed, and keeps the read position", async () => {
    const { cursor, host, read } = setUp({ cached: false });
    vi.spyOn(host, "readEntries").mockRejectedValueOnce(new Error("no copy"));
    const first = read();
    expect(() => cursor.read(1, 1)).toThrow("cursor sub: a read is already in progress");
    await expect(first).rejects.toThrow("no copy");
    expect(await read()).toBe("1:0 1:1 1:2");
  });

  it.each([
    ["1:0", false, "1:1 1:2"],
    ["1:0", [false, true], "1:1"],
    ["3:2", false, ""],
  ])("starts again if the cursor continues after %s meanwhile (cached: %j)", async (position, cached, expected) => {
    const { cursor, read } = setUp({ cached });
    const reading = read();
    cursor.continueAfter(at(position));
    expect(await reading).toBe(expected);
  });

  it("does not miss a rewind that follows a move forward", async () => {
    const { cursor, read } = setUp({ cached: false });
    await read(1);
    const reading = read();
    cursor.continueAfter(at("1:2"));
    cursor.rewind();
    expect(await reading).toBe("1:0 1:1 1:2");
  });
});

describe("the read position", () => {
  it("continues after a later position and its acknowledged entries, but never moves back", () => {
    const { cursor } = setUp();
    cursor.acknowledge(at("3:0"));
    cursor.continueAfter(at("1:2"));
    cursor.continueAfter(at("1:0"));
    expect([cursor.readPosition, cursor.backlogEntries]).toEqual([at("3:1"), 5]);
  });

  it.each([
    [2, "1:0", "1:2"],
    [2, "1:2", "3:0"],
    [1, "3:0", "3:1"],
    [4, "1:1", "3:1"],
  ])("after %d reads and a cumulative acknowledgement of %s is %s", async (count, position, expected) => {
    const { cursor, read } = setUp();
    await read(count);
    cursor.acknowledgeCumulative(at(position));
    expect(cursor.readPosition).toEqual(at(expected));
  });

  it("leaves a trimmed ledger together with the mark-delete position, which is then stored", async () => {
    const { cursor, list, saved } = setUp();
    cursor.onTrimmed();
    await cursor.flush();
    expect(saved()).toEqual([]);
    cursor.acknowledge(at("3:0"));
    await cursor.flush();
    list.remove(new Set([1, 2]));
    cursor.onTrimmed();
    await cursor.flush();
    expect([cursor.readPosition, saved().at(-1).markDeleted]).toEqual([at("3:1"), at("3:0")]);
  });
});

describe("an acknowledgement", () => {
  it("updates the times, and notifies the listener only if it changes something", async () => {
    const { clock, cursor } = setUp();
    const listener = vi.fn();
    cursor.onAcknowledged(listener);
    expect(cursor.lastActiveMs).toBe(7);
    cursor.acknowledge(at("1:1"));
    expect(cursor).toMatchObject({ lastActiveMs: 1_000, markDeletedMs: 0 });
    cursor.acknowledge(at("1:0"), undefined, undefined, undefined, 1_005);
    cursor.acknowledge(at("1:0"));
    expect(cursor).toMatchObject({ lastActiveMs: 1_005, markDeletedMs: 1_005 });
    expect(listener).toHaveBeenCalledTimes(2);
    await clock.advance(20);
    cursor.touch();
    expect(cursor.record().lastActiveMs).toBe(1_020);
  });

  it("of a part takes the size of the batch from the cache, and is stored", async () => {
    const { cursor, saved } = setUp({ settings: { combinesBatchAcks: false } });
    expect(cursor.acknowledge(at("1:0"), [{ low: 0, high: 0 }])).toEqual({ completed: false, messages: 3 });
    expect([cursor.hasAllParts(at("1:0")), cursor.hasAllParts(at("1:1"))]).toEqual([true, false]);
    await cursor.flush();
    expect(cursor.acknowledge(at("1:0"))).toEqual({ completed: true, messages: 0 });
    await cursor.flush();
    expect(saved()).toMatchObject([{ partial: [at("1:0")] }, { markDeleted: at("1:0"), partial: [] }]);
    expect(setUp({ cached: false }).cursor.acknowledge(at("1:0"), [{ low: 1, high: 0 }]).messages).toBe(63);
  });

  it.each([
    [true, [[], ["at-end"], ["left"], []]],
    [false, [[], [], [], []]],
  ])("of a cursor that is durable: %s reports consumed ledgers: %j", (durable, expected) => {
    const { cursor, host } = setUp({ durable });
    const reports = ["1:1", "1:2", "3:0", "3:2"].map((position) => {
      host.onLedgerConsumed.mockClear();
      cursor.acknowledgeCumulative(at(position));
      return host.onLedgerConsumed.mock.calls.flat();
    });
    expect(reports).toEqual(expected);
  });

  it("cannot be stored beyond maxRangesToPersist", () => {
    const { cursor } = setUp({ settings: { maxRangesToPersist: 1 } });
    for (const position of ["1:1", "1:2"]) cursor.acknowledge(at(position));
    expect(cursor.canStoreAllAcks).toBe(true);
    cursor.acknowledge(at("3:1"));
    expect(cursor.canStoreAllAcks).toBe(false);
  });
});

describe("a cursor", () => {
  it("stores a reset and new properties before they resolve", async () => {
    const { cursor, saved } = setUp();
    await cursor.reset(at("3:2"));
    expect(saved()).toMatchObject([{ markDeleted: at("3:1"), lastActiveMs: 1_000 }]);
    await cursor.setProperties({ a: "1" });
    expect(saved()).toMatchObject([{ properties: {} }, { properties: { a: "1" } }]);
  });

  it("stores a derived state only when it is flushed", async () => {
    const { clock, cursor, saved } = setUp();
    const properties = { a: "1" };
    cursor.storeFrom(() => ({ position: at("1:1"), properties }));
    cursor.acknowledge(at("3:0"));
    await clock.advance(5_000);
    expect(saved()).toEqual([]);
    await cursor.flush();
    expect(saved()).toEqual([{ markDeleted: at("1:1"), acked: [], partial: [], properties, lastActiveMs: 1_000 }]);
    expect(cursor.properties).toEqual(properties);
  });

  it("works without a store if it is not durable", async () => {
    const { cursor } = setUp({ durable: false });
    await cursor.reset(at("3:0"));
    await cursor.setProperties({ a: "1" });
    cursor.storeFrom(vi.fn());
    for (const method of ["flush", "dropHistory", "close", "abandon", "delete"]) await cursor[method]();
    expect(cursor).toMatchObject({ durable: false, markDeleted: at("1:2"), properties: { a: "1" } });
  });

  it.each([
    ["close", 1, 0],
    ["delete", 0, 1],
    ["abandon", 0, 0],
  ])("neither reads nor writes after %s", async (method, closed, deleted) => {
    const { clock, cursor, host, store, read } = setUp();
    await read();
    cursor.acknowledge(at("1:0"));
    await cursor[method]();
    await cursor.close();
    await clock.advance(5_000);
    expect(cursor).toMatchObject({ closed: true, isActive: false });
    await expect(read()).rejects.toThrow("Closed: cursor sub is closed");
    const calls = [store.save, store.moveToMetadata, host.onCursorClosed, store.delete].map(
      ({ mock }) => mock.calls.length,
    );
    expect(calls).toEqual([0, closed, closed, deleted]);
  });

  it("is active for a minute after a read, while it has at most 1,000 entries to read", async () => {
    const { clock, cursor, read } = setUp({ ledgers: [new Array(1_002).fill(1)] });
    cursor.continueAfter(at("1:5"));
    expect(cursor.isActive).toBe(false);
    cursor.rewind();
    await clock.advance(10);
    await read(1);
    expect(cursor.isActive).toBe(false);
    await read(1);
    await clock.advance(60_000);
    expect(cursor.isActive).toBe(true);
    await clock.advance(1);
    expect(cursor.isActive).toBe(false);
  });

  it("reports an average entry size of at least 1", () => {
    const { cursor } = setUp({ ledgers: [[2, 6], [], [0]] });
    expect([1, 2, 3, 4].map((ledgerId) => cursor.averageEntryBytes(ledgerId))).toEqual([4, 1, 1, 1]);
  });

  it("skips nothing for a count of 0", async () => {
    const { cursor } = setUp();
    cursor.skip(0);
    expect(cursor).toMatchObject({ backlogEntries: 6, lastActiveMs: 7 });
  });
});
