import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Links } from "./links.ts";

const NODES = ["a", "ab", "b"];
const side = fc.oneof(fc.constantFrom(...NODES), fc.subarray(NODES));
const step = fc.tuple(fc.constantFrom("block", "partition", "heal"), side, side);

test("the latest step that covers a link decides whether it is blocked", async () => {
  const property = fc.property(fc.array(step, { maxLength: 5 }), (steps) => {
    const links = new Links(() => undefined);
    for (const [name, a, b] of steps) links[name](a, b);
    const joins = (a, b, from, to) => [a].flat().includes(from) && [b].flat().includes(to);
    for (const from of NODES) {
      for (const to of NODES) {
        const covers = ([name, a, b]) => joins(a, b, from, to) || (name !== "block" && joins(b, a, from, to));
        const [latest] = steps.findLast(covers) ?? ["heal"];
        expect(links.isBlocked(from, to)).toBe(from !== to && latest !== "heal");
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
});
