import { describe } from "../../check-options.ts";
import { InvalidConfigurationError } from "../../errors.ts";
import type { ResolvedConsumerOptions } from "../options/consumer-options.ts";
import type { ReconsumeOptions } from "../options/reconsume-options.ts";
import type { FailureAction, FailureDecision } from "../options/run-options.ts";
import { resolveReconsume } from "../subscription/letters/retry-letters.ts";

const ACTIONS: readonly FailureAction[] = [
  "negativeAcknowledge",
  "reconsumeLater",
  "deadLetter",
  "acknowledge",
  "stop",
];

/** What to do with a failed message. `reconsume` is set if the application chose the options of `reconsumeLater`. */
export interface Decision {
  readonly action: FailureAction;
  readonly reconsume?: ReconsumeOptions;
}

/**
 * Returns the decision of the application's `onError`, or `undefined` for the default. Throws
 * `InvalidConfigurationError` if the value is unknown, or if the consumer lacks the option that the action needs.
 */
export function decisionOf(
  value: FailureDecision,
  { retryPolicy, deadLetterPolicy }: Pick<ResolvedConsumerOptions, "retryPolicy" | "deadLetterPolicy">,
): Decision | undefined {
  if (value === undefined) return undefined;
  const decision = read(value);
  if (decision.action === "reconsumeLater" && retryPolicy === undefined) {
    throw new InvalidConfigurationError("reconsumeLater needs a consumer with the option retryEnable: true");
  }
  if (decision.action === "deadLetter" && (retryPolicy ?? deadLetterPolicy) === undefined) {
    throw new InvalidConfigurationError("deadLetter needs a consumer with a deadLetterPolicy or retryEnable: true");
  }
  return decision;
}

function read(value: Exclude<FailureDecision, undefined>): Decision {
  if (typeof value === "object" && value !== null && "reconsumeLater" in value) {
    resolveReconsume(value.reconsumeLater);
    return { action: "reconsumeLater", reconsume: value.reconsumeLater };
  }
  const action = ACTIONS.find((known) => known === value);
  if (action !== undefined) return { action };
  throw new InvalidConfigurationError(
    `onError must return one of ${ACTIONS.join(", ")}, { reconsumeLater: options } or undefined, not ${describe(value)}`,
  );
}
