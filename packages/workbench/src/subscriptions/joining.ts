import type { KeySharedPolicy } from "@pulsewire/client";
import type { ConsumerStats, SubscriptionStats } from "@pulsewire/client/admin";
import { UsageError } from "../usage-error.ts";

const HASH_MAX = 65_535;

type Range = readonly [first: number, last: number];

/** The options with which a further consumer can join a subscription. */
export interface Joining {
  readonly type: "Exclusive" | "Shared" | "Key_Shared";
  readonly keySharedPolicy?: KeySharedPolicy;
}

/**
 * Returns how to join the consumers of a subscription on one partition. A broker requires the same policy from all of
 * them. Throws a `UsageError` if there is no room for another consumer.
 * @param need The sentence that starts that error, and says why a consumer is needed.
 */
export function joiningOf(
  { type, consumers, keySharedMode, allowOutOfOrderDelivery }: SubscriptionStats,
  need: string,
): Joining {
  if (type === "Shared") return { type };
  if (type !== "Key_Shared") {
    if (consumers.length === 0) return { type: "Exclusive" };
    throw new UsageError(
      `${need} Only a consumer can keep them, and this ${type} subscription has an active one. Stop its consumers first, or start at the oldest entry to drop the older ones too.`,
    );
  }
  const order = { allowOutOfOrderDelivery: allowOutOfOrderDelivery === true };
  if (keySharedMode !== "STICKY") return { type, keySharedPolicy: { mode: "AutoSplit", ...order } };
  const taken = consumers.flatMap(rangesOf);
  const free = [0, ...taken.map(([, last]) => last + 1)].find(
    (hash) => hash <= HASH_MAX && !taken.some(([first, last]) => first <= hash && hash <= last),
  );
  if (free !== undefined) return { type, keySharedPolicy: { mode: "Sticky", ranges: [[free, free]], ...order } };
  throw new UsageError(
    `${need} Only a consumer can keep them, and the sticky ranges leave no room for another. Stop a consumer first.`,
  );
}

/** Brokers before Pulsar 4 write each range as a text, such as `[0, 100]`. */
function rangesOf({ keyHashRangeArrays, keyHashRanges }: ConsumerStats): readonly Range[] {
  const texts = (keyHashRanges ?? []) as readonly string[];
  return (keyHashRangeArrays as readonly Range[] | undefined) ?? texts.map((text) => JSON.parse(text) as Range);
}
