import { QUEUE_SUBSCRIPTION, REMOVING_CONSUMER } from "@pulsewire/protocol/queues";
import { cursorOf, entriesUpTo, ledgerSizes, openRuns, parsePosition } from "../inspection/positions.ts";
import { stretchesOf } from "../letters/stretches.ts";
import type { ConsumerStats, SubscriptionStats } from "../resources/stats.ts";
import type { StoredMessage } from "../resources/stored-message.ts";
import type { QueueStatus } from "./job-states.ts";
import type { QueueAccess } from "./queue-access.ts";

/** Time in ms after which the age of a job counts as unknown. */
const PEEK = { timeoutMs: 3000 } as const;

/** Counts the jobs of a queue from the broker's statistics. */
export async function statusOf(queue: QueueAccess): Promise<QueueStatus> {
  const [own, delayed, retrying, [failed]] = await Promise.all([
    queue.requireQueue(),
    queue.subscriptionIn("delayed"),
    queue.subscriptionIn("retrying"),
    stretchesOf(queue, [queue.topics.failed]),
  ]);
  const waiting = unheldIn(own);
  return {
    waiting,
    running: heldIn(own) + heldIn(delayed) + heldIn(retrying),
    delayed: unheldIn(delayed),
    retrying: unheldIn(retrying),
    failed: failed?.entries ?? 0,
    oldestWaitingMs: waiting === 0 ? undefined : await oldestWaitingMs(queue, heldIn(own)),
    workers: workersIn(own).length,
  };
}

function workersIn({ consumers }: SubscriptionStats): ConsumerStats[] {
  return consumers.filter(({ consumerName }) => consumerName !== REMOVING_CONSUMER);
}

/** A consumer's counter can keep jobs that were removed while it held them, so the backlog limits the result. */
function heldIn(subscription: SubscriptionStats | undefined): number {
  if (subscription === undefined) return 0;
  const held = workersIn(subscription).reduce((sum, { unackedMessages }) => sum + Math.max(0, unackedMessages), 0);
  return Math.min(held, subscription.msgBacklog);
}

/** `msgDelayed` is of no use here: it is 0 without workers, and keeps removed jobs. */
function unheldIn(subscription: SubscriptionStats | undefined): number {
  return (subscription?.msgBacklog ?? 0) - heldIn(subscription);
}

/** Assumes that workers hold the oldest jobs. If the next job is not due, takes the first that the broker has not read. */
async function oldestWaitingMs(queue: QueueAccess, held: number): Promise<number | undefined> {
  const { admin, clock, topic } = queue;
  const ageOf = ({ publishTime, deliverAt = 0 }: StoredMessage): number =>
    clock.now() - Math.max(publishTime, deliverAt);
  // The job can start meanwhile, and Pulsar cannot show every entry.
  const [next] = await admin.subscriptions.peek(topic.name, QUEUE_SUBSCRIPTION, held + 1, PEEK).catch(() => []);
  if (next === undefined) return undefined;
  if (next.deliverAt === undefined || ageOf(next) >= 0) return Math.max(0, ageOf(next));
  const unread = await firstUnread(queue, next);
  return unread === undefined ? 0 : Math.max(0, ageOf(unread));
}

async function firstUnread({ admin, topic }: QueueAccess, after: StoredMessage): Promise<StoredMessage | undefined> {
  const log = await admin.topics.internalStats(topic.name);
  const cursor = cursorOf(log.cursors, QUEUE_SUBSCRIPTION);
  const read = parsePosition(cursor?.readPosition ?? "");
  if (cursor === undefined || read === undefined) return undefined;
  const sizes = ledgerSizes(log);
  const from = Math.max(
    entriesUpTo(sizes, { ...read, entryId: read.entryId - 1 }),
    entriesUpTo(sizes, after.messageId),
  );
  const run = openRuns(sizes, cursor).find(({ end }) => end > from);
  if (run === undefined) return undefined;
  const nth = Math.max(from, run.start) + 1;
  return (await admin.subscriptions.examine(topic.name, "earliest", nth, PEEK).catch(() => []))[0];
}
