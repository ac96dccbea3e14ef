import { describe, expect, it, vi } from "vitest";
import { BookKeeperFixture } from "../../bookkeeper/bookkeeper-fixture.ts";
import { ledgerKey } from "../../bookkeeper/wire/ledger-key.ts";
import { propertiesOf } from "../ledger-properties.ts";
import { settingsOf } from "../ledger-settings.ts";
import { claimCursors } from "./cursor-claims.ts";
import { CursorStore } from "./cursor-store.ts";

const NAMES = { ledgerName: "t", cursorName: "a/b" };
const KEY = "/managed-ledgers/t/a%2Fb";

const state = (entryId, more = {}) => ({
  markDeleted: { ledgerId: 0, entryId },
  acked: [],
  partial: [],
  properties: {},
  lastActiveMs: 0,
  ...more,
});

/** Creates a cursor with state 0, and saves the following states up to `saved`. */
async function setUp(saved = 0, options = {}) {
  const fixture = await BookKeeperFixture.start(1);
  const settings = () => settingsOf({ ensembleSize: 1, writeQuorum: 1, ackQuorum: 1, ...options });
  const owner = () => {
    const node = fixture.unreliableNode();
    const store = new CursorStore({ ...NAMES, ...node, clock: fixture.clock, settings });
    return { ...node, store, claim: () => claimCursors({ ...NAMES, ...node }) };
  };
  const first = owner();
  await first.store.create(state(0));
  for (let i = 1; i <= saved; i++) await first.store.save(state(i));
  const ledgers = async () => {
    await fixture.clock.settle();
    return fixture.node().bookkeeper.listLedgers();
  };
  const loaded = async () => (await owner().store.load())?.markDeleted.entryId;
  return { fixture, ...first, owner, ledgers, loaded };
}

