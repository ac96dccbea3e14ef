import { trueOrFalse } from "../../options/check-options.ts";
import { type AdminHttp, type AdminRequest, type Method, optionsOf, type RequestOptions } from "../http/admin-http.ts";
import { type PolicyScope, ruleOf } from "./policy-table.ts";

/** Options of the calls for the policies of topics and subscriptions. */
export interface PolicyOptions extends RequestOptions {
  /** Uses the policy that is replicated to all clusters of the topic. A local policy overrides it. Default false. */
  isGlobal?: boolean;
}

/** The request of the admin REST API that changes a policy. */
export interface PolicyChange extends Pick<AdminRequest, "query" | "body"> {
  /** The HTTP method. */
  readonly method: Method;
  /** The path below the namespace, the topic, or the topic followed by the subscription. */
  readonly path: string;
}

/**
 * Returns the request that sets a policy, or that removes it if the value is `undefined`. Unlike `setPolicy`, it leaves
 * the check of the value to the broker. Throws a `PulsarError` for an unknown policy.
 *
 * @example
 * policyChange("topic", "messageTTL", 60); // { method: "POST", path: "messageTTL", query: { messageTTL: "60" } }
 */
export function policyChange(scope: PolicyScope, policy: string, value: unknown): PolicyChange {
  const { method = "POST", valueIn, removalMethod = "DELETE", removalPath = policy } = ruleOf(scope, policy);
  if (value === undefined) return { method: removalMethod, path: removalPath };
  if (valueIn === "method") return { method: value ? method : removalMethod, path: policy };
  if (valueIn === "query") return { method, path: policy, query: { [policy]: String(value) } };
  return { method, path: policy, body: value };
}

/** Returns a request that has the option `isGlobal` in its query. */
export function withLevel(options: PolicyOptions | undefined, query: AdminRequest["query"] = {}): AdminRequest {
  const { isGlobal, ...request } = { ...optionsOf(options) };
  return { query: { ...query, isGlobal: trueOrFalse("isGlobal", isGlobal, false) || undefined }, ...request };
}

/** Reads and changes the policies of one scope. `owner` is the path of a namespace, topic or subscription. */
export class PolicyRequests {
  readonly #http: AdminHttp;
  readonly #scope: PolicyScope;

  constructor(http: AdminHttp, scope: PolicyScope) {
    this.#http = http;
    this.#scope = scope;
  }

  get<T>(owner: string, policy: string, options?: PolicyOptions): Promise<T> {
    ruleOf(this.#scope, policy);
    return this.#http.json("GET", `${owner}/${policy}`, withLevel(options));
  }

  set(owner: string, policy: string, value: unknown, options?: PolicyOptions): Promise<void> {
    ruleOf(this.#scope, policy).check(policy, value);
    return this.#change(owner, policyChange(this.#scope, policy, value), options);
  }

  remove(owner: string, policy: string, options?: PolicyOptions): Promise<void> {
    return this.#change(owner, policyChange(this.#scope, policy, undefined), options);
  }

  #change(owner: string, { method, path, query, body }: PolicyChange, options?: PolicyOptions): Promise<void> {
    return this.#http.done(method, `${owner}/${path}`, { ...withLevel(options, query), body });
  }
}
