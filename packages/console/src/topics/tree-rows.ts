import { isSystemTopic, type ListedTopic } from "@pulsewire/workbench/topics/topic-name";
import type { NamespaceTopics } from "../cluster/topics/use-topics.ts";

/** A line of the tree. */
export type TreeRow =
  | { readonly kind: "namespace"; readonly namespace: string; readonly isOpen: boolean }
  | { readonly kind: "topic"; readonly topic: ListedTopic; readonly isFavourite: boolean }
  | { readonly kind: "note"; readonly key: string; readonly text: string };

export interface TreeOptions {
  readonly namespaces: readonly string[];
  /** The topics of each open namespace. */
  readonly topics: ReadonlyMap<string, NamespaceTopics>;
  readonly search: string;
  readonly favourites: ReadonlySet<string>;
  readonly showsSystem: boolean;
}

/** Returns the lines of the tree: the favourites first, then each namespace with its topics. */
export function treeRows(options: TreeOptions): TreeRow[] {
  const { namespaces, topics, favourites } = options;
  const rows: TreeRow[] = [];
  const starred: TreeRow[] = [];
  const words = options.search.toLowerCase().split(/\s+/).filter(Boolean);
  for (const namespace of namespaces) {
    const answer = topics.get(namespace);
    const shown = (answer?.data ?? []).filter((topic) => isShown(topic, words, options.showsSystem));
    for (const topic of shown)
      if (favourites.has(topic.name)) starred.push({ kind: "topic", topic, isFavourite: true });
    if (words.length > 0 && shown.length === 0) continue;
    rows.push({ kind: "namespace", namespace, isOpen: answer !== undefined });
    if (answer === undefined) continue;
    for (const topic of shown) rows.push({ kind: "topic", topic, isFavourite: false });
    const text = noteOf(answer, shown.length);
    if (text !== undefined) rows.push({ kind: "note", key: namespace, text });
  }
  return [...starred, ...rows];
}

function isShown(topic: ListedTopic, words: readonly string[], showsSystem: boolean): boolean {
  if (!showsSystem && isSystemTopic(topic)) return false;
  if (words.length === 0) return true;
  const name = topic.name.toLowerCase();
  return words.every((word) => name.includes(word));
}

function noteOf({ data, error }: NamespaceTopics, shown: number): string | undefined {
  if (data === undefined) return error === null ? "Loading …" : "Not available";
  return shown === 0 ? "No topics" : undefined;
}
