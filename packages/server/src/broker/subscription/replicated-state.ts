import { COMPACTED_PROGRESS } from "@pulsewire/protocol";
import type { ManagedCursor } from "../../managed-ledger/index.ts";

/** The property of a cursor whose subscription has the same position in all clusters. */
export const REPLICATED = "pulsar.replicated.subscription";

type Properties = Readonly<Record<string, string>>;

export function isReplicated({ properties }: Pick<ManagedCursor, "properties">): boolean {
  return properties[REPLICATED] === "1";
}

/** Returns the properties that users have set. */
export function ownProperties({ properties }: Pick<ManagedCursor, "properties">): Properties {
  const { [REPLICATED]: _state, [COMPACTED_PROGRESS]: _progress, ...own } = properties;
  return own;
}

/** Returns the properties to store for a subscription. */
export function withReplication(own: Properties, replicated: boolean): Properties {
  return replicated ? { ...own, [REPLICATED]: "1" } : own;
}

/** Changes whether a subscription is replicated. */
export async function setReplicated(cursor: ManagedCursor, replicated: boolean): Promise<void> {
  if (isReplicated(cursor) === replicated) return;
  const { [REPLICATED]: _state, ...others } = cursor.properties;
  await cursor.setProperties(withReplication(others, replicated));
}

/** Replaces the properties that users have set, and keeps those of the broker. */
export function setOwnProperties(cursor: ManagedCursor, own: Properties): Promise<void> {
  const internal = Object.entries(cursor.properties).filter(
    ([key]) => key === REPLICATED || key === COMPACTED_PROGRESS,
  );
  return cursor.setProperties({ ...own, ...Object.fromEntries(internal) });
}
