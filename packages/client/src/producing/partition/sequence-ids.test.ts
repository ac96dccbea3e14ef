import { expect, it } from "vitest";
import { SequenceIds } from "./sequence-ids.ts";

function attached(atBroker, initial) {
  const ids = new SequenceIds();
  ids.onAttached(atBroker, initial);
  return ids;
}

const ordersOf = (ids, ...all) => all.map((sequenceId) => ids.orderOf({ sequenceId }));

it.each([
  [-1, undefined, -1],
  [7, undefined, 7],
  [7, 0, 0],
  [7, 20, 20],
])("with %d at the broker and the initial id %s, counts on from %d", (atBroker, initial, last) => {
  const ids = attached(atBroker, initial);
  expect([ids.lastStored, ids.assign({}), ids.assign({}), ids.hasOwnIds]).toEqual([last, last + 1, last + 2, false]);
});

it("continues above the broker's id if another producer has used its name meanwhile", () => {
  const ids = attached(-1);
  ids.assign({});
  ids.onAttached(1, undefined);
  expect([ids.orderOf({}), ids.assign({}), ids.lastStored]).toEqual(["rising", 2, -1]);
});

it.each([-1, 0, 1])("keeps counting after a reconnection with %d at the broker", (atBroker) => {
  const ids = attached(-1, -1);
  ids.assign({});
  ids.assign({});
  ids.onAttached(atBroker, -1);
  expect(ids.assign({})).toBe(2);
});

it("keeps replaying stored ids after a reconnection", () => {
  const ids = attached(7, 0);
  ids.onAttached(7, 0);
  expect([ids.orderOf({}), ids.assign({})]).toEqual(["stored", 1]);
});

it("counts on from the highest own id", () => {
  const ids = attached(-1);
  expect([0, 10, 3].map((sequenceId) => ids.assign({ sequenceId }))).toEqual([0, 10, 3]);
  expect([ids.hasOwnIds, ...ordersOf(ids, 10, 11), ids.assign({})]).toEqual([true, "uncertain", "rising", 11]);
});

it.each([
  [[0], 1],
  [[5], 6],
  [[0, 1, 2], 3],
  [[undefined, 1], 2],
  [[5, 6], 7],
  [[5, 5], 6],
])("never repeats an own id: after %j comes %d", (given, next) => {
  const ids = attached(-1);
  for (const sequenceId of given) ids.assign({ sequenceId });
  expect([ids.orderOf({}), ids.assign({}), ids.assign({})]).toEqual(["rising", next, next + 1]);
});

it("tells stored ids from sent and new ones", () => {
  const ids = attached(4, 6);
  expect(ordersOf(ids, 4, 5, 6, 7)).toEqual(["stored", "uncertain", "uncertain", "rising"]);
  ids.assign({ sequenceId: 9 });
  ids.onStored(8);
  ids.onStored(2);
  expect([ids.lastStored, ...ordersOf(ids, 8, 9, 10)]).toEqual([8, "stored", "uncertain", "rising"]);
  // The topic has been replaced.
  ids.onAttached(-1, 6);
  expect(ordersOf(ids, 8)).toEqual(["uncertain"]);
});

it("skips taken ids, but never goes back", () => {
  const ids = attached(-1);
  ids.skipTo(5);
  ids.skipTo(2);
  expect([...ordersOf(ids, 5, 6), ids.assign({})]).toEqual(["uncertain", "rising", 6]);
});
