import { encodeEntry } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { OffloadError } from "../../offload/offload-error.ts";
import type { ManagedLedger } from "../managed-ledger.ts";
import { EARLIEST_POSITION } from "../position.ts";
import { textOf } from "../storage-fixture.ts";
import { CopyReader } from "./copy-reader.ts";
import { EitherReader } from "./either-reader.ts";
import { NAME, offloadingTo, TieredFixture } from "./tiered-fixture.ts";

const HOUR_MS = 60 * 60_000;

async function texts(ledger: ManagedLedger): Promise<string[]> {
  const cursor = ledger.newNonDurableCursor("all", EARLIEST_POSITION);
  const read: string[] = [];
  while (cursor.hasMoreEntries()) read.push(...(await cursor.read(7, 1e9)).map(({ data }) => textOf(data)));
  await cursor.close();
  return read;
}

const upTo = (count: number): string[] => Array.from({ length: count }, (_, i) => `m${i}`);
const offloaded = ({ ledgers }: ManagedLedger): boolean[] => ledgers.map(({ offload }) => offload?.complete ?? false);

describe("a request to offload a topic", () => {
  it("copies all closed ledgers before a position, which are then read from both places", async () => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(35);
    const [, , third] = ledger.ledgers;
    expect(ledger.tiered.offloadBefore({ ledgerId: third?.ledgerId ?? 0, entryId: 3 })).toBe(true);
    expect(ledger.tiered.offloadBefore(ledger.lastConfirmed)).toBe(false);
    await fixture.until(() => ledger.tiered.status.status === "SUCCESS");
    expect(ledger.tiered.status).toEqual({ status: "SUCCESS", firstUnoffloaded: third?.ledgerId });
    expect(offloaded(ledger)).toEqual([true, true, false, false]);
    expect(ledger.tiered).toMatchObject({
      offloadedBytes: 10 * 2 + 10 * 3,
      lastLedgerId: ledger.ledgers[1]?.ledgerId,
      lastSuccessMs: fixture.clock.now(),
      lastFailureMs: 0,
    });
    expect(await texts(ledger)).toEqual(upTo(35));
  });

  it("is repeated for about a minute while the storage is unavailable", async () => {
    const fixture = await TieredFixture.start();
    const put = fixture.store.put.bind(fixture.store);
    fixture.store.put = () => Promise.reject(new OffloadError("StorageUnavailable", "no response"));
    const ledger = await fixture.filled(15);
    ledger.tiered.offloadBefore(ledger.lastConfirmed);
    await fixture.clock.advance(50_000);
    expect(ledger.tiered.status).toEqual({ status: "RUNNING" });
    await fixture.clock.advance(20_000);
    expect(ledger.tiered.status).toEqual({ status: "ERROR", lastError: "StorageUnavailable: no response" });

    ledger.tiered.offloadBefore(ledger.lastConfirmed);
    await fixture.clock.advance(10_000);
    fixture.store.put = put;
    await fixture.clock.advance(10_000);
    expect(ledger.tiered.status).toMatchObject({ status: "SUCCESS" });
    ledger.tiered.offloadBefore(ledger.lastConfirmed);
    await ledger.close();
  });

  it("fails without a driver", async () => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(15, { target: undefined });
    await fixture.offloadAll(ledger);
    expect(ledger.tiered.status).toEqual({
      status: "ERROR",
      lastError: `InvalidConfiguration: no offload driver is configured for ${NAME}`,
    });
  });
});

