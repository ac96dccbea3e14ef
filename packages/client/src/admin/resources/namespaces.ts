import { text } from "../../options/check-options.ts";
import { type AdminHttp, flagged, optionsOf, type RequestOptions } from "../http/admin-http.ts";
import { namespacePath, segment } from "../http/paths.ts";
import { type BacklogQuotas, removeQuotaAt, setQuotaAt } from "../policies/backlog-quotas.ts";
import { type AuthAction, grantAt } from "../policies/permissions.ts";
import type {
  BacklogQuota,
  BacklogQuotaType,
  Bundles,
  NamespaceOptions,
  NamespacePolicy,
  NamespacePolicyValues,
  Policies,
} from "../policies/policies.ts";
import { PolicyRequests } from "../policies/policy-requests.ts";
import { type Check, count, fields, listOf, optional } from "../policies/value-checks.ts";
import type { DeleteOptions } from "./tenants.ts";

const checkNamespaceOptions: Check = fields<NamespaceOptions>({
  numBundles: optional(count),
  replicationClusters: optional(listOf(text)),
});
const checkRoles: Check = listOf(text);

/** Namespaces and their policies: `/admin/v2/namespaces`. A namespace is written as `tenant/namespace`. */
export class Namespaces {
  readonly #http: AdminHttp;
  readonly #policies: PolicyRequests;

  /** @internal */
  constructor(http: AdminHttp) {
    this.#http = http;
    this.#policies = new PolicyRequests(http, "namespace");
  }

  /** Resolves with the namespaces of a tenant, as `tenant/namespace`. */
  async list(tenant: string, options?: RequestOptions): Promise<string[]> {
    return this.#http.json("GET", `/admin/v2/namespaces/${segment("tenant", tenant)}`, options);
  }

  /** Resolves with all policies of a namespace. */
  async get(namespace: string, options?: RequestOptions): Promise<Policies> {
    return this.#http.json("GET", pathOf(namespace), options);
  }

  /** Creates a namespace. */
  async create(namespace: string, create: NamespaceOptions = {}, options?: RequestOptions): Promise<void> {
    checkNamespaceOptions("namespace", create);
    const { numBundles, replicationClusters } = create;
    const body = {
      ...(numBundles === undefined ? {} : { bundles: { numBundles } }),
      ...(replicationClusters === undefined ? {} : { replication_clusters: replicationClusters }),
    };
    return this.#http.done("PUT", pathOf(namespace), { ...optionsOf(options), body });
  }

  /** Deletes a namespace. Rejects with status 409 if it has topics, unless `force` is set. */
  async delete(namespace: string, options?: DeleteOptions): Promise<void> {
    return this.#http.done("DELETE", pathOf(namespace), flagged("delete", options, { force: undefined }));
  }

  /** Resolves with the full names of all topics. A partitioned topic is listed by its partitions. */
  async topics(namespace: string, options?: RequestOptions): Promise<string[]> {
    return this.#http.json("GET", `${pathOf(namespace)}/topics`, options);
  }

  /** Resolves with the bundles of a namespace. */
  async bundles(namespace: string, options?: RequestOptions): Promise<Bundles> {
    return this.#http.json("GET", `${pathOf(namespace)}/bundles`, options);
  }

  /** Unloads all topics. The next client that uses a topic loads it again. */
  async unload(namespace: string, options?: RequestOptions): Promise<void> {
    return this.#http.done("PUT", `${pathOf(namespace)}/unload`, options);
  }

  /** Unloads the topics of one bundle, such as `0x00000000_0x40000000`. */
  async unloadBundle(namespace: string, bundle: string, options: UnloadBundleOptions = {}): Promise<void> {
    const path = `${pathOf(namespace)}/${segment("bundle", bundle)}/unload`;
    const { destinationBroker, ...request } = options;
    return this.#http.done("PUT", path, { ...request, query: { destinationBroker } });
  }

  /** Splits a bundle into two. */
  async splitBundle(namespace: string, bundle: string, options?: SplitOptions): Promise<void> {
    const path = `${pathOf(namespace)}/${segment("bundle", bundle)}/split`;
    return this.#http.done("PUT", path, flagged("splitBundle", options, { unload: undefined }));
  }

  /** Acknowledges all messages of one subscription, or of all subscriptions. */
  async clearBacklog(namespace: string, subscription?: string, options?: RequestOptions): Promise<void> {
    const of = subscription === undefined ? "" : `/${segment("subscription", subscription)}`;
    return this.#http.done("POST", `${pathOf(namespace)}/clearBacklog${of}`, options);
  }

  /** Resolves with the roles and the actions allowed to each of them. */
  async permissions(namespace: string, options?: RequestOptions): Promise<Record<string, AuthAction[]>> {
    return this.#http.json("GET", `${pathOf(namespace)}/permissions`, options);
  }

