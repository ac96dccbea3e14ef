import { MessageId } from "@pulsewire/client";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { compareToId, hasId, parseId } from "./written-id.ts";

const ids = fc.record({
  ledgerId: fc.constantFrom(0, 1, 10, 10 ** 15 - 1),
  entryId: fc.constantFrom(0, 1, 10),
  partition: fc.constantFrom(-1, 0, 10),
  batchIndex: fc.constantFrom(-1, 0, 1, 10),
});

it("finds a message by each form of its id, and no message that differs in a written part", async () => {
  const property = fc.property(ids, (id) => {
    const { ledgerId, entryId, partition, batchIndex } = id;
    const entry = ["ledgerId", "entryId"];
    const forms = [
      [`${ledgerId}:${entryId}`, entry],
      [`${ledgerId}:${entryId}:${partition}`, [...entry, "partition"]],
      [String(MessageId.of(id)), [...entry, "partition", ...(batchIndex < 0 ? [] : ["batchIndex"])]],
    ];
    if (partition < 0 && batchIndex >= 0) forms.push([`${ledgerId}:${entryId}:${batchIndex}`, Object.keys(id)]);
    for (const [text, written] of forms) {
      const parsed = parseId(text, partition >= 0);
      expect([parsed, hasId(id, text)]).toEqual([Object.fromEntries(written.map((part) => [part, id[part]])), true]);
      const later = Object.keys(id).filter((part) => compareToId({ ...id, [part]: id[part] + 1 }, parsed) > 0);
      expect(later).toEqual(written);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 40 });
});
