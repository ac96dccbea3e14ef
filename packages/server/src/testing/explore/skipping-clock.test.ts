import { createNodeClientRuntime } from "@pulsewire/runtime/node";
import { expect, it, onTestFinished } from "vitest";
import { SkippingClock } from "./skipping-clock.ts";

it("reaches a time limit although a timer of 0 ms keeps setting itself", async () => {
  const no = () => false;
  const real = createNodeClientRuntime().clock;
  const clock = new SkippingClock({ real, isComputing: no, hasOutsiders: no, isWorking: no, onWaited: no });
  onTestFinished(() => clock.stop());
  clock.setTicker(0, no);
  await clock.idle(50);
  expect(clock.monotonicMs()).toBeGreaterThanOrEqual(50);
});
