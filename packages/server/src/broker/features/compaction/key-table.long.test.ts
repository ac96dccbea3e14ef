import { expect, it } from "vitest";
import { KeyTable } from "./key-table.ts";

it("a table of keys knows the last message of each key, also after it has grown", () => {
  const table = new KeyTable(8);
  const at = (i: number) => ({ ledgerId: 2 ** 40 + (i % 3), entryId: i });
  for (let i = 0; i < 20_000; i++) table.set(`key ${i % 5000}`, at(i), i % 7 === 0 ? -1 : i % 7);
  expect(table.size).toBe(5000);
  for (let i = 0; i < 20_000; i++) {
    const isLast = table.isLast(`key ${i % 5000}`, at(i), i % 7 === 0 ? -1 : i % 7);
    if (isLast !== i >= 15_000) throw new Error(`message ${i} is last: ${isLast}`);
  }
  const entries = new Set<number>();
  for (let slot = 0; slot < table.capacity; slot++) {
    table.visitEntry(slot, (ledgerId, entryId) => {
      expect(ledgerId).toBe(at(entryId).ledgerId);
      entries.add(entryId);
    });
  }
  expect([entries.size, Math.min(...entries)]).toEqual([5000, 15_000]);
  expect(table.isLast("key 1", at(15_001), 99)).toBe(false);
  expect(table.isLast("unknown", at(1), 1)).toBe(false);
});
