import { isSystemTopic, TopicName } from "@pulsewire/protocol";
import type { Clock, Timer } from "@pulsewire/runtime";
import { inactivityLimitMs } from "../limits/inactivity.ts";
import type { Resources } from "../resources/resources.ts";
import type { BrokerSettings } from "../settings/broker-settings.ts";
import { profileOf } from "../settings/profiles.ts";
import { inTurns } from "../turns/time-slices.ts";
import type { Topic } from "./topic.ts";
import type { UnloadedTopic } from "./topic-feature.ts";
import type { Topics } from "./topics.ts";

export interface InactiveTopicsOptions {
  clock: Clock;
  settings: BrokerSettings;
  resources: Resources;
  topics: Topics;
  /** Called if a topic cannot be deleted. The next check tries again. */
  onError(error: unknown): void;
}

/** Shorter waits need no extra stops of a test's clock. If one ends near the end of a move, it also starts there. */
const LONG_WAIT_MS = 90_000;

type TopicOwner = Pick<InactiveTopicsOptions, "settings" | "resources" | "topics">;

/** Deletes inactive topics regularly. Reads the interval each time, because the setting can change. */
export function watchInactiveTopics(options: InactiveTopicsOptions): Disposable {
  const { clock, settings, topics, onError } = options;
  // Pulsar reads this setting when it starts, and then ignores the policies too.
  const isOn = settings.brokerDeleteInactiveTopicsEnabled || profileOf(settings).alwaysChecksInactivity;
  const next = (): Timer =>
    clock.setTimer(settings.brokerDeleteInactiveTopicsFrequencySeconds * 1000, check, {
      recurring: true,
      startsWaits: [...topics.loaded.values()].some(({ inactivity }) => inactivity.waitAfterExpiryMs() > LONG_WAIT_MS),
    });
  const check = (): void => {
    timer = next();
    deleteInactiveTopics(options).catch(onError);
  };
  let timer = isOn ? next() : undefined;
  return { [Symbol.dispose]: () => timer?.cancel() };
}

async function deleteInactiveTopics(options: InactiveTopicsOptions): Promise<void> {
  const { clock, topics, onError } = options;
  await inTurns(clock, [...topics.loaded.values()], async (topic) => {
    await deleteIfInactive(options, topic).catch(onError);
  });
}

/** Deletes a topic if its policies require that now, and returns whether it did. */
export async function deleteIfInactive(broker: TopicOwner, topic: Topic): Promise<boolean> {
  // A topic that was unloaded in the meantime no longer knows its clients and subscriptions.
  if (topic.isClosing || !topic.inactivity.isOver() || isPermanent(topic.name)) return false;
  // Disconnect the consumers that have caught up.
  await broker.topics.delete(topic.name, true);
  await deletePartitionedTopic(broker, topic.name);
  return true;
}

/** Returns for how long a topic can stay unloaded before `deleteIfInactive` deletes it, or undefined if it is needed. */
export function unloadedLimitMs({ name, policies, log, subscriptions }: UnloadedTopic): number | undefined {
  if (isPermanent(name)) return undefined;
  return inactivityLimitMs({
    policies: () => policies.inactiveTopics,
    hasClients: () => policies.shadowTopics.length > 0,
    hasSubscriptions: () => subscriptions.length > 0,
    hasBacklog: () => subscriptions.some(({ backlogEntries }) => backlogEntries > 0),
    retentionMinutes: () => (log.list.entryCount === 0 ? 0 : policies.retention.retentionTimeInMinutes),
  });
}

function isPermanent(name: TopicName): boolean {
  return name.domain === "segment" || isSystemTopic(`${name}`);
}

/** Deletes a partitioned topic after its last partition (`brokerDeleteInactivePartitionedTopicMetadataEnabled`). */
async function deletePartitionedTopic(
  { settings, resources, topics }: TopicOwner,
  partition: TopicName,
): Promise<void> {
  if (!settings.brokerDeleteInactivePartitionedTopicMetadataEnabled || partition.partitionIndex < 0) return;
  const topic = TopicName.parse(partition.partitionedTopicName);
  const partitions = await resources.partitionedTopics.partitions(topic);
  for (let i = 0; i < partitions; i++) if (await topics.exists(TopicName.parse(topic.partition(i)))) return;
  await resources.deletePartitionedTopic(topic);
}
