import { crc32c } from "@pulsewire/protocol";
import { createSeededRandom } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import type { LedgerReader } from "../bookkeeper/client/ledger-reader.ts";
import { BlockOffloader } from "./block-offloader.ts";
import type { LedgerSize, OffloadedCopy } from "./ledger-offloader.ts";
import { closedLedger, payloadsOf } from "./offload-fixture.ts";
import { ReadBuffers } from "./read-buffers.ts";
import { MemoryObjectStore } from "./stores/memory-store.ts";

const COPY: OffloadedCopy = {
  ledgerId: 7,
  uuid: "0cb3c258-5b62-4799-9e8b-01cc87b834e8",
  ledgerName: "public/default/persistent/t",
};
/** Fits all ledgers of these tests. */
const SIZE: LedgerSize = { entries: 1, sizeBytes: 1e9 };
const DATA = `${COPY.uuid}-ledger-7`;

function setUp(blockBytesMax?: number): { store: MemoryObjectStore; offloader: BlockOffloader } {
  const store = new MemoryObjectStore();
  const buffers = new ReadBuffers(16 * 1024 * 1024);
  const options = { store, buffers, clusterName: "standalone" };
  return {
    store,
    offloader: new BlockOffloader(blockBytesMax === undefined ? options : { ...options, blockBytesMax }),
  };
}

/** Returns the checksums of entries, which are compared faster than their bytes. */
async function checksums(reader: LedgerReader, first: number, last: number): Promise<number[]> {
  const entries = await reader.read(first, last);
  expect(entries.map(({ entryId }) => entryId)).toEqual(Array.from(entries, (_, i) => first + i));
  return entries.map(({ payload }) => crc32c(payload));
}

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");

describe("the data object", () => {
  it("has one block without padding if all entries fit", async () => {
    const { store, offloader } = setUp();
    await offloader.write(closedLedger(payloadsOf(1, 2)), COPY);
    const { bytes } = store.objects.get(DATA) ?? expect.fail();
    const header = "fbdbabcb" + "0000000000000080" + "000000000000009b" + "0000000000000000";
    expect(hex(bytes)).toBe(`${header.padEnd(256, "0")}000000010000000000000000010000000200000000000000010202`);
  });

  it("fills each full block with padding", async () => {
    const { store, offloader } = setUp(128 + 2 * 22 + 5);
    await offloader.write(closedLedger(payloadsOf(10, 10, 10)), COPY);
    const { bytes } = store.objects.get(DATA) ?? expect.fail();
    expect(hex(bytes.subarray(128 + 44, 177))).toBe("fedcdeadfe");
    expect(hex(bytes.subarray(177, 177 + 28))).toBe(
      "fbdbabcb" + "0000000000000080" + "0000000000000096" + "0000000000000002",
    );
    expect(bytes.length).toBe(177 + 150);
  });
});

