import { expect, it } from "vitest";
import { openMemoryIndex } from "../disk/storage-fixture.ts";
import { checkIndex } from "./index-check.ts";
import { LocationIndex } from "./location-index.ts";

const runOf = (ledgerId, firstEntryId, logId) => ({
  ledgerId,
  firstEntryId,
  count: 1,
  logId,
  offset: 16,
  lengthBytes: 60,
});

async function check({ known, sequence = known, runs = [], logs = [] }) {
  const index = new LocationIndex(await openMemoryIndex());
  if (known !== undefined) await index.write(runs, [], known);
  return checkIndex(index, sequence, logs, () => undefined);
}

it.each([
  [5, 5, "sound"],
  [6, 5, "sound"],
  [undefined, 0, "sound"],
  [4, 5, "outdated"],
  [7, 5, "outdated"],
  [2, 0, "outdated"],
  [undefined, 1, "outdated"],
])("takes an index with the sequence %s at checkpoint %d for %s", async (known, sequence, kind) => {
  expect(await check({ known, sequence })).toMatchObject({ kind });
});

it("lists the ledgers of which a log has more entries than the index, whatever other logs have", async () => {
  const runs = [runOf(1, 0, 1), runOf(1, 1, 1), runOf(2, 0, 1), runOf(2, 1, 2), runOf(3, 0, 9)];
  const ledgers = new Map([1, 2, 3].map((ledgerId) => [ledgerId, 120]));
  const logs = [{ logId: 1, ledgers }, { logId: 2 }];
  expect(await check({ known: 1, runs, logs })).toEqual({ kind: "sound", incompleteIds: [2, 3] });
});
