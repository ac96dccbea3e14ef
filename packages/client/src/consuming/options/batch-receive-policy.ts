import { InvalidConfigurationError } from "../../errors/errors.ts";
import { checkObject, duration, knownOptions, wholeNumber } from "../../options/check-options.ts";
import type { BatchReceivePolicy } from "./consumer.ts";

export interface ResolvedBatchPolicy {
  readonly maxNumMessages: number;
  readonly maxNumBytes: number;
  readonly timeoutMs: number;
}

/**
 * Returns the policy with defaults. Throws `InvalidConfigurationError` if it is invalid. `what` is the policy's name in
 * the error message.
 */
export function resolveBatchPolicy(policy: BatchReceivePolicy = {}, what = "batchReceivePolicy"): ResolvedBatchPolicy {
  checkObject(policy, `${what} must be an object with maxNumMessages, maxNumBytes or timeoutMs`);
  knownOptions(what, policy, { maxNumMessages: true, maxNumBytes: true, timeoutMs: true });
  const resolved = {
    maxNumMessages: wholeNumber(`${what}.maxNumMessages`, policy.maxNumMessages, Number.MAX_SAFE_INTEGER, 1),
    maxNumBytes: wholeNumber(`${what}.maxNumBytes`, policy.maxNumBytes, 10 * 1024 * 1024, 1),
    timeoutMs: duration(`${what}.timeoutMs`, policy.timeoutMs, 100),
  };
  if (resolved.timeoutMs === 0 && policy.maxNumMessages === undefined && policy.maxNumBytes === undefined) {
    throw new InvalidConfigurationError(`${what} needs maxNumMessages, maxNumBytes or a timeoutMs above 0`);
  }
  return resolved;
}
