import { expect, it } from "vitest";
import { brokerPolicies, inEffect } from "./policies.ts";

it.each([
  [{ topic: 0, global: 2, namespace: 3, broker: 4 }, "topic", 0],
  [{ global: false, namespace: true }, "global", false],
  [{ namespace: 3, broker: 4 }, "namespace", 3],
  [{}, "broker", undefined],
])("takes the first level that sets a policy in %j", (values, level, value) => {
  expect(inEffect((own) => values[own])).toEqual({ level, value });
});

it("knows only the policies whose settings the broker reports", () => {
  const settings = {
    ttlDurationDefaultInSeconds: "0",
    brokerDeduplicationEnabled: "false",
    subscriptionTypesEnabled: "[Shared, Key_Shared]",
  };
  expect(brokerPolicies(settings)).toEqual({
    messageTTL: 0,
    deduplicationEnabled: false,
    subscriptionTypesEnabled: ["Shared", "Key_Shared"],
  });
  expect(brokerPolicies({ defaultRetentionTimeInMinutes: "5", defaultRetentionSizeInMB: "-1" })).toEqual({
    retention: { retentionTimeInMinutes: 5, retentionSizeInMB: -1 },
  });
});
