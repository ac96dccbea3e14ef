import type { PulsarAdmin } from "@pulsewire/client/admin";
import { ifExists } from "@pulsewire/workbench/admin/requests";
import type { Owner } from "../policies/policy-values.ts";
import type { Changes } from "./changes.ts";
import type { CopiedItems } from "./copied-items.ts";
import { MOVE_NAME } from "./move-state.ts";
import type { Sides } from "./sides.ts";

/** Copies the properties of a namespace or topic, except for the state of the move. */
export async function copyProperties(
  { source, target }: Sides,
  changes: Changes,
  owner: Owner,
  copied?: CopiedItems,
): Promise<void> {
  const path = `${owner.path}/properties`;
  const read = async (admin: PulsarAdmin): Promise<Record<string, string>> =>
    (await ifExists(admin.request<Record<string, string> | null>("GET", path))) ?? {};
  const wanted = Object.entries(await read(source)).filter(([key]) => key !== MOVE_NAME);
  const existing = await read(target);
  for (const [key, value] of wanted) copied?.note(["property", owner.name, key], existing[key] !== value);
  if (wanted.every(([key, value]) => existing[key] === value)) return;
  await changes.attempt(`set the properties of ${owner.name}`, () =>
    target.request("PUT", path, { body: { ...existing, ...Object.fromEntries(wanted) } }),
  );
}
