import type { MemoryNetwork } from "@pulsewire/runtime";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createTestRuntime } from "../broker/connection/protocol-client-fixture.ts";
import { type RunningCluster, startRunningCluster } from "../cluster/running-cluster.ts";
import { readTestData } from "../test-data-fixture.ts";
import { OPERATIONS } from "./operation-table.ts";

const asked: string[] = [];
/** Whether the client administers all tenants. Otherwise, it has no permissions. */
let isTenantAdmin = false;
let network: MemoryNetwork;
let cluster: RunningCluster;
beforeAll(async () => {
  const runtime = createTestRuntime();
  network = runtime.network;
  cluster = await startRunningCluster({
    runtime,
    authorizer: {
      authorize(_role, action, { type, name }) {
        asked.push(`${action} ${type}${type === "cluster" ? "" : ` ${name}`}`);
        return isTenantAdmin && action !== "SUPER_USER";
      },
    },
  });
});
afterAll(() => cluster.close());

async function statusOf(method: string, path: string): Promise<number> {
  return (await network.fetch(new Request(`${cluster.adminUrl}${path}`, { method }))).status;
}

/** Returns the method, path and status of each recorded request of a client. */
function recordedFor(client: "stranger" | "tenant administrator"): [string, string, string][] {
  const lines = readTestData("recorded-rights.tsv").toString().trimEnd().split("\n");
  const rows = lines.filter((line) => !line.startsWith("#")).map((line) => line.split("\t"));
  return rows.map(([method = "", path = "", stranger = "", , , admin = ""]) => [
    method,
    path,
    client === "stranger" ? stranger : admin,
  ]);
}

it.each([
  { managedLedgerOffloadDriver: "filesystem", fileSystemURI: "file:///tmp/elsewhere" },
  { managedLedgerOffloadDriver: "azureblob", managedLedgerOffloadServiceEndpoint: "http://storage.invalid" },
  { managedLedgerOffloadDriver: "google-cloud-storage", gcsManagedLedgerOffloadServiceAccountKeyFile: "/key.json" },
])("only super users choose the folder, endpoint or key of $managedLedgerOffloadDriver", async (fields) => {
  isTenantAdmin = true;
  try {
    const policies = { ...fields, managedLedgerOffloadBucket: "cold" };
    const post = (method: string, path: string, body: object): Promise<Response> =>
      network.fetch(new Request(`${cluster.adminUrl}${path}`, { method, body: JSON.stringify(body) }));
    const changed = await post("POST", "/admin/v2/namespaces/public/default/offloadPolicies", policies);
    const created = await post("PUT", "/admin/v2/namespaces/public/other", { offload_policies: policies });
    expect([changed.status, created.status]).toEqual([401, 401]);
  } finally {
    isTenantAdmin = false;
  }
});

describe("a client without permissions", () => {
  it("can only use operations that are open to anyone", async () => {
    for (const { method, path, permission } of OPERATIONS) {
      const status = await statusOf(method, path.replaceAll(":", "").replace("domain", "persistent"));
      expect([method, path, status === 401 || status === 403]).toEqual([method, path, permission !== "anyone"]);
    }
  });

  it("gets the status that Pulsar returns", async () => {
    const denied = recordedFor("stranger").filter(([, , status]) => /^40[13]$/.test(status));
    expect(denied.length).toBeGreaterThan(250);
    const ours = [];
    for (const [method = "", path = ""] of denied)
      ours.push([method, path, await statusOf(method, path.replaceAll(":", ""))]);
    expect(ours).toEqual(denied.map(([method, path, stranger]) => [method, path, Number(stranger)]));
  });

  it.each(["GET /api/v1/autorecovery/status", "PUT /api/v1/autorecovery/decommission", "GET /api/v1/bookie/damage"])(
    "cannot use %s",
    async (request) => {
      const [method = "", path = ""] = request.split(" ");
      expect(await statusOf(method, path)).toBe(401);
    },
  );
});

it("an administrator of tenants can use the same operations as in Pulsar", async () => {
  isTenantAdmin = true;
  // Pulsar rejected the empty body of these requests before it checked the permission.
  const recorded = recordedFor("tenant administrator").filter(([, , status]) => status !== "400");
  const ours = [];
  for (const [method, path] of recorded) {
    const status = await statusOf(method, path.replaceAll(":", ""));
    ours.push([method, path, status === 401 || status === 403]);
  }
  expect(ours).toEqual(recorded.map(([method, path, status]) => [method, path, /^40[13]$/.test(status)]));
  isTenantAdmin = false;
});

const TOPICS = "/admin/v2/persistent/public/default";

it.each([
  ["GET", "/admin/v2/namespaces/public/a%3Ab/topics", "GET_TOPICS namespace public/a:b"],
  ["PUT", "/admin/v2/namespaces/public/a%2Fb", "CREATE_NAMESPACE tenant public"],
  ["PUT", `${TOPICS}/t/%75nload`, "UNLOAD topic persistent://public/default/t"],
  ["PUT", `${TOPICS}/50%25/unload`, "UNLOAD topic persistent://public/default/50%"],
  ["PUT", `${TOPICS}/a%252Fb/unload`, "UNLOAD topic persistent://public/default/a%2Fb"],
  ["POST", `${TOPICS}/a%2Fb/subscription/s/skip/3`, "SKIP topic persistent://public/default/a/b"],
  ["PUT", `${TOPICS}/%zz/unload`, "UNLOAD topic persistent://public/default/%zz"],
  ["GET", "/lookup/v2/topic/non-persistent/public/default/t", "LOOKUP topic non-persistent://public/default/t"],
])("%s %s needs %s", async (method, path, permission) => {
  await statusOf(method, path);
  expect(asked.at(-1)).toBe(permission);
});
