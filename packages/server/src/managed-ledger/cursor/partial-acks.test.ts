import { expect, test } from "vitest";
import { PartialAcks } from "./partial-acks.ts";

const ALL = 0xffffffff;
const at = (ledgerId, entryId) => ({ ledgerId, entryId });
const word = (low, high = 0) => ({ low, high });
const listed = (acks, max = 99) => acks.records(max).map(({ ledgerId, entryId }) => `${ledgerId}:${entryId}`);

test.each([
  [3, [word(ALL - 1, ALL)], [word(0b110)], 1, 2],
  [32, [word(ALL, ALL)], [word(ALL)], 0, 32],
  [34, [word(1, 0b110)], [word(1, 0b10)], 32, 2],
  [64, [word(0, ALL)], [word(0, ALL)], 32, 32],
  [100, [word(1, 2), word(4, ALL)], [word(1, 2), word(4, 0b1111)], 93, 7],
  [65, [word(ALL, ALL)], [word(ALL, ALL), word(0)], 1, 64],
  [undefined, [word(1), word(0, 3)], [word(1), word(0, 3)], 125, 3],
])("a batch of %s messages with the ack set %j keeps %j", (batchSize, ackSet, kept, messages, left) => {
  const acks = new PartialAcks();
  expect(acks.acknowledge(at(1, 0), ackSet, batchSize)).toEqual({ messages, left });
  const restored = new PartialAcks();
  for (const record of acks.records(1)) restored.restore(record);
  expect([restored.get(at(1, 0)), restored.left(at(1, 0))]).toEqual([kept, left]);
});

function filled() {
  const acks = new PartialAcks();
  for (const position of [at(1, 9), at(2, 3), at(2, 4), at(2, 5), at(3, 0), at(3, 0)])
    acks.acknowledge(position, [word(1)], 2);
  return acks;
}

test("partial acknowledgements are dropped up to and including a position", () => {
  const acks = filled();
  acks.dropUpTo(at(2, 4));
  expect([listed(acks), acks.count]).toEqual([["2:5", "3:0"], 2]);
  expect([acks.get(at(1, 9)), acks.left(at(2, 4))]).toEqual([undefined, undefined]);
});

test("a deletion affects only its own batch", () => {
  const acks = filled();
  for (const position of [at(2, 4), at(2, 4), at(7, 0)]) acks.delete(position);
  expect([listed(acks), acks.count]).toEqual([["1:9", "2:3", "2:5", "3:0"], 4]);
});

test("cleared batches do not come back", () => {
  const acks = filled();
  acks.clear();
  acks.acknowledge(at(4, 0), [word(1)], 2);
  expect([listed(acks), acks.count]).toEqual([["4:0"], 1]);
});

test("at most the given number of batches is stored", () => {
  expect(listed(filled(), 2)).toEqual(["1:9", "2:3"]);
});