describe("offloading by thresholds", () => {
  it("keeps the latest ledgers on the bookies", async () => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(45, { thresholdBytes: 70 });
    await fixture.until(() => offloaded(ledger)[1] === true);
    await fixture.clock.settle();
    expect(offloaded(ledger)).toEqual([true, true, false, false, false]);
    expect(ledger.tiered.status).toEqual({ status: "NOT_RUN" });
  });

  it("offloads old ledgers when another one is closed", async () => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(15, { thresholdMs: HOUR_MS });
    await fixture.clock.advance(HOUR_MS);
    expect(offloaded(ledger)).toEqual([false, false]);
    await ledger.rollover();
    await fixture.until(() => offloaded(ledger)[0] === true);
    expect(offloaded(ledger)).toEqual([true, false, false]);
  });

  it("continues when the topic is loaded again", async () => {
    const fixture = await TieredFixture.start();
    const { put } = fixture.store;
    fixture.store.put = () => Promise.reject(new OffloadError("StorageUnavailable", "no response"));
    const before = await fixture.filled(15, { thresholdBytes: 0 });
    await fixture.until(() => fixture.errors.length > 0);
    await before.close();
    fixture.store.put = put;
    const ledger = await fixture.open(offloadingTo({ thresholdBytes: 0 }));
    await fixture.until(() => offloaded(ledger)[0] === true);
  });

  it("tries again later if the storage is unavailable", async () => {
    const fixture = await TieredFixture.start();
    const put = fixture.store.put.bind(fixture.store);
    fixture.store.put = () => Promise.reject(new OffloadError("StorageUnavailable", "no response"));
    const ledger = await fixture.filled(15, { thresholdBytes: 0 });
    await fixture.until(() => fixture.errors.length > 0);
    expect(fixture.errors[0]).toMatchObject({ code: "StorageUnavailable" });
    expect(ledger.tiered.lastFailureMs).toBe(fixture.clock.now());
    expect(await texts(ledger)).toEqual(upTo(15));
    fixture.store.put = put;
    await fixture.clock.advance(1000);
    await fixture.until(() => offloaded(ledger)[0] === true);
    expect(fixture.uuids()).toEqual([ledger.ledgers[0]?.offload?.uuid]);
  });
});

describe("the bookies' copies of an offloaded ledger", () => {
  it("are deleted after the deletion lag, while readers continue", async () => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(25, { deletionLagMs: HOUR_MS });
    const { bookkeeper } = fixture.node();
    const ids = ledger.ledgers.map(({ ledgerId }) => ledgerId);
    await fixture.offloadAll(ledger);
    await fixture.clock.advance(HOUR_MS - 1);
    expect(await bookkeeper.listLedgers()).toEqual(ids);
    const cursor = ledger.newNonDurableCursor("reader", EARLIEST_POSITION);
    expect((await cursor.read(5, 1e9)).map(({ data }) => textOf(data))).toEqual(upTo(5));
    await fixture.clock.advance(1);
    await fixture.until(() => ledger.ledgers[1]?.offload?.bookkeeperDeleted === true);
    await fixture.clock.settle();
    expect(await bookkeeper.listLedgers()).toEqual(ids.slice(2));
    expect((await cursor.read(5, 1e9)).map(({ data }) => textOf(data))).toEqual(upTo(10).slice(5));
    expect(await texts(ledger)).toEqual(upTo(25));
  });

  it.each(["missing", "truncated"] as const)("are kept if the other copy is %s", async (damage) => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(15, { deletionLagMs: HOUR_MS });
    await fixture.offloadAll(ledger);
    const { objects } = fixture.store;
    if (damage === "missing") objects.clear();
    else for (const [name, object] of objects) if (!name.endsWith("-index")) object.bytes = object.bytes.slice(0, 200);
    await fixture.clock.advance(HOUR_MS);
    await fixture.until(() => fixture.errors.length > 0);
    expect(fixture.errors[0]).toMatchObject({ code: damage === "missing" ? "ObjectNotFound" : "ObjectDamaged" });
    expect(ledger.ledgers[0]?.offload?.bookkeeperDeleted).toBe(false);
    expect(await texts(ledger)).toEqual(upTo(15));
  });

  it("are not needed by the next owner", async () => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(25, { deletionLagMs: 0 });
    await fixture.offloadAll(ledger);
    await ledger.terminate();
    await fixture.clock.advance(0);
    await fixture.until(() => ledger.ledgers[1]?.offload?.bookkeeperDeleted === true);
    await ledger.close();
    const next = await fixture.open(offloadingTo());
    expect(await texts(next)).toEqual(upTo(25));
  });
});

