import { parsePosition } from "@pulsewire/protocol/position";
import { roughDuration } from "@pulsewire/runtime/units";
import { isDelivered } from "./consumer-reasons.ts";
import type { EarlyRule, Finding, Rule } from "./rule.ts";
import type { Evidence, SubscriptionStatistics } from "./statistics.ts";
import { PEEKED } from "./statistics-reader.ts";
import { comparePositionTexts, entryAfter, waiting } from "./text.ts";

export const delayed: Rule = ({ stats, nextDueMs, nowMs }) => {
  const { msgBacklog, msgDelayed = 0 } = stats;
  if (msgDelayed === 0 || msgDelayed < msgBacklog) return undefined;
  // A broker keeps counting delayed entries that were dropped, so a larger count says nothing about delivered ones.
  if (msgDelayed > msgBacklog && (stats.unackedMessages ?? 0) > 0) return undefined;
  // Only the first messages are read. A later one can be due earlier.
  const which = msgBacklog <= PEEKED ? "The first one" : `One of the first ${PEEKED}`;
  const next = nextDueMs === undefined ? "" : ` ${which} is due in ${roughDuration(nextDueMs - nowMs)}.`;
  return {
    reason: "Delayed",
    summary: `${waiting(msgBacklog)} for the delivery time that the producer has set.${next}`,
    remedy: "Wait, or check the delays that the producer sets.",
    evidence: { msgBacklog, msgDelayed, ...(nextDueMs === undefined ? {} : { "next delivery": isoTime(nextDueMs) }) },
  };
};

export const openTransaction: Rule = ({ maxReadPosition, cursor, internal, transaction, nowMs }) => {
  if (maxReadPosition === undefined || cursor === undefined || internal === undefined) return undefined;
  const isHeldBack = comparePositionTexts(maxReadPosition, internal.lastConfirmedEntry) < 0;
  if (!isHeldBack || comparePositionTexts(maxReadPosition, cursor.readPosition) >= 0) return undefined;
  const which = transaction === undefined ? "An open transaction" : `The transaction ${transaction.id}`;
  const age = transaction === undefined ? "" : ` It was opened ${roughDuration(nowMs - transaction.openedMs)} ago.`;
  return {
    reason: "OpenTransaction",
    summary: `${which} holds back all messages from ${entryAfter(maxReadPosition, internal)} on.${age}`,
    remedy: "Commit or abort the transaction. Otherwise, it is aborted when its timeout expires.",
    evidence: { maxReadPosition, readPosition: cursor.readPosition, lastConfirmedEntry: internal.lastConfirmedEntry },
  };
};

/** All messages are delivered, and no consumer holds any: an open transaction has acknowledged them. */
export const openAcknowledgement: Rule = (look) => {
  const { acknowledging, stats, nowMs } = look;
  // Brokers count unacknowledged messages only if consumers share the subscription.
  const isCounted = stats.type === "Shared" || stats.type === "Key_Shared";
  if (stats.consumers.some(({ unackedMessages }) => unackedMessages > 0) || !isDelivered(look)) return undefined;
  if (acknowledging === undefined && !isCounted) return undefined;
  const which = acknowledging === undefined ? "An open transaction" : `The transaction ${acknowledging.id}`;
  const age = acknowledging === undefined ? "" : ` It was opened ${roughDuration(nowMs - acknowledging.openedMs)} ago.`;
  return {
    reason: "OpenTransaction",
    summary: `All messages are delivered. ${which} has acknowledged them, but is not committed.${age}`,
    remedy: "Commit or abort the transaction. Otherwise, it is aborted when its timeout expires.",
    evidence: { msgBacklog: stats.msgBacklog, unackedMessages: 0 },
  };
};

const LIMITS = [
  ["Subscription", "dispatch rate of the subscription", "set-subscription-dispatch-rate"],
  ["Topic", "dispatch rate of the topic", "set-dispatch-rate"],
  ["Broker", "dispatch rate of the broker", "update-dynamic-config"],
] as const;

/** The counter of a limit has increased. */
export const rateLimited: Rule = (evidence) => limitBy(evidence, (before, after) => after > before);

/**
 * A limit has delayed the subscription before, and no other rule applies. After a large batch, a subscription can wait
 * for several periods without counting them.
 */
export const wasRateLimited: Rule = (evidence) => limitBy(evidence, (_, after) => after > 0);

