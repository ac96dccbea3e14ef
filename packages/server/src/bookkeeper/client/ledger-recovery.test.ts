import { describe, expect, test, vi } from "vitest";
import { BookKeeperFixture, bytesOf, textOf } from "../bookkeeper-fixture.ts";
import { ledgerKey } from "../wire/ledger-key.ts";
import { writeSetOf } from "./ledger-metadata.ts";
import { Recorder } from "./recorder-fixture.ts";

const QUORUM = { ensembleSize: 3, writeQuorum: 3, ackQuorum: 2 };

async function started() {
  const fixture = await BookKeeperFixture.start();
  const [writing, reading] = [fixture.node(), fixture.node()];
  const writer = await writing.bookkeeper.createLedger(QUORUM);
  return { fixture, writer, reading, recorder: new Recorder() };
}

test("a recovery closes a ledger after its last acknowledged entry and fences its writer", async () => {
  const { fixture, writer, reading, recorder } = await started();
  for (let i = 0; i < 20; i++) writer.append(bytesOf(`e${i}`), recorder);
  await fixture.clock.settle();
  const reader = await reading.bookkeeper.openLedger(writer.ledgerId);
  expect(reader.lastConfirmed).toBe(19);
  expect(reader.metadata).toMatchObject({ state: "CLOSED", lastEntryId: 19, lengthBytes: 10 * 2 + 10 * 3 });
  writer.append(bytesOf("zombie"), recorder);
  await fixture.clock.settle();
  expect(recorder.added).toHaveLength(20);
  expect(recorder.errors).toEqual(["LedgerFenced"]);
  expect(writer.failure?.code).toBe("LedgerFenced");
  // Close the writer too. This succeeds, because the writer would have closed the ledger at the same entry.
  await writer.close();
  expect((await reader.read(0, 19)).map((e) => textOf(e.payload))).toEqual(
    Array.from({ length: 20 }, (_, i) => `e${i}`),
  );
});

test("a recovery closes an empty ledger with -1 as its last entry id", async () => {
  const { writer, reading } = await started();
  const reader = await reading.bookkeeper.openLedger(writer.ledgerId);
  expect(reader.lastConfirmed).toBe(-1);
});

test("a recovery keeps an unacknowledged entry that two of three bookies have stored", async () => {
  const { fixture, writer, reading, recorder } = await started();
  writer.append(bytesOf("a"), recorder);
  await fixture.clock.settle();
  fixture.messenger.rule = (_from, to) => (to === "bookie-2" || to === "broker-0" ? "lose" : "pass");
  writer.append(bytesOf("b"), recorder);
  await fixture.clock.settle();
  fixture.messenger.rule = () => "pass";
  const copies = (): number =>
    fixture.bookies.filter((b) => typeof b.storage.read(writer.ledgerId, 1) === "object").length;
  expect(copies()).toBe(2);
  const reader = await reading.bookkeeper.openLedger(writer.ledgerId);
  await fixture.clock.settle();
  expect(reader.lastConfirmed).toBe(1);
  expect(copies()).toBe(3);
  expect(recorder.added).toEqual([0]);
  await expect(writer.close()).rejects.toMatchObject({ code: "LedgerFenced" });
});

test("a recovery discards an entry that too few bookies have stored", async () => {
  const { fixture, writer, reading, recorder } = await started();
  writer.append(bytesOf("a"), recorder);
  await fixture.clock.settle();
  fixture.messenger.rule = (_from, to) => (to === "bookie-1" || to === "bookie-2" ? "lose" : "pass");
  writer.append(bytesOf("b"), recorder);
  await fixture.clock.settle();
  fixture.messenger.rule = (from) => (from === "bookie-0" ? "lose" : "pass");
  const reader = await reading.bookkeeper.openLedger(writer.ledgerId);
  expect(reader.lastConfirmed).toBe(0);
});

