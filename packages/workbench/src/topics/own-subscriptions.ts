import type { TopicStats } from "@pulsewire/client/admin";
import { CONSOLE_SUBSCRIPTION, RETURNED } from "@pulsewire/protocol/letters";

export { CONSOLE_SUBSCRIPTION, RETURNED };

/** Returns whether a subscription belongs to a reader with which a console shows messages. */
export function isViewer(name: string): boolean {
  return name.startsWith(CONSOLE_SUBSCRIPTION) && name !== RETURNED;
}

export function withoutViewers<T extends Pick<TopicStats, "subscriptions">>(stats: T): T {
  const rest = Object.entries(stats.subscriptions).filter(([name]) => !isViewer(name));
  return { ...stats, subscriptions: Object.fromEntries(rest) };
}
