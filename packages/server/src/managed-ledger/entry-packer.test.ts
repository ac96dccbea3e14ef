import { expect, it } from "vitest";
import { EntryPacker } from "./entry-packer.ts";
import { StorageFixture } from "./storage-fixture.ts";

it.each([100, 3000, 5000, 30_000, 60_000])(
  "stored entries of %i bytes keep little of their socket reads in memory",
  async (size) => {
    const fixture = await StorageFixture.start();
    const ledger = await fixture.node().factory.open("a/t");
    const cursor = await ledger.openCursor("s");
    for (let i = 0; i < 50; i++) {
      const entry = new Uint8Array(65_536).subarray(7, 7 + size).fill(i);
      await new Promise((onAppended, onAppendFailed) => ledger.append(entry, { onAppended, onAppendFailed }));
    }
    const stored = (await cursor.read(50, 1e9)).map(({ data }) => data);
    expect(stored.map((data) => [data.length, data[0], data.at(-1)])).toEqual(
      Array.from({ length: 50 }, (_, i) => [size, i, i]),
    );
    const keptBytes = [...new Set(stored.map(({ buffer }) => buffer))].reduce((sum, one) => sum + one.byteLength, 0);
    expect(keptBytes).toBeLessThan(1.5 * 50 * size);
  },
);

it("packs texts of any size and alphabet", () => {
  const packer = new EntryPacker();
  const texts = ["first", "größe", "next", "ab😀", "", "x".repeat(5000), "last"];
  expect(texts.map((text) => packer.packText(text)).map((bytes) => new TextDecoder().decode(bytes))).toEqual(texts);
});
