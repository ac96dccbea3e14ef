import { roughDuration } from "@pulsewire/runtime/units";
import { hasProgress } from "./broker-reasons.ts";
import { clientOf, MAY_AWAIT_RETRY, receivers } from "./consumer-reasons.ts";
import type { Rule } from "./rule.ts";
import type { ConsumerStatistics, Evidence, SubscriptionStatistics } from "./statistics.ts";
import { entryAfter } from "./text.ts";

/** Time after which a message counts as held although later ones are acknowledged, in ms. */
const HELD_MS = 10_000;

/** Returns since when the oldest unacknowledged message has not changed, in ms since 1970. */
function unchangedSince({ lastMarkDeleteAdvancedTimestamp = 0, consumers }: SubscriptionStatistics): number {
  if (lastMarkDeleteAdvancedTimestamp > 0) return lastMarkDeleteAdvancedTimestamp;
  return Math.min(...consumers.map(({ connectedSince = "" }) => Date.parse(connectedSince)));
}

/** Returns the consumers that can hold the message: the only one, or those that have stopped acknowledging. */
function holdersOf(evidence: Evidence): readonly ConsumerStatistics[] {
  const all = receivers(evidence);
  if (all.length === 1) return all;
  const holding = all.filter(({ unackedMessages }) => unackedMessages > 0);
  if (holding.length === 1) return holding;
  return holding.filter(({ consumerName, lastAckedTimestamp }) => {
    const next = evidence.later.consumers.find((consumer) => consumer.consumerName === consumerName);
    return next?.lastAckedTimestamp === lastAckedTimestamp;
  });
}

/** Other messages flow, but one stays unacknowledged. The cluster then keeps all messages after it. */
export const heldMessage: Rule = (evidence) => {
  const { stats, later, cursor, internal, nowMs } = evidence;
  if (!hasProgress(evidence) || internal === undefined || !cursor?.individuallyDeletedMessages?.includes("("))
    return undefined;
  // A delayed message is not acknowledged either.
  if ((stats.msgDelayed ?? 0) > 0 || unchangedSince(stats) !== unchangedSince(later)) return undefined;
  const heldMs = nowMs - unchangedSince(stats);
  if (!(heldMs >= HELD_MS)) return undefined;
  const [holder, ...others] = holdersOf(evidence);
  const known = others.length === 0 && holder !== undefined ? clientOf(holder) : undefined;
  return {
    reason: "Unacknowledged",
    summary:
      `The message ${entryAfter(cursor.markDeletePosition, internal)} has been unacknowledged for ${roughDuration(heldMs)}, although later ` +
      `ones are acknowledged.${known === undefined ? "" : ` The consumer ${known.name} holds it.`}`,
    remedy: `${MAY_AWAIT_RETRY} Until the message is acknowledged, the cluster stores all messages after it.`,
    ...(known === undefined ? {} : { client: known }),
    evidence: { markDeletePosition: cursor.markDeletePosition, unackedMessages: stats.unackedMessages ?? 0 },
  };
};
