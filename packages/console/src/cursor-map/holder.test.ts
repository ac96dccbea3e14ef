import { expect, test } from "vitest";
import { type Holding, soleHolder } from "./holder.ts";

const consumers = (...held: number[]): Holding["consumers"] =>
  held.map((unackedMessages, i) => ({ consumerName: `c${i}`, unackedMessages }));

test.each<[Partial<Holding>, string | undefined]>([
  [{}, "c1"],
  [{ consumers: consumers(1, 3) }, undefined],
  [{ consumers: consumers(0) }, undefined],
  [{ msgDelayed: 1 }, undefined],
  [{ type: "Key_Shared", msgInReplay: 1 }, undefined],
  [{ type: "Failover", activeConsumerName: "c0" }, "c0"],
])("names a holder only if the statistics prove it: %j", (own, expected) => {
  expect(soleHolder({ type: "Shared", consumers: consumers(0, 3), msgDelayed: 0, msgInReplay: 0, ...own })).toBe(
    expected,
  );
});
