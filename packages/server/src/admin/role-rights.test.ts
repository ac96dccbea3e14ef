import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createTestRuntime, type TestRuntime } from "../broker/connection/protocol-client-fixture.ts";
import { type RunningCluster, startRunningCluster } from "../cluster/running-cluster.ts";
import { readTestData } from "../test-data-fixture.ts";

/** The columns of `recorded-rights.tsv`, in which the requests name the tenant "tenant" and so on. */
const ROLES = ["stranger", "consumer", "producer", "administrator"] as const;

/** Requests that Pulsar performs for every role. Here, they need the same permission as similar requests. */
const OPEN_IN_PULSAR: readonly string[] = [
  "GET /admin/v2/namespaces/:tenant/:namespace/scanOffloadedLedgers",
  "GET /admin/v2/persistent/:tenant/:namespace/:topic/getMessageIdByIndex",
  "PUT /admin/v2/persistent/:tenant/:namespace/:topic/properties",
  "GET /admin/v3/transactions/pendingAckInternalStats/:tenant/:namespace/:topic/:subName",
  "GET /admin/v3/transactions/pendingAckStats/:tenant/:namespace/:topic/:subName",
  "GET /admin/v3/transactions/positionStatsInPendingAck/:tenant/:namespace/:topic/:subName/:ledgerId/:entryId",
  "GET /admin/v3/transactions/transactionBufferInternalStats/:tenant/:namespace/:topic",
  "GET /admin/v3/transactions/transactionBufferStats/:tenant/:namespace/:topic",
  "GET /admin/v3/transactions/transactionInBufferStats/:tenant/:namespace/:topic/:mostSigBits/:leastSigBits",
  "GET /admin/v3/transactions/transactionInPendingAckStats/:tenant/:namespace/:topic/:subName/:mostSigBits/:leastSigBits",
  "DELETE /admin/v2/non-persistent/:tenant/:namespace/:topic/truncate",
];

let runtime: TestRuntime;
let cluster: RunningCluster;
beforeAll(async () => {
  runtime = createTestRuntime();
  cluster = await startRunningCluster({
    runtime,
    settings: { authorizationEnabled: true, superUserRoles: "root" },
    authenticator: { authenticate: async (_method, data) => new TextDecoder().decode(data) },
  });
  const tenant = { adminRoles: ["administrator"], allowedClusters: ["standalone"] };
  expect(await statusOf("root", "PUT", "/admin/v2/tenants/tenant", tenant)).toBe(204);
  expect(await statusOf("administrator", "PUT", "/admin/v2/namespaces/tenant/namespace")).toBe(204);
  const permissions = "/admin/v2/namespaces/tenant/namespace/permissions";
  expect(await statusOf("administrator", "POST", `${permissions}/consumer`, ["consume"])).toBe(204);
  expect(await statusOf("administrator", "POST", `${permissions}/producer`, ["produce"])).toBe(204);
  expect(await statusOf("administrator", "PUT", "/admin/v2/persistent/tenant/namespace/topic")).toBe(204);
});
afterAll(() => cluster.close());

async function statusOf(role: string, method: string, path: string, body?: unknown): Promise<number> {
  const headers = { authorization: `Bearer ${role}` };
  const content = body === undefined ? {} : { body: JSON.stringify(body) };
  const request = new Request(`${cluster.adminUrl}${path}`, { method, headers, ...content });
  return (await runtime.network.fetch(request)).status;
}

const isDenied = (status: number): boolean => status === 401 || status === 403;

describe("the permissions of a role", () => {
  // The administrator comes last, because its requests delete the namespace.
  it.each(ROLES)("allow the %s the same admin requests as in Pulsar", async (role) => {
    const lines = readTestData("recorded-rights.tsv").toString().trimEnd().split("\n");
    const [recorded, ours]: [unknown[], unknown[]] = [[], []];
    for (const line of lines.filter((text) => !text.startsWith("#"))) {
      const [method = "", path = "", ...statuses] = line.split("\t");
      const status = statuses[ROLES.indexOf(role)] as string;
      // These answers say nothing about permissions: Pulsar rejected the body, found no subscription, or did not answer.
      if (["400", "404", "?"].includes(status) || OPEN_IN_PULSAR.includes(`${method} ${path}`)) continue;
      recorded.push([method, path, isDenied(Number(status))]);
      ours.push([method, path, isDenied(await statusOf(role, method, path.replaceAll(":", "")))]);
    }
    expect(ours.length).toBeGreaterThan(200);
    expect(ours).toEqual(recorded);
  });
});
