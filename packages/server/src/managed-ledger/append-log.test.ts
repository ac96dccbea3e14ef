import { encodeEntry } from "@pulsewire/protocol";
import { Serial } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { BookKeeperFixture, bytesOf } from "../bookkeeper/bookkeeper-fixture.ts";
import { ledgerKey } from "../bookkeeper/wire/ledger-key.ts";
import { AppendLog } from "./append-log.ts";
import { LedgerList } from "./ledger-list.ts";
import { settingsOf } from "./ledger-settings.ts";
import { ManagedLedgerRecordStore, managedLedgerKey } from "./managed-ledger-record.ts";
import { formatPosition } from "./position.ts";

const LIST_KEY = managedLedgerKey("t");

/** Creates a log on one bookie. Its ledgers get the ids 0, 1, … `results` lists the results of appends in order. */
async function created(options = {}) {
  const fixture = await BookKeeperFixture.start(1);
  const { clock, messenger } = fixture;
  const { bookkeeper, metadata } = fixture.unreliableNode();
  const createLedger = vi.spyOn(bookkeeper, "createLedger");
  const settings = settingsOf({ ensembleSize: 1, writeQuorum: 1, ackQuorum: 1, minRolloverMs: 0, ...options });
  const parts = {
    list: new LedgerList(),
    entries: { added: vi.fn(), follow: vi.fn(), dropLedger: vi.fn() },
    onAdvanced: vi.fn(),
    onRolledOver: vi.fn(),
    onFenced: vi.fn(),
  };
  const records = new ManagedLedgerRecordStore(metadata, "t");
  const log = new AppendLog({ name: "t", clock, bookkeeper, records, serial: new Serial(), settings, ...parts });
  const other = fixture.node();
  const otherRecords = new ManagedLedgerRecordStore(other.metadata, "t");
  const results = [];
  const advance = async (ms = 0) => {
    await clock.advance(ms);
    await clock.settle();
  };
  return {
    ...parts,
    clock,
    messenger,
    bookie: fixture.bookies[0],
    metadata,
    createLedger,
    other: other.bookkeeper,
    log,
    results,
    advance,
    /** Appends one entry for each character. */
    append(texts, dataOf = bytesOf) {
      for (const text of texts) {
        log.append(dataOf(text), {
          onAppended: (position) => results.push(`${text} ${formatPosition(position)}`),
          onAppendFailed: ({ code }) => results.push(`${text} ${code}`),
        });
      }
      return advance();
    },
    stored: () => otherRecords.load(),
    takeOver: async () => otherRecords.save((await otherRecords.load()) ?? { ledgers: [] }),
    failChanges(keys) {
      metadata.changes = keys === undefined ? "answered" : "lost";
      metadata.changedKeys = new RegExp(keys ?? "^");
    },
    /** Returns the state of each ledger in the metadata. */
    async ledgers() {
      await advance();
      const found = await Promise.all(
        (await other.bookkeeper.listLedgers()).map((id) => other.bookkeeper.readMetadata(id)),
      );
      return found.map(({ ledgerId, metadata }) => `${ledgerId} ${metadata.state}`);
    },
    /** Returns whether the writer of a ledger still accepts appends. */
    isWriting: async (ledgerId) =>
      (await createLedger.mock.results[ledgerId].value).append(bytesOf("x"), {
        onAcknowledged: vi.fn(),
        onFailed: vi.fn(),
      }) >= 0,
  };
}

async function started(options) {
  const setup = await created(options);
  await setup.log.start({ ledgers: [] }, []);
  return setup;
}

