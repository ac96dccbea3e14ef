// Calls the check without HTTP, which would take most of the time. `admin-permission.long.test.ts` sends real requests.
import { expect, it } from "vitest";
import { readTestData } from "../test-data-fixture.ts";
import { AdminCall } from "./admin-call.ts";
import { requirePermission } from "./admin-permission.ts";
import { OperationRouter } from "./operation-router.ts";
import { OPERATIONS } from "./operation-table.ts";

const router = new OperationRouter();
for (const operation of OPERATIONS) router.add(operation.method, operation.path, operation);

/** Returns the status with which a request is denied, or 0. Only the tenant `tenant` exists. */
function denialOf(method, path, authorize, authorizationEnabled = true) {
  const [[[{ permission }, parameters]]] = router.match(method, path);
  const c = { env: { role: "ann" }, req: { path, param: (name) => parameters[name] } };
  const context = {
    settings: { authorizationEnabled },
    resources: { tenants: { get: async (name) => name === "tenant" } },
  };
  return requirePermission(permission, new AdminCall(c, { authorizer: { authorize }, context })).then(
    () => 0,
    ({ status }) => status,
  );
}

it("denies a stranger and an administrator of tenants the requests that Pulsar denies, with its status", async () => {
  const rows = readTestData("recorded-rights.tsv")
    .toString()
    .trimEnd()
    .split("\n")
    .filter((line) => !line.startsWith("#"));
  const ours = [];
  const recorded = [];
  for (const [method, pattern, stranger, , , administrator] of rows.map((line) => line.split("\t"))) {
    const path = pattern.replaceAll(":", "");
    // Pulsar rejected the empty body of a request with status 400 before it checked the permission.
    if (!/^40[13]$/.test(stranger) || administrator === "400") continue;
    const isDenied = (await denialOf(method, path, (_role, action) => action !== "SUPER_USER")) > 0;
    ours.push(`${method} ${path} ${await denialOf(method, path, () => false)} ${isDenied}`);
    recorded.push(`${method} ${path} ${stranger} ${/^40[13]$/.test(administrator)}`);
  }
  expect(ours.length).toBeGreaterThan(250);
  expect(ours).toEqual(recorded);
});

it.each([
  ["GET /admin/v2/tenants", 401, "SUPER_USER", "cluster", "/admin/v2/tenants"],
  ["PUT /admin/v2/namespaces/shop/eu", 401, "CREATE_NAMESPACE", "tenant", "shop"],
  ["GET /admin/v2/namespaces/shop/eu/topics", 404, "GET_TOPICS", "namespace", "shop/eu"],
  ["POST /admin/v2/namespaces/shop/eu/clearBacklog/a+b", 404, "CLEAR_BACKLOG", "namespace", "shop/eu", "a+b"],
  ["PUT /admin/v2/non-persistent/shop/eu/t/unload", 404, "UNLOAD", "topic", "non-persistent://shop/eu/t"],
  [
    "POST /admin/v2/persistent/shop/eu/t/subscription/a+%2F/skip/3",
    404,
    "SKIP",
    "topic",
    "persistent://shop/eu/t",
    "a /",
  ],
])(
  "%s asks for the resource in its path, and has status %i in a missing tenant",
  async (request, status, action, type, name, subscription) => {
    const asked = [];
    const deny = (...question) => {
      asked.push(question);
      return false;
    };
    expect(await denialOf(...request.split(" "), deny)).toBe(status);
    expect(asked).toEqual([["ann", action, { type, name, subscription }]]);
    expect(await denialOf(...request.split(" "), deny, false)).toBe(type === "namespace" ? 403 : 401);
  },
);
