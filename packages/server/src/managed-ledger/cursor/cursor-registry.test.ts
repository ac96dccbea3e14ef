import { describe, expect, it } from "vitest";
import { BookKeeperFixture } from "../../bookkeeper/bookkeeper-fixture.ts";
import { LedgerList } from "../ledger-list.ts";
import { settingsOf } from "../ledger-settings.ts";
import { parsePosition as at } from "../position.ts";
import { CursorRegistry } from "./cursor-registry.ts";
import { SharedTimers } from "./shared-timers.ts";

/** Creates the registry of a managed ledger with the entries 5:0 to 5:3. `owner` creates that of another broker. */
async function setUp() {
  const fixture = await BookKeeperFixture.start(1);
  const { clock } = fixture;
  const list = new LedgerList();
  list.append({ ledgerId: 5, entries: 4, sizeBytes: 0 });
  const cursorSettings = settingsOf({ ensembleSize: 1, writeQuorum: 1, ackQuorum: 1 });
  const host = {
    clock,
    list,
    cursorSettings,
    cursorTimers: new SharedTimers(clock),
    ledger: { lastConfirmed: list.lastEntry() },
    cached: () => ({ data: [] }),
    onCursorClosed: () => undefined,
  };
  const owner = () => {
    const node = fixture.unreliableNode();
    return {
      ...node,
      registry: new CursorRegistry({ ledgerName: "t", host, settings: () => cursorSettings, ...node }),
    };
  };
  return { clock, list, owner, ...owner(), stored: () => fixture.metadata.session().children("/managed-ledgers/t") };
}

describe("a registry of cursors", () => {
  it("creates cursors at the latest or the earliest position, and the next owner finds them", async () => {
    const { clock, registry, owner } = await setUp();
    await registry.open("a/b", {});
    await registry.open("c", { initialPosition: "earliest", properties: { p: "1" } });
    const next = owner().registry;
    await next.recover();
    expect(Object.fromEntries(next.cursors)).toMatchObject({
      "a/b": { markDeleted: at("5:3"), durable: true, lastActiveMs: clock.now() },
      c: { markDeleted: at("5:-1"), properties: { p: "1" } },
    });
    expect(next.cursors.get("c").record()).toMatchObject({ acked: [], partial: [] });
  });

  it("opens a cursor once, and again after it is closed", async () => {
    const { registry } = await setUp();
    const opening = [registry.open("a", { initialPosition: "earliest" }), registry.open("a", {})];
    await registry.whenOpened();
    const cursor = registry.cursors.get("a");
    for (const same of [...opening, registry.open("a", {})]) expect(await same).toBe(cursor);
    await cursor.close();
    expect(await registry.open("a", {})).toMatchObject({ closed: false, markDeleted: at("5:-1") });
    registry.forget(cursor);
    expect(registry.cursors.size).toBe(1);
  });

  it("opens claimed cursors without a write, and drops their history once they are idle", async () => {
    const { clock, registry, owner } = await setUp();
    await (await registry.open("a", {})).setProperties({ p: "1" });
    const next = owner();
    const claims = await next.registry.claim();
    await next.metadata.putAll(claims.writes);
    await next.registry.recover(claims);
    const { storage } = next.registry.cursors.get("a");
    expect(storage).toMatchObject({ metadataWrites: 0, hasHistory: true });
    next.registry.openNonDurable("reader", at("5:0"));
    await clock.advance(600_000);
    await next.registry.dropHistory();
    expect(storage.hasHistory).toBe(false);
  });

  it("cannot recover without the metadata store", async () => {
    const { registry, metadata } = await setUp();
    metadata.reads = "lost";
    await expect(registry.recover()).rejects.toMatchObject({ code: "MetadataUnavailable" });
  });

  it.each([
    ["-1:-1", "5:-1"],
    ["2:7", "5:-1"],
    ["5:1", "5:1"],
    ["9:0", "5:3"],
  ])("starts a non-durable cursor from %s after %s", async (start, markDeleted) => {
    const { registry } = await setUp();
    expect(registry.openNonDurable("r", at(start)).markDeleted).toEqual(at(markDeleted));
  });

  it.each([
    ["-1:-1", "6:-1"],
    ["0:0", "5:3"],
  ])("starts a non-durable cursor from %s after %s if all entries are deleted", async (start, markDeleted) => {
    const { registry, list } = await setUp();
    list.append({ ledgerId: 6, entries: 0, sizeBytes: 0 });
    list.remove(new Set([5]));
    expect(registry.openNonDurable("r", at(start)).markDeleted).toEqual(at(markDeleted));
  });

  it("returns the same non-durable cursor until it is closed", async () => {
    const { registry } = await setUp();
    const cursor = registry.openNonDurable("r", at("5:0"));
    expect(registry.openNonDurable("r", at("5:2"))).toBe(cursor);
    registry.abandon();
    expect(registry.openNonDurable("r", at("5:2")).markDeleted).toEqual(at("5:2"));
  });

  it("finds the slowest durable cursor, the slowest of all, and the slowest active reader", async () => {
    const { registry } = await setUp();
    registry.openNonDurable("idle", at("5:-1"));
    expect([registry.slowest(), registry.slowestReader()]).toEqual([undefined, undefined]);
    for (const position of ["5:2", "5:0", "5:1"]) {
      const cursor = await registry.open(position, {});
      await cursor.reset(at(position));
      cursor.acknowledge(at(position));
      cursor.read(1, 1);
    }
    expect([registry.slowest(), registry.slowest("all"), registry.slowestReader()]).toEqual(
      ["5:0", "5:-1", "5:2"].map(at),
    );
  });

  it("deletes one cursor", async () => {
    const { registry, stored } = await setUp();
    for (const name of ["a", "b"]) await registry.open(name, {});
    await registry.delete("a");
    expect([await stored(), [...registry.cursors.keys()]]).toEqual([["b"], ["b"]]);
    await expect(registry.delete("a")).rejects.toThrow("CursorNotFound: cursor a does not exist");
  });

  it("deletes all cursors, even those that are only stored, but none of the next owner", async () => {
    const { registry, owner, stored } = await setUp();
    const open = await registry.open("a", {});
    for (const name of ["b", "c"]) await owner().registry.open(name, {});
    registry.openNonDurable("c", at("5:0"));
    await expect(registry.deleteAll(() => Promise.reject(new Error("taken over")))).rejects.toThrow("taken over");
    expect(await stored()).toEqual(["a", "b", "c"]);
    await registry.deleteAll(() => owner().registry.open("new", {}));
    expect([await stored(), registry.cursors.size, open.closed]).toEqual([["new"], 0, true]);
  });
});
