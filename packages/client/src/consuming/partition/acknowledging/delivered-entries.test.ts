import { expect, it } from "vitest";
import { DeliveredEntries } from "./delivered-entries.ts";

it("does not acknowledge the chunks of an earlier message with the same id", () => {
  const delivered = new DeliveredEntries();
  const place = { ledgerId: 6, entryId: 1, batchIndex: -1, batchSize: 0 };
  const chunks = [0, 1].map((entryId) => ({ ledgerId: 6, entryId }));
  delivered.add({ ...place, chunks });
  expect(delivered.complete(place).chunks).toEqual(chunks);
  delivered.add(place);
  expect(delivered.complete(place).chunks).toBeUndefined();
});