describe("a cursor's store", () => {
  it("appends states to one ledger, and the next owner moves the last one to the metadata", async () => {
    const { store, bookkeeper, owner, ledgers, loaded } = await setUp(3);
    expect(store).toMatchObject({
      lastEntryId: 2,
      ledgerWrites: 3,
      metadataWrites: 2,
      isInherited: false,
      hasHistory: false,
    });
    expect((await bookkeeper.readMetadata(store.ledgerId)).metadata.properties).toEqual(propertiesOf(NAMES));
    const next = owner().store;
    expect(next).toMatchObject({ ledgerId: -1, lastEntryId: -1 });
    expect(await next.load()).toEqual(state(3));
    expect(next).toMatchObject({ ledgerId: -1, isInherited: false });
    expect([await ledgers(), await loaded()]).toEqual([[], 3]);
  });

  it("rejects the creation of an existing cursor", async () => {
    const { store } = (await setUp()).owner();
    await expect(store.create(state(9))).rejects.toMatchObject({ code: "BadVersion" });
  });

  it.each([0, 1])("is fenced after %d saves and a takeover, and leaves no ledger", async (saved) => {
    const { store, ledgers, loaded } = await setUp(saved);
    await loaded();
    const error = {
      code: "Fenced",
      message: `Fenced: ${KEY}: another broker has taken over the cursor`,
      cause: expect.any(Error),
    };
    await expect(store.save(state(9))).rejects.toMatchObject(error);
    expect(store).toMatchObject({ ledgerFailures: saved, metadataFailures: 1 - saved });
    expect([await ledgers(), await loaded()]).toEqual([[], saved]);
  });

  it("falls back to the state in the metadata if its ledger is missing", async () => {
    const { store, bookkeeper, loaded } = await setUp(2);
    await bookkeeper.deleteLedger(store.ledgerId);
    expect(await loaded()).toBe(1);
  });

  it("does not fall back to an older state if its ledger cannot be read", async () => {
    const { fixture, loaded } = await setUp(2);
    fixture.bookies[0].storage.lastAddConfirmed = () => "StorageFailed";
    const message = expect.stringContaining(`cannot read the state of cursor ${KEY}`);
    await expect(loaded()).rejects.toMatchObject({ code: "StorageFailed", message, cause: { code: "RecoveryFailed" } });
  });

  it("stores the state in the metadata while no bookie is writable", async () => {
    const { fixture, store, ledgers, loaded } = await setUp(1);
    await fixture.bookies[0].setReadOnly(true);
    await store.save(state(2));
    expect(store).toMatchObject({ ledgerId: -1, ledgerFailures: 2, ledgerWrites: 1 });
    expect([await ledgers(), await loaded()]).toEqual([[], 2]);
  });

  it.each(["load", "save", "delete"])("rejects %s while the metadata store is unavailable", async (method) => {
    const { store, metadata } = await setUp();
    metadata.reads = "lost";
    if (method === "delete") metadata.changes = "lost";
    await expect(store[method](state(1))).rejects.toMatchObject({ code: "MetadataUnavailable" });
  });

  it("deletes its key and its ledger, even twice", async () => {
    const { store, ledgers, loaded } = await setUp(1);
    await store.delete();
    await store.delete();
    expect([store.ledgerId, store.lastEntryId, await ledgers(), await loaded()]).toEqual([-1, -1, [], undefined]);
  });

  it.each([
    ["moveToMetadata", [state(2)]],
    ["save", [state(2), "new"]],
    ["delete", []],
  ])("releases its writer in %s", async (method, args) => {
    const { store, bookkeeper } = await setUp();
    const created = vi.spyOn(bookkeeper, "createLedger");
    await store.save(state(1));
    await store[method](...args);
    await expect((await created.mock.results[0].value).close()).rejects.toMatchObject({ code: "LedgerClosed" });
  });

  it.each([
    [0, []],
    [1, ["CLOSED"]],
  ])("closes with 1,000 ranges and %d batches, and keeps the ledgers %j", async (batches, states) => {
    const { store, bookkeeper, owner, ledgers } = await setUp(1);
    const acked = [{ ledgerId: 0, runs: new Array(2_000).fill(0) }];
    const record = state(2, { acked, partial: new Array(batches).fill({}) });
    await store.moveToMetadata(record);
    const found = await Promise.all((await ledgers()).map((id) => bookkeeper.readMetadata(id)));
    expect(found.map(({ metadata }) => metadata.state)).toEqual(states);
    expect(store.ledgerId).toBe(found[0]?.ledgerId ?? -1);
    expect(JSON.stringify(await owner().store.load())).toBe(JSON.stringify(record));
  });

  it("closes with many ranges even if no bookie is writable", async () => {
    const { fixture, store, loaded } = await setUp();
    await fixture.bookies[0].setReadOnly(true);
    await store.moveToMetadata(state(1, { partial: new Array(1_001).fill(0) }));
    expect(await loaded()).toBe(1);
  });
});

describe("a cursor's ledger", () => {
  it.each([
    [{ cursorMaxEntriesPerLedger: 3 }, 0],
    [{ cursorRolloverMs: 30 }, 10],
  ])("is replaced and deleted at %o", async (options, pauseMs) => {
    const { fixture, store, ledgers, loaded } = await setUp(0, options);
    const entryIds = [];
    for (let i = 1; i <= 5; i++) {
      await store.save(state(i));
      entryIds.push(store.lastEntryId);
      await fixture.clock.advance(pauseMs);
    }
    expect([entryIds, await ledgers(), await loaded()]).toEqual([[0, 1, 2, 0, 1], [store.ledgerId], 5]);
  });

  it("is replaced once it has more than 8 MiB of earlier states", async () => {
    const { store } = await setUp(1);
    await store.save(state(2, { properties: { a: "x".repeat(8 * 1024 * 1024) } }));
    expect(store.lastEntryId).toBe(1);
    await store.save(state(3));
    expect(store.lastEntryId).toBe(0);
  });

  it("has a history from 4 KiB of earlier states until it is replaced", async () => {
    const { store } = await setUp(1);
    const emptyBytes = JSON.stringify(state(2, { properties: { a: "" } })).length;
    await store.save(state(2, { properties: { a: "x".repeat(4_096 - emptyBytes) } }));
    expect(store.hasHistory).toBe(false);
    await store.save(state(3));
    expect(store.hasHistory).toBe(true);
    await store.save(state(3), "new");
    expect(store).toMatchObject({ hasHistory: false, lastEntryId: 0 });
  });
});

