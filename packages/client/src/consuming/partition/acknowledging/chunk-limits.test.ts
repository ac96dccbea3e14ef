import { expect, it } from "vitest";
import { DeliveredChunks } from "./delivered-chunks.ts";
import { OpenChunks } from "./open-chunks.ts";

const at = (entryId: number) => ({ ledgerId: 1, entryId, batchIndex: -1, batchSize: 0 });

it("protects an incomplete message from cumulative acknowledgements, however many complete ones follow", () => {
  const chunks = new OpenChunks();
  chunks.open(at(0));
  for (let first = 1; first < 30_000; first += 3) chunks.complete([at(first), at(first + 2)]);
  expect(chunks.surround(at(40_000))).toBe(true);
  chunks.close([at(0)]);
  expect([2, 5].map((entryId) => chunks.surround(at(entryId)))).toEqual([false, true]);
});

it("postpones at most 1000 acknowledgements of stored ids, and loses none of these", () => {
  const chunks = new DeliveredChunks();
  const ids = Array.from({ length: 1001 }, (_, i) => ({ ...at(3 * i + 2), chunks: [at(3 * i), at(3 * i + 2)] }));
  expect(ids.filter((id) => !chunks.acknowledgeLater(id))).toEqual(ids.slice(1000));
  expect(chunks.takeUndelivered()).toEqual(ids.slice(0, 1000));
});

it("protects the first unreadable entry from cumulative acknowledgements, however many follow", () => {
  const chunks = new OpenChunks();
  for (let entryId = 5; entryId < 100_000; entryId += 2) chunks.onUnreadable(at(entryId), at(entryId));
  expect([4, 6, 200_000].map((entryId) => chunks.surround(at(entryId)))).toEqual([false, true, true]);
});

it("protects unreadable entries until a redelivery has brought all of them to the application", () => {
  const chunks = new OpenChunks();
  for (const entryId of [2, 5]) chunks.onUnreadable(at(entryId), at(entryId));
  chunks.closeBefore(at(2));
  chunks.onUnreadable(at(2), at(2));
  chunks.onAcknowledged(at(5));
  expect(chunks.surround(at(9))).toBe(true);
  chunks.closeBefore(at(2));
  for (const entryId of [2, 7]) chunks.onAcknowledged(at(entryId));
  expect(chunks.surround(at(9))).toBe(true);
  chunks.onAcknowledged(at(5));
  expect(chunks.surround(at(9))).toBe(false);
});

it("forgets unreadable entries that a redelivery leaves out, and after a seek", () => {
  const chunks = new OpenChunks();
  chunks.onUnreadable(at(2), at(4));
  chunks.closeBefore(at(4));
  expect(chunks.surround(at(9))).toBe(true);
  chunks.closeBefore(at(5));
  expect(chunks.surround(at(9))).toBe(false);
  chunks.onUnreadable(at(6), at(6));
  chunks.clear();
  expect(chunks.surround(at(9))).toBe(false);
});
