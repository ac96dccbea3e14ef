import { adminPath } from "@pulsewire/protocol/rest-paths";
import { each, ifExists } from "@pulsewire/workbench/admin/requests";
import { partitionName, partitionNames } from "@pulsewire/workbench/topics/topic-name";
import { appliedValue, topicOwner } from "../policies/policy-values.ts";
import { printedCommand } from "../target/printed-command.ts";
import { isCompacted } from "./compaction.ts";
import { type MovedNamespace, type MovedTopic, readStates } from "./inventory.ts";
import { findSharedPolicies } from "./shared-namespace.ts";
import type { Sides } from "./sides.ts";

/** Returns why the topics cannot move. Nothing has to be undone if this is called before any change. */
export async function findConflicts(sides: Sides, namespaces: readonly MovedNamespace[]): Promise<string[]> {
  const conflicts = [...(await findOtherUrl(sides)), ...(await findOtherTargets(sides, namespaces))];
  for (const namespace of namespaces) {
    const { name, topics, state } = namespace;
    conflicts.push(...(await findSharedPolicies(sides, namespace)));
    // Clients already use the topics in the target, and can have changed them.
    if (state?.stage === "switching") continue;
    const replication = (await sides.source.namespaces.getPolicy(name, "replication")) ?? [];
    const isReplicated = replication.includes(sides.targetAlias);
    const existing = new Set((await ifExists(sides.target.namespaces.topics(name))) ?? []);
    const partitioned = existing.size === 0 ? [] : await sides.target.topics.listPartitioned(name);
    await each(topics, async (topic) => {
      const obstacle = await replicationObstacleOf(sides, topic);
      if (obstacle !== undefined) conflicts.push(obstacle);
      const exists = existing.has(topic.name) || existing.has(partitionName(topic.name, 0));
      if (!exists && !partitioned.includes(topic.name)) return;
      const conflict = await conflictOf(sides, topic, isReplicated);
      if (conflict !== undefined) conflicts.push(conflict);
    });
  }
  return conflicts;
}

/** Checks that the source does not know another cluster under the name of the target. */
async function findOtherUrl({ source, printed, targetAlias, targetData }: Sides): Promise<string[]> {
  const known = (await source.clusters.list()).includes(targetAlias)
    ? await source.clusters.get(targetAlias)
    : undefined;
  const knownUrl = known?.brokerServiceUrlTls || known?.brokerServiceUrl;
  if (!knownUrl || knownUrl === (targetData.brokerServiceUrlTls ?? targetData.brokerServiceUrl)) return [];
  const correction = printedCommand(printed.source, "admin clusters update", [targetAlias], {
    url: targetData.serviceUrl,
    "url-secure": targetData.serviceUrlTls,
    "broker-url": targetData.brokerServiceUrl,
    "broker-url-secure": targetData.brokerServiceUrlTls,
  });
  const advice = `If it is the same cluster, correct it with \`${correction}\``;
  return [`The cluster ${targetAlias} is already registered with the URL ${knownUrl}. ${advice}`];
}

/** Checks that no other move is in the way. A source can send its clients to only one cluster. */
async function findOtherTargets(
  { source, printed, targetAlias }: Sides,
  namespaces: readonly MovedNamespace[],
): Promise<string[]> {
  const conflicts: string[] = [];
  for (const [name, state] of await readStates(source)) {
    if (state === undefined || state.target === targetAlias) continue;
    if (state.stage !== "copying") {
      conflicts.push(`The clients of ${name} use the cluster ${state.target}, so all others can only move there too`);
    } else if (namespaces.some((namespace) => namespace.name === name)) {
      const cancel = printedCommand(printed.source, "move", [], { cancel: true, namespaces: name });
      const advice = `Cancel this with \`${cancel}\``;
      conflicts.push(`The namespace ${name} is already being copied to the cluster ${state.target}. ${advice}`);
    }
  }
  return conflicts;
}

async function conflictOf({ target }: Sides, topic: MovedTopic, isReplicated: boolean): Promise<string | undefined> {
  const { name, partitions } = topic;
  const existing = await target.topics.partitions(name);
  // Partitions that were added since the last run are added in the target too.
  const canGrow = isReplicated && existing > 0 && existing < partitions;
  if (existing !== partitions && !canGrow) {
    return `${name} has ${partitions} partitions in the source, and ${existing} in the target`;
  }
  if (isReplicated || !name.startsWith("persistent:")) return undefined;
  for (const stored of partitionNames({ name }, partitions)) {
    const entries = (await ifExists(target.topics.internalStats(stored)))?.numberOfEntries ?? 0;
    if (entries > 0) return `${name} already has messages in the target. Delete the topic there, or rename it`;
  }
  return undefined;
}

/** Describes a policy because of which replication would leave messages of a topic behind. */
async function replicationObstacleOf(
  { source, targetAlias }: Sides,
  { name, partitions }: MovedTopic,
): Promise<string | undefined> {
  if (!name.startsWith("persistent:")) return undefined;
  const read = <T>(policy: string, query: Record<string, boolean> = {}): Promise<T | undefined> =>
    ifExists(source.request<T>("GET", `${adminPath(name)}/${policy}`, { query }));
  const clusters = await read<string[]>("replication", { isGlobal: true });
  if (clusters?.includes(targetAlias) === false && !(await read("replication"))) {
    return `${name} has a global replication policy without the target. Remove it, or set a local one`;
  }
  if (!(await appliedValue(source, topicOwner(name), "messageTTL"))) return undefined;
  for (const stored of partitionNames({ name }, partitions)) {
    if (!(await isCompacted(source, stored))) continue;
    return `${name} is compacted, and would lose the keys that are older than its messageTTL. Set the topic's messageTTL to 0 for the move`;
  }
  return undefined;
}
