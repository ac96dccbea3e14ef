import { expect, test } from "vitest";
import { BookKeeperFixture, bytesOf, textOf } from "../bookkeeper-fixture.ts";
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

test("concurrent recoveries close a ledger at the same entry", async () => {
  const { fixture, writer, recorder } = await started();
  for (let i = 0; i < 5; i++) writer.append(bytesOf(`e${i}`), recorder);
  await undefined;
  const readers = await Promise.all(
    [fixture.node(), fixture.node(), fixture.node()].map((n) => n.bookkeeper.openLedger(writer.ledgerId)),
  );
  expect(new Set(readers.map((r) => r.lastConfirmed)).size).toBe(1);
});
