import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const SETTING = "managedLedgerMaxUnackedRangesToPersist";

it.each([
  ["none", {}, 2 ** 31 - 1],
  ["none", { [SETTING]: 7 }, 7],
  ["3.0", {}, 10_000],
  ["4.2", {}, 10_000],
  ["5.0", {}, 200_000],
])("with pulsarVersion %s and %o, a cursor stores up to %i ranges", async (pulsarVersion, settings, limit) => {
  await using t = await startTestCluster({ pulsarVersion, settings });
  const answer = await fetch(`${t.adminUrl}/admin/v2/brokers/configuration/runtime`);
  expect((await answer.json())[SETTING]).toBe(`${limit}`);
});
