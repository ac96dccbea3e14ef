import { expect, test } from "vitest";
import type { ManagedLedger } from "./managed-ledger.ts";
import { append, StorageFixture } from "./storage-fixture.ts";

const TEXT = "x".repeat(100);

async function fill(ledger: ManagedLedger, entries: number): Promise<void> {
  for (let i = 0; i < entries; i++) await append(ledger, TEXT);
}

test("the entry cache evicts entries that all active cursors have read before it evicts older, unread entries", async () => {
  const fixture = await StorageFixture.start();
  const { factory } = fixture.node(64_000);
  const [slow, fast] = await Promise.all([factory.open("a/slow"), factory.open("a/fast")]);
  const slowReader = await slow.openCursor("sub", { initialPosition: "earliest" });
  const fastReader = await fast.openCursor("sub", { initialPosition: "earliest" });
  await fill(slow, 200);
  // Read only a few entries, so that the cursor is active but behind.
  await slowReader.read(10, 1e9);
  for (let i = 0; i < 20; i++) {
    await fill(fast, 100);
    await fastReader.read(100, 1e9);
  }
  expect(factory.cache.stats.misses).toBe(0);
  const before = factory.cache.stats.hits;
  expect(await slowReader.read(190, 1e9)).toHaveLength(190);
  expect(factory.cache.stats.misses).toBe(0);
  expect(factory.cache.stats.hits - before).toBeGreaterThanOrEqual(190);
  expect(factory.cache.usedBytes).toBeLessThanOrEqual(64_000);
});

test("the entry cache evicts the oldest entries if no entry has been read by all cursors", async () => {
  const fixture = await StorageFixture.start();
  const { factory } = fixture.node(20_000);
  const ledger = await factory.open("a/t");
  const reader = await ledger.openCursor("sub", { initialPosition: "earliest" });
  await reader.read(1, 1e9);
  await fill(ledger, 600);
  expect(factory.cache.usedBytes).toBeLessThanOrEqual(20_000);
  let read = 0;
  while (reader.hasMoreEntries()) read += (await reader.read(100, 1e9)).length;
  expect(read).toBe(600);
  expect(factory.cache.stats.misses).toBeGreaterThan(300);
  expect(factory.cache.stats.hits).toBeGreaterThan(0);
  expect(factory.cache.stats.evictedBytes).toBeGreaterThan(30_000);
});

test("a managed ledger reads all entries from bookies if its cache is disabled", async () => {
  const fixture = await StorageFixture.start();
  const { factory } = fixture.node(0);
  const ledger = await factory.open("a/t");
  const reader = await ledger.openCursor("sub", { initialPosition: "earliest" });
  await fill(ledger, 5);
  expect(await reader.read(10, 1e9)).toHaveLength(5);
  expect(factory.cache.stats).toMatchObject({ hits: 0, misses: 5 });
});

test("the entry cache limits the number of tiny entries", async () => {
  const { factory } = (await StorageFixture.start()).node(20_000);
  const ledger = await factory.open("a/t");
  for (let i = 0; i < 200; i++) await append(ledger, "x");
  expect(factory.cache.stats.evictions).toBeGreaterThan(0);
});

test("the entry cache releases entries once all cursors have acknowledged them", async () => {
  const { factory } = (await StorageFixture.start()).node();
  const ledger = await factory.open("a/t");
  const append = (count) =>
    Promise.all(
      Array.from(
        { length: count },
        () =>
          new Promise((onAppended, onAppendFailed) =>
            ledger.append(new Uint8Array(200), { onAppended, onAppendFailed }),
          ),
      ),
    );
  const fast = await ledger.openCursor("fast");
  const slow = await ledger.openCursor("slow");
  await append(650);
  fast.clearBacklog();
  await append(64);
  expect(factory.cache.usedBytes).toBe(714 * 200);
  slow.clearBacklog();
  await append(64);
  expect(factory.cache.usedBytes).toBe((778 - 640) * 200);
  await slow.reset(ledger.firstPosition);
  expect(await slow.read(100, 1e9)).toHaveLength(100);
});
