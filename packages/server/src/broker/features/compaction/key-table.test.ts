import { expect, it } from "vitest";
import { KeyTable } from "./key-table.ts";

const KEYS = 100;
const at = (i: number) => ({ ledgerId: 2 ** 40 + (i % 3), entryId: i });
const batchIndexOf = (i: number): number => (i % 7) - 1;

// With 100 messages, no key is written again after the table has grown.
it.each([100, 150, 400])("a table that has grown knows the last message of each key among %d messages", (count) => {
  const table = new KeyTable(8);
  const messages = Array.from({ length: count }, (_, i) => i);
  for (const i of messages) table.set(`key ${i % KEYS}`, at(i), batchIndexOf(i));
  expect([table.size, table.capacity]).toEqual([KEYS, 256]);
  const last = messages.slice(-KEYS);
  expect(messages.filter((i) => table.isLast(`key ${i % KEYS}`, at(i), batchIndexOf(i)))).toEqual(last);
  const visited = [];
  for (let slot = 0; slot < table.capacity; slot++) {
    table.visitEntry(slot, (ledgerId, entryId) => visited.push({ ledgerId, entryId }));
  }
  expect(visited.sort((a, b) => a.entryId - b.entryId)).toEqual(last.map(at));
  expect(table.isLast("key 99", at(last.find((i) => i % KEYS === 99)), 99)).toBe(false);
  expect(table.isLast("unknown", at(1), 1)).toBe(false);
});