describe("an append log", () => {
  it("counts, caches and announces each acknowledged entry", async () => {
    const { log, list, entries, append, onAdvanced, clock, stored } = await started();
    expect(await stored()).toEqual({ ledgers: [{ ledgerId: 0, entries: 0, sizeBytes: 0, createdMs: clock.now() }] });
    expect(log.lastConfirmed).toEqual({ ledgerId: 0, entryId: -1 });
    await append("ab");
    expect(log).toMatchObject({ entriesAdded: 2, lastConfirmed: { ledgerId: 0, entryId: 1 } });
    expect(list.slots).toMatchObject([{ entries: 2, sizeBytes: 2 }]);
    expect(entries.added.mock.calls.flat()).toMatchObject([{ entryId: 0 }, { entryId: 1, data: bytesOf("b") }]);
    expect(entries.follow.mock.calls).toMatchObject([[{ ledgerId: 0 }]]);
    expect(onAdvanced).toHaveBeenCalledTimes(2);
  });

  it.each([{}, { terminatedAt: { ledgerId: 0, entryId: 0 } }])(
    "starts from %j in one transaction with the cursors",
    async (record) => {
      const cursor = { key: `${LIST_KEY}/sub`, value: bytesOf("state"), expectedVersion: -1 };
      const loser = await created();
      await loser.takeOver();
      await expect(loser.log.start(record, [cursor])).rejects.toMatchObject({ code: "BadVersion" });
      expect([await loser.metadata.exists(cursor.key), await loser.ledgers()]).toEqual([false, []]);
      const { log, metadata, stored } = await created();
      await log.start(record, [cursor]);
      expect([await metadata.exists(cursor.key), (await stored()).terminatedAt]).toEqual([true, record.terminatedAt]);
    },
  );

  it("starts on read-only bookies, but not without bookies", async () => {
    const { log, bookie, ledgers } = await created();
    await bookie.setReadOnly(true);
    await log.start({}, []);
    expect(await ledgers()).toEqual(["0 OPEN"]);
    const without = await created();
    await without.bookie.stop();
    await expect(without.log.start({}, [])).rejects.toMatchObject({ code: "NotEnoughBookies" });
  });

  it("gives entries that move to the next ledger the same indexes again", async () => {
    const { log, append, bookie, entries } = await started({ stamps: { timestamp: false, index: true } });
    const message = () => encodeEntry({ producerName: "p", sequenceId: 0, publishTime: 1 }, new Uint8Array(1));
    expect(log.record().lastIndex).toBe(-1);
    await append("a", message);
    vi.spyOn(bookie.storage, "add").mockImplementationOnce((_entries, _recovery, listener) =>
      listener.onStored("StorageFailed"),
    );
    await append("bc", message);
    await log.rollover();
    const added = entries.added.mock.calls.map(([{ ledgerId, lastIndex }]) => `${ledgerId} ${lastIndex}`);
    expect([added, log.record().lastIndex]).toEqual([["0 0", "1 1", "1 2"], 2]);
  });
});