test("a recovery succeeds if one of three bookies is down, but fails if two are down", async () => {
  const { fixture, writer, reading, recorder } = await started();
  for (let i = 0; i < 5; i++) writer.append(bytesOf(`e${i}`), recorder);
  await fixture.clock.settle();
  await fixture.addBookie();
  fixture.bookies[0]?.kill();
  const opening = reading.bookkeeper.openLedger(writer.ledgerId);
  await fixture.clock.advance(60_000);
  expect((await opening).lastConfirmed).toBe(4);

  const other = await started();
  other.writer.append(bytesOf("a"), other.recorder);
  await other.fixture.clock.settle();
  other.fixture.bookies[0]?.kill();
  other.fixture.bookies[1]?.kill();
  const failing = other.reading.bookkeeper.openLedger(other.writer.ledgerId);
  const outcome = expect(failing).rejects.toMatchObject({ code: "RecoveryFailed" });
  await other.fixture.clock.advance(60_000);
  await outcome;
});

test("a recovery succeeds even if the last fragment contains only new bookies without entries", async () => {
  const fixture = await BookKeeperFixture.start(6);
  const { bookkeeper } = fixture.node();
  const writer = await bookkeeper.createLedger({ ensembleSize: 3, writeQuorum: 3, ackQuorum: 3 });
  const recorder = new Recorder();
  for (let i = 0; i < 4; i++) writer.append(bytesOf(`e${i}`), recorder);
  await fixture.clock.settle();
  for (const id of writer.metadata.fragments[0]?.bookies ?? []) {
    await fixture.bookies.find((b) => b.id === id)?.setReadOnly(true);
  }
  fixture.messenger.rule = (_from, to, message) => {
    const type = (message as { type: string }).type;
    const old = writer.metadata.fragments[0]?.bookies.includes(to);
    return type === "add" && !old ? "lose" : "pass";
  };
  writer.append(bytesOf("lost"), recorder);
  await fixture.clock.settle();
  expect(writer.metadata.fragments.map((f) => f.firstEntryId)).toEqual([0, 4]);
  fixture.messenger.rule = () => "pass";
  const reader = await fixture.node().bookkeeper.openLedger(writer.ledgerId);
  expect(reader.lastConfirmed).toBe(3);
  expect(await reader.read(0, 3)).toHaveLength(4);
});

test("a recovery keeps all acknowledged entries if an earlier recovery has crashed", async () => {
  const fixture = await BookKeeperFixture.start(5);
  const [writing, dying, next] = [fixture.node(), fixture.node(), fixture.node()];
  const writer = await writing.bookkeeper.createLedger(QUORUM);
  const [a, , c] = writer.metadata.fragments[0]?.bookies ?? [];
  const recorder = new Recorder();
  fixture.messenger.rule = (_from, to) => (to === c ? "lose" : "pass");
  writer.append(bytesOf("acknowledged"), recorder);
  await fixture.clock.settle();
  expect(recorder.added).toEqual([0]);
  // Let the first recovery read the entry and replace the bookies b and c, which do not have the entry. Their
  // replacements do not store the entry either.
  fixture.messenger.rule = (_from, to, message) =>
    to !== a && (message as { type: string }).type === "add" ? "lose" : "pass";
  const outcome = dying.bookkeeper.openLedger(writer.ledgerId).catch((error: { code: string }) => error.code);
  await fixture.clock.advance(9_000);
  fixture.messenger.rule = (from, to) => (from === "broker-1" || to === "broker-1" ? "lose" : "pass");
  fixture.bookies.find((bookie) => bookie.id === a)?.kill();
  const opening = next.bookkeeper.openLedger(writer.ledgerId);
  await fixture.clock.advance(60_000);
  expect((await opening).lastConfirmed).toBe(0);
  expect(await outcome).toBe("NotEnoughBookies");
});

