import { expect, it } from "vitest";
import { CountingLedgerClient, type LedgerClient } from "./ledger-client.ts";

it("counts an operation until it has succeeded or failed", async () => {
  const deletions = [Promise.withResolvers<void>(), Promise.withResolvers<void>()] as const;
  const client = { deleteLedger: (ledgerId: number) => deletions[ledgerId]?.promise } as unknown as LedgerClient;
  const counting = new CountingLedgerClient(client);
  const deleting = [counting.deleteLedger(0), counting.deleteLedger(1)] as const;
  expect(counting.pending).toEqual({ opened: 0, closed: 0, created: 0, deleted: 2 });
  deletions[0].resolve();
  await deleting[0];
  expect(counting.pending.deleted).toBe(1);
  deletions[1].reject(new Error("no bookie"));
  await expect(deleting[1]).rejects.toThrow("no bookie");
  expect(counting.pending.deleted).toBe(0);
});
