import type { SubscriptionDefinition, TopicDefinition } from "@pulsewire/client";

/** The definitions of a module, each with the shortest way to it from the exports, such as `topics.orders`. */
export interface Exported {
  readonly topics: ReadonlyMap<TopicDefinition, string>;
  readonly subscriptions: ReadonlyMap<SubscriptionDefinition, string>;
}

/**
 * Returns the definitions in the exports of a module, or in a list. It includes the topics that only a subscription names,
 * and the parts of a queue.
 * The process of a user's module gets only the text of this function, so it cannot use imports or other values of this file.
 */
export function definitionsIn(exported: unknown): Exported {
  const topics = new Map<TopicDefinition, string>();
  const subscriptions = new Map<SubscriptionDefinition, string>();
  const paths = new Map<unknown, readonly string[]>([[exported, []]]);
  // The loop also visits what it adds, so each definition gets its shortest name.
  for (const [given, path] of paths) {
    if (Object(given) !== given || ArrayBuffer.isView(given) || path.length > 8) continue;
    const value = given as object;
    const kind: unknown = Object.getOwnPropertyDescriptor(value, "kind")?.value;
    const name = path.join(".").replace(/^default\./, "") || "default";
    if (kind === "TopicDefinition") topics.set(value as TopicDefinition, name);
    if (kind === "SubscriptionDefinition") subscriptions.set(value as SubscriptionDefinition, name);
    const queue = kind === "TopicDefinition" ? Reflect.get(value, Symbol.for("pulsewire.queue")) : undefined;
    for (const [key, part] of Object.entries(queue?.parts() ?? {})) paths.set(part, [...path, key]);
    if (kind === "TopicDefinition" || "~standard" in value) continue;
    const members = value instanceof Map ? Object.fromEntries(value) : value instanceof Set ? [...value] : value;
    const tag: unknown = Object.getOwnPropertyDescriptor(value, Symbol.toStringTag)?.value;
    // Compilers turn exports into getters. Other getters can have effects.
    const isModule = path.length === 0 || "__esModule" in value || tag === "Module";
    for (const [key, { value: own, get, enumerable }] of Object.entries(Object.getOwnPropertyDescriptors(members))) {
      const member: unknown = get && enumerable && isModule ? get.call(value) : own;
      if (enumerable && !paths.has(member)) paths.set(member, [...path, key]);
    }
  }
  return { topics, subscriptions };
}

/**
 * Rejects for a wrong cron expression or zone of a queue. The copy of the client that has defined the queue checks them.
 * The process of a user's module gets only the text of this function too.
 */
export async function checkSchedules({ topics }: Exported): Promise<void> {
  for (const topic of topics.keys()) await Reflect.get(topic, Symbol.for("pulsewire.queue"))?.checkSchedules?.();
}
