import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import { gapOf, type ViewGap } from "../../options/gap.ts";
import type { Answer } from "./position-check.ts";

/**
 * - `continue`: do what Java does, which is to go on where the broker has put the subscription.
 * - `report`: continue, and report a gap.
 * - `warn`: continue, and log the doubt once.
 * - `recover`: read the missed messages if the topic still has them. Otherwise, report.
 * - `startAtHead`: a missing subscription starts at the first message, if none of its consumers can have handled any.
 * - `restart`: drop all ids, and start at the first message. A subscription that exists keeps its own position.
 */
export type Reaction = "continue" | "report" | "warn" | "recover" | "startAtHead" | "restart";

/** Only evidence deletes or repeats anything. */
const REACTIONS = {
  reader: { same: "continue", removed: "report", replaced: "restart", unknown: "report" },
  view: { same: "continue", removed: "recover", replaced: "restart", unknown: "recover" },
  durable: { same: "continue", removed: "startAtHead", replaced: "restart", unknown: "warn" },
} as const satisfies Record<string, Record<Answer["kind"], Reaction>>;

/** Returns what a consumer does with an answer. A non-durable consumer acts as a reader. */
export function reactionTo({ kind }: Answer, { durable, keepsKeys }: ResolvedConsumerOptions): Reaction {
  if (durable) return REACTIONS.durable[kind];
  return REACTIONS[keepsKeys ? "view" : "reader"][kind];
}

/** Returns the report of an answer. */
export function gapFor(topic: string, answer: Exclude<Answer, { kind: "same" }>): ViewGap {
  if (answer.kind === "replaced") return gapOf(topic, "replaced", answer.sinceMs === undefined);
  if (answer.kind === "unknown") return gapOf(topic, "removed", false, `the position cannot be checked: ${answer.why}`);
  if (answer.remains === "skipped") return gapOf(topic, "removed", true, "the broker has moved the subscription ahead");
  const gap = gapOf(topic, "removed", answer.isCertain);
  return answer.remains === "compacted" ? { ...gap, outdatesKeys: true } : gap;
}
