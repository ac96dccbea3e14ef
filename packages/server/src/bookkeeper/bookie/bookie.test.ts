import { createMemoryMessenger, ManualClock } from "@pulsewire/runtime";
import { describe, expect, it, vi } from "vitest";
import { createMemoryMetadata } from "../../metadata/metadata-service.ts";
import { UnreliableMetadata } from "../../metadata/unreliable-metadata-fixture.ts";
import { bytesOf } from "../bookkeeper-fixture.ts";
import { AVAILABLE_BOOKIES_KEY, READONLY_BOOKIES_KEY } from "../wire/bookie-registration.ts";
import { ledgerKey } from "../wire/ledger-key.ts";
import { startBookie } from "./bookie.ts";
import { MemoryLedgerStorage } from "./memory/memory-ledger-storage.ts";
import { entryOf } from "./records/entry-fixture.ts";

const WRITABLE = `${AVAILABLE_BOOKIES_KEY}/bookie`;
const READ_ONLY = `${READONLY_BOOKIES_KEY}/bookie`;

/** Starts a bookie. `ask` sends a request and returns all responses since the last call. */
async function started({ storage = new MemoryLedgerStorage(), ...options } = {}) {
  const clock = new ManualClock();
  const service = createMemoryMetadata({ clock });
  const session = service.session();
  const metadata = new UnreliableMetadata(session);
  const messenger = createMemoryMessenger();
  const responses = [];
  messenger.attach("broker", (_from, response) => responses.push(response));
  const bookie = await startBookie({ id: "bookie", messenger, metadata, storage, clock, ...options });
  const answers = async () => {
    await clock.settle();
    return responses.splice(0);
  };
  const ask = (request) => {
    messenger.send("broker", "bookie", { requestId: 7, ledgerId: 1, ...request });
    return answers();
  };
  const add = async (entries, recovery = false) => (await ask({ type: "add", entries, recovery }))[0]?.codes;
  const keys = async () => {
    const found = [await service.session().exists(WRITABLE), await service.session().exists(READ_ONLY)];
    return [WRITABLE, READ_ONLY].filter((_, i) => found[i]);
  };
  return { clock, service, session, metadata, storage, bookie, answers, ask, add, keys };
}

const failure = () => Promise.reject(new Error("the disk is broken"));

describe.each([
  ["a read of entries", { type: "read", entryIds: [1] }],
  ["a read of the LAC", { type: "read-lac" }],
])("%s", (_, request) => {
  it("fences the ledger for its writer if it belongs to a recovery", async () => {
    const { ask, add } = await started();
    await ask({ ...request, fence: true });
    expect(await add([entryOf(1, 1), entryOf(2, 0)])).toEqual(["LedgerFenced", "Ok"]);
    expect(await add([entryOf(1, 1)], true)).toBe("Ok");
  });

  it("does not fence the ledger otherwise", async () => {
    const { ask, add } = await started();
    await ask({ ...request, fence: false });
    expect(await add([entryOf(1, 1)])).toBe("Ok");
  });

  it("waits for the fence, and sees the entries that were stored before it", async () => {
    const { ask, add, answers, storage } = await started();
    const durable = Promise.withResolvers();
    storage.fence = () => durable.promise;
    expect(await ask({ ...request, fence: true })).toEqual([]);
    await add([entryOf(1, 1)]);
    durable.resolve();
    expect(await answers()).toMatchObject([request.type === "read" ? { entries: [{ entryId: 1 }] } : { lac: 0 }]);
  });
});

