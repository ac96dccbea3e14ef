import type { ClientRuntime } from "@pulsewire/runtime";
import { loaded } from "../../kit/loaded.ts";
import { type NamedSchedule, type Rule, scheduleError } from "./schedule-options.ts";

/** Rejects with `InvalidConfigurationError` for a wrong expression or zone. */
export async function ruleOf(
  runtime: Pick<ClientRuntime, "load">,
  queue: string,
  { name, cron, timeZone = "UTC", everyMs }: NamedSchedule,
): Promise<Rule> {
  if (everyMs !== undefined) return intervalRule(everyMs);
  const { cronRule } = await loaded(runtime, import("./cron-rule.ts"));
  try {
    return cronRule(cron, timeZone);
  } catch (error) {
    throw scheduleError(queue, name, error);
  }
}

function intervalRule(everyMs: number): Rule {
  return { text: String(everyMs), next: (after) => (Math.floor(after / everyMs) + 1) * everyMs };
}

/** Returns the latest tick up to `now`, given one that is `due`. It bisects, because an outage can span millions of ticks. */
export function latestTick(rule: Rule, due: number, now: number): number {
  let latest = due;
  // No tick lies after `end` and up to `now`.
  let end = now;
  while (rule.next(latest) <= end) {
    const middle = Math.floor((latest + end) / 2);
    const later = rule.next(middle);
    if (later <= end) latest = later;
    else end = middle;
  }
  return latest;
}
