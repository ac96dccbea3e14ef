import { InvalidConfigurationError } from "../../errors/errors.ts";
import { checkObject, knownOptions, oneOf, trueOrFalse } from "../../options/check-options.ts";
import type { SubscriptionType } from "./subscription-type.ts";

/** How a Key_Shared subscription distributes the 65,536 key hashes to its consumers. */
export type KeySharedPolicy = AutoSplitPolicy | StickyPolicy;

/** The option that both policies share. */
interface OutOfOrderDelivery {
  /**
   * Allows the broker to deliver messages of a key out of order when consumers connect or disconnect, instead of
   * waiting for acknowledgements. Default false.
   */
  allowOutOfOrderDelivery?: boolean;
}

/**
 * Splits the key hashes evenly among the consumers. The broker repeats this whenever a consumer connects or
 * disconnects.
 */
export interface AutoSplitPolicy extends OutOfOrderDelivery {
  /** The kind of the policy. */
  mode: "AutoSplit";
}

/** Assigns fixed ranges of key hashes to this consumer. */
export interface StickyPolicy extends OutOfOrderDelivery {
  /** The kind of the policy. */
  mode: "Sticky";
  /**
   * The ranges of key hashes for this consumer, including both ends. The ranges of different consumers must not
   * overlap.
   */
  ranges: readonly (readonly [first: number, last: number])[];
}

/** Throws `InvalidConfigurationError` if the policy is invalid or the subscription is not Key_Shared. */
export function checkKeyShared(
  policy: KeySharedPolicy | undefined,
  type: SubscriptionType,
): KeySharedPolicy | undefined {
  if (policy === undefined) return undefined;
  if (type !== "Key_Shared")
    throw new InvalidConfigurationError(`keySharedPolicy needs a subscription of type Key_Shared, not ${type}`);
  checkObject(policy, "keySharedPolicy must be an object with a mode");
  knownOptions("keySharedPolicy", policy, { mode: true, ranges: true, allowOutOfOrderDelivery: true });
  oneOf("keySharedPolicy.mode", policy.mode, ["AutoSplit", "Sticky"] as const, "AutoSplit");
  trueOrFalse("keySharedPolicy.allowOutOfOrderDelivery", policy.allowOutOfOrderDelivery, false);
  if (policy.mode !== "Sticky") return policy;
  checkHashRanges("keySharedPolicy.ranges", policy.ranges);
  return policy;
}

/** Throws `InvalidConfigurationError` if `ranges` is not an array of key-hash ranges, or if the ranges overlap. */
export function checkHashRanges(name: string, ranges: unknown): void {
  if (!Array.isArray(ranges) || ranges.length === 0) {
    throw new InvalidConfigurationError(`${name} must be an array with at least one [first, last] pair`);
  }
  for (const range of ranges) {
    const [first, last] = Array.isArray(range) ? range : [];
    const whole = Number.isInteger(first) && Number.isInteger(last);
    if (!whole || first < 0 || first > last || last > 65_535) {
      throw new InvalidConfigurationError(
        `${name} must contain pairs of whole numbers from 0 to 65535, not [${first}, ${last}]`,
      );
    }
  }
  const sorted = [...(ranges as [number, number][])].sort((a, b) => a[0] - b[0]);
  for (const [i, [first, last]] of sorted.entries()) {
    const next = sorted[i + 1];
    if (next === undefined || next[0] > last) continue;
    const both = `[${first}, ${last}] and [${next[0]}, ${next[1]}]`;
    throw new InvalidConfigurationError(`the ranges ${both} of ${name} overlap`);
  }
}
