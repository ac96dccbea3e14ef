import { createHash } from "node:crypto";
import { TopicName } from "@pulsewire/protocol";
import type { LoadedModules } from "@pulsewire/tools/apply/wanted-modules";
import type { AdminContext } from "../../admin/admin-context.ts";
import { ResourceError } from "../../broker/resources/resource-error.ts";
import { VERSION } from "../../version.ts";

/** The name of the record that has the digest of the last match. */
const RECORD = "matching-topics";

/**
 * Whether the stored topics match their definitions. A comparison loads each topic and takes longer than creating it. So
 * the data directory keeps a digest of all that the last match depended on, and an equal digest needs no comparison.
 */
export interface TopicsMatch {
  /** Whether the topics have matched before, and nothing has changed since. */
  readonly isKnown: boolean;
  /** Stores that the topics match. */
  remember(): Promise<void>;
}

/** Reads the metadata of the wanted topics. Resolves with `undefined` if their metadata cannot decide about a match. */
export async function readTopicsMatch(admin: AdminContext, wanted: LoadedModules): Promise<TopicsMatch | undefined> {
  return read(admin, wanted).catch(leaveToComparison);
}

async function read({ resources, settings }: AdminContext, wanted: LoadedModules): Promise<TopicsMatch | undefined> {
  const hash = createHash("sha256").update(JSON.stringify([VERSION, wanted.digest, settings]));
  for (const { name, idlePolicies } of wanted.topics) {
    const topic = TopicName.parse(name);
    const namespace = await resources.namespaces.get(topic.namespace);
    const own = await resources.topicPolicies.get(topic);
    // Without this policy, the topic matches only while it has a subscription.
    if (idlePolicies.inactiveTopicPolicies && own?.inactiveTopicPolicies?.deleteWhileInactive !== false)
      return undefined;
    const partitions = await resources.partitionedTopics.partitions(topic);
    const schemas = (await resources.schemas.versions(topic)).map((one) => ({ ...one, data: one.data.toBase64() }));
    hash.update(JSON.stringify([name, namespace, own, partitions, schemas]));
  }
  const digest = hash.digest("hex");
  return {
    isKnown: (await resources.digests.get(RECORD)) === digest,
    remember: () => resources.digests.put(RECORD, digest).catch(leaveToComparison),
  };
}

/** Unreadable metadata or a full disk must not stop the start. Without a digest, `dev` compares the topics. */
function leaveToComparison(error: unknown): undefined {
  if (!(error instanceof ResourceError)) throw error;
}
