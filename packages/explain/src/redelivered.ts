import { lastAck } from "./broker-reasons.ts";
import { clientOf, isDelivered, receivers } from "./consumer-reasons.ts";
import type { Rule } from "./rule.ts";
import type { ConsumerStatistics, Evidence } from "./statistics.ts";
import { entries } from "./text.ts";

/** Returns the consumers that have received messages between the two looks. */
function recipients(evidence: Evidence): readonly ConsumerStatistics[] {
  const all = receivers(evidence);
  if (all.length === 1) return all;
  return all.filter(({ consumerName, msgOutCounter = 0 }) => {
    const next = evidence.later.consumers.find((consumer) => consumer.consumerName === consumerName);
    return (next?.msgOutCounter ?? 0) > msgOutCounter;
  });
}

/** All messages are delivered and no new ones arrive, but the broker still sends some: those that consumers reject. */
export const redelivered: Rule = (evidence) => {
  const { stats, later } = evidence;
  const isSending = later.msgOutCounter > stats.msgOutCounter;
  const isAcknowledging = lastAck(later) > lastAck(stats);
  if (!isSending || isAcknowledging || later.msgBacklog !== stats.msgBacklog || !isDelivered(evidence))
    return undefined;
  const [recipient, ...others] = recipients(evidence);
  const known = others.length === 0 && recipient !== undefined ? clientOf(recipient) : undefined;
  return {
    reason: "Redelivered",
    summary:
      `${known === undefined ? "The consumers receive" : `The consumer ${known.name} receives`} the same messages again ` +
      `and again, and acknowledges none of the ${entries(stats.msgBacklog)} in the backlog.`,
    remedy:
      "Look for errors in the log of the application. A dead letter policy moves such messages to another topic after some attempts.",
    ...(known === undefined ? {} : { client: known }),
    evidence: { msgBacklog: stats.msgBacklog, msgOutCounter: later.msgOutCounter },
  };
};
