// A queue's worker asks for one job for each free slot. So a worker without permits is normal, and so are unacknowledged jobs.
import { hasQueueMark, isQueue, QUEUE_SUBSCRIPTION, queueByName, queueTopics } from "@pulsewire/protocol/queues";
import { counted } from "@pulsewire/runtime/units";
import { clientOf } from "./consumer-reasons.ts";
import type { Explanation } from "./explanation.ts";
import type { Finding } from "./rule.ts";
import type { SubscriptionStatistics } from "./statistics.ts";
import type { StatisticsReader } from "./statistics-reader.ts";

/** Resolves with whether a queue is paused, or with `undefined` if that is unknown. */
export type AskForPause = (queue: string) => Promise<boolean | undefined>;

/** Resolves with what an explanation means for the workers of a queue, or with `undefined` if it stands as it is. */
export async function queueFinding(
  reader: StatisticsReader,
  { topic, reason }: Explanation,
  subscription: string,
  stats: SubscriptionStatistics,
  askForPause: AskForPause | undefined,
): Promise<Finding | undefined> {
  if (subscription !== QUEUE_SUBSCRIPTION || stats.msgBacklog === 0 || !topic.startsWith("persistent:"))
    return undefined;
  const { queue } = queueByName(topic);
  const { waiting, delayed, retrying } = queueTopics(queue);
  const workersOn = async (name: string): Promise<SubscriptionStatistics | undefined> =>
    name === topic ? stats : (await reader.subscriptionsOn(name))?.[QUEUE_SUBSCRIPTION];
  const signs = {
    exists: async (name: string) => (await reader.subscriptionsOn(name)) !== undefined,
    isMarked: async () => hasQueueMark(await workersOn(queue)),
  };
  if (![waiting, delayed, retrying].includes(topic) || !(await isQueue(queue, signs))) return undefined;
  const isPaused = await askForPause?.(queue);
  if (isPaused) return paused(stats, reason === "Delivering");
  if (reason !== "NoPermits" && reason !== "Unacknowledged") return undefined;
  const consumers = (await Promise.all([waiting, delayed, retrying].map(workersOn))).flatMap(
    (one) => one?.consumers ?? [],
  );
  const running = consumers.reduce((sum, { unackedMessages }) => sum + Math.max(0, unackedMessages), 0);
  const evidence = { msgBacklog: stats.msgBacklog, unackedMessages: running };
  if (reason === "Unacknowledged") {
    const summary = `No job waits for a slot, and the workers run ${counted(running, "job")}.`;
    return { reason: "Delivering", summary, remedy: "", evidence };
  }
  const busy = new Set(
    consumers.flatMap(({ consumerName, unackedMessages }) => (unackedMessages > 0 ? [consumerName] : [])),
  );
  const idle = stats.consumers.find(({ consumerName }) => !busy.has(consumerName));
  const mayBePaused = isPaused === undefined ? " The command pulsewire queues shows whether the queue is paused." : "";
  if (idle === undefined) {
    return {
      reason: "AllSlotsBusy",
      summary:
        `The workers run ${counted(running, "job")}, and ask for no more. ` +
        "So all their slots are busy, unless a worker has paused itself or waits for the end of an outage.",
      remedy: `A worker's health() names a pause or an outage. Without one, raise the concurrency or start more workers if jobs wait for too long.${mayBePaused}`,
      evidence,
    };
  }
  const client = clientOf(idle);
  return {
    reason: "NoPermits",
    summary: `The worker ${client.name} asks for no jobs, and holds none.`,
    remedy:
      "The worker may be paused, wait for the end of an outage, or not have called run. " +
      `After an unload, it may also still run earlier jobs. Read its log.${mayBePaused}`,
    client,
    evidence,
  };
}

function paused({ msgBacklog }: SubscriptionStatistics, isDelivering: boolean): Finding {
  return {
    reason: "Paused",
    summary: isDelivering
      ? "The queue is paused, but jobs are still delivered. Workers of Pulsewire 0.7.0 and of other clients ignore a pause."
      : "The queue is paused, so its workers start no jobs.",
    remedy: "End the pause with the command pulsewire queues resume, or with the method resume of a QueueAdmin.",
    evidence: { msgBacklog },
  };
}