  /** Allows a role to perform actions. Replaces its earlier permissions. */
  async grant(
    namespace: string,
    role: string,
    actions: readonly AuthAction[],
    options?: RequestOptions,
  ): Promise<void> {
    return grantAt(this.#http, pathOf(namespace), role, actions, options);
  }

  /** Removes all permissions of a role. */
  async revoke(namespace: string, role: string, options?: RequestOptions): Promise<void> {
    return this.#http.done("DELETE", `${pathOf(namespace)}/permissions/${segment("role", role)}`, options);
  }

  /** Resolves with the subscriptions that only certain roles can use, and these roles. */
  async subscriptionPermissions(namespace: string, options?: RequestOptions): Promise<Record<string, string[]>> {
    return this.#http.json("GET", `${pathOf(namespace)}/permissions/subscription`, options);
  }

  /**
   * Reserves the subscriptions of this name for the given roles, in all topics of the namespace. Replaces the roles
   * that were granted before. The roles also need the permission to `consume`.
   */
  async grantOnSubscription(
    namespace: string,
    subscription: string,
    roles: readonly string[],
    options?: RequestOptions,
  ): Promise<void> {
    checkRoles("roles", roles);
    const path = `${pathOf(namespace)}/permissions/subscription/${segment("subscription", subscription)}`;
    return this.#http.done("POST", path, { ...optionsOf(options), body: roles });
  }

  /** Removes a role from a subscription. Without any roles, the subscription is open to all consumers again. */
  async revokeOnSubscription(
    namespace: string,
    subscription: string,
    role: string,
    options?: RequestOptions,
  ): Promise<void> {
    const path = `${segment("subscription", subscription)}/${segment("role", role)}`;
    return this.#http.done("DELETE", `${pathOf(namespace)}/permissions/${path}`, options);
  }

  /**
   * Resolves with a policy. If the policy is not set, resolves with `undefined` or, for some policies, with an empty
   * array or object. The cluster's default then applies.
   */
  async getPolicy<P extends NamespacePolicy>(
    namespace: string,
    policy: P,
    options?: RequestOptions,
  ): Promise<NamespacePolicyValues[P] | undefined> {
    return this.#policies.get(pathOf(namespace), policy, options);
  }

  /** Sets a policy. Rejects an unknown field or value, because brokers ignore it. */
  async setPolicy<P extends NamespacePolicy>(
    namespace: string,
    policy: P,
    value: NamespacePolicyValues[P],
    options?: RequestOptions,
  ): Promise<void> {
    return this.#policies.set(pathOf(namespace), policy, value, options);
  }

  /**
   * Removes a policy, so that the cluster's default applies. Rejects with status 412 for policies that Pulsar cannot
   * remove.
   */
  async removePolicy(namespace: string, policy: NamespacePolicy, options?: RequestOptions): Promise<void> {
    return this.#policies.remove(pathOf(namespace), policy, options);
  }

  /** Resolves with the backlog quotas by type. */
  async backlogQuotas(namespace: string, options?: RequestOptions): Promise<BacklogQuotas> {
    return this.#http.json("GET", `${pathOf(namespace)}/backlogQuotaMap`, options);
  }

  /** Sets the backlog quota of a type. */
  async setBacklogQuota(
    namespace: string,
    quota: BacklogQuota,
    type: BacklogQuotaType = "destination_storage",
    options?: RequestOptions,
  ): Promise<void> {
    return setQuotaAt(this.#http, pathOf(namespace), quota, type, options);
  }

  /** Removes the backlog quota of a type, so that the cluster's default applies. */
  async removeBacklogQuota(
    namespace: string,
    type: BacklogQuotaType = "destination_storage",
    options?: RequestOptions,
  ): Promise<void> {
    return removeQuotaAt(this.#http, pathOf(namespace), type, options);
  }

  /** Resolves with the name of the namespace's resource group, or with `undefined` if it has none. */
  async resourceGroup(namespace: string, options?: RequestOptions): Promise<string | undefined> {
    const name = await this.#http.text("GET", `${pathOf(namespace)}/resourcegroup`, options);
    return name === "" ? undefined : name;
  }

  /** Assigns the namespace to a resource group. Rejects with status 412 if the group does not exist. */
  async setResourceGroup(namespace: string, group: string, options?: RequestOptions): Promise<void> {
    const path = `${pathOf(namespace)}/resourcegroup/${segment("group", group)}`;
    return this.#http.done("POST", path, options);
  }

  /** Removes the namespace from its resource group. */
  async removeResourceGroup(namespace: string, options?: RequestOptions): Promise<void> {
    return this.#http.done("DELETE", `${pathOf(namespace)}/resourcegroup`, options);
  }
}

/** Options of `namespaces.unloadBundle`. */
export interface UnloadBundleOptions extends RequestOptions {
  /** The broker that should own the bundle next, as `host:port` of its web service. Default: the cluster selects one. */
  destinationBroker?: string | undefined;
}

/** Options of `namespaces.splitBundle`. */
export interface SplitOptions extends RequestOptions {
  /** Whether to unload both halves immediately, so that other brokers can serve them. Default false. */
  unload?: boolean;
}

function pathOf(namespace: string): string {
  return `/admin/v2/namespaces/${namespacePath(namespace)}`;
}
