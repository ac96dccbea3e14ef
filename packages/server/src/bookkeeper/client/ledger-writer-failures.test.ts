import { describe, expect, it, vi } from "vitest";
import { MetadataError } from "../../metadata/metadata-store.ts";
import { BookKeeperFixture, bytesOf } from "../bookkeeper-fixture.ts";
import { ledgerKey } from "../wire/ledger-key.ts";
import { writeSetOf } from "./ledger-metadata.ts";
import { Recorder } from "./recorder-fixture.ts";

const ALL = { ensembleSize: 2, writeQuorum: 2, ackQuorum: 2 };

async function started(bookies, quorum = ALL, settings = undefined) {
  const fixture = await BookKeeperFixture.start(bookies);
  const { bookkeeper, metadata } = settings === undefined ? fixture.unreliableNode() : fixture.node(settings);
  const writer = await bookkeeper.createLedger(quorum);
  const recorder = new Recorder();
  const onFailed = vi.fn();
  writer.onFailed(onFailed);
  const { ledgers } = fixture.node().bookkeeper;
  const bookie = (id) => fixture.bookies.find((found) => found.id === id);
  return {
    fixture,
    clock: fixture.clock,
    messenger: fixture.messenger,
    metadata,
    writer,
    recorder,
    onFailed,
    bookie,
    first: writer.metadata.fragments[0].bookies,
    stored: async () => (await ledgers.read(writer.ledgerId)).metadata,
    append(count = 1) {
      for (let i = 0; i < count; i++) writer.append(bytesOf("abc"), recorder);
      return fixture.clock.settle();
    },
    /** Changes the ledger's metadata as another client. */
    async change(fields) {
      const found = await ledgers.read(writer.ledgerId);
      await ledgers.update(found, { ...found.metadata, ...fields });
    },
    /** Delays the writer's next write of its metadata until the result is resolved. */
    holdWrite() {
      const gate = Promise.withResolvers();
      metadata.beforeNextPut(ledgerKey(writer.ledgerId), () => gate.promise);
      return gate;
    },
  };
}

const failure = (code, text) => ({ code, message: expect.stringContaining(text) });