describe("a rollover", () => {
  it.each([{ maxEntriesPerLedger: 2 }, { maxSizePerLedgerBytes: 2 }])(
    "at %o closes and lists the ledger",
    async (options) => {
      const { clock, append, advance, results, stored, ledgers, onRolledOver } = await started(options);
      const createdMs = clock.now();
      await advance(5);
      await append("abc");
      expect(results).toEqual(["a 0:0", "b 0:1", "c 1:0"]);
      expect((await stored()).ledgers).toEqual([
        { ledgerId: 0, entries: 2, sizeBytes: 2, createdMs, closedAtMs: createdMs + 5 },
        { ledgerId: 1, entries: 0, sizeBytes: 0, createdMs: createdMs + 5 },
      ]);
      expect(await ledgers()).toEqual(["0 CLOSED", "1 OPEN"]);
      expect(onRolledOver).toHaveBeenCalledOnce();
    },
  );

  it("waits for the pending appends, and does nothing for an empty ledger", async () => {
    const { log, messenger, append, advance, results, ledgers } = await started({ maxEntriesPerLedger: 2 });
    messenger.rule = () => "hold";
    await append("abc");
    expect(await ledgers()).toEqual(["0 OPEN", "1 OPEN"]);
    expect(log.pendingAppends).toBe(3);
    messenger.release();
    await advance();
    expect(log.pendingAppends).toBe(0);
    await log.rollover();
    await log.rollover();
    expect([results, await ledgers()]).toEqual([
      ["a 0:0", "b 0:1", "c 1:0"],
      ["0 CLOSED", "1 CLOSED", "2 OPEN"],
    ]);
  });

  it("of a full ledger happens with the first append after minRolloverMs", async () => {
    const { append, advance, results } = await started({ maxEntriesPerLedger: 1, minRolloverMs: 100 });
    await advance(99);
    await append("ab");
    await advance(1);
    await append("cd");
    expect(results).toEqual(["a 0:0", "b 0:1", "c 0:2", "d 1:0"]);
  });

  it("that has failed is retried after ten seconds, with the ledger that it has created", async () => {
    const { log, append, advance, results, failChanges, ledgers } = await started({ maxEntriesPerLedger: 1 });
    failChanges(ledgerKey(0));
    await append("a");
    failChanges();
    await advance(9_999);
    await append("b");
    await advance(1);
    await append("c");
    await log.rollover();
    expect([results, await ledgers()]).toEqual([
      ["a 0:0", "b 0:1", "c 0:2"],
      ["0 CLOSED", "1 OPEN"],
    ]);
  });

  it("by age skips an empty ledger, and is retried after a minute", async () => {
    const { append, advance, failChanges, list } = await started({ maxRolloverMs: 100_000 });
    await advance(100_000);
    await append("a");
    await advance(99_999);
    expect(list.slots).toMatchObject([{ ledgerId: 0 }]);
    failChanges(ledgerKey(0));
    await advance(1);
    failChanges();
    await advance(59_999);
    expect(list.slots).toHaveLength(1);
    await advance(1);
    await append("b");
    await advance(99_999);
    expect(list.slots).toHaveLength(2);
    await advance(1);
    expect(list.slots).toHaveLength(3);
  });

  it("by age also closes a ledger whose writer has failed", async () => {
    const { append, advance, bookie, ledgers } = await started({ maxRolloverMs: 1_000 });
    await append("a");
    await bookie.stop();
    await append("b");
    await advance(500);
    await bookie.start();
    await advance(5_000);
    expect(await ledgers()).toContain("0 CLOSED");
  });

  it("closes a ledger with entries even if all bookies are read-only", async () => {
    const { log, append, bookie, ledgers, results } = await started();
    await append("a");
    await bookie.setReadOnly(true);
    await log.rollover();
    await append("b");
    expect([results, await ledgers()]).toEqual([
      ["a 0:0", "b NotEnoughBookies"],
      ["0 CLOSED", "1 OPEN"],
    ]);
  });
});

describe("an append log without a writer", () => {
  it("fails appends for ten seconds after it could not store its list", async () => {
    const { log, append, advance, results, failChanges } = await started();
    await append("a");
    failChanges(LIST_KEY);
    const failed = expect(log.rollover()).rejects.toMatchObject({ code: "MetadataUnavailable" });
    await append("b");
    await failed;
    failChanges();
    await advance(9_999);
    await append("c");
    await advance(1);
    await append("d");
    expect(results).toEqual(["a 0:0", "b MetadataUnavailable", "c MetadataUnavailable", "d 1:0"]);
  });

  it("tries again as soon as a bookie arrives, and deletes its empty ledger", async () => {
    const { log, append, advance, results, bookie, ledgers, list, entries, createLedger } = await started();
    await bookie.setReadOnly(true);
    await append("a");
    await append("b");
    expect(createLedger).toHaveBeenCalledTimes(2);
    await bookie.setReadOnly(false);
    await advance();
    const appended = append("c");
    await log.rollover();
    await appended;
    expect([results, await ledgers()]).toEqual([["a NotEnoughBookies", "b NotEnoughBookies", "c 1:0"], ["1 OPEN"]]);
    expect([list.slots.length, entries.dropLedger.mock.calls]).toEqual([1, [[0]]]);
  });

  it.each([
    ["", { ledgerId: 1, entryId: -1 }],
    ["a", { ledgerId: 0, entryId: 0 }],
  ])("after the appends %j and the deletion of all ledgers has the last position %j", async (texts, expected) => {
    const { log, list, append, advance, messenger, bookie } = await started();
    await append(texts);
    await log.rollover();
    if (texts !== "") list.remove(new Set([0]));
    bookie.storage.add = (_entries, _recovery, listener) => {
      listener.onStored("StorageFailed");
      messenger.rule = () => "lose";
    };
    await append("b");
    await advance();
    expect([list.slots.map(({ ledgerId }) => ledgerId), log.lastConfirmed]).toEqual([[texts === "" ? 1 : 2], expected]);
  });

  it("writes the appends of a failed writer before those that arrived later", async () => {
    const { messenger, append, advance, results, bookie } = await started({ maxEntriesPerLedger: 2 });
    vi.spyOn(bookie.storage, "add").mockImplementationOnce((_entries, _recovery, listener) =>
      listener.onStored("StorageFailed"),
    );
    messenger.rule = () => "hold";
    await append("abc");
    messenger.release();
    await advance();
    await advance();
    expect(results).toEqual(["a 1:0", "b 1:1", "c 2:0"]);
  });
});

