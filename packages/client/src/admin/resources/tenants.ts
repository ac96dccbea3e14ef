import { text } from "../../options/check-options.ts";
import { type AdminHttp, flagged, optionsOf, type RequestOptions } from "../http/admin-http.ts";
import { segment } from "../http/paths.ts";
import { type Check, fields, listOf, optional } from "../policies/value-checks.ts";

/** The settings of a tenant. */
export interface TenantInfo {
  /** The roles that can administer the tenant. */
  adminRoles: readonly string[];
  /** The clusters that the tenant can use. */
  allowedClusters: readonly string[];
}

const checkInfo: Check = fields<TenantInfo>({
  adminRoles: optional(listOf(text)),
  allowedClusters: optional(listOf(text)),
});

/** Options for deleting a tenant, a namespace or a topic. */
export interface DeleteOptions extends RequestOptions {
  /** Also deletes the contents and disconnects clients. Default false. */
  force?: boolean;
}

/** Tenants: `/admin/v2/tenants`. */
export class Tenants {
  readonly #http: AdminHttp;

  /** @internal */
  constructor(http: AdminHttp) {
    this.#http = http;
  }

  /** Resolves with the names of all tenants. */
  async list(options?: RequestOptions): Promise<string[]> {
    return this.#http.json("GET", "/admin/v2/tenants", options);
  }

  /** Resolves with the settings of a tenant. */
  async get(tenant: string, options?: RequestOptions): Promise<TenantInfo> {
    return this.#http.json("GET", pathOf(tenant), options);
  }

  /** Creates a tenant. */
  async create(tenant: string, info: Partial<TenantInfo>, options?: RequestOptions): Promise<void> {
    checkInfo("tenant", info);
    return this.#http.done("PUT", pathOf(tenant), { ...optionsOf(options), body: info });
  }

  /** Replaces the settings of a tenant. */
  async update(tenant: string, info: Partial<TenantInfo>, options?: RequestOptions): Promise<void> {
    checkInfo("tenant", info);
    return this.#http.done("POST", pathOf(tenant), { ...optionsOf(options), body: info });
  }

  /** Deletes a tenant. Rejects with status 409 if it has namespaces, unless `force` is set. */
  async delete(tenant: string, options?: DeleteOptions): Promise<void> {
    return this.#http.done("DELETE", pathOf(tenant), flagged("delete", options, { force: undefined }));
  }
}

function pathOf(tenant: string): string {
  return `/admin/v2/tenants/${segment("tenant", tenant)}`;
}