test("a recovery copies all entries again if an earlier one replaced a bookie but did not close the ledger", async () => {
  const fixture = await BookKeeperFixture.start(3);
  const [writing, failing, next] = [fixture.node(), fixture.unreliableNode(), fixture.node()];
  const writer = await writing.bookkeeper.createLedger({ ensembleSize: 2, writeQuorum: 2, ackQuorum: 2 });
  const [a, b] = writer.metadata.fragments[0]?.bookies ?? [];
  const entryIds = [0, 1, 2, 3, 4, 5, 6, 7];
  fixture.messenger.rule = (_from, to) => (to === b ? "lose" : "pass");
  for (const entryId of entryIds) writer.append(bytesOf(`e${entryId}`), new Recorder());
  await fixture.clock.settle();
  writer.abandon();
  // Only a has the entries. It is slow, so the first recovery replaces b while it still reads them.
  const isAdd = (message: unknown) => (message as { type: string }).type === "add";
  fixture.messenger.rule = (_from, to, message) => {
    if (isAdd(message)) failing.metadata.changes = "lost";
    return to === b ? "lose" : "pass";
  };
  fixture.messenger.delayMs = (from) => (from === a ? 2_000 : 0);
  const outcome = failing.bookkeeper.openLedger(writer.ledgerId).catch((error: { code: string }) => error.code);
  await fixture.clock.advance(60_000);
  expect(await outcome).toBe("MetadataUnavailable");

  fixture.messenger.rule = (_from, to, message) => (to === b && !isAdd(message) ? "lose" : "pass");
  const opening = next.bookkeeper.openLedger(writer.ledgerId);
  await fixture.clock.advance(60_000);
  const { lastConfirmed, metadata } = await opening;
  expect(lastConfirmed).toBe(7);
  for (const entryId of entryIds) {
    const holders = fixture.bookies.filter(({ id }) => writeSetOf(metadata, entryId).includes(id));
    const copies = await Promise.all(holders.map(({ storage }) => storage.read(writer.ledgerId, entryId)));
    expect(copies).toMatchObject([{ entryId }, { entryId }]);
  }
});

test("a recovery writes the same LAC after its first and its second replacement of a bookie", async () => {
  const fixture = await BookKeeperFixture.start(4);
  const [writing, recovering] = [fixture.node(), fixture.node()];
  const writer = await writing.bookkeeper.createLedger({ ensembleSize: 2, writeQuorum: 2, ackQuorum: 2 });
  const [a, b] = writer.metadata.fragments[0].bookies;
  fixture.messenger.rule = (_from, to) => (to === b ? "lose" : "pass");
  for (let i = 0; i < 30; i++) writer.append(bytesOf(`e${i}`), new Recorder());
  await fixture.clock.settle();
  writer.abandon();
  // The first replacement of b fails after it has confirmed some entries, while the slow bookie a is still being read.
  const lacs = new Map();
  fixture.messenger.rule = (_from, to, message) => {
    if (message.type !== "add" || to === a || to === b) return to === b ? "lose" : "pass";
    lacs.getOrInsert(to, []).push(...message.entries.map(({ lac }) => lac));
    return to === [...lacs.keys()][0] && lacs.get(to).length > 6 ? "lose" : "pass";
  };
  fixture.messenger.delayMs = (from) => (from === a ? 2_000 : 0);
  const opening = recovering.bookkeeper.openLedger(writer.ledgerId);
  await fixture.clock.advance(120_000);
  expect((await opening).lastConfirmed).toBe(29);
  expect([...lacs.values()].map((ofBookie) => new Set(ofBookie))).toEqual([new Set([-1]), new Set([-1])]);
});

test("concurrent recoveries close a ledger at the same entry", async () => {
  const { fixture, writer, recorder } = await started();
  for (let i = 0; i < 5; i++) writer.append(bytesOf(`e${i}`), recorder);
  await undefined;
  const readers = await Promise.all(
    [fixture.node(), fixture.node(), fixture.node()].map((n) => n.bookkeeper.openLedger(writer.ledgerId)),
  );
  expect(new Set(readers.map((r) => r.lastConfirmed)).size).toBe(1);
});

/** Creates a ledger whose writer has stored entries of two bytes. Only the first one is below the bookies' LAC. */
async function written(entries, quorum = QUORUM) {
  const fixture = await BookKeeperFixture.start(quorum.ensembleSize);
  const writer = await fixture.node().bookkeeper.createLedger(quorum);
  const recorder = new Recorder();
  for (let i = 0; i < entries; i++) {
    writer.append(bytesOf(`e${i}`), recorder);
    if (i === 0 || i === entries - 1) await fixture.clock.settle();
  }
  const bookies = writer.metadata.fragments[0].bookies.map((id) => fixture.bookies.find((found) => found.id === id));
  /** Returns the result or the error of an operation, after all its requests have timed out. */
  const outcome = async (operation) => {
    let result = "pending";
    const keep = (value) => {
      result = value;
    };
    operation.then(keep, keep);
    for (let i = 0; i < 4; i++) await fixture.clock.advance(3_000);
    return result;
  };
  return { fixture, writer, ledgerId: writer.ledgerId, recorder, bookies, outcome, ...fixture.unreliableNode() };
}