describe("a ledger writer that replaces bookies", () => {
  it("sends the new bookie exactly its pending entries, and waits for these copies", async () => {
    const { clock, messenger, writer, recorder, first, append } = await started(4, { ...ALL, ensembleSize: 3 });
    await append(2);
    messenger.rule = (from) => (from === "broker-0" || from === first[1] ? "pass" : "hold");
    await append(4);
    const sent = [];
    const late = [];
    messenger.rule = (from, to, message) => {
      if (message.type === "add") sent.push(...message.entries.map(({ entryId }) => [to, entryId]));
      else late.push([from, to, message]);
      return message.type === "add" ? "pass" : "lose";
    };
    writer.suspect(first[1]);
    await clock.settle();
    const next = writer.metadata.fragments[1].bookies[1];
    expect(writer.metadata.fragments[1]).toEqual({ firstEntryId: 2, bookies: [first[0], next, first[2]] });
    expect(sent).toEqual([3, 4].map((entryId) => [next, entryId]));
    messenger.release();
    await clock.settle();
    expect(recorder.added).toEqual([0, 1, 2]);
    expect(writer).toMatchObject({ lastConfirmed: 2, lengthBytes: 9, pendingCount: 3 });
    for (const response of late) messenger.send(...response);
    await clock.settle();
    expect(recorder.added).toEqual([0, 1, 2, 3, 4, 5]);
  });

  it.each(["Ok", "LedgerFenced"])("ignores the late response %s of a replaced bookie", async (code) => {
    const { clock, messenger, writer, recorder, first, append, bookie } = await started(3);
    if (code === "LedgerFenced") bookie(first[0]).storage.fence(writer.ledgerId);
    messenger.rule = (from) =>
      from === first[0] ? "hold" : from === "broker-0" || from === first[1] ? "pass" : "lose";
    await append();
    writer.suspect(first[0]);
    await clock.settle();
    messenger.release();
    await clock.settle();
    expect(recorder).toMatchObject({ added: [], errors: [] });
  });

  it("accepts appends meanwhile, and also replaces a bookie that fails meanwhile", async () => {
    const { clock, writer, recorder, first, append, holdWrite, bookie, stored } = await started(4);
    const gate = holdWrite();
    writer.suspect(first[0]);
    await append(2);
    writer.suspect(first[1]);
    await clock.settle();
    expect(recorder).toMatchObject({ added: [], errors: [] });
    gate.resolve();
    await clock.settle();
    expect(recorder.added).toEqual([0, 1]);
    const holders = writeSetOf(await stored(), 1);
    expect(new Set([...first, ...holders]).size).toBe(4);
    expect(holders.map((id) => bookie(id).storage.storedBytes)).toEqual([6, 6]);
  });

  it("does not bring back a bookie that has failed during the same change", async () => {
    const { clock, writer, onFailed, first, append, holdWrite, bookie } = await started(3);
    for (const id of first)
      bookie(id).storage.add = (_entries, _recovery, listener) => listener.onStored("StorageFailed");
    const gate = holdWrite();
    writer.suspect(first[0]);
    await clock.settle();
    await append();
    gate.resolve();
    await clock.settle();
    expect(onFailed.mock.calls).toMatchObject([[{ code: "NotEnoughBookies" }]]);
  });

  it("includes the current LAC in the entries after the change", async () => {
    const { writer, first, append, bookie } = await started(3);
    writer.suspect(first[0]);
    await append();
    await append();
    expect(bookie(first[1]).storage.read(writer.ledgerId, 1)).toMatchObject({ lac: 0 });
  });

  it("replaces a lost bookie even while it is idle", async () => {
    const { clock, first, bookie, stored } = await started(3);
    await bookie(first[0]).stop();
    await clock.settle();
    expect(writeSetOf(await stored(), 0)).not.toContain(first[0]);
  });

  it("keeps a slow bookie that has no replacement", async () => {
    const { writer, recorder, first, append, stored } = await started(2);
    writer.suspect(first[0]);
    await append();
    expect(recorder.added).toEqual([0]);
    expect((await stored()).fragments).toEqual([{ firstEntryId: 0, bookies: first }]);
  });

  it("replaces a bookie that fails during a close, if the ledger stays open", async () => {
    const { clock, writer, recorder, first, append, bookie, metadata } = await started(3);
    bookie(first[1]).storage.add = (_entries, _recovery, listener) => listener.onStored("StorageFailed");
    const put = metadata.put.bind(metadata);
    metadata.put = async () => {
      metadata.put = put;
      await clock.settle();
      throw new MetadataError("Unavailable", "the call was lost");
    };
    void append();
    await expect(writer.close()).rejects.toMatchObject({ code: "MetadataUnavailable" });
    await clock.settle();
    expect(recorder.added).toEqual([0]);
    expect(writeSetOf(writer.metadata, 0)).not.toContain(first[1]);
  });

  it("gives the last replacement to a failed bookie instead of a slow one", async () => {
    const quorum = { ensembleSize: 3, writeQuorum: 3, ackQuorum: 3 };
    const { clock, writer, recorder, first, append, bookie, holdWrite } = await started(5, quorum);
    bookie(first[2]).storage.add = (_entries, _recovery, listener) => listener.onStored("StorageFailed");
    const gate = holdWrite();
    writer.suspect(first[0]);
    await clock.settle();
    writer.suspect(first[1]);
    writer.suspect(first[2]);
    await append();
    writer.suspect(first[2]);
    gate.resolve();
    await clock.settle();
    expect(recorder.added).toEqual([0]);
    expect(writeSetOf(writer.metadata, 0).filter((id) => first.includes(id))).toEqual([first[1]]);
  });

  it("ignores the suspicion of a bookie outside its ensemble, and any suspicion after its end", async () => {
    const { clock, writer, first, metadata, stored } = await started(3);
    writer.suspect("another");
    const closed = writer.close();
    writer.suspect(first[0]);
    await closed;
    metadata.put = vi.fn();
    writer.suspect(first[1]);
    await clock.settle();
    expect(metadata.put).not.toHaveBeenCalled();
    expect(writeSetOf(await stored(), 0)).toEqual(first);
  });

  it("keeps a change that another client has made to the open ledger", async () => {
    const { writer, recorder, first, append, change, stored } = await started(3);
    await change({ properties: { a: "1" } });
    writer.suspect(first[0]);
    await append();
    expect(recorder.added).toEqual([0]);
    expect(await stored()).toMatchObject({ properties: { a: "1" }, fragments: writer.metadata.fragments });
    expect(writeSetOf(await stored(), 0)).not.toContain(first[0]);
  });

  it.each(["IN_RECOVERY", "CLOSED"])("is fenced if the ledger is %s", async (state) => {
    const { writer, recorder, first, append, change, stored } = await started(3);
    await change({ state });
    writer.suspect(first[0]);
    await append();
    expect(writer.failure).toMatchObject(failure("LedgerFenced", `the ledger is in state ${state}`));
    expect(recorder).toMatchObject({ added: [], errors: ["LedgerFenced"] });
    expect(writeSetOf(await stored(), 0)).toEqual(first);
  });

  it("fails if it cannot list the bookies", async () => {
    const { writer, first, append, metadata } = await started(3);
    metadata.reads = "lost";
    writer.suspect(first[0]);
    await append();
    expect(writer.failure?.code).toBe("MetadataUnavailable");
  });

  it.each(["answered", "lost"])("stays abandoned if the write of the new fragment is %s", async (fate) => {
    const { clock, writer, recorder, onFailed, first, append, holdWrite, metadata } = await started(3);
    const gate = holdWrite();
    writer.suspect(first[0]);
    await clock.settle();
    writer.abandon();
    metadata.changes = fate;
    gate.resolve();
    await clock.settle();
    await append();
    expect(recorder).toMatchObject({ added: [], errors: ["LedgerClosed"] });
    expect(onFailed).not.toHaveBeenCalled();
  });

  it("finishes the change before it closes the ledger", async () => {
    const { clock, writer, first, append, holdWrite, stored } = await started(3);
    const gate = holdWrite();
    writer.suspect(first[0]);
    await append();
    const closing = writer.close();
    await clock.settle();
    expect((await stored()).state).toBe("OPEN");
    gate.resolve();
    await closing;
    expect((await stored()).state).toBe("CLOSED");
    expect(writeSetOf(await stored(), 0)).not.toContain(first[0]);
  });
});

