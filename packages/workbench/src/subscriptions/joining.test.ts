import type { SubscriptionStats } from "@pulsewire/client/admin";
import { expect, test } from "vitest";
import { joiningOf } from "./joining.ts";

const sticky = (...consumers: object[]): SubscriptionStats =>
  ({ type: "Key_Shared", keySharedMode: "STICKY", consumers }) as unknown as SubscriptionStats;

test("takes a free hash between sticky ranges, in the forms of old and new brokers", () => {
  const stats = sticky({ keyHashRanges: ["[0, 9]"] }, { keyHashRangeArrays: [[10, 19]] });
  expect(joiningOf(stats, "").keySharedPolicy).toMatchObject({ mode: "Sticky", ranges: [[20, 20]] });
});

test("says that a consumer must stop if the sticky ranges cover all hashes", () => {
  expect(() => joiningOf(sticky({ keyHashRangeArrays: [[0, 65_535]] }), "")).toThrow("Stop a consumer first");
});

test.each(["Exclusive", "Failover"])("joins a subscription of the type %s only while it has no consumers", (type) => {
  const stats = (...consumers) => ({ type, consumers }) as unknown as SubscriptionStats;
  expect(joiningOf(stats(), "")).toEqual({ type: "Exclusive" });
  expect(() => joiningOf(stats({}), "Older entries wait.")).toThrow(/^Older entries wait\..* Stop its consumers first/);
});
