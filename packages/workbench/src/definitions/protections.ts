/** Decides what happens to an inherited policy that deletes data, for `apply`, `dev` and test clusters alike. */
import type { InactiveTopicPolicies, TopicSetupPolicies } from "@pulsewire/client";

/** What a topic with a `setup`, or a topic of letters, stores. `marks` are those that count the crashes of a queue. */
export type Content = "jobs" | "letters" | "marks" | "messages";

export const NEVER_DELETED: InactiveTopicPolicies = {
  inactiveTopicDeleteMode: "delete_when_no_subscriptions",
  maxInactiveDurationSeconds: 60,
  deleteWhileInactive: false,
};

/** The policies that delete data, each with the value that turns it off. */
export const TURNED_OFF: Required<Pick<TopicSetupPolicies, DeletingPolicy>> = {
  messageTTL: 0,
  subscriptionExpirationTime: 0,
  inactiveTopicPolicies: NEVER_DELETED,
};

export type DeletingPolicy = "messageTTL" | "subscriptionExpirationTime" | "inactiveTopicPolicies";
export const DELETING_POLICIES = Object.keys(TURNED_OFF) as readonly DeletingPolicy[];

/** The policies that the topic of long delays takes over if its queue has a value of its own that no `setup` declares. */
export const FOLLOWED_POLICIES = ["retention", "messageTTL", "deduplicationEnabled"] as const;

export type Protection = "turn-off" | "warn" | "leave";

const PROTECTIONS: Readonly<Record<DeletingPolicy, Readonly<Record<Content, Protection>>>> = {
  messageTTL: { jobs: "turn-off", letters: "turn-off", marks: "leave", messages: "leave" },
  // On a plain topic, the expiry also removes the subscriptions that others have abandoned, which would fill a quota.
  subscriptionExpirationTime: { jobs: "turn-off", letters: "turn-off", marks: "leave", messages: "warn" },
  inactiveTopicPolicies: { jobs: "turn-off", letters: "turn-off", marks: "turn-off", messages: "turn-off" },
};

interface ProtectedTopic {
  readonly content: Content | undefined;
  readonly policies: TopicSetupPolicies;
  readonly queue: string | undefined;
}

/** Returns what to do if a topic inherits a value of a policy that `deletesData`. */
export function protectionOf(
  { content, policies, queue }: ProtectedTopic,
  policy: DeletingPolicy,
  isNew: boolean,
): Protection {
  if (content === undefined || policy in policies) return "leave";
  // The topic of long delays has the TTL of its queue, whatever that is.
  if (policy === "messageTTL" && queue !== undefined) return "leave";
  // A TTL that has reached an existing queue can be a legal duty.
  if (policy === "messageTTL" && content === "jobs" && !isNew) return "warn";
  return PROTECTIONS[policy][content];
}

/** Returns whether a value can delete what subscriptions need. Pulsar's default mode deletes only topics without any. */
export function deletesData(policy: DeletingPolicy, value: unknown): boolean {
  if (policy !== "inactiveTopicPolicies") return Number(value) > 0;
  const { deleteWhileInactive, inactiveTopicDeleteMode } = Object(value) as Partial<InactiveTopicPolicies>;
  return deleteWhileInactive === true && inactiveTopicDeleteMode === "delete_when_subscriptions_caught_up";
}
