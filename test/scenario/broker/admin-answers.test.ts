// Repeats the recorded requests of the suite `admin` in memory.
import { expect, it } from "vitest";
import { createTestRuntime } from "../../../packages/server/src/broker/connection/protocol-client-fixture.ts";
import { startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";
import { readExchanges } from "../../interop/admin/exchange.ts";
import { differencesOf, RECORDED_CLUSTER, replay } from "../../interop/admin/replay.ts";
import { SUITES } from "../../interop/admin/suites.ts";

it("each answer of the admin REST API is that of Pulsar, or listed as different", async () => {
  const runtime = createTestRuntime();
  await using cluster = await startRunningCluster({ ...RECORDED_CLUSTER, runtime });
  const unlisted = [];
  for (const suite of SUITES) {
    const theirs = readExchanges(suite.name);
    const ours = await replay(suite, theirs, { adminUrl: cluster.adminUrl, runtime });
    for (const { text, known } of differencesOf(theirs, ours)) if (known === undefined) unlisted.push(text);
  }
  expect(unlisted).toEqual([]);
});