describe("after a write to the metadata with an unknown result", () => {
  async function unconfirmed(fate) {
    const setup = await setUp(1);
    setup.metadata.changedKeys = /managed-ledgers/;
    setup.metadata.changes = fate;
    await expect(setup.store.save(state(2), "new")).rejects.toMatchObject({ code: "MetadataUnavailable" });
    setup.metadata.changes = "answered";
    return setup;
  }

  it.each(["lost", "answer lost"])("a store continues in a new ledger if the write was %s", async (fate) => {
    const { store, ledgers, loaded } = await unconfirmed(fate);
    await store.save(state(3));
    await store.save(state(4));
    expect([store.lastEntryId, await ledgers(), await loaded()]).toEqual([1, [store.ledgerId], 4]);
  });

  it.each(["lost", "answer lost"])("a store does not overwrite the next owner if the write was %s", async (fate) => {
    const { store, metadata, loaded } = await unconfirmed(fate);
    const { value } = await metadata.get(KEY);
    await metadata.put(KEY, value);
    await expect(store.save(state(3))).rejects.toMatchObject({ code: "Fenced" });
    expect(await loaded()).not.toBe(3);
  });

  it("a store does not bring back a deleted cursor", async () => {
    const { store, metadata, loaded } = await unconfirmed("lost");
    await metadata.delete(KEY);
    await expect(store.save(state(3))).rejects.toThrow(KEY);
    expect(await loaded()).toBeUndefined();
  });
});

describe("a claim", () => {
  it("takes over a cursor and marks its ledger, so that loading needs no write", async () => {
    const { store: old, owner } = await setUp(2);
    const { store, metadata, claim } = owner();
    const { writes, versions } = await claim();
    expect(writes.map(({ key }) => key)).toEqual([KEY, ledgerKey(old.ledgerId)]);
    await metadata.putAll(writes);
    metadata.changes = "lost";
    expect(await store.load(versions.get("a/b"))).toEqual(state(2));
    expect(store).toMatchObject({ ledgerId: old.ledgerId, isInherited: true, hasHistory: true });
    await expect(old.moveToMetadata(state(9))).rejects.toMatchObject({ code: "Fenced" });
  });

  it("is void once another broker has taken over", async () => {
    const { store, metadata, claim, loaded } = await setUp();
    const { writes, versions } = await claim();
    await metadata.putAll(writes);
    await loaded();
    await expect(store.load(versions.get("a/b"))).rejects.toMatchObject({
      code: "Fenced",
      cause: "its version is 2, not 1",
    });
  });

  it.each(["fenceLedger", "deleteLedger"])("writes only the cursor's key after %s", async (method) => {
    const { store, bookkeeper, claim } = await setUp(1);
    await bookkeeper[method](store.ledgerId);
    expect((await claim()).writes).toMatchObject([{ key: KEY }]);
  });

  it("skips a cursor that is deleted at the same time", async () => {
    const { metadata, claim } = await setUp();
    metadata.get = async () => undefined;
    expect(await claim()).toEqual({ writes: [], versions: new Map() });
  });

  it.each([
    ["children", "/managed-ledgers/t"],
    ["get", KEY],
    ["get", ledgerKey(0)],
  ])("fails if the request %s for %s fails", async (method, failing) => {
    const { metadata, claim } = await setUp(1);
    const request = metadata[method].bind(metadata);
    metadata[method] = (key) => {
      metadata.reads = key === failing ? "lost" : "answered";
      return request(key);
    };
    await expect(claim()).rejects.toMatchObject({ name: "ManagedLedgerError", code: "MetadataUnavailable" });
  });
});
