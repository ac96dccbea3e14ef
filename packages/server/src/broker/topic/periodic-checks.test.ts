import { ManualClock } from "@pulsewire/runtime";
import { expect, test, vi } from "vitest";
import { parseSettings } from "../settings/broker-settings.ts";
import { AttachedFeatures } from "./attached-features.ts";
import type { TopicHousekeeping } from "./housekeeping.ts";
import { periodicChecks, startPeriodicChecks } from "./periodic-checks.ts";

test("serves clients between the checks of many topics", async () => {
  const clock = new ManualClock();
  const order: string[] = [];
  let workedMs = 0;
  vi.spyOn(clock, "monotonicMs").mockImplementation(() => workedMs);
  const topicNamed = (name: string) => ({
    features: new AttachedFeatures([], undefined as never),
    housekeeping: {
      trimLedgers: () => {
        order.push(name);
        workedMs += 10;
        clock.soon(() => order.push("client"));
      },
    } as TopicHousekeeping,
  });
  const settings = { ...parseSettings(), retentionCheckIntervalInSeconds: 1 };
  const topics = () => [topicNamed("a"), topicNamed("b"), topicNamed("c")];
  const errors: unknown[] = [];
  const checks = startPeriodicChecks({
    clock,
    checks: periodicChecks(clock, settings, []),
    topics,
    onError: (error) => errors.push(error),
  });

  await clock.advance(1_000);

  expect(order).toEqual(["a", "client", "b", "client", "c", "client"]);
  expect(errors).toEqual([]);
  for (const check of checks) check[Symbol.dispose]();
});