describe("no object is left", () => {
  it("after the topic was deleted", async () => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(35);
    await fixture.offloadAll(ledger);
    expect(fixture.uuids()).toHaveLength(3);
    await ledger.delete();
    await fixture.until(() => fixture.store.objects.size === 0);
  });

  it("after its ledger was trimmed, even if the storage was unavailable at the time", async () => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(35);
    await fixture.offloadAll(ledger);
    const remove = fixture.store.delete.bind(fixture.store);
    fixture.store.delete = () => Promise.reject(new OffloadError("StorageUnavailable", "no response"));
    await ledger.truncate();
    await fixture.clock.settle();
    expect(fixture.uuids()).toHaveLength(3);
    fixture.store.delete = remove;
    await fixture.clock.advance(1000);
    await fixture.until(() => fixture.store.objects.size === 0);
  });

  it.each(["before the data", "before the index", "before the list"])(
    "by an offload that dies %s is written",
    async (moment) => {
      const fixture = await TieredFixture.start();
      const { store } = fixture;
      const put = store.put.bind(store);
      let died = false;
      store.put = async (name, ...rest) => {
        const isIndex = name.endsWith("-index");
        if (moment === (isIndex ? "before the index" : "before the data")) died = true;
        if (!died) await put(name, ...rest);
        if (moment === "before the list" && isIndex) died = true;
        // A dead process never returns.
        if (died) await new Promise(() => undefined);
      };
      const ledger = await fixture.filled(15);
      expect(ledger.tiered.offloadBefore(ledger.lastConfirmed)).toBe(true);
      await fixture.until(() => died);
      expect((await fixture.stored()).ledgers[0]?.offload?.complete).toBe(false);

      store.put = put;
      const next = await fixture.open(offloadingTo());
      await fixture.until(() => store.objects.size === 0 && next.ledgers[0]?.offload === undefined);
      expect(await texts(next)).toEqual(upTo(15));
      await fixture.offloadAll(next);
      expect(fixture.uuids()).toEqual([next.ledgers[0]?.offload?.uuid]);
    },
  );

  it("if the topic is closed in the meantime", async () => {
    const fixture = await TieredFixture.start();
    const ledger = await fixture.filled(15);
    expect(ledger.tiered.offloadBefore(ledger.lastConfirmed)).toBe(true);
    await ledger.close();
    await fixture.until(() => fixture.store.objects.size === 0);
    expect((await fixture.stored()).ledgers[0]).not.toHaveProperty("offload");
  });
});

it("a damaged message in tiered storage is read from the bookies", async () => {
  const metadata = { producerName: "p", sequenceId: 0, publishTime: 0 };
  const intact = encodeEntry(metadata, new Uint8Array(100));
  const damaged = intact.slice();
  damaged[damaged.length - 1] = 1;
  const copyOf = (payload: Uint8Array) => async () => ({
    lastConfirmed: 0,
    read: async () => [{ entryId: 0, payload }],
  });
  const reader = new EitherReader(0, async () => new CopyReader(0, copyOf(damaged)), copyOf(intact));
  expect((await reader.read(0, 0))[0]?.payload).toBe(intact);
});

it("a ledger that cannot be read in tiered storage is read from the bookies", async () => {
  const fixture = await TieredFixture.start();
  const ledger = await fixture.filled(15);
  await fixture.offloadAll(ledger);
  fixture.store.read = () => Promise.reject(new OffloadError("StorageUnavailable", "no response"));
  expect(await texts(ledger)).toEqual(upTo(15));
});

it("reports an archived copy instead of the failure of the preferred bookies", async () => {
  const archived = new OffloadError("ObjectArchived", "restore it");
  const reader = new EitherReader(
    0,
    () => Promise.reject(new Error("no bookie has it")),
    () => Promise.reject(archived),
  );
  await expect(reader.read(0, 0)).rejects.toBe(archived);
});
