import { describe, expect, it } from "vitest";
import type { Policies } from "../policies/policies.ts";
import { parseSettings } from "../settings/broker-settings.ts";
import type { Action, Resource } from "./authorizer.ts";
import { RoleAuthorizer } from "./role-authorizer.ts";

const TOPIC = "persistent://shop/orders/new";
const POLICIES: Policies = {
  replication_clusters: [],
  bundles: { boundaries: [], numBundles: 1 },
  auth_policies: {
    namespace_auth: { reader: ["consume"], writer: ["produce"], "team-*": ["consume"] },
    destination_auth: { [TOPIC]: { clerk: ["produce"] } },
    subscription_auth_roles: { mail: ["reader"], audit: ["auditor"], news: [] },
  },
};

function authorizer(settings: Record<string, unknown> = {}, policies: Partial<Policies> = {}): RoleAuthorizer {
  const source = {
    tenant: async (name: string) => (name === "shop" ? { adminRoles: ["boss"], allowedClusters: [] } : undefined),
    namespace: async (name: string) => (name === "shop/orders" ? { ...POLICIES, ...policies } : undefined),
  };
  return new RoleAuthorizer(source, parseSettings({ superUserRoles: "root, admin", ...settings }));
}

const topic = (name = TOPIC, subscription?: string): Resource => ({ type: "topic", name, subscription });
const namespace: Resource = { type: "namespace", name: "shop/orders" };

describe("a role", () => {
  it.each<[role: string, action: Action, resource: Resource, isAllowed: boolean]>([
    ["root", "SUPER_USER", { type: "cluster", name: "" }, true],
    ["boss", "SUPER_USER", { type: "cluster", name: "" }, false],
    ["boss", "TERMINATE", topic(), true],
    ["boss", "CREATE_NAMESPACE", { type: "tenant", name: "shop" }, true],
    ["boss", "PRODUCE", topic("persistent://other/orders/new"), false],
    ["reader", "CONSUME", topic(), true],
    ["reader", "LOOKUP", topic(), true],
    ["reader", "PRODUCE", topic(), false],
    ["reader", "GET_TOPICS", namespace, true],
    ["writer", "GET_TOPICS", namespace, true],
    ["writer", "PRODUCE", topic(), true],
    ["writer", "WRITE", namespace, false],
    ["writer", "PRODUCE", topic("persistent://shop/orders/__change_events"), false],
    ["boss", "PRODUCE", topic("persistent://shop/orders/__change_events"), true],
    ["reader", "CONSUME", topic("persistent://shop/orders/__change_events"), true],
    ["clerk", "PRODUCE", topic(), true],
    ["clerk", "PRODUCE", topic(`${TOPIC}-partition-3`), true],
    ["clerk", "PRODUCE", topic(`${TOPIC}er`), false],
    ["reader", "CONSUME", topic(TOPIC, "mail"), true],
    ["reader", "CONSUME", topic(TOPIC, "audit"), false],
    ["reader", "CONSUME", topic(TOPIC, "news"), true],
    ["team-1", "CONSUME", topic(), false],
    ["constructor", "CONSUME", topic(), false],
    ["reader", "CONSUME", topic("persistent://shop/missing/new"), false],
  ])("%s: %s on %j: %s", async (role, action, resource, isAllowed) => {
    expect(await authorizer().authorize(role, action, resource)).toBe(isAllowed);
  });

  it("cannot use the subscriptions of other roles through a request for all subscriptions", async () => {
    expect(await authorizer().authorize("reader", "CLEAR_BACKLOG", namespace)).toBe(false);
    expect(await authorizer().authorize("reader", "EXPIRE_MESSAGES", topic())).toBe(false);
    const open = authorizer(
      {},
      { auth_policies: { namespace_auth: { reader: ["consume"] }, destination_auth: {}, subscription_auth_roles: {} } },
    );
    expect(await open.authorize("reader", "CLEAR_BACKLOG", namespace)).toBe(true);
  });

  it("can match a pattern if the setting allows it", async () => {
    const wild = authorizer({ authorizationAllowWildcardsMatching: true });
    expect(await wild.authorize("team-1", "CONSUME", topic())).toBe(true);
    expect(await wild.authorize("my-team-1", "CONSUME", topic())).toBe(false);
  });

  it("must start the names of its subscriptions if the namespace requires it", async () => {
    const strict = authorizer({}, { subscription_auth_mode: "Prefix" });
    expect(await strict.authorize("reader", "CONSUME", topic(TOPIC, "reader-1"))).toBe(true);
    const other = strict.authorize("reader", "CONSUME", topic(TOPIC, "s"));
    await expect(other).rejects.toThrow("must start with the role, such as reader-s");
  });
});

it("clients without a role cannot do anything", () => {
  expect(authorizer().authorize(undefined, "LOOKUP", topic())).toBe(false);
});
