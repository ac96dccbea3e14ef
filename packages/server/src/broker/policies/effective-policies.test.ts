import { expect, it } from "vitest";
import { parseSettings } from "../settings/broker-settings.ts";
import { effectivePolicies } from "./effective-policies.ts";

it.each([
  [0, 0],
  [5, 5],
  [-1, 1],
])("applies a mark-delete rate of %d as %d", (managedLedgerMaxMarkDeleteRate, applied) => {
  const persistence = {
    bookkeeperEnsemble: 1,
    bookkeeperWriteQuorum: 1,
    bookkeeperAckQuorum: 1,
    managedLedgerMaxMarkDeleteRate,
  };
  expect(effectivePolicies(parseSettings({}), { persistence }).markDeleteRate).toBe(applied);
});