describe("a bookie", () => {
  it("returns entries in the requested order, with a gap for a missing one, and counts them", async () => {
    const { ask, add, bookie } = await started();
    const entries = [entryOf(1, 0, "ab"), entryOf(1, 1, "cde")];
    expect(await ask({ type: "add", entries, recovery: false })).toEqual([
      { type: "added", requestId: 7, codes: "Ok" },
    ]);
    await add([entryOf(2, 0, "f")]);
    expect(await ask({ type: "read", entryIds: [1, 0] })).toMatchObject([{ entries: entries.toReversed() }]);
    expect(bookie.stats).toEqual({ addedEntries: 3, addedBytes: 6, readEntries: 2, readBytes: 5, rejectedEntries: 0 });
    expect(await ask({ type: "read", entryIds: [2, 0] })).toEqual([
      { type: "entries", requestId: 7, code: "Ok", entries: [undefined, entries[0]] },
    ]);
    expect(bookie.stats.readBytes).toBe(7);
  });

  it("reports the highest LAC of a ledger, or -1 for an unknown ledger", async () => {
    const { ask, add } = await started();
    await add([entryOf(1, 5), entryOf(1, 3)]);
    const lac = { type: "lac", requestId: 7 };
    expect(await ask({ type: "read-lac", fence: false })).toEqual([{ ...lac, code: "Ok", fenced: false, lac: 4 }]);
    expect(await ask({ type: "read-lac", ledgerId: 2, fence: true })).toEqual([
      { ...lac, code: "NoSuchLedger", fenced: true, lac: -1 },
    ]);
  });

  it("rejects entries of a deleted ledger", async () => {
    const { ask, add } = await started();
    expect(await ask({ type: "delete-ledger" })).toEqual([{ type: "deleted", requestId: 7, code: "Ok" }]);
    expect(await add([entryOf(1, 0)])).toEqual(["NoSuchLedger"]);
  });

  it.each([
    [{ type: "read", entryIds: [0], fence: true }, "fence", { type: "entries", entries: [] }],
    [{ type: "read-lac", fence: true }, "fence", { type: "lac", fenced: false, lac: -1 }],
    [{ type: "delete-ledger" }, "delete", { type: "deleted" }],
  ])("responds to %o with StorageFailed if the storage cannot %s", async (request, method, response) => {
    const { ask, storage } = await started();
    storage[method] = failure;
    expect(await ask(request)).toEqual([{ ...response, requestId: 7, code: "StorageFailed" }]);
  });

  it("is busy until it has responded, and ignores an unknown request", async () => {
    const { ask, answers, storage, bookie } = await started();
    expect(await ask({ type: "from-a-later-version" })).toEqual([]);
    expect(bookie.isBusy).toBe(false);
    const read = Promise.withResolvers();
    storage.read = () => read.promise;
    await ask({ type: "read", entryIds: [0] });
    expect(bookie.isBusy).toBe(true);
    read.resolve(entryOf(1, 0));
    expect(await answers()).toMatchObject([{ entries: [{ entryId: 0 }] }]);
    expect(bookie.isBusy).toBe(false);
  });

  it("accepts only entries of a recovery while it is read-only", async () => {
    const { add, bookie, storage, keys } = await started();
    await bookie.setReadOnly(true);
    expect([bookie.readOnly, await keys()]).toEqual([true, [READ_ONLY]]);
    expect(await add([entryOf(1, 0), entryOf(1, 1)])).toBe("ReadOnly");
    expect(bookie.stats).toMatchObject({ addedEntries: 0, rejectedEntries: 2 });
    expect(storage.storedBytes).toBe(0);
    expect(await add([entryOf(1, 0)], true)).toBe("Ok");
    await bookie.setReadOnly(false);
    expect([bookie.readOnly, await keys()]).toEqual([false, [WRITABLE]]);
    expect(await add([entryOf(1, 1)])).toBe("Ok");
  });

  it("stores only the missing entries of a recovery while it is read-only", async () => {
    const { add, bookie, storage } = await started();
    storage.addMissing = vi.fn((_entries, listener) => listener.onStored("Ok"));
    await add([entryOf(1, 0)]);
    await add([entryOf(1, 1)], true);
    await bookie.setReadOnly(true);
    expect(await add([entryOf(1, 2)], true)).toBe("Ok");
    expect(storage.addMissing).toHaveBeenCalledExactlyOnceWith([entryOf(1, 2)], expect.anything());
  });
});

describe("a bookie that may have lost a ledger", () => {
  const inLimbo = () => started({ storage: new MemoryLedgerStorage({ ids: [1], lastId: -1 }), clock: undefined });

  it("never reports that an entry does not exist", async () => {
    const { ask, add } = await inLimbo();
    await add([entryOf(1, 0)], true);
    expect(await ask({ type: "read", entryIds: [0, 1] })).toEqual([
      { type: "entries", requestId: 7, code: "StorageFailed", entries: [] },
    ]);
  });

  it.each([
    [true, ["LedgerFenced"]],
    [false, "Ok"],
  ])("ends only the limbo that a request names, with fence: %s", async (fence, codes) => {
    const { ask, add, storage } = await inLimbo();
    const [{ limbo: earlier }] = await ask({ type: "limbo" });
    vi.spyOn(storage, "losses", "get").mockReturnValue(1);
    const [{ limbo }] = await ask({ type: "limbo", ended: earlier, fence });
    expect(storage.isInLimbo(1)).toBe(true);
    expect(await ask({ type: "limbo", ended: limbo, fence })).toEqual([{ type: "limbo", requestId: 7, code: "Ok" }]);
    expect(await add([entryOf(1, 0)])).toEqual(codes);
  });

  it("reports that it cannot end the limbo", async () => {
    const { ask, storage } = await inLimbo();
    const [{ limbo }] = await ask({ type: "limbo" });
    storage.endLimbo = failure;
    expect(await ask({ type: "limbo", ended: limbo })).toEqual([
      { type: "limbo", requestId: 7, code: "StorageFailed" },
    ]);
  });
});