function limitBy(
  { stats, later }: Evidence,
  hasLimited: (before: number, after: number) => boolean,
): Finding | undefined {
  for (const [level, name, command] of LIMITS) {
    for (const unit of ["Msg", "Bytes"]) {
      const field = `dispatchThrottled${unit}EventsBy${level}Limit`;
      const [before, after] = [Number(stats[field] ?? 0), Number(later[field] ?? 0)];
      if (!hasLimited(before, after)) continue;
      return {
        reason: "RateLimited",
        summary: `The ${name} limits the delivery. ${waiting(stats.msgBacklog)}.`,
        remedy: `Raise the limit with pulsar-admin (${command}), or wait.`,
        evidence: { [field]: after, msgBacklog: stats.msgBacklog },
      };
    }
  }
  return undefined;
}

export const unreadable: Rule = ({ cursor, internal, stats, later }) => {
  if ((cursor?.pendingReadOps ?? 0) === 0 || stats.msgBacklog === 0) return undefined;
  if (later.msgOutCounter > stats.msgOutCounter) return undefined;
  const position = cursor?.readPosition ?? "";
  if (cursor?.waitsForRestore === true) {
    return {
      reason: "Unreadable",
      summary: "The object storage has archived the next messages. They are intact, but the broker cannot read them.",
      remedy:
        "Restore the two objects of their ledger in the object storage. The broker's log names them. Delivery then continues by itself.",
      evidence: { readPosition: position, waitsForRestore: true, offloaded: true },
    };
  }
  const ledgerId = parsePosition(position)?.ledgerId;
  const isOffloaded = internal?.ledgers.find((ledger) => ledger.ledgerId === ledgerId)?.offloaded === true;
  const place = isOffloaded ? "tiered storage" : "the bookies";
  return {
    reason: "Unreadable",
    summary: `The broker cannot read the message ${position} from ${place}.`,
    remedy: isOffloaded
      ? "Check that the object storage is available, and that the broker has the right credentials. If the storage has archived the ledger, restore its objects."
      : `Check that the bookies of ledger ${ledgerId} are running. If the message is lost for good, skip it. On Pulsewire, \`pulsewire health\` names the damage.`,
    evidence: { readPosition: position, pendingReadOps: cursor?.pendingReadOps ?? 0, offloaded: isOffloaded },
  };
};

export const caughtUp: EarlyRule = ({ stats, cursor, internal }) => {
  // The backlog can still count markers, which no consumer receives.
  const isAtEnd = cursor !== undefined && cursor.markDeletePosition === internal?.lastConfirmedEntry;
  if (stats.msgBacklog > 0 && !isAtEnd) return undefined;
  return {
    reason: "CaughtUp",
    summary: "All messages are acknowledged. The subscription waits for new ones.",
    remedy: "",
    evidence: { msgBacklog: stats.msgBacklog, consumers: stats.consumers.length },
  };
};

/** Returns whether messages are being delivered or acknowledged. */
export function hasProgress({ stats, later }: Evidence): boolean {
  if (later.msgOutCounter > stats.msgOutCounter || later.msgBacklog < stats.msgBacklog) return true;
  return lastAck(later) > lastAck(stats);
}

export const delivering: Rule = (evidence) => {
  const { stats, later } = evidence;
  if (!hasProgress(evidence)) return undefined;
  const isDelivering = later.msgOutCounter > stats.msgOutCounter;
  return {
    reason: "Delivering",
    summary: `Messages are being ${isDelivering ? "delivered" : "acknowledged"}. ${waiting(later.msgBacklog)}.`,
    remedy: "",
    evidence: { msgBacklog: later.msgBacklog, msgOutCounter: later.msgOutCounter },
  };
};

/** Returns when a consumer last acknowledged a message, in ms since 1970. */
export function lastAck({ consumers }: SubscriptionStatistics): number {
  return Math.max(0, ...consumers.map(({ lastAckedTimestamp = 0 }) => lastAckedTimestamp));
}

export const unknown: Rule = ({ stats, cursor }) => ({
  reason: "Unknown",
  summary: `${waiting(stats.msgBacklog)}, but the statistics show no reason.`,
  remedy: "Check the log of the broker. Unloading the topic reconnects its consumers and often helps.",
  evidence: {
    msgBacklog: stats.msgBacklog,
    consumers: stats.consumers.length,
    ...(cursor === undefined
      ? {}
      : { readPosition: cursor.readPosition, markDeletePosition: cursor.markDeletePosition }),
  },
});

function isoTime(ms: number): string {
  return new Date(ms).toISOString();
}