describe("a takeover", () => {
  it("that a bookie reports fails all appends, and is reported once", async () => {
    const { log, other, append, results, onFenced, clock, createLedger } = await started();
    const timers = clock.pendingTimers;
    await other.fenceLedger(0);
    await append("a");
    await append("b");
    expect(results).toEqual(["a Fenced", "b Fenced"]);
    expect(createLedger).toHaveBeenCalledOnce();
    const message = "Fenced: t: another broker has taken over the managed ledger (again)";
    const cause = new Error("again");
    expect(log.fence(cause)).toMatchObject({ message, cause });
    for (const method of ["rollover", "terminate"])
      await expect(log[method]()).rejects.toMatchObject({ code: "Fenced" });
    expect(onFenced).toHaveBeenCalledOnce();
    await clock.advance(10_000);
    expect(clock.pendingTimers).toBe(timers - 1);
  });

  it.each([
    ["rollover", "list"],
    ["rollover", "ledger"],
    ["terminate", "list"],
    ["terminate", "ledger"],
  ])("is noticed by %s if the %s has changed", async (method, changed) => {
    const { log, other, append, takeOver, results, onFenced, ledgers } = await started();
    await append("a");
    await (changed === "list" ? takeOver() : other.fenceLedger(0));
    await expect(log[method]()).rejects.toMatchObject({ code: "Fenced" });
    await append("b");
    expect([results, onFenced.mock.calls.length, log.terminatedAt]).toEqual([["a 0:0", "b Fenced"], 1, undefined]);
    if (changed === "list") expect(await ledgers()).toEqual(["0 CLOSED"]);
  });

  it.each([undefined, LIST_KEY])("during a rollover is final, even if the write of %s fails", async (failing) => {
    const { log, metadata, append, advance, results, failChanges, isWriting } = await started({
      maxEntriesPerLedger: 1,
    });
    const gate = Promise.withResolvers();
    metadata.beforeNextPut(LIST_KEY, () => gate.promise);
    await append("ab");
    log.fence("a cursor is fenced");
    failChanges(failing);
    gate.resolve();
    await advance();
    await append("c");
    expect([results, await isWriting(1)]).toEqual([["a 0:0", "b Fenced", "c Fenced"], false]);
  });

  it("stops a rollover that has not begun", async () => {
    const { log, append, results, ledgers } = await started({ maxEntriesPerLedger: 1 });
    const appended = append("a");
    log.fence("a cursor is fenced");
    await appended;
    expect([results, await ledgers()]).toEqual([["a Fenced"], ["0 OPEN"]]);
  });
});

