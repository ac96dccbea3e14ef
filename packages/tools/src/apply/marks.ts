/** Marks subscriptions with the module that declares them, and finds those that it no longer declares. */
import type { SubscriptionStats } from "@pulsewire/client/admin";
import { each, ifAllowed } from "@pulsewire/workbench/admin/requests";
import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import { subscriptionsOf, sumOf } from "@pulsewire/workbench/topics/contents";
import { parseTopic, retryTopicOf } from "@pulsewire/workbench/topics/topic-name";
import { printedCommand } from "../target/printed-command.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import type { Planning } from "./planning.ts";
import type { Leftover, Mark } from "./steps.ts";

const OWNER = "pulsewire.owner";
/** Only set if the retry topic lacks the default name. */
const RETRY_TOPIC = "pulsewire.retryTopic";

export type Properties = Readonly<Record<string, string>>;

/** Returns the mark of the last module that declares a subscription. The client's own subscriptions have none. */
export function markOf({ wanted }: Planning, topic: WantedTopic, subscription: string): Mark | undefined {
  const consumer = topic.consumers.findLast(
    ({ module, options }) => options.subscription === subscription && wanted.marks.has(module),
  );
  if (consumer === undefined) return undefined;
  const retryTopic = consumer.options.retryPolicy?.retryLetterTopic;
  const isUsual = retryTopic === undefined || retryTopic === retryTopicOf(topic.name, subscription)?.name;
  return { owner: wanted.marks.get(consumer.module) as string, ...(!isUsual && { retryTopic }) };
}

export function hasMark({ subscriptionProperties: own = {} }: SubscriptionStats, mark: Mark): boolean {
  return own[OWNER] === mark.owner && own[RETRY_TOPIC] === mark.retryTopic;
}

/** Returns the properties of a subscription with a mark in place of an earlier one. */
export function withMark(properties: Properties, mark: Mark | undefined): Properties {
  if (mark === undefined) return properties;
  const { [RETRY_TOPIC]: _earlier, ...others } = properties;
  return { ...others, [OWNER]: mark.owner, ...(mark.retryTopic !== undefined && { [RETRY_TOPIC]: mark.retryTopic }) };
}

/** Resolves with the subscriptions of a topic that have the mark of a module of this run, but no definition. */
export async function leftoversOf(planning: Planning, { name: topic }: WantedTopic): Promise<Leftover[]> {
  const { view, wanted, target } = planning;
  const marks = [...wanted.marks.values()];
  const isDefined = (name: string, subscription: string): boolean =>
    wanted.topics.some((own) => own.name === name && own.subscriptions.some(({ name }) => name === subscription));
  const subscriptionsAt = async (name: string): Promise<Map<string, SubscriptionStats[]>> =>
    subscriptionsOf((await ifAllowed(view.contents(name))) ?? { parts: [] });
  const found = await each(await subscriptionsAt(topic), async ([subscription, parts]): Promise<Leftover[]> => {
    const marked = parts.map((own) => own.subscriptionProperties ?? {}).find((own) => marks.includes(own[OWNER] ?? ""));
    if (marked === undefined || isDefined(topic, subscription)) return [];
    const named = marked[RETRY_TOPIC];
    const retry = (named === undefined ? retryTopicOf(topic, subscription) : parseTopic(named))?.name;
    const isOwn = retry !== undefined && !isDefined(retry, subscription);
    const retrying = (isOwn && (await subscriptionsAt(retry)).get(subscription)) || [];
    const command = [topic, ...(isOwn && retrying.length > 0 ? [retry] : [])]
      .map((name) => printedCommand(target, "admin topics unsubscribe", [shownTopic(name)], { subscription }))
      .join(" && ");
    const backlog = sumOf([...parts, ...retrying], ({ msgBacklog }) => msgBacklog);
    return [{ topic, subscription, owner: marked[OWNER] as string, backlog, command }];
  });
  return found.flat();
}
