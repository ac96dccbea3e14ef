import type { SchemaPayload, StoredSchema } from "@pulsewire/client/admin";
import { encodeTopicWithoutDomain } from "@pulsewire/protocol/rest-paths";
import { ifExists } from "../admin/requests.ts";
import type { Cluster } from "../cluster.ts";
import { type TopicRef, wholeName } from "./topic-name.ts";

/** Resolves with all versions of a topic's schema, oldest first. Empty for a topic without a schema. */
export async function schemasOf({ admin }: Cluster, { name }: TopicRef): Promise<StoredSchema[]> {
  return (await ifExists(admin.schemas.list(wholeName(name)))) ?? [];
}

/** Resolves with the version under which a topic has a schema, or with `undefined`. */
export async function versionOf(
  { admin }: Cluster,
  { name }: Pick<TopicRef, "name">,
  body: SchemaPayload,
): Promise<number | undefined> {
  const path = `/admin/v2/schemas/${encodeTopicWithoutDomain(wholeName(name))}/version`;
  const answer = await admin.request<{ version: number }>("POST", path, { body }).catch((error) => {
    // The cluster fails for an invalid definition. The test of its compatibility reports that with a better reason.
    if (![404, 422, 500].includes(error.status)) throw error;
  });
  return answer === undefined || answer.version < 0 ? undefined : answer.version;
}
