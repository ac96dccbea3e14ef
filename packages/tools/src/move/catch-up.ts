import { PulsarError } from "@pulsewire/client";
import { COMPACTED_PROGRESS, replicatorCursorName } from "@pulsewire/protocol";
import { comparePositions, EARLIEST_POSITION, parsePosition } from "@pulsewire/protocol/position";
import { pause } from "@pulsewire/runtime";
import { each } from "@pulsewire/workbench/admin/requests";
import type { Sides } from "./sides.ts";
import { statsOf } from "./source-topic.ts";

const PERIOD_MS = 1000;
/** Time that topics may take to connect to the target, in ms. */
const CONNECT_MS = 10_000;
/** Replication is continuous, so under load some messages are always on their way. */
const CAUGHT_UP_SECONDS = 2;

/** What a topic's replicator reports. */
interface ReplicatorStats {
  readonly replicationBacklog: number;
  readonly connected: boolean;
  readonly replicationDelayInSeconds: number;
}

/** What the target lacks. */
interface Lag {
  entries: number;
  /** Whether it lacks messages that already existed at the beginning. */
  hasOld: boolean;
  /** The age of the oldest missing message. */
  seconds: number;
  /** Topics that lack messages, but are not connected. */
  disconnected: string[];
}

/**
 * Waits until the target has all messages of the topics except for the most recent ones, and then calls `work`. Reports the
 * progress, and tries again if one of the clusters does not answer.
 */
export async function whenCaughtUp<T>(sides: Sides, topics: readonly string[], work: () => Promise<T>): Promise<T> {
  const { clock } = sides;
  const lastEntries = new Map<string, string>();
  let connectedMs = clock.monotonicMs();
  for (;;) {
    let text: string;
    try {
      const lag = await readLag(sides, topics, lastEntries);
      if (lag.disconnected.length === 0) connectedMs = clock.monotonicMs();
      if (hasCaughtUp(lag)) return await work();
      text = describe(lag, clock.monotonicMs() - connectedMs >= CONNECT_MS);
    } catch (error) {
      if (!(error instanceof PulsarError) || !error.retryable) throw error;
      text = `Trying again: ${error.message}`;
    }
    sides.report.wait(text);
    await pause(clock, PERIOD_MS);
  }
}

/** @param lastEntries The last entry that each topic had when it was first seen with a lag. This adds missing topics. */
async function readLag(sides: Sides, topics: readonly string[], lastEntries: Map<string, string>): Promise<Lag> {
  const { source, targetAlias } = sides;
  const lag: Lag = { entries: 0, hasOld: false, seconds: 0, disconnected: [] };
  await each(topics, async (topic) => {
    const stats = await statsOf(source, topic);
    if (stats === undefined) return;
    const own = (stats.replication as Partial<Record<string, ReplicatorStats>>)[targetAlias];
    // A missing replicator is about to be created.
    const { replicationBacklog = 1, connected = false, replicationDelayInSeconds = 0 } = own ?? {};
    lag.entries += replicationBacklog;
    lag.seconds = Math.max(lag.seconds, replicationDelayInSeconds);
    if (replicationBacklog === 0) return;
    if (!connected) lag.disconnected.push(topic);
    // A replicator that has just connected does not know yet how old its first message is.
    const { lastConfirmedEntry, cursors } = await source.topics.internalStats(topic);
    const last = lastEntries.getOrInsert(topic, lastConfirmedEntry);
    const cursor = cursors[replicatorCursorName(targetAlias)];
    if (Object.hasOwn(cursor?.properties ?? {}, COMPACTED_PROGRESS)) lag.hasOld = true;
    const sent = parsePosition(cursor?.markDeletePosition);
    if (sent === undefined || comparePositions(sent, parsePosition(last) ?? EARLIEST_POSITION) < 0) lag.hasOld = true;
  });
  return lag;
}

function hasCaughtUp({ entries, hasOld, seconds, disconnected }: Lag): boolean {
  return entries === 0 || (!hasOld && disconnected.length === 0 && seconds < CAUGHT_UP_SECONDS);
}

function describe({ entries, seconds, disconnected }: Lag, isSlowToConnect: boolean): string {
  const missing = `${entries} entries left, ${seconds} s behind`;
  const [first] = disconnected;
  if (first === undefined || !isSlowToConnect) return missing;
  const others = disconnected.length === 1 ? "" : ` and ${disconnected.length - 1} other topics`;
  return `${missing}. Not connected: ${first}${others}. The output of the source's server contains the reason`;
}