describe("the fence of a recovery", () => {
  test.each([
    [3, 3, 2, [0], true],
    [3, 3, 2, [0, 2], false],
    [3, 3, 3, [0, 1], true],
    [3, 3, 1, [1], false],
    [4, 2, 2, [0, 2], true],
    [4, 2, 2, [0, 1], false],
    [4, 2, 2, [2, 3], false],
    [4, 2, 2, [3, 0], false],
  ])(
    "with E=%d, Qw=%d, Qa=%d and the silent bookies %j holds: %s",
    async (ensembleSize, writeQuorum, ackQuorum, down, holds) => {
      const { bookkeeper, ledgerId, bookies, outcome } = await written(0, { ensembleSize, writeQuorum, ackQuorum });
      for (const i of down) bookies[i].kill();
      const message = expect.stringContaining(
        `only ${ensembleSize - down.length} of ${ensembleSize} bookies responded`,
      );
      expect(await outcome(bookkeeper.fenceLedger(ledgerId))).toMatchObject(
        holds ? { metadata: { state: "IN_RECOVERY" } } : { code: "RecoveryFailed", message },
      );
    },
  );

  test("stops the writer without closing the ledger", async () => {
    const { fixture, bookkeeper, ledgerId, writer, recorder } = await written(1);
    await bookkeeper.fenceLedger(ledgerId);
    writer.append(bytesOf("late"), recorder);
    await fixture.clock.settle();
    expect(recorder).toMatchObject({ added: [0], errors: ["LedgerFenced"] });
    expect((await bookkeeper.readMetadata(ledgerId)).metadata.state).toBe("IN_RECOVERY");
  });

  test("does not count a bookie that cannot store it", async () => {
    const { bookkeeper, ledgerId, bookies, outcome } = await written(1);
    for (const { storage } of bookies.slice(1)) storage.fence = () => Promise.reject(new Error("the disk is full"));
    expect(await outcome(bookkeeper.fenceLedger(ledgerId))).toMatchObject({ code: "RecoveryFailed" });
  });

  test("counts a bookie that has lost entries, but does not trust its LAC", async () => {
    const { bookkeeper, ledgerId, bookies, outcome } = await written(2);
    for (const { storage } of bookies.slice(1)) storage.lastAddConfirmed = () => "StorageFailed";
    expect(await outcome(bookkeeper.fenceLedger(ledgerId))).toMatchObject({ ledgerId });
    expect(await outcome(bookkeeper.recoverLedger(ledgerId))).toMatchObject({ code: "RecoveryFailed" });
  });

  test("reaches a bookie with the first read, if the request for its LAC was lost", async () => {
    const { fixture, bookkeeper, ledgerId, bookies } = await written(1);
    fixture.messenger.rule = (_from, to, { type }) => (to === bookies[2].id && type === "read-lac" ? "lose" : "pass");
    await bookkeeper.lastEntry(ledgerId);
    const codes = [];
    bookies[2].storage.add([bookies[2].storage.read(ledgerId, 0)], false, { onStored: (code) => codes.push(code) });
    expect(codes).toEqual([["LedgerFenced"]]);
  });

  test.each(["fenceLedger", "recoverLedger"])("is not needed by %s for a closed ledger", async (method) => {
    const { fixture, bookkeeper, ledgerId, writer, outcome } = await written(1);
    await writer.close();
    fixture.messenger.rule = () => "lose";
    expect(await outcome(bookkeeper[method](ledgerId))).toMatchObject({
      metadata: { state: "CLOSED", lastEntryId: 0 },
    });
  });
});

