import type { StoredSchema } from "@pulsewire/client/admin";
import type { Cluster } from "../cluster.ts";
import { type TopicRef, wholeName } from "./topic-name.ts";

/** Resolves with all versions of a topic's schema, oldest first. Empty for a topic without a schema. */
export async function schemasOf({ admin }: Cluster, { name }: TopicRef): Promise<StoredSchema[]> {
  try {
    return await admin.schemas.list(wholeName(name));
  } catch (error) {
    if ((error as { status?: unknown }).status === 404) return [];
    throw error;
  }
}