describe("a ledger in object storage", () => {
  it("returns its entries in any order of reads", async () => {
    const { offloader } = setUp(128 + 300_000);
    const random = createSeededRandom(1);
    const sizes = Array.from({ length: 400 }, () => random.integer(20_000));
    const written = payloadsOf(...sizes, 2_500_000, 0, 1);
    await offloader.write(closedLedger(written), COPY);
    const expected = written.map((payload) => crc32c(payload));
    const reader = await offloader.open(COPY, SIZE);
    expect(reader.lastConfirmed).toBe(402);
    for (let i = 0; i < 100; i++) {
      const first = random.integer(403);
      const last = Math.min(402, first + random.integer(50));
      expect(await checksums(reader, first, last)).toEqual(expected.slice(first, last + 1));
    }
    expect(await checksums(reader, 0, 402)).toEqual(expected);
  });

  it("is read in large parts, each of them once", async () => {
    const { store, offloader } = setUp();
    await offloader.write(closedLedger(payloadsOf(...new Array<number>(3000).fill(1000))), COPY);
    const reader = await offloader.open(COPY, SIZE);
    let reads = 0;
    const read = store.read.bind(store);
    store.read = (...range) => {
      reads++;
      return read(...range);
    };
    for (let first = 0; first < 3000; first += 10) await reader.read(first, first + 9);
    expect(reads).toBe(2);
  });

  it("requests the next parts in advance if it is read in order", async () => {
    const { store, offloader } = setUp();
    await offloader.write(closedLedger(payloadsOf(...new Array<number>(110).fill(100_000))), COPY);
    const reader = await offloader.open(COPY, SIZE);
    const offsets: number[] = [];
    const read = store.read.bind(store);
    store.read = (name, offset, length) => {
      offsets.push(offset / 1024 / 1024);
      return read(name, offset, length);
    };
    await reader.read(0, 0);
    expect(offsets).toEqual([0]);
    await reader.read(11, 11);
    expect(offsets).toEqual([0, 1, 5]);
    await reader.read(53, 53);
    expect(offsets).toEqual([0, 1, 5, 9]);
  });

  it("cannot be opened without its index", async () => {
    const { store, offloader } = setUp();
    await offloader.write(closedLedger(payloadsOf(1)), COPY);
    store.objects.delete(`${DATA}-index`);
    await expect(offloader.open(COPY, SIZE)).rejects.toMatchObject({ code: "ObjectNotFound" });
  });

  it.each([
    ["a damaged index", `${DATA}-index`, 30, "open"],
    ["a truncated index", `${DATA}-index`, -1, "open"],
    ["a damaged length of an entry", DATA, 128, "read"],
    ["a damaged entry id", DATA, 128 + 11, "read"],
    ["truncated data", DATA, -1, "read"],
  ])("reports %s", async (_, name, at, fails) => {
    const { store, offloader } = setUp();
    await offloader.write(closedLedger(payloadsOf(100, 100)), COPY);
    const object = store.objects.get(name) ?? expect.fail();
    if (at < 0) object.bytes = object.bytes.slice(0, at);
    else object.bytes[at] = 0xff;
    const opening = offloader.open(COPY, SIZE);
    const damaged = { code: "ObjectDamaged", message: expect.stringContaining(DATA) };
    if (fails === "open") await expect(opening).rejects.toMatchObject(damaged);
    else await expect((await opening).read(0, 1)).rejects.toMatchObject(damaged);
  });

  it("does not request more bytes than the ledger can have", async () => {
    const { store, offloader } = setUp();
    await offloader.write(closedLedger(payloadsOf(100, 100, 100)), COPY);
    const data = store.objects.get(DATA) ?? expect.fail();
    const damaged = { code: "ObjectDamaged" };
    await expect((await offloader.open(COPY, { entries: 3, sizeBytes: 299 })).read(0, 2)).rejects.toMatchObject(
      damaged,
    );
    const reader = await offloader.open(COPY, { entries: 3, sizeBytes: 300 });
    expect(await reader.read(0, 2)).toHaveLength(3);
    new DataView(data.bytes.buffer, data.bytes.byteOffset).setUint32(128, 301);
    const again = await offloader.open(COPY, { entries: 3, sizeBytes: 300 }, { uncached: true });
    await expect(again.read(0, 0)).rejects.toMatchObject({ ...damaged, message: expect.stringContaining("length") });
  });

  it("never loops, whichever part of its index is damaged", async () => {
    const { store, offloader } = setUp(400);
    await offloader.write(closedLedger(payloadsOf(...new Array<number>(9).fill(100))), COPY);
    const index = store.objects.get(`${DATA}-index`) ?? expect.fail();
    const intact = index.bytes;
    const read = store.read.bind(store);
    let reads = 0;
    store.read = (...range) => (++reads > 100 ? Promise.reject(new Error("endless")) : read(...range));
    for (let bit = 0; bit < intact.length * 8; bit += 7) {
      index.bytes = intact.slice();
      (index.bytes[bit >> 3] as number) ^= 1 << (bit & 7);
      reads = 0;
      const outcome = await offloader
        .open(COPY, SIZE)
        .then((reader) => reader.read(0, 8))
        .then(
          (entries) => (entries.length === 9 ? "intact" : "incomplete"),
          ({ code, message }: { code?: string; message: string }) => code ?? message,
        );
      expect(["intact", "ObjectDamaged"], `bit ${bit}`).toContain(outcome);
    }
  });

  it("leaves no object after it was deleted", async () => {
    const { store, offloader } = setUp();
    await offloader.write(closedLedger(payloadsOf(1)), COPY);
    expect([...store.objects.keys()]).toEqual([DATA, `${DATA}-index`]);
    await offloader.delete(COPY);
    await offloader.delete(COPY);
    expect(store.objects.size).toBe(0);
  });
});

it("skips an object that is deleted while the objects are listed", async () => {
  const { store, offloader } = setUp();
  await offloader.write(closedLedger(payloadsOf(1)), COPY);
  const metadataOf = store.metadataOf.bind(store);
  store.metadataOf = (name) => store.delete(DATA).then(() => metadataOf(name));
  const names: string[] = [];
  for await (const { name } of offloader.list()) names.push(name);
  expect(names).toEqual([`${DATA}-index`]);
});
