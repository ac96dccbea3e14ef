import { createSeededRandom } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { restoredLedgerId } from "./restored-ledger-ids.ts";

it("gives later restores higher ids, whose offsets in Pulsar Functions are positive", () => {
  const backup = { lastId: 500, timeMs: Date.UTC(2027, 0) };
  const random = createSeededRandom(1);
  const idAfter = (hours) => restoredLedgerId(backup, backup.timeMs + hours * 3_600_000, random);
  for (let hours = 1; hours < 500; hours += 7) {
    expect(idAfter(hours + 7)).toBeGreaterThan(idAfter(hours) + 1e9);
    for (const id of [idAfter(hours), idAfter(-hours)])
      expect(BigInt.asIntN(64, BigInt(id + 1e9) << 28n)).toBeGreaterThan(0n);
  }
});
