import { expect, it } from "vitest";
import { resolveCircuitBreaker } from "./circuit-breaker-options.ts";

it.each([true, "true", 1, null, () => true, {}, { probeTimeoutMs: 500 }, { probe: true }])(
  "rejects %o, and names both ways to report an outage",
  (option) => {
    expect(() => resolveCircuitBreaker(option)).toThrow(/pass \{ probe \}.*UnavailableError/);
  },
);

it("tells a breaker that is turned off from one that is left to the consumer", () => {
  expect([false, undefined].map(resolveCircuitBreaker)).toEqual([false, undefined]);
});
