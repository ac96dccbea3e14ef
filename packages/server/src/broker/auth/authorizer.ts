import { ServerError, type TopicName } from "@pulsewire/protocol";
import { BrokerError } from "../broker-error.ts";

/** Pulsar's names for what a client can do with a topic (`TopicOperation`). */
export type TopicOperation =
  | "COMPACT"
  | "CONSUME"
  | "DELETE_METADATA"
  | "EXPIRE_MESSAGES"
  | "GET_BACKLOG_SIZE"
  | "GET_METADATA"
  | "GET_REPLICATED_SUBSCRIPTION_STATUS"
  | "GET_STATS"
  | "GET_SUBSCRIPTIONS"
  | "LOOKUP"
  | "MIGRATE_TO_SCALABLE"
  | "OFFLOAD"
  | "PEEK_MESSAGES"
  | "PRODUCE"
  | "RESET_CURSOR"
  | "SET_REPLICATED_SUBSCRIPTION_STATUS"
  | "SKIP"
  | "SUBSCRIBE"
  | "TERMINATE"
  | "TRIM_TOPIC"
  | "UNLOAD"
  | "UNSUBSCRIBE"
  | "UPDATE_METADATA";

/** Pulsar's names for what a client can do with a namespace (`NamespaceOperation`). */
export type NamespaceOperation =
  | "CLEAR_BACKLOG"
  | "CREATE_TOPIC"
  | "DELETE_BUNDLE"
  | "DELETE_TOPIC"
  | "GET_BUNDLE"
  | "GET_PERMISSION"
  | "GET_TOPICS"
  | "GRANT_PERMISSION"
  | "PACKAGES"
  | "REVOKE_PERMISSION"
  | "UNSUBSCRIBE";

/**
 * Pulsar's names for what a client can do with a tenant (`TenantOperation`). `ADMINISTER` stands for operations that
 * only administrators of the tenant can perform.
 */
export type TenantOperation = "ADMINISTER" | "CREATE_NAMESPACE" | "DELETE_NAMESPACE" | "LIST_NAMESPACES";

/** Pulsar's names for access to the policies of a namespace or topic (`PolicyOperation`). */
export type PolicyOperation = "READ" | "WRITE";

/**
 * An operation that needs a permission. `SUPER_USER` stands for all operations that only administrators of the cluster
 * can perform.
 */
export type Action = TopicOperation | NamespaceOperation | TenantOperation | PolicyOperation | "SUPER_USER";

/** The resource that an operation applies to. `name` is the full name, such as `persistent://public/default/orders`. */
export interface Resource {
  readonly type: "topic" | "namespace" | "tenant" | "cluster";
  readonly name: string;
  /** The subscription of the topic that the operation uses, if any. */
  readonly subscription?: string | undefined;
}

/** The roles of a client. */
export interface ClientRoles {
  /** The authenticated role. Undefined if clients are not authenticated. */
  readonly role: string | undefined;
  /** The role of the client behind a proxy. `role` is then the proxy's. Both need the permission. */
  readonly originalRole?: string | undefined;
  /** The roles whose permissions apply instead of those of `role`. Any of them is enough. */
  readonly roles?: readonly string[] | undefined;
  /** The same for `originalRole`. */
  readonly originalRoles?: readonly string[] | undefined;
}

/** Decides which operations a client can perform. Applies to the binary protocol, WebSocket and the admin REST API. */
export interface Authorizer {
  /**
   * Returns whether a role can perform an action on a resource. The role is undefined if clients are not authenticated.
   */
  authorize(role: string | undefined, action: Action, resource: Resource): boolean | Promise<boolean>;
}

/** Allows all actions to all clients that can connect. */
export const ALLOW_ALL: Authorizer = { authorize: () => true };

/** Returns whether a client can perform an action. Behind a proxy, the proxy needs the permission too. */
export function isAllowed(
  authorizer: Authorizer,
  { role, originalRole, roles, originalRoles }: ClientRoles,
  action: Action,
  resource: Resource,
): boolean | Promise<boolean> {
  const verdict =
    roles === undefined
      ? authorizer.authorize(role, action, resource)
      : isAnyAllowed(authorizer, roles, action, resource);
  if (originalRole === undefined || verdict === false) return verdict;
  const original =
    originalRoles === undefined
      ? authorizer.authorize(originalRole, action, resource)
      : isAnyAllowed(authorizer, originalRoles, action, resource);
  return verdict === true ? original : Promise.all([verdict, original]).then((both) => both.every(Boolean));
}

async function isAnyAllowed(
  authorizer: Authorizer,
  roles: readonly string[],
  action: Action,
  resource: Resource,
): Promise<boolean> {
  const errors: unknown[] = [];
  for (const role of roles) {
    try {
      if (await authorizer.authorize(role, action, resource)) return true;
    } catch (error) {
      // An authorizer can throw its reason for one role, and still allow the next.
      errors.push(error);
    }
  }
  if (errors.length > 0) throw errors[0];
  return false;
}

/**
 * Checks a permission. Returns undefined if the authorizer allows the action synchronously. Otherwise, returns a
 * promise that rejects with `AuthorizationError` if the authorizer denies the action.
 */
export function authorized(
  authorizer: Authorizer,
  client: ClientRoles,
  action: Action,
  resource: Resource,
): Promise<void> | undefined {
  const verdict = isAllowed(authorizer, client, action, resource);
  return verdict === true ? undefined : throwUnlessAllowed(verdict, client, action, resource);
}

/** Describes a client in the message of an error. */
export function describeClient({ role, originalRole }: ClientRoles): string {
  if (role === undefined) return "An unauthenticated client";
  return originalRole === undefined ? `Role ${role}` : `Role ${originalRole}, through the proxy ${role},`;
}

async function throwUnlessAllowed(
  verdict: boolean | Promise<boolean>,
  client: ClientRoles,
  action: Action,
  { type, name }: Resource,
): Promise<void> {
  if (await verdict) return;
  const detail = `${describeClient(client)} is not authorized for ${action} on ${type} ${name}`;
  throw new BrokerError(ServerError.AuthorizationError, detail);
}

/** Returns a topic as a resource. */
export function topicResource(topic: TopicName): Resource {
  return { type: "topic", name: topic.toString() };
}