describe("a ledger writer that closes its ledger", () => {
  it("stores only the length of the acknowledged entries, and can be closed twice", async () => {
    const { messenger, metadata, writer, append, stored } = await started(2);
    await append(2);
    messenger.rule = () => "hold";
    const onFailed = vi.fn();
    writer.append(bytesOf("pending"), { onFailed });
    const put = vi.spyOn(metadata, "put");
    await Promise.all([writer.close(), writer.close()]);
    await writer.close();
    expect(await stored()).toMatchObject({ state: "CLOSED", lastEntryId: 1, lengthBytes: 6 });
    expect(writer.metadata).toEqual(await stored());
    expect(put).toHaveBeenCalledOnce();
    expect(writer.append(bytesOf("late"), { onFailed })).toBe(-1);
    await append(0);
    expect(onFailed.mock.calls.flat()).toMatchObject([
      failure("LedgerClosed", `ledger ${writer.ledgerId}: the ledger was closed before the entry was confirmed`),
      failure("LedgerClosed", "its writer is closed"),
    ]);
  });

  it("keeps the copies that auto-recovery has moved", async () => {
    const { writer, first, append, change, stored } = await started(3);
    await append();
    writer.suspect(first[0]);
    await append();
    const fragments = [{ firstEntryId: 0, bookies: ["moved", first[1]] }, writer.metadata.fragments[1]];
    await change({ fragments });
    await writer.close();
    expect(await stored()).toMatchObject({ state: "CLOSED", lastEntryId: 1, fragments });
  });

  it.each([{ state: "IN_RECOVERY" }, { state: "CLOSED", lastEntryId: 1 }])("is fenced by %o", async (fields) => {
    const { writer, onFailed, append, change, stored } = await started(2);
    await append();
    await change(fields);
    await expect(writer.close()).rejects.toMatchObject(failure("LedgerFenced", `state to ${fields.state}`));
    await expect(writer.close()).rejects.toMatchObject({ code: "LedgerFenced" });
    expect(onFailed.mock.calls).toMatchObject([[{ code: "LedgerFenced" }]]);
    expect(await stored()).toMatchObject(fields);
  });

  it("adopts the metadata of a recovery that has found the same end", async () => {
    const { writer, append, change } = await started(2);
    await append(2);
    await change({ state: "CLOSED", lastEntryId: 1, lengthBytes: 6 });
    await writer.close();
    expect(writer).toMatchObject({ lastConfirmed: 1, lengthBytes: 6, metadata: { state: "CLOSED" } });
  });

  it.each([
    ["lost", [0]],
    ["answer lost", []],
  ])("acknowledges nothing until it knows the result of a close that is %s", async (fate, added) => {
    const { clock, messenger, writer, recorder, append, metadata } = await started(2);
    messenger.rule = () => "hold";
    await append();
    const get = metadata.get.bind(metadata);
    const gate = Promise.withResolvers();
    metadata.get = (key) => gate.promise.then(() => get(key));
    metadata.changes = fate;
    const closing = Promise.allSettled([writer.close()]);
    await clock.settle();
    messenger.release();
    await clock.settle();
    expect(recorder.added).toEqual([]);
    gate.resolve();
    await closing;
    expect(recorder.added).toEqual(added);
  });

  it.each([
    ["was abandoned", "LedgerClosed"],
    ["has timed out", "AddQuorumTimeout"],
  ])("accepts no appends after a failed close if it %s meanwhile", async (event, code) => {
    const { clock, messenger, metadata, writer, recorder, append } = await started(2, ALL, {
      addEntryQuorumTimeoutSec: 1,
    });
    messenger.rule = () => "lose";
    await append();
    const write = Promise.withResolvers();
    metadata.put = () => write.promise;
    const closing = writer.close();
    if (event === "was abandoned") writer.abandon();
    await clock.advance(1_000);
    write.reject(new MetadataError("Unavailable", "the call was lost"));
    await expect(closing).rejects.toMatchObject({ code: "MetadataUnavailable" });
    messenger.release();
    await append();
    expect(recorder).toMatchObject({ added: [], errors: [code, code] });
  });

  it("stays closed if a bookie rejects an entry afterwards", async () => {
    const { clock, messenger, writer, onFailed, append, first, bookie } = await started(2);
    bookie(first[0]).storage.fence(writer.ledgerId);
    messenger.rule = () => "hold";
    await append();
    await writer.close();
    messenger.release();
    await clock.settle();
    expect(onFailed).not.toHaveBeenCalled();
  });
});

