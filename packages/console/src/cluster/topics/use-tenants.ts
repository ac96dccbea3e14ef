/** Only super users may list tenants. Other roles name their tenants or namespaces, and the tab remembers them. */

import { isDenied, isMissing } from "@pulsewire/workbench/admin/requests";
import type { Cluster } from "../access/cluster.ts";
import { sessionKey } from "../access/cluster-url.ts";
import { problemOf } from "../access/problem.ts";
import { type Answer, useAnswer } from "../access/use-answer.ts";

export interface Tenants {
  readonly names: readonly string[];
  /** The cluster's reason, if the role may not list tenants. `names` are then those that the user has opened. */
  readonly refusal?: string;
}

const tenantOf = (name: string): string => name.split("/", 1)[0] as string;

/** Returns the tenants and namespaces that the user has named. */
function openedNames(): string[] {
  return sessionStorage.getItem(sessionKey("opened"))?.split("\n") ?? [];
}

/** Adds a tenant or a namespace to the lists. Rejects if it is missing, or if the role may not list its contents. */
export async function openByName(cluster: Cluster, name: string): Promise<void> {
  await (name.includes("/") ? cluster.admin.topics.list(name) : cluster.admin.namespaces.list(name));
  sessionStorage.setItem(sessionKey("opened"), [...new Set([...openedNames(), name])].join("\n"));
}

export async function tenantsOf(cluster: Cluster, signal?: AbortSignal): Promise<Tenants> {
  try {
    return { names: (await cluster.admin.tenants.list(signal && { signal })).sort() };
  } catch (error) {
    if (!isDenied(error)) throw error;
    return { names: [...new Set(openedNames().map(tenantOf))].sort(), refusal: problemOf(error).message };
  }
}

/** Resolves with the namespaces of a tenant. If the role may not list them, with those that the user has opened. */
export async function namespacesIn(cluster: Cluster, tenant: string, signal?: AbortSignal): Promise<string[]> {
  try {
    return await cluster.admin.namespaces.list(tenant, signal && { signal });
  } catch (error) {
    if (isMissing(error)) return [];
    if (!isDenied(error)) throw error;
    return openedNames().filter((name) => name.startsWith(`${tenant}/`));
  }
}

export function useTenants(): Answer<Tenants> {
  return useAnswer(["tenants"], tenantsOf, { everyMs: 10_000 });
}
