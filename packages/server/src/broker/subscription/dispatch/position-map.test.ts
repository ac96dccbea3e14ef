import { createSeededRandom } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { PositionMap } from "./position-map.ts";

/** Positions in order, at the bounds of pages. */
const POSITIONS = [0, 1, 2].flatMap((ledgerId) => [-1, 0, 15, 16, 2 ** 40].map((entryId) => ({ ledgerId, entryId })));

it("returns the same results as an array for a seeded sequence of changes", () => {
  const random = createSeededRandom(1);
  const map = new PositionMap();
  const model = [];
  const actual = [];
  const expected = [];
  for (let step = 0; step < 1000; step++) {
    const index = random.integer(POSITIONS.length);
    const position = POSITIONS[index];
    const choice = random.float();
    actual.push(map.get(position), map.has(position));
    expected.push(model[index], index in model);
    if (choice < 0.02) {
      map.clear();
      model.length = 0;
    } else if (choice < 0.5) {
      map.set(position, step);
      model[index] = step;
    } else {
      actual.push(map.delete(position));
      expected.push(index in model);
      delete model[index];
    }
    if (step % 20 > 0) continue;
    const entries = model.flatMap((value, i) => [[POSITIONS[i], value]]);
    actual.push(map.size, map.entries());
    expected.push(entries.length, entries);
  }
  expect(JSON.stringify(actual)).toBe(JSON.stringify(expected));
});