describe("a failed ledger writer", () => {
  it.each([
    ["fence", "LedgerFenced"],
    ["delete", "NoSuchLedger"],
  ])("reports a takeover once, after its appends, if one bookie had to %s the ledger", async (method, code) => {
    const { writer, recorder, append, first, bookie, metadata } = await started(3);
    const seen = [];
    writer.onFailed(() => seen.push([...recorder.errors]));
    bookie(first[0]).storage[method](writer.ledgerId);
    await append(2);
    expect(seen).toEqual([["LedgerFenced", "LedgerFenced"]]);
    const expected = failure("LedgerFenced", `taken over the ledger (bookie ${first[0]} responded with ${code})`);
    expect(writer.failure).toMatchObject(expected);
    writer.abandon();
    metadata.changes = "lost";
    await expect(writer.close()).rejects.toMatchObject({ code: "MetadataUnavailable" });
    const late = vi.fn();
    writer.onFailed(late);
    expect(late.mock.calls).toMatchObject([[expected]]);
  });

  it("names the abandonment as the reason", async () => {
    const { writer } = await started(2);
    const onFailed = vi.fn();
    writer.append(bytesOf("a"), { onFailed });
    writer.abandon();
    expect(onFailed.mock.calls).toMatchObject([[failure("LedgerClosed", "its writer was abandoned")]]);
    await expect(writer.close()).rejects.toMatchObject(failure("LedgerClosed", "open the ledger to recover it"));
  });
});

describe("with addEntryQuorumTimeoutSec", () => {
  const limited = (seconds) => started(2, ALL, { addEntryQuorumTimeoutSec: seconds });

  it("a ledger writer fails if its oldest append has waited for a whole period", async () => {
    const { clock, messenger, writer, recorder, append } = await limited(1);
    await append();
    await clock.advance(1_500);
    await append();
    await clock.advance(500);
    messenger.rule = () => "lose";
    await append(2);
    await clock.advance(1_499);
    expect(recorder).toMatchObject({ added: [0, 1], errors: [] });
    await clock.advance(1);
    expect(recorder.errors).toEqual(["AddQuorumTimeout", "AddQuorumTimeout"]);
    expect(writer.failure?.message).toContain(`${writer.ledgerId}:2: fewer than 2 bookies confirmed it within 1000 ms`);
  });

  it.each(["close", "abandon"])("a ledger writer does not fail after %s", async (method) => {
    const { clock, messenger, writer, append } = await limited(1);
    messenger.rule = () => "lose";
    await append(2);
    const timers = clock.pendingTimers;
    await writer[method]();
    expect(clock.pendingTimers).toBe(timers - 1);
    await clock.advance(2_000);
    expect(writer.failure).toBeUndefined();
  });
});
