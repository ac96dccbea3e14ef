// Reads how the topics of a cluster are set up, with plain admin requests.
import { wholeOf } from "./truth.ts";
import { partsOf } from "./uneven-cluster.ts";

const POLICIES = ["messageTTL", "retention", "deduplicationEnabled"];

/** Resolves with the set-up of each topic by its name. */
export async function readSetUp({ admin }) {
  const topics = {};
  for (const namespace of await admin.namespaces.list("public")) {
    const existing = await admin.topics.list(namespace);
    const { message_ttl_in_seconds: messageTTL, retention_policies: retention } = await admin.namespaces.get(namespace);
    for (const name of new Set([...existing.map(wholeOf), ...(await admin.topics.listPartitioned(namespace))])) {
      if (!name.includes("/__")) topics[name] = await readTopic(admin, name, existing, { messageTTL, retention });
    }
  }
  return topics;
}

async function readTopic(admin, name, existing, inherited) {
  const partitions = existing.includes(name) ? 0 : await admin.topics.partitions(name);
  const topic = { partitions, policies: {}, inEffect: {}, subscriptions: {}, bytes: 0, compacted: [] };
  for (const policy of POLICIES) {
    const get = (isGlobal) => admin.topics.getPolicy(name, policy, { isGlobal });
    topic.policies[policy] = await get(false);
    topic.inEffect[policy] = topic.policies[policy] ?? (await get(true)) ?? inherited[policy];
  }
  for (const part of partsOf({ name, partitions }).filter((own) => existing.includes(own))) {
    const { subscriptions, storageSize } = await admin.topics.stats(part);
    const { compactedLedger } = await admin.topics.internalStats(part);
    if (compactedLedger?.entries > 0) topic.compacted.push(part);
    topic.bytes += storageSize + Math.max(0, compactedLedger?.size ?? 0);
    const properties = Object.entries(subscriptions)
      .filter(([own]) => own !== "__compaction")
      .map(([own, stats]) => [own, stats.subscriptionProperties]);
    topic.isCompacted ||= "__compaction" in subscriptions;
    topic.subscriptions[part] = Object.fromEntries(properties);
  }
  return { ...topic, schemas: (await admin.schemas.list(name)).map(({ data }) => data) };
}
