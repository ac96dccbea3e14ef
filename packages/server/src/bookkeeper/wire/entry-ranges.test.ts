import * as fc from "fast-check";
import { expect, it } from "vitest";
import { appendId, countOf, idsOf, includesId, unionOf, within, without } from "./entry-ranges.ts";

const ALL = Array.from({ length: 12 }, (_, id) => id);

/** Returns the longest runs of consecutive ids. */
function runsOf(ids) {
  const lasts = ids.filter((id) => !ids.includes(id + 1));
  return ids.filter((id) => !ids.includes(id - 1)).map((first, i) => [first, lasts[i]]);
}

it("ranges of entries behave like sets of their ids", async () => {
  const property = fc.property(fc.subarray(ALL), fc.subarray(ALL), (some, others) => {
    const [a, b] = [[], runsOf(others)];
    for (const id of some) appendId(a, id);
    expect({
      ranges: a,
      ids: [...idsOf(a)],
      included: ALL.filter((id) => includesId(a, id)),
      count: countOf(a),
      union: unionOf([...b, [20, 19], ...a]),
      within: within(a, b),
      without: without(a, b),
    }).toEqual({
      ranges: runsOf(some),
      ids: some,
      included: some,
      count: some.length,
      union: runsOf(ALL.filter((id) => some.includes(id) || others.includes(id))),
      within: runsOf(some.filter((id) => others.includes(id))),
      without: runsOf(some.filter((id) => !others.includes(id))),
    });
  });
  await fc.assert(property, { seed: 1, numRuns: 50 });
});
