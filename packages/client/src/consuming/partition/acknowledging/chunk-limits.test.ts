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
