import { describe, expect, it } from "vitest";
import type { IndexLevel } from "../entry-log/location-index.ts";
import { textsOf } from "./storage-fixture.ts";
import { threeGroups } from "./three-groups-fixture.ts";

describe("damage to synced data", () => {
  it("in the index is reported and repaired, whichever bit was flipped", async () => {
    const fixture = await threeGroups();
    await fixture.storage.checkpoint();
    const expected = await Promise.all([1, 2, 3].map((id) => textsOf(fixture.storage, id, 0, 2)));
    for (const where of ["key", "value"] as const) {
      for (let bit = 8; bit < 8 * 12; bit += 5) {
        const index = fixture.index as IndexLevel;
        const [key, value] = (await index.iterator({ gt: Uint8Array.of(0), limit: 1 }).next()) as [
          Uint8Array,
          Uint8Array,
        ];
        const flipped = new Uint8Array(where === "key" ? key : value);
        flipped[bit >>> 3] = (flipped[bit >>> 3] as number) ^ (1 << (bit & 7));
        if (where === "key") {
          await index.del(key);
          await index.put(flipped, value);
        } else await index.put(key, flipped);
        fixture.damage.length = 0;
        const storage = await fixture.crash();
        expect(fixture.damage).toEqual(["index 0-0 any"]);
        expect(await Promise.all([1, 2, 3].map((id) => textsOf(storage, id, 0, 2)))).toEqual(expected);
      }
    }
  });
});