describe("the search for the end of a ledger", () => {
  const READS = {
    intact: (entry) => entry,
    missing: () => "NoSuchEntry",
    damaged: (entry) => ({ ...entry, payload: bytesOf("??") }),
    failed: () => "StorageFailed",
    silent: () => new Promise(() => undefined),
  };

  test.each([
    [["missing", "damaged", "intact"], { entryId: 1, payload: bytesOf("e1") }],
    [["failed", "missing", "intact"], { entryId: 1 }],
    [["missing", "silent", "missing"], { entryId: 0 }],
    [["missing", "damaged", "failed"], { code: "RecoveryFailed" }],
    [["missing", "silent", "silent"], { code: "RecoveryFailed" }],
  ])("with the copies %j of entry 1 yields %j", async (copies, expected) => {
    const { bookkeeper, ledgerId, bookies, outcome } = await written(2);
    for (const [i, { storage }] of bookies.entries()) {
      const read = storage.read.bind(storage);
      storage.read = (id, entryId) => (entryId === 1 ? READS[copies[i]](read(id, entryId)) : read(id, entryId));
    }
    expect(await outcome(bookkeeper.lastEntry(ledgerId))).toMatchObject(expected);
  });

  test.each([
    [0, false],
    [0, true],
    [1, false],
    [4, false],
    [4, true],
  ])("finds the last of %d entries if the ledger is closed: %s", async (entries, closed) => {
    const { bookkeeper, ledgerId, writer } = await written(entries);
    if (closed) await writer.close();
    expect((await bookkeeper.lastEntry(ledgerId))?.entryId).toBe(entries === 0 ? undefined : entries - 1);
  });

  test("ignores entries after the end of a closed ledger", async () => {
    const { fixture, bookkeeper, ledgerId, writer, recorder } = await written(2);
    fixture.messenger.rule = (_from, to) => (to === "broker-0" ? "lose" : "pass");
    writer.append(bytesOf("unacknowledged"), recorder);
    await fixture.clock.settle();
    await writer.close();
    expect(await bookkeeper.lastEntry(ledgerId)).toMatchObject({ entryId: 1 });
  });

  test("starts after the highest LAC, and keeps the length of the earlier entries", async () => {
    const { fixture, bookkeeper, ledgerId, bookies } = await written(3);
    bookies[0].storage.lastAddConfirmed = () => -1;
    const rewritten = new Set();
    fixture.messenger.rule = (_from, _to, { type, entries }) => {
      if (type === "add") for (const { entryId } of entries) rewritten.add(entryId);
      return "pass";
    };
    expect((await bookkeeper.recoverLedger(ledgerId)).metadata).toMatchObject({ lastEntryId: 2, lengthBytes: 6 });
    expect([...rewritten]).toEqual([1, 2]);
  });
});

test("a recovery closes the ledger only once all entries are stored again", async () => {
  const { fixture, bookkeeper, ledgerId, outcome } = await written(4);
  let delayMs = 0;
  fixture.messenger.rule = (_from, _to, { type }) => {
    fixture.messenger.delayMs = () => (type === "add" ? ++delayMs : 0);
    return "pass";
  };
  expect(await outcome(bookkeeper.recoverLedger(ledgerId))).toMatchObject({ metadata: { lastEntryId: 3 } });
});

test.each([0, 10])("a recovery does not close the ledger if its writes fail after %d ms", async (delayMs) => {
  const { fixture, bookkeeper, ledgerId, bookies, outcome } = await written(4);
  for (const { storage } of bookies) {
    storage.add = (_entries, _recovery, listener) =>
      fixture.clock.setTimer(delayMs, () => listener.onStored("StorageFailed"));
  }
  fixture.messenger.delayMs = () => 1;
  expect(await outcome(bookkeeper.recoverLedger(ledgerId))).toMatchObject({ code: "NotEnoughBookies" });
  expect((await bookkeeper.readMetadata(ledgerId)).metadata.state).toBe("IN_RECOVERY");
});

test("a recovery marks the ledger even if its metadata changes at the same time", async () => {
  const { fixture, bookkeeper, metadata, ledgerId } = await written(1);
  const { ledgers } = fixture.node().bookkeeper;
  const found = await ledgers.read(ledgerId);
  metadata.beforeNextPut(ledgerKey(ledgerId), () =>
    ledgers.update(found, { ...found.metadata, properties: { a: "1" } }),
  );
  expect((await bookkeeper.fenceLedger(ledgerId)).metadata).toMatchObject({
    state: "IN_RECOVERY",
    properties: { a: "1" },
  });
});