describe("a bookie that may have forgotten a ledger", () => {
  const forgetful = () => started({ storage: new MemoryLedgerStorage({ ids: [], lastId: 1 }) });

  it.each([
    ["OPEN", "Ok"],
    ["IN_RECOVERY", ["Ok", "LedgerFenced"]],
    ["CLOSED", ["Ok", "LedgerFenced"]],
    ["deleted", ["Ok", "NoSuchLedger"]],
  ])("checks the metadata, and responds to the writer of a ledger that is %s with %j", async (state, codes) => {
    const { ask, metadata } = await forgetful();
    if (state !== "deleted") await metadata.put(ledgerKey(1), bytesOf(JSON.stringify({ state })));
    const entries = [entryOf(2, 0), entryOf(1, 0)];
    expect(await ask({ type: "add", entries, recovery: false })).toEqual([{ type: "added", requestId: 7, codes }]);
  });

  it("needs the metadata store only for that ledger", async () => {
    const { ask, add, metadata } = await forgetful();
    metadata.reads = "lost";
    expect(await add([entryOf(2, 0)])).toBe("Ok");
    expect(await ask({ type: "add", entries: [entryOf(1, 0)] })).toEqual([
      { type: "added", requestId: 7, codes: "StorageFailed" },
    ]);
  });

  it("stores nothing if it is killed during the check", async () => {
    const { add, metadata, bookie, storage } = await forgetful();
    metadata.get = async () => {
      bookie.kill();
      return { value: bytesOf('{"state":"OPEN"}') };
    };
    expect(await add([entryOf(1, 0)])).toBeUndefined();
    expect(storage.storedBytes).toBe(0);
  });
});

describe("a bookie's garbage collection", () => {
  it.each([
    [undefined, 900_000],
    [50, 50],
  ])("with gcWaitTimeMs %s deletes unknown ledgers after %d ms", async (gcWaitTimeMs, waitMs) => {
    const storage = new MemoryLedgerStorage();
    storage.fence(1);
    const { clock } = await started({ storage, gcWaitTimeMs });
    await clock.advance(waitMs - 1);
    expect(storage.ledgerCount).toBe(1);
    await clock.advance(1);
    expect(storage.ledgerCount).toBe(0);
  });

  it("runs at the start if a ledger is in limbo", async () => {
    const { clock, storage } = await started({ storage: new MemoryLedgerStorage({ ids: [1], lastId: 1 }) });
    await clock.settle();
    expect(storage.isInLimbo(1)).toBe(false);
  });

  it.each([
    [{}, 1],
    [{ clock: undefined }, 0],
  ])("runs on request only if the bookie has a clock: %o", async (options, collected) => {
    const { add, bookie } = await started(options);
    await add([entryOf(1, 0)]);
    expect(await bookie.collectGarbage()).toBe(collected);
  });
});

describe("the end of a bookie", () => {
  it("a killed bookie sends no response, and leaves its registration and its storage alone", async () => {
    const { clock, ask, add, bookie, storage, keys } = await started({ gcWaitTimeMs: 10 });
    await add([entryOf(1, 0)]);
    const read = Promise.withResolvers();
    storage.read = () => read.promise;
    await ask({ type: "read", entryIds: [0] });
    expect(bookie.killed).toBe(false);
    bookie.kill();
    expect(bookie).toMatchObject({ killed: true, isBusy: false });
    read.resolve("NoSuchEntry");
    expect(await ask({ type: "delete-ledger" })).toEqual([]);
    await bookie.setReadOnly(true);
    await clock.advance(10);
    expect([await keys(), storage.ledgerCount]).toEqual([[WRITABLE], 1]);
    await bookie.setReadOnly(false);
    await bookie.stop();
    expect([await keys(), storage.ledgerCount]).toEqual([[WRITABLE], 0]);
  });

  it.each([
    ["answered", []],
    ["lost", [WRITABLE]],
  ])("a bookie stops and closes its storage if the deletion of its registration is %s", async (fate, left) => {
    const { add, bookie, metadata, storage, keys } = await started();
    await bookie.start();
    await add([entryOf(1, 0)]);
    metadata.changes = fate;
    await bookie[Symbol.asyncDispose]();
    expect(await add([entryOf(1, 1)])).toBeUndefined();
    expect([await keys(), storage.ledgerCount]).toEqual([left, 0]);
  });

  it("a stopped bookie does not finish a change of its registration", async () => {
    const { bookie, keys } = await started();
    await Promise.all([bookie.setReadOnly(true), bookie.stop()]);
    expect(await keys()).toEqual([]);
  });

  it("the registration ends with the bookie's session", async () => {
    const { service, session, keys } = await started();
    service.expire(session);
    expect(await keys()).toEqual([]);
  });
});

it("a bookie without a clock reports a failed change of its registration", async () => {
  const { bookie, metadata } = await started({ clock: undefined });
  metadata.changes = "lost";
  await bookie.setReadOnly(false);
  await expect(bookie.setReadOnly(true)).rejects.toMatchObject({ code: "Unavailable" });
});

it("a bookie becomes read-only even if its old registration is gone", async () => {
  const { bookie, metadata, keys } = await started({ clock: undefined });
  await metadata.delete(WRITABLE);
  await bookie.setReadOnly(true);
  expect(await keys()).toEqual([READ_ONLY]);
});

it("a bookie stores the entries of a known ledger before it handles the next request", async () => {
  const { ask } = await started();
  const responses = await Promise.all([
    ask({ type: "add", entries: [entryOf(1, 3)] }),
    ask({ type: "read-lac", fence: true }),
  ]);
  expect(responses.flat()).toMatchObject([{ codes: "Ok" }, { lac: 2 }]);
});
