import { policyChange, policyNames } from "@pulsewire/client/admin";
import { describe, expect, it } from "vitest";
import { OPERATIONS } from "../../../packages/server/src/admin/operation-table.ts";

/** What the server lets an administrator change and read again, and why the client's table lacks it. */
const EXCLUDED: Readonly<Record<string, string>> = {
  backlogQuota: "has methods of its own, which take the type",
  permissions: "has methods of its own",
  resourcegroup: "has methods of its own",
  property: "is a part of the policy properties",
  allowedClusters: "names the clusters of one installation",
  antiAffinity: "places bundles on the brokers of one installation",
  "persistence/bookieAffinity": "names the bookies of one installation",
  shadowTopics: "shares the ledgers of one installation",
  properties: "is no policy of a topic",
  partitions: "is no policy",
  compaction: "is an action",
  offload: "is an action",
};

describe.each([
  ["namespace", "/admin/v2/namespaces/:tenant/:namespace/"],
  ["topic", "/admin/v2/persistent/:tenant/:namespace/:topic/"],
  ["subscription", "/admin/v2/persistent/:tenant/:namespace/:topic/:subscription/"],
] as const)("the client's table of the policies of a %s", (scope, base) => {
  const routes = OPERATIONS.filter(({ path }) => path.startsWith(base)).map(({ method, path }) => ({
    method,
    path: path.slice(base.length).replace(/(\/:\w+)+$/, ""),
  }));

  it("lists or excludes every policy of the server", () => {
    const readable = routes.filter(({ method }) => method === "GET").map(({ path }) => path.replace(/Map$/, ""));
    const policies = routes
      .filter(({ method, path }) => method !== "GET" && readable.includes(path) && !/:|^permissions\//.test(path))
      .map(({ path }) => path);
    const listed = policyNames(scope);
    expect(new Set(policies.filter((name) => listed.includes(name) || !(name in EXCLUDED)))).toEqual(new Set(listed));
  });

  it("has the routes of the server", () => {
    for (const policy of policyNames(scope)) {
      const { method, path } = policyChange(scope, policy, true);
      expect(routes).toContainEqual({ method, path });
    }
  });
});