test.each([
  ["closed", { metadata: { lastEntryId: 0 } }],
  ["deleted", { code: "NoSuchLedger" }],
])("a recovery gives way to another client that has %s the ledger", async (what, expected) => {
  const { fixture, bookkeeper, metadata, ledgerId, outcome } = await written(2);
  const { ledgers } = fixture.node().bookkeeper;
  const found = await bookkeeper.fenceLedger(ledgerId);
  const closed = { ...found.metadata, state: "CLOSED", lastEntryId: 0 };
  metadata.beforeNextPut(ledgerKey(ledgerId), () =>
    what === "closed" ? ledgers.update(found, closed) : ledgers.delete(ledgerId),
  );
  expect(await outcome(bookkeeper.recoverLedger(ledgerId))).toMatchObject(expected);
});

test("a recovery closes the ledger even if its metadata changes before the close", async () => {
  const { fixture, bookkeeper, metadata, ledgerId } = await written(2);
  const found = await bookkeeper.fenceLedger(ledgerId);
  metadata.beforeNextPut(ledgerKey(ledgerId), () => fixture.node().bookkeeper.ledgers.update(found, found.metadata));
  expect((await bookkeeper.recoverLedger(ledgerId)).metadata).toMatchObject({ state: "CLOSED", lastEntryId: 1 });
});

test("a failed recovery stops writing", async () => {
  const { fixture, bookkeeper, ledgerId, outcome } = await written(2, {
    ensembleSize: 1,
    writeQuorum: 1,
    ackQuorum: 1,
  });
  const { storage } = fixture.bookies[0];
  const read = storage.read.bind(storage);
  storage.read = (id, entryId) => (entryId === 2 ? "StorageFailed" : read(id, entryId));
  storage.add = () => undefined;
  const spare = await fixture.addBookie();
  expect(await outcome(bookkeeper.recoverLedger(ledgerId))).toMatchObject({ code: "RecoveryFailed" });
  expect(spare.storage.storedBytes).toBe(0);
});

test("a recovery that replaces a bookie stores the new fragment only with the close", async () => {
  const { fixture, bookkeeper, metadata, ledgerId, bookies } = await written(3, {
    ensembleSize: 2,
    writeQuorum: 2,
    ackQuorum: 2,
  });
  const spare = await fixture.addBookie();
  bookies[0].storage.add = (_entries, _recovery, listener) => listener.onStored("StorageFailed");
  await bookkeeper.fenceLedger(ledgerId);
  const put = vi.spyOn(metadata, "put");
  const fragments = [
    { firstEntryId: 0, bookies: [bookies[0].id, bookies[1].id] },
    { firstEntryId: 1, bookies: [spare.id, bookies[1].id] },
  ];
  expect((await bookkeeper.recoverLedger(ledgerId)).metadata).toMatchObject({
    state: "CLOSED",
    lastEntryId: 2,
    fragments,
  });
  expect(put).toHaveBeenCalledOnce();
  expect(spare.storage.storedBytes).toBe(4);
});

test("a recovery keeps the entries of earlier fragments, even if their bookies no longer have them all", async () => {
  const fixture = await BookKeeperFixture.start(6);
  const writer = await fixture.node().bookkeeper.createLedger({ ensembleSize: 3, writeQuorum: 2, ackQuorum: 2 });
  const recorder = new Recorder();
  for (let i = 0; i < 3; i++) writer.append(bytesOf(`e${i}`), recorder);
  await fixture.clock.settle();
  writer.abandon();
  // The writer has replaced all bookies, and has crashed before it could send them an entry.
  const { ledgers } = fixture.node().bookkeeper;
  const ledger = await ledgers.read(writer.ledgerId);
  const [first] = ledger.metadata.fragments;
  const others = fixture.bookies.map(({ id }) => id).filter((id) => !first.bookies.includes(id));
  await ledgers.update(ledger, { ...ledger.metadata, fragments: [first, { firstEntryId: 3, bookies: others }] });
  const holders = writeSetOf(ledger.metadata, 0);
  for (const { id, storage } of fixture.bookies) if (holders.includes(id)) await storage.delete(writer.ledgerId);
  const reader = await fixture.node().bookkeeper.openLedger(writer.ledgerId);
  expect([recorder.added, reader.lastConfirmed]).toEqual([[0, 1, 2], 2]);
});
