import { describe, expect, it } from "vitest";
import { defineTopic } from "../../index.ts";
import { checkAgainstSetup } from "./setup-rules.ts";

describe("a delay on a topic whose definition has a TTL", () => {
  const withTtl = (messageTTL: number) => defineTopic("t", { setup: { policies: { messageTTL } } });
  const check = (topic, options) => () => checkAgainstSetup(topic, options, { now: () => 7000 });

  it.each([
    ["deliverAfterMs", 60_000],
    ["deliverAt", 67_000],
  ])("must end before the TTL with %s", (name, limit) => {
    expect(check(withTtl(60), { [name]: limit })).toThrow("t: the delay reaches the messageTTL of 60 s");
    expect(check(withTtl(60), { [name]: limit - 1 })).not.toThrow();
  });

  it("is not limited by a TTL of 0, or by a setup without one", () => {
    for (const topic of [withTtl(0), defineTopic("t", { setup: {} }), defineTopic("t"), undefined]) {
      expect(check(topic, { deliverAfterMs: 1e9 })).not.toThrow();
    }
  });
});