describe("the end of an append log", () => {
  it.each([
    ["terminate", "Terminated", "the managed ledger has been terminated"],
    ["close", "Closed", "the managed ledger is closed"],
  ])("by %s waits for pending appends, and then fails later ones", async (method, code, detail) => {
    const { log, messenger, append, advance, results, ledgers } = await started();
    messenger.rule = () => "hold";
    await append("a");
    const ended = log[method]();
    await advance();
    await append("b");
    expect(results).toEqual([]);
    messenger.release();
    await ended;
    await append("c");
    expect([results, await ledgers()]).toEqual([["a 0:0", `b ${code}`, `c ${code}`], ["0 CLOSED"]]);
    await expect(log.rollover()).rejects.toThrow(`${code}: t: ${detail}`);
  });

  it("by closing waits for the last pending append, not only for the first", async () => {
    const { log, messenger, append, advance, results } = await started();
    messenger.delayMs = () => 10;
    await append("a");
    await advance(5);
    await append("b");
    const closed = log.close();
    await advance(20);
    await closed;
    expect(results).toEqual(["a 0:0", "b 0:1"]);
  });

  it("by closing fails the appends of a writer that fails meanwhile, and creates no ledger", async () => {
    const { log, messenger, append, advance, results, bookie, ledgers } = await started();
    bookie.storage.add = (_entries, _recovery, listener) => listener.onStored("StorageFailed");
    messenger.rule = () => "hold";
    await append("a");
    const closed = log.close();
    await advance();
    messenger.release();
    await closed;
    expect([results, await ledgers()]).toEqual([["a Closed"], ["0 CLOSED"]]);
  });

  it("by closing prevents a termination", async () => {
    const { log, stored } = await started();
    await log.close();
    await expect(log.terminate()).rejects.toMatchObject({ code: "Closed" });
    expect((await stored()).terminatedAt).toBeUndefined();
  });

  it("by termination is stored, and can be repeated", async () => {
    const { log, append, stored, results } = await started();
    await append("a");
    const last = { ledgerId: 0, entryId: 0 };
    expect([await log.terminate(), await log.terminate(), log.terminatedAt]).toEqual([last, last, last]);
    expect([await stored(), log.record()]).toMatchObject([{ terminatedAt: last }, { terminatedAt: last }]);
    await log.close();
    await append("b");
    expect(results.at(-1)).toBe("b Closed");
  });

  it("by termination holds for the next owner", async () => {
    const { log, list, ledgers } = await created();
    const last = { ledgerId: 4, entryId: 1 };
    list.append({ ledgerId: 4, entries: 2, sizeBytes: 2, createdMs: 0, closedAtMs: 1, offload: { uuid: "u" } });
    await log.start({ terminatedAt: last }, []);
    await expect(log.rollover()).rejects.toThrow("Terminated: t: the managed ledger has been terminated");
    expect([log.lastConfirmed, log.record().ledgers[0].offload, await ledgers()]).toEqual([last, { uuid: "u" }, []]);
  });

  it.each([
    [ledgerKey(0), "b 0:1"],
    [LIST_KEY, "b 1:0"],
  ])("by termination does not happen if the write of %s fails", async (key, result) => {
    const { log, append, results, failChanges } = await started();
    await append("a");
    failChanges(key);
    await expect(log.terminate()).rejects.toMatchObject({ code: "MetadataUnavailable" });
    failChanges();
    await append("b");
    expect([results.at(-1), log.terminatedAt]).toEqual([result, undefined]);
  });

  it("by closing leaves the ledger to the next owner if it cannot be closed", async () => {
    const { log, failChanges, ledgers, isWriting } = await started();
    failChanges(ledgerKey(0));
    await log.close();
    expect([await ledgers(), await isWriting(0)]).toEqual([["0 OPEN"], false]);
  });

  it("by closing deletes a next ledger that is not listed", async () => {
    const { log, append, failChanges, ledgers, isWriting } = await started({ maxEntriesPerLedger: 1 });
    failChanges(LIST_KEY);
    await append("a");
    await log.close();
    expect([await ledgers(), await isWriting(1)]).toEqual([["0 CLOSED"], false]);
  });
});
