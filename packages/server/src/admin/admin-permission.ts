import type { MiddlewareHandler } from "hono";
import {
  type Action,
  type Authorizer,
  type ClientRoles,
  describeClient,
  isAllowed,
  type Resource,
} from "../broker/auth/authorizer.ts";
import type { AdminCall } from "./admin-call.ts";
import { AdminError } from "./admin-error.ts";
import type { Permission } from "./operation.ts";
import type { RequestBindings } from "./request-bindings.ts";

/** Returns the action and resource of a permission. Returns undefined if all clients have the permission. */
function accessOf(permission: Permission, call: AdminCall): { action: Action; resource: Resource } | undefined {
  if (permission === "anyone") return undefined;
  if (permission === "super user") {
    return { action: "SUPER_USER", resource: { type: "cluster", name: call.c.req.path } };
  }
  const [type, action] = permission.split(" ") as ["topic" | "namespace" | "tenant", Action];
  const name = type === "topic" ? call.topic.toString() : type === "namespace" ? call.namespace : call.param("tenant");
  const subscription = call.c.req.param("subscription") === undefined ? undefined : call.subscription;
  return { action, resource: { type, name, subscription } };
}

/** Throws an `AdminError` if the client lacks a permission. As in Pulsar, its status is 404 if the tenant is missing. */
export async function requirePermission(permission: Permission, call: AdminCall): Promise<void> {
  const access = accessOf(permission, call);
  if (access === undefined) return;
  try {
    await requireAccess(call.server.authorizer, call.c.env, access.action, access.resource);
  } catch (error) {
    const { settings, resources } = call.context;
    const { type } = access.resource;
    const tenant = type === "topic" || type === "namespace" ? call.c.req.param("tenant") : undefined;
    if (!settings.authorizationEnabled || tenant === undefined || (await resources.tenants.get(tenant))) throw error;
    throw new AdminError(404, "Tenant does not exist", { cause: error });
  }
}

/** Throws an `AdminError` if the authorizer denies an action. */
export async function requireAccess(
  authorizer: Authorizer,
  client: ClientRoles,
  action: Action,
  resource: Resource,
): Promise<void> {
  if (await isAllowed(authorizer, client, action, resource)) return;
  const what = `${action} on ${resource.type} ${resource.name}`;
  throw new AdminError(statusOf(action, resource), `${describeClient(client)} is not authorized for ${what}`);
}

/** Pulsar answers 403 for namespaces and for all policies, and 401 for everything else. */
function statusOf(action: Action, { type }: Resource): number {
  return type === "namespace" || action === "READ" || action === "WRITE" ? 403 : 401;
}

/** Rejects requests of clients that are not administrators of the cluster. */
export function superUsersOnly(authorizer: Authorizer): MiddlewareHandler<RequestBindings> {
  return async (c, next) => {
    await requireAccess(authorizer, c.env, "SUPER_USER", { type: "cluster", name: c.req.path });
    await next();
  };
}
