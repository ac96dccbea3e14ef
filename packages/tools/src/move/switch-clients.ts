import { pause } from "@pulsewire/runtime";
import { each, ifExists } from "@pulsewire/workbench/admin/requests";
import { namespaceOwner, topicOwner } from "../policies/policy-values.ts";
import type { Changes } from "./changes.ts";
import { copyTopics } from "./copy.ts";
import { guardTopics, releaseGuards, removeGuards, withoutGuard } from "./guard.ts";
import { type MovedNamespace, type MovedTopic, readTopics, storedTopics } from "./inventory.ts";
import { writeState } from "./move-state.ts";
import { copyNamespacePolicies, copyResourceGroup, copyTopicPolicies } from "./policies.ts";
import { restoreStart, stopReplication } from "./replicate.ts";
import { restoreStrategy } from "./schemas.ts";
import type { Sides } from "./sides.ts";
import { statsOf } from "./source-topic.ts";
import { addSubscriptions, completeSubscriptions } from "./subscriptions.ts";

const PERIOD_MS = 500;

/** Sends all clients to the target. Resolves when each of them has moved. Deletes nothing. */
export async function switchClients(
  sides: Sides,
  changes: Changes,
  namespaces: readonly MovedNamespace[],
): Promise<void> {
  const { source, targetAlias, clock } = sides;
  for (const { name, otherTopics } of namespaces) {
    await writeState(source, name, { stage: "switching", target: targetAlias, isShared: otherTopics.length > 0 });
  }
  await markMigrated(sides, namespaces);
  const copied = namespaces.flatMap(({ state, topics }) => (state?.stage === "switching" ? [] : topics));
  await addSubscriptions(sides, changes, storedTopics(copied));
  const known = new Set(copied.map(keyOf));
  for (;;) {
    const { topics, hasNew } = await copyNewTopics(sides, changes, namespaces, known);
    const waiting = await clientsLeft(sides, topics);
    if (waiting.length === 0 && !hasNew) {
      await completeSubscriptions(sides, changes, topics);
      return;
    }
    sides.report.wait(`Waiting for ${waiting.length} topics:`, ...waiting.slice(0, 5));
    await pause(clock, PERIOD_MS);
  }
}

async function markMigrated(
  { source, sourceName, targetData }: Sides,
  namespaces: readonly MovedNamespace[],
): Promise<void> {
  const { serviceUrl, serviceUrlTls, brokerServiceUrl, brokerServiceUrlTls } = targetData;
  const path = `/admin/v2/clusters/${sourceName}/migrate`;
  const before = await ifExists(source.request<{ migrated: boolean }>("GET", path));
  await source.request("POST", path, {
    query: { migrated: before?.migrated ?? false },
    body: { serviceUrl, serviceUrlTls, brokerServiceUrl, brokerServiceUrlTls },
  });
  for (const { name } of namespaces) {
    await source.request("POST", `/admin/v2/namespaces/${name}/migration`, { body: true });
  }
}

/**
 * Copies topics that were created after the list in `known`. From now on clients create topics in the target, but some
 * requests can have started earlier. Resolves with the names of all topics and partitions.
 */
async function copyNewTopics(
  sides: Sides,
  changes: Changes,
  namespaces: readonly MovedNamespace[],
  known: Set<string>,
): Promise<{ topics: string[]; hasNew: boolean }> {
  const all: MovedTopic[] = [];
  let hasNew = false;
  for (const namespace of namespaces) {
    const topics = await readTopics(sides.source, namespace.name);
    all.push(...topics);
    const added: MovedTopic[] = [];
    await each(topics, async (topic) => {
      if (known.has(keyOf(topic))) return;
      known.add(keyOf(topic));
      // An earlier run has already copied the topics that have a guard.
      if ((await withoutGuard(sides, [topic])).length > 0) added.push(topic);
    });
    if (added.length === 0) continue;
    hasNew = true;
    await copyTopics(sides, changes, namespace, added);
    await guardTopics(sides, changes, added);
    await addSubscriptions(sides, changes, storedTopics(added));
  }
  return { topics: storedTopics(all), hasNew };
}

/** A topic is also new if it has more partitions. */
function keyOf({ name, partitions }: MovedTopic): string {
  return `${name} ${partitions}`;
}

/** Describes the topics that still have clients or unsent messages. */
async function clientsLeft({ source, targetAlias }: Sides, topics: readonly string[]): Promise<string[]> {
  const waiting: string[] = [];
  await each(topics, async (topic) => {
    // A topic that is not loaded has no clients, and its next client moves immediately.
    const stats = await statsOf(source, topic);
    if (stats === undefined) return;
    const { replicationBacklog = 0 } =
      (stats.replication as Partial<Record<string, { replicationBacklog: number }>>)[targetAlias] ?? {};
    const parts = [
      ...(replicationBacklog > 0 ? [`${replicationBacklog} messages to send`] : []),
      ...(stats.publishers.length > 0 ? [`${stats.publishers.length} producers`] : []),
      ...Object.entries(stats.subscriptions).flatMap(([name, { consumers, msgBacklog }]) => {
        if (consumers.length === 0) return [];
        if (msgBacklog === 0) return [`${consumers.length} consumers of the subscription ${name}`];
        return [`${msgBacklog} messages that the subscription ${name} has not acknowledged`];
      }),
    ];
    if (parts.length > 0) waiting.push(`  ${topic}: ${parts.join(", ")}`);
  });
  return waiting.sort();
}

/** Applies the remaining policies after all clients have left. */
export async function copyLastPolicies(
  sides: Sides,
  changes: Changes,
  namespaces: readonly MovedNamespace[],
): Promise<void> {
  const { source, target, clock } = sides;
  for (const namespace of namespaces) {
    const { name } = namespace;
    const topics = (await readTopics(source, name)).filter((topic) => topic.name.startsWith("persistent:"));
    if (!changes.isDryRun) await releaseGuards(sides, await readTopics(target, name));
    const owners = [namespaceOwner(name), ...topics.map((topic) => topicOwner(topic.name))];
    await each(owners, (owner) => restoreStrategy(target, changes, owner));
    await changes.proven(clock, async (own) => {
      await copyNamespacePolicies(sides, own, namespace, "last");
      await copyResourceGroup(sides, own, name);
      await each(topics, (topic) => copyTopicPolicies(sides, own, topic.name, "last"));
    });
  }
}

/** Ends the move, and removes what it has added for itself. */
export async function finish(sides: Sides, namespaces: readonly MovedNamespace[]): Promise<void> {
  const { source, target, targetAlias } = sides;
  for (const { name } of namespaces) {
    const topics = await readTopics(source, name);
    // The source can have deleted topics that clients now use in the target.
    await removeGuards(sides, await readTopics(target, name));
    await stopReplication(source, name, topics, targetAlias);
    // Topics that load again send their clients to the target, even if a subscription has a backlog in the source.
    await source.namespaces.unload(name);
    await writeState(source, name, { stage: "moved", target: targetAlias });
  }
  await restoreStart(source);
}
