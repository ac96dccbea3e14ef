import { expect, it } from "vitest";
import { Inactivity } from "./inactivity.ts";

const NEVER = Number.POSITIVE_INFINITY;

/** Returns after how many seconds a topic is deleted, if that happens within an hour. */
function secondsUntilDeleted({ policies = {}, minutes = 0, clientsUntil = 0, subscribed = false, backlog = false }) {
  let seconds = 0;
  const inactivity = new Inactivity({
    clock: { monotonicMs: () => 5000 + seconds * 1000 },
    policies: () => ({ deleteWhileInactive: true, maxInactiveDurationSeconds: 90, ...policies }),
    hasClients: () => seconds <= clientsUntil,
    hasSubscriptions: () => subscribed,
    hasBacklog: () => backlog,
    retentionMinutes: () => minutes,
  });
  for (; seconds < 3600; seconds++) if (inactivity.isOver()) return seconds;
  return NEVER;
}

const policies = { inactiveTopicDeleteMode: "delete_when_subscriptions_caught_up" };

it.each([
  ["without retention", {}, 90],
  ["with a shorter retention", { minutes: 1 }, 90],
  ["with a longer retention", { minutes: 2 }, 120],
  ["with an endless retention", { minutes: -1 }, NEVER],
  ["whose last client leaves after 200 s", { minutes: 2, clientsUntil: 200 }, 320],
  ["whose policy deletes nothing", { policies: { deleteWhileInactive: false } }, NEVER],
  ["with a subscription", { subscribed: true }, NEVER],
  ["with a subscription that only has to catch up", { policies, subscribed: true }, 90],
  ["with a backlog", { policies, subscribed: true, backlog: true }, NEVER],
])("an inactive topic %s is kept for as long as all its policies ask", (_, topic, seconds) => {
  expect(secondsUntilDeleted(topic)).toBe(seconds);
});
