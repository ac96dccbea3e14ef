import { InvalidConfigurationError } from "../../errors/errors.ts";
import { duration, optionalFunction } from "../../options/check-options.ts";
import type { TopicSetup } from "../../options/topic-setup.ts";

export interface MergeOptions {
  readonly mergeBy: (job: never) => string | undefined;
  readonly windowMs: number;
}

/** Throws `InvalidConfigurationError` for an invalid option. */
export function resolveMerging(
  mergeBy: MergeOptions["mergeBy"] | undefined,
  mergeWindowMs: number | undefined,
  setup: TopicSetup | undefined,
): MergeOptions | undefined {
  optionalFunction("mergeBy", mergeBy);
  const windowMs = duration("mergeWindowMs", mergeWindowMs, 0);
  if (mergeBy === undefined && windowMs > 0) throw new InvalidConfigurationError("mergeWindowMs needs mergeBy");
  const ttl = setup?.policies?.messageTTL ?? 0;
  if (ttl > 0 && windowMs >= ttl * 1000) {
    throw new InvalidConfigurationError(
      `mergeWindowMs reaches the messageTTL of ${ttl} s, so each job would expire before its call`,
    );
  }
  return mergeBy && { mergeBy, windowMs };
}
