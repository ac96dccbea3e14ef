import { isSystemTopic, type ListedTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { isFolded, type NamespaceTopics, type PlacedTopic } from "../cluster/topics/use-topics.ts";

/** A line of the tree. */
export type TreeRow =
  | { readonly kind: "namespace"; readonly namespace: string; readonly isOpen: boolean }
  | { readonly kind: "topic"; readonly topic: ListedTopic; readonly place: "favourites" | "namespace" | "queue" }
  | { readonly kind: "queue"; readonly topic: ListedTopic; readonly isOpen: boolean }
  | { readonly kind: "note"; readonly key: string; readonly text: string };

export interface TreeOptions {
  readonly namespaces: readonly string[];
  /** The topics of each open namespace. */
  readonly topics: ReadonlyMap<string, NamespaceTopics>;
  readonly search: string;
  readonly favourites: ReadonlySet<string>;
  /** The names of the queues whose topics are shown. */
  readonly openQueues: ReadonlySet<string>;
  readonly showsSystem: boolean;
}

/** Returns the lines of the tree: the favourites first, then each namespace with its topics. */
export function treeRows(options: TreeOptions): TreeRow[] {
  const { namespaces, topics, favourites } = options;
  const rows: TreeRow[] = [];
  const starred: TreeRow[] = [];
  const words = options.search.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = (topic: TopicRef): boolean => isShown(topic, words, options.showsSystem);
  for (const namespace of namespaces) {
    const answer = topics.get(namespace);
    const shown = (answer?.data ?? []).filter(matches);
    for (const topic of shown)
      if (favourites.has(topic.name)) starred.push({ kind: "topic", topic, place: "favourites" });
    if (words.length > 0 && shown.length === 0) continue;
    rows.push({ kind: "namespace", namespace, isOpen: answer !== undefined });
    if (answer === undefined) continue;
    const byQueue = Map.groupBy(shown, ({ inQueue }) => inQueue?.queue.name);
    for (const topic of shown)
      if (!isFolded(topic, matches)) rows.push(...rowsOf(topic, byQueue.get(topic.name), options.openQueues));
    const text = noteOf(answer, shown.length);
    if (text !== undefined) rows.push({ kind: "note", key: namespace, text });
  }
  return [...starred, ...rows];
}

/** @param parts All topics of the queue, if `topic` is one. */
function rowsOf(topic: PlacedTopic, parts: PlacedTopic[] | undefined, openQueues: ReadonlySet<string>): TreeRow[] {
  if (parts === undefined) return [{ kind: "topic", topic, place: "namespace" }];
  const isOpen = openQueues.has(topic.name);
  const below = isOpen ? parts.map((part): TreeRow => ({ kind: "topic", topic: part, place: "queue" })) : [];
  return [{ kind: "queue", topic, isOpen }, ...below];
}

function isShown(topic: TopicRef, words: readonly string[], showsSystem: boolean): boolean {
  if (!showsSystem && isSystemTopic(topic)) return false;
  if (words.length === 0) return true;
  const name = topic.name.toLowerCase();
  return words.every((word) => name.includes(word));
}

function noteOf({ data, error }: NamespaceTopics, shown: number): string | undefined {
  if (data === undefined) return error === null ? "Loading …" : "Not available";
  return shown === 0 ? "No topics" : undefined;
}
