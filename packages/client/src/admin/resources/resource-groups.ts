import { type AdminHttp, optionsOf, type RequestOptions } from "../http/admin-http.ts";
import { segment } from "../http/paths.ts";
import { type Check, fields, limit, optional } from "../policies/value-checks.ts";

/** The rates that the namespaces of a resource group share. -1 means no limit. */
export interface ResourceGroupLimits {
  /** Maximum number of messages per second that producers send. */
  publishRateInMsgs: number;
  /** Maximum number of bytes per second that producers send. */
  publishRateInBytes: number;
  /** Maximum number of messages per second that consumers receive. */
  dispatchRateInMsgs: number;
  /** Maximum number of bytes per second that consumers receive. */
  dispatchRateInBytes: number;
}

const checkLimits: Check = fields<ResourceGroupLimits>({
  publishRateInMsgs: optional(limit),
  publishRateInBytes: optional(limit),
  dispatchRateInMsgs: optional(limit),
  dispatchRateInBytes: optional(limit),
});

/**
 * Resource groups: `/admin/v2/resourcegroups`. `namespaces.setResourceGroup` assigns a namespace to a group. Only
 * administrators of the cluster can use them.
 */
export class ResourceGroups {
  readonly #http: AdminHttp;

  /** @internal */
  constructor(http: AdminHttp) {
    this.#http = http;
  }

  /** Resolves with the names of all resource groups. */
  async list(options?: RequestOptions): Promise<string[]> {
    return this.#http.json("GET", "/admin/v2/resourcegroups", options);
  }

  /** Resolves with the limits of a resource group. */
  async get(group: string, options?: RequestOptions): Promise<ResourceGroupLimits> {
    return this.#http.json("GET", pathOf(group), options);
  }

  /** Creates a resource group, or changes the given limits of an existing one. */
  async set(group: string, limits: Partial<ResourceGroupLimits>, options?: RequestOptions): Promise<void> {
    checkLimits("limits", limits);
    return this.#http.done("PUT", pathOf(group), { ...optionsOf(options), body: limits });
  }

  /** Deletes a resource group. Rejects with status 412 if a namespace belongs to it. */
  async delete(group: string, options?: RequestOptions): Promise<void> {
    return this.#http.done("DELETE", pathOf(group), options);
  }
}

function pathOf(group: string): string {
  return `/admin/v2/resourcegroups/${segment("group", group)}`;
}
