import { AdminError, type PulsarAdmin, type StoredSchema } from "@pulsewire/client/admin";
import { pause } from "@pulsewire/runtime";
import { ifExists } from "@pulsewire/workbench/admin/requests";
import { type Owner, read } from "../policies/policy-values.ts";
import { CHECK_PAUSES_MS, type Changes } from "./changes.ts";
import { MOVE_NAME } from "./move-state.ts";
import type { Sides } from "./sides.ts";

const STRATEGY = "schemaCompatibilityStrategy";
const ACCEPTING = "ALWAYS_COMPATIBLE";
/** The property in which a namespace or topic of the target keeps its own strategy during the move. */
const SAVED = `${MOVE_NAME}-strategy`;

/** Resolves with the versions of a topic's schema, oldest first. */
export async function schemasOf(admin: PulsarAdmin, topic: string): Promise<StoredSchema[]> {
  return topic.startsWith("persistent:") ? ((await ifExists(admin.schemas.list(topic))) ?? []) : [];
}

/** Returns the schemas that are not among the known ones. */
export function otherSchemas(all: readonly StoredSchema[], known: readonly StoredSchema[]): StoredSchema[] {
  return all.filter(({ type, data }) => !known.some((other) => other.type === type && other.data === data));
}

/**
 * Suspends the strategy of a namespace or topic, under which earlier versions can be incompatible with each other. Leaves
 * a topic as it is if the target has no policies for single topics.
 */
export async function acceptAllSchemas({ target, clock }: Sides, changes: Changes, owner: Owner): Promise<void> {
  const strategy = (await read(target, owner, STRATEGY)) ?? "UNDEFINED";
  if (strategy === ACCEPTING) return;
  await changes.make(`accept all schemas in ${owner.name} until the clients move`, async () => {
    if (owner.scope === "namespace") await target.request("PUT", `${owner.path}/property/${SAVED}/${strategy}`);
    else await target.request("PUT", `${owner.path}/properties`, { body: { [SAVED]: strategy } });
    try {
      await target.request("PUT", `${owner.path}/${STRATEGY}`, { body: ACCEPTING });
    } catch (error) {
      if (error instanceof AdminError && error.status === 405) return;
      throw error;
    }
    for (const ms of CHECK_PAUSES_MS) {
      await pause(clock, ms);
      if ((await read(target, owner, STRATEGY)) === ACCEPTING) return;
    }
  });
}

/**
 * Resolves with the value of a policy that `acceptAllSchemas` has replaced, unless an administrator has set another one
 * since. Resolves with `undefined` for every other policy.
 */
export async function suspendedValue(target: PulsarAdmin, owner: Owner, policy: string): Promise<string | undefined> {
  if (policy !== STRATEGY || (await read(target, owner, STRATEGY)) !== ACCEPTING) return undefined;
  return savedStrategy(target, owner);
}

/** Undoes `acceptAllSchemas`. */
export async function restoreStrategy(target: PulsarAdmin, changes: Changes, owner: Owner): Promise<void> {
  if ((await savedStrategy(target, owner)) === undefined) return;
  await changes.make(`check the schemas in ${owner.name} again`, async () => {
    const strategy = await suspendedValue(target, owner, STRATEGY);
    const path = `${owner.path}/${STRATEGY}`;
    if (strategy === "UNDEFINED" && owner.scope === "topic") await target.request("DELETE", path);
    else if (strategy !== undefined) await target.request("PUT", path, { body: strategy });
    if (owner.scope === "namespace") await target.request("DELETE", `${owner.path}/property/${SAVED}`);
    else await target.request("DELETE", `${owner.path}/properties`, { query: { key: SAVED } });
  });
}

async function savedStrategy(target: PulsarAdmin, { path }: Owner): Promise<string | undefined> {
  return (await ifExists(target.request<Record<string, string> | null>("GET", `${path}/properties`)))?.[SAVED];
}
