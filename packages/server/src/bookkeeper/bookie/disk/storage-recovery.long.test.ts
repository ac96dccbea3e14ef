import { describe, expect, it } from "vitest";
import { add, entryOf, textAt, textsFrom, textsOf } from "./storage-fixture.ts";
import { FIRST_JOURNAL, GROUP, RECORD, threeGroups, withoutRoom } from "./three-groups-fixture.ts";

describe("an incomplete journal", () => {
  it("loses only the incomplete records of its last group, regardless of where it ends", async () => {
    for (let cut = 1; cut < GROUP; cut++) {
      const fixture = await threeGroups();
      await fixture.rewrite(FIRST_JOURNAL, (bytes) => withoutRoom(bytes).slice(0, -cut));
      const storage = await fixture.crash();
      expect(await textsOf(storage, 2, 0, 1)).toEqual(textsFrom(2, 0, 1));
      expect(await textAt(storage, 3, 0)).toBe(cut <= RECORD ? "3:0" : "NoSuchLedger");
      await add(storage, [entryOf(4, 0)]);
      expect(await textAt(await fixture.crash(), 4, 0)).toBe("4:0");
      expect(fixture.damage).toEqual([]);
    }
  });
});
