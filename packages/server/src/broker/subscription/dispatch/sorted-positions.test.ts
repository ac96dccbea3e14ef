import { expect, it } from "vitest";
import { SortedPositions } from "./sorted-positions.ts";

const at = (number) => ({ ledgerId: Math.floor(number / 100), entryId: number % 100 });

it("keeps hundreds of positions in order while they are added and deleted in scattered order", () => {
  const set = new SortedPositions();
  const listed = () => {
    const numbers = [];
    set.every(({ ledgerId, entryId }) => numbers.push(ledgerId * 100 + entryId) > 0);
    return numbers.join();
  };
  const all = Array.from({ length: 701 }, (_, i) => i);
  const scattered = all.map((i) => (i * 263) % 701);
  const isKept = (number) => number >= 400 && number % 3 === 0;
  for (const number of scattered) set.add(at(number));
  expect([listed(), set.first]).toEqual([all.join(), at(0)]);
  for (const number of scattered) if (!isKept(number)) set.delete(at(number));
  expect([listed(), set.first]).toEqual([all.filter(isKept).join(), at(402)]);
  for (const number of all.filter(isKept)) set.delete(at(number));
  expect([listed(), set.first]).toEqual(["", undefined]);
});

it("stops at the first position that the visitor rejects", () => {
  const set = new SortedPositions();
  for (let i = 0; i < 300; i++) set.add(at(i));
  let visits = 0;
  expect([set.every(() => ++visits < 3), visits, set.every(() => true)]).toEqual([false, 3, true]);
});
