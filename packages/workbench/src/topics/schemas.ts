import type { SchemaPayload } from "@pulsewire/client/admin";
import { encodeTopicWithoutDomain } from "@pulsewire/protocol/rest-paths";
import type { Cluster } from "../cluster.ts";
import { type TopicRef, wholeName } from "./topic-name.ts";

export { schemasOf } from "@pulsewire/client/inspection/schemas";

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
