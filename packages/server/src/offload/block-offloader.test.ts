import * as fc from "fast-check";
import { expect, it } from "vitest";
import { wholeNumber } from "../edges-fixture.ts";
import { BlockOffloader } from "./block-offloader.ts";
import { closedLedger, payloadsOf } from "./offload-fixture.ts";
import { ReadBuffers } from "./read-buffers.ts";
import { MemoryObjectStore } from "./stores/memory-store.ts";

const UUID = "0cb3c258-5b62-4799-9e8b-01cc87b834e8";

/** A block has 60 bytes for entries, each with a head of 12. These sizes leave no room, less than a head, or too little. */
const BLOCK_BYTES = 128 + 60;
const sizes = fc.array(fc.constantFrom(0, 1, 17, 18, 19, 35, 36, 37, 44, 47, 48, 49, 300), {
  minLength: 1,
  maxLength: 12,
});

/** Reads a data object from its start, by Pulsar's format and without the index. */
function entriesIn(bytes) {
  const data = Buffer.from(bytes);
  const entries = [];
  for (let start = 0, end = 0; start < data.length; start = end) {
    const header = [data.readUInt32BE(start), data.readBigUInt64BE(start + 4), data.readBigUInt64BE(start + 20)];
    expect(header).toEqual([0xfbdbabcb, 128n, BigInt(entries.length)]);
    end = start + Number(data.readBigUInt64BE(start + 12));
    let at = start + 128;
    while (at < end && data[at] !== 0xfe) {
      const next = at + 12 + data.readUInt32BE(at);
      entries.push([Number(data.readBigUInt64BE(at + 4)), data.toString("hex", at + 12, next)]);
      at = next;
    }
    expect(data.toString("hex", at, end)).toBe("".padEnd(2 * (end - at), "fedcdead"));
  }
  return entries;
}

it("writes blocks in Pulsar's format, and reads any ranges of entries from them", async () => {
  const ranges = fc.array(fc.tuple(fc.nat(), fc.nat()), { maxLength: 4 });
  const property = fc.property(wholeNumber, sizes, ranges, async (ledgerId, lengths, reads) => {
    const store = new MemoryObjectStore();
    const buffers = new ReadBuffers(16 * 1024 * 1024);
    const offloader = new BlockOffloader({ store, buffers, clusterName: "c", blockBytesMax: BLOCK_BYTES });
    const copy = { ledgerId, uuid: UUID, ledgerName: "public/default/persistent/t" };
    const payloads = payloadsOf(...lengths);
    const ledger = closedLedger(payloads, ledgerId);
    await offloader.write(ledger, copy);
    const expected = payloads.map((payload, entryId) => [entryId, payload.toHex()]);
    expect(entriesIn(store.objects.get(`${UUID}-ledger-${ledgerId}`).bytes)).toEqual(expected);

    const reader = await offloader.open(copy, { entries: lengths.length, sizeBytes: ledger.metadata.lengthBytes });
    expect(reader.lastConfirmed).toBe(lengths.length - 1);
    for (const ends of [...reads, [0, lengths.length - 1]]) {
      const [first, last] = ends.map((end) => end % lengths.length).sort((a, b) => a - b);
      const read = (await reader.read(first, last)).map(({ entryId, payload }) => [entryId, payload.toHex()]);
      expect(read).toEqual(expected.slice(first, last + 1));
    }
    expect(await Array.fromAsync(offloader.list())).toMatchObject([
      { uuid: UUID, ledgerId },
      { uuid: UUID, ledgerId },
    ]);
    await offloader.delete(copy);
    expect(store.objects.size).toBe(0);
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});
