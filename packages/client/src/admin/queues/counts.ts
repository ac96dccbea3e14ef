import { RETURNED } from "@pulsewire/protocol/letters";
import { hasQueueMark, QUEUE_SUBSCRIPTION, REMOVING_CONSUMER } from "@pulsewire/protocol/queues";
import {
  cursorOf,
  entriesIn,
  entriesOf,
  entriesUpTo,
  ledgerSizes,
  openRuns,
  parsePosition,
} from "../inspection/positions.ts";
import { ifExists } from "../inspection/requests.ts";
import type { ConsumerStats, SubscriptionStats } from "../resources/stats.ts";
import type { StoredMessage } from "../resources/stored-message.ts";
import type { QueueStatus } from "./job-states.ts";
import type { QueueAccess } from "./queue-access.ts";

/** Time in ms after which the age of a job counts as unknown. */
const PEEK = { timeoutMs: 3000 } as const;

/** A connected worker. */
export interface QueueWorker {
  readonly name: string;
  readonly address: string;
  readonly clientVersion: string;
  readonly connectedSince: string;
  /** A lower bound for its running calls. */
  readonly running: number;
  /** Whether it reads the topic of long delays. One that does not, such as a worker of 0.7.0, may also ignore a pause. */
  readonly readsDelayed: boolean;
}

/** What the broker's statistics say of a queue. */
export interface QueueSurvey {
  readonly status: QueueStatus;
  readonly workers: readonly QueueWorker[];
  /** Whether the queue has the mark of `pulsewire apply`. */
  readonly isMarked: boolean;
}

/** Counts the jobs of a queue from the broker's statistics. */
export async function surveyOf(queue: QueueAccess): Promise<QueueSurvey> {
  const [own, delayed, retrying, failed] = await Promise.all([
    queue.requireQueue(),
    queue.subscriptionIn("delayed"),
    queue.subscriptionIn("retrying"),
    countFailed(queue),
  ]);
  const waiting = unheldIn(own);
  const workers = workersOf(own, delayed, retrying);
  const status = {
    waiting,
    running: heldIn(own) + heldIn(delayed) + heldIn(retrying),
    delayed: unheldIn(delayed),
    retrying: unheldIn(retrying),
    failed,
    oldestWaitingMs: waiting === 0 ? undefined : await oldestWaitingMs(queue, heldIn(own), waiting),
    workers: workers.length,
  };
  return { status, workers, isMarked: hasQueueMark(own) };
}

/** Resolves with the number of failed jobs. It takes one request. */
export async function countFailed({ admin, topics }: Pick<QueueAccess, "admin" | "topics">): Promise<number> {
  const log = await ifExists(admin.topics.internalStats(topics.failed));
  if (log === undefined) return 0;
  const returned = cursorOf(log.cursors, RETURNED);
  return returned === undefined ? entriesOf(ledgerSizes(log)) : entriesIn(openRuns(ledgerSizes(log), returned));
}

/** A worker has one name in all its topics. If several have the same name, their order pairs their consumers. */
function workersOf(own: SubscriptionStats, ...others: (SubscriptionStats | undefined)[]): QueueWorker[] {
  const unpaired = others.map((one) => Map.groupBy(one ? workersIn(one) : [], ({ consumerName }) => consumerName));
  return workersIn(own).map((consumer) => {
    const [delayed, retrying] = unpaired.map((byName) => byName.get(consumer.consumerName)?.shift());
    const held = [consumer, delayed, retrying].map((one) => Math.max(0, one?.unackedMessages ?? 0));
    return {
      name: consumer.consumerName ?? "",
      address: consumer.address?.replace(/^\//, "") ?? "",
      clientVersion: consumer.clientVersion ?? "",
      connectedSince: consumer.connectedSince ?? "",
      running: held.reduce((sum, count) => sum + count),
      readsDelayed: delayed !== undefined,
    };
  });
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
async function oldestWaitingMs(queue: QueueAccess, held: number, waiting: number): Promise<number | undefined> {
  const { admin, clock, topic } = queue;
  const ageOf = ({ publishTime, deliverAt = 0 }: StoredMessage): number =>
    clock.now() - Math.max(publishTime, deliverAt);
  // The job can start meanwhile, and Pulsar cannot show every entry.
  const [next] = await admin.subscriptions.peek(topic.name, QUEUE_SUBSCRIPTION, held + 1, PEEK).catch(() => []);
  if (next === undefined) return undefined;
  if (next.deliverAt === undefined || ageOf(next) >= 0) return Math.max(0, ageOf(next));
  const unread = await firstUnread(queue, next);
  if (unread === undefined) return 0;
  // A due job can wait behind two that are not due.
  return ageOf(unread) < 0 && waiting > 2 ? undefined : Math.max(0, ageOf(unread));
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
