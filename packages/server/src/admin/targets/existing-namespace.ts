import type { Policies } from "../../broker/policies/policies.ts";
import { hex32 } from "../../broker/policies/policies.ts";
import type { AdminCall } from "../admin-call.ts";
import type { AdminContext } from "../admin-context.ts";
import { AdminError } from "../admin-error.ts";

const RANGE = /^0x[0-9a-f]{1,8}_0x[0-9a-f]{1,8}$/i;

/** Returns the policies of the namespace in the path. Rejects with status 404 if the namespace does not exist. */
export async function existingNamespace(
  { context, namespace }: AdminCall,
  reason = "Namespace does not exist",
): Promise<Policies> {
  const policies = await context.resources.namespaces.get(namespace);
  if (policies === undefined) throw new AdminError(404, reason);
  return policies;
}

/** Replaces the policies of the namespace in the path. Rejects with status 404 if the namespace does not exist. */
export async function changeNamespace(call: AdminCall, change: (policies: Policies) => Policies): Promise<void> {
  await existingNamespace(call);
  await call.context.resources.namespaces.update(call.namespace, change);
}

/** Rejects with status 404 if the namespace does not exist. */
export async function requireNamespace(
  context: AdminContext,
  namespace: string,
  reason = "Namespace does not exist",
): Promise<void> {
  if (!(await context.resources.namespaces.exists(namespace))) throw new AdminError(404, reason);
}

/** Rejects with status 412 unless the namespace has a bundle with this range. */
export async function requireBundle(context: AdminContext, namespace: string, range: string): Promise<void> {
  if (!RANGE.test(range)) throw new AdminError(412, `Invalid bundle range: ${range}`);
  const boundaries = (await context.resources.namespaces.get(namespace))?.bundles.boundaries ?? [];
  const [lower = "", upper = ""] = range.split("_").map((bound) => hex32(Number(bound)));
  const at = boundaries.indexOf(lower);
  const name = `${namespace}/${lower}_${upper}`;
  if (at < 0 || at === boundaries.length - 1) {
    throw new AdminError(412, `Invalid lower boundary for bundle ${name}`);
  }
  if (boundaries[at + 1] === upper) return;
  const expected = `${namespace}/${lower}_${boundaries[at + 1]}`;
  throw new AdminError(412, `Invalid upper boundary for bundle ${name}. Expected upper boundary of ${expected}`);
}
