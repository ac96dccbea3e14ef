import { ownValue } from "../../broker/policies/own-value.ts";
import {
  AUTH_ACTIONS,
  type AuthPolicies,
  type Policies,
  type RolePermissions,
} from "../../broker/policies/policies.ts";
import type { AdminCall } from "../admin-call.ts";
import { AdminError } from "../admin-error.ts";
import { changeNamespace, existingNamespace } from "../targets/existing-namespace.ts";
import { topicExists } from "../targets/existing-topic.ts";
import { choice, listOf, text } from "./values.ts";

const NONE: AuthPolicies = { namespace_auth: {}, destination_auth: {}, subscription_auth_roles: {} };

const actions = listOf(choice(AUTH_ACTIONS));

async function required(call: AdminCall, what: "Actions" | "Roles"): Promise<unknown> {
  const body = await call.json();
  if (body === undefined || body === null) throw new AdminError(400, `${what} should not be null`);
  return body;
}

function change(call: AdminCall, update: (policies: AuthPolicies) => Partial<AuthPolicies>): Promise<void> {
  return changeNamespace(call, (policies) => withPermissions(policies, update));
}

/** Returns the policies of a namespace with changed permissions. */
export function withPermissions(
  policies: Policies,
  update: (policies: AuthPolicies) => Partial<AuthPolicies>,
): Policies {
  const before = { ...NONE, ...policies.auth_policies };
  return { ...policies, auth_policies: { ...before, ...update(before) } };
}

/** Returns the record without an entry. */
export function omit<T>(record: Readonly<Record<string, T>>, key: string): Readonly<Record<string, T>> {
  return Object.fromEntries(Object.entries(record).filter(([name]) => name !== key));
}

export async function getNamespacePermissions(call: AdminCall): Promise<RolePermissions> {
  return (await existingNamespace(call)).auth_policies?.namespace_auth ?? {};
}

export async function grantOnNamespace(call: AdminCall): Promise<void> {
  const granted = actions(await required(call, "Actions"), "The body");
  await change(call, ({ namespace_auth }) => ({
    namespace_auth: { ...namespace_auth, [call.param("role")]: granted },
  }));
}

export function revokeOnNamespace(call: AdminCall): Promise<void> {
  return change(call, ({ namespace_auth }) => ({ namespace_auth: omit(namespace_auth, call.param("role")) }));
}

export async function getSubscriptionPermissions(call: AdminCall): Promise<unknown> {
  return (await existingNamespace(call)).auth_policies?.subscription_auth_roles ?? {};
}

export async function grantOnSubscription(call: AdminCall): Promise<void> {
  const roles = listOf(text)(await required(call, "Roles"), "The body");
  await change(call, ({ subscription_auth_roles: all }) => ({
    subscription_auth_roles: { ...all, [call.subscription]: roles },
  }));
}

/** Removes a role from a subscription. Without roles, the subscription is open to all consumers again. */
export function revokeOnSubscription(call: AdminCall): Promise<void> {
  const subscription = call.subscription;
  return change(call, ({ subscription_auth_roles: all }) => {
    const roles = (ownValue(all, subscription) ?? []).filter((role) => role !== call.param("role"));
    return {
      subscription_auth_roles: roles.length === 0 ? omit(all, subscription) : { ...all, [subscription]: roles },
    };
  });
}

async function requireTopic({ context, topic }: AdminCall): Promise<string> {
  const exists =
    context.settings.allowAclChangesOnNonExistentTopics ||
    (await topicExists(context, topic)) ||
    (await context.resources.scalableTopics.get(topic)) !== undefined;
  if (!exists) throw new AdminError(404, `Topic ${topic} not found`);
  return topic.toString();
}

/** Returns the permissions on a topic, including those on its namespace. */
export async function getTopicPermissions(call: AdminCall): Promise<RolePermissions> {
  const topic = await requireTopic(call);
  const { namespace_auth, destination_auth } = { ...NONE, ...(await existingNamespace(call)).auth_policies };
  const permissions = new Map(Object.entries(namespace_auth));
  for (const [role, own] of Object.entries(destination_auth[topic] ?? {})) {
    permissions.set(role, [...new Set([...(permissions.get(role) ?? []), ...own])]);
  }
  return Object.fromEntries(permissions);
}

export async function grantOnTopic(call: AdminCall): Promise<void> {
  const granted = actions(await required(call, "Actions"), "The body");
  const topic = await requireTopic(call);
  await change(call, ({ destination_auth: all }) => ({
    destination_auth: { ...all, [topic]: { ...all[topic], [call.param("role")]: granted } },
  }));
}

export async function revokeOnTopic(call: AdminCall): Promise<void> {
  const topic = await requireTopic(call);
  await change(call, ({ destination_auth: all }) => ({
    destination_auth: { ...all, [topic]: omit(all[topic] ?? {}, call.param("role")) },
  }));
}
