import type { TopicStats } from "@pulsewire/client/admin";

/** The first part of the names of the console's own subscriptions. */
export const CONSOLE_SUBSCRIPTION = "pulsewire-console";
/** The subscription of a dead-letter topic that remembers which letters were returned. */
export const RETURNED = "pulsewire-console-returned";

/** Returns whether a subscription belongs to a reader with which a console shows messages. */
export function isViewer(name: string): boolean {
  return name.startsWith(CONSOLE_SUBSCRIPTION) && name !== RETURNED;
}

export function withoutViewers<T extends Pick<TopicStats, "subscriptions">>(stats: T): T {
  const rest = Object.entries(stats.subscriptions).filter(([name]) => !isViewer(name));
  return { ...stats, subscriptions: Object.fromEntries(rest) };
}
