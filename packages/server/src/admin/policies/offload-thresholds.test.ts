import { PulsarAdmin } from "@pulsewire/client/admin";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { optional } from "../../edges-fixture.ts";
import { startAdminFixture } from "../admin-fixture.ts";

/** The fields of `offloadPolicies` that are also policies of their own, with what Pulsar answers if they are not set. */
const PARTS = [
  ["managedLedgerOffloadThresholdInBytes", "offloadThreshold", -1],
  ["managedLedgerOffloadThresholdInSeconds", "offloadThresholdInSeconds", -1],
  ["managedLedgerOffloadDeletionLagInMillis", "offloadDeletionLagMs", undefined],
];

const number = fc.constantFrom(0, -1, 7, 2 ** 32);
const policies = fc.record({
  managedLedgerOffloadDriver: fc.constant("filesystem"),
  managedLedgerOffloadedReadPriority: optional(fc.constantFrom("BOOKKEEPER_FIRST", "TIERED_STORAGE_FIRST")),
  ...Object.fromEntries(PARTS.map(([field]) => [field, optional(number)])),
});

it("keeps offloadPolicies and their parts in step, and lets a topic inherit each field that it lacks", async () => {
  await using fixture = await startAdminFixture();
  const { namespaces, topics } = new PulsarAdmin({ serviceUrl: fixture.cluster.adminUrl, runtime: fixture.runtime });
  await topics.create("t");
  const property = fc.property(
    policies,
    policies,
    fc.constantFrom(...PARTS),
    number,
    async (given, own, part, value) => {
      const fieldsOf = (found) => Object.fromEntries(Object.keys(given).map((field) => [field, found[field]]));
      await namespaces.setPolicy("public/default", "offloadPolicies", given);
      await namespaces.setPolicy("public/default", part[1], value);
      await topics.setPolicy("t", "offloadPolicies", own);
      const shared = { ...given, [part[0]]: value };
      const applied = await fixture.ask("GET", "~/t/offloadPolicies?applied=true");
      expect({
        namespace: fieldsOf(await namespaces.getPolicy("public/default", "offloadPolicies")),
        parts: await Promise.all(PARTS.map(([, policy]) => namespaces.getPolicy("public/default", policy))),
        topic: fieldsOf(await topics.getPolicy("t", "offloadPolicies")),
        applied: fieldsOf(applied),
      }).toEqual({
        namespace: shared,
        parts: PARTS.map(([field, , unset]) => shared[field] ?? unset),
        topic: own,
        applied: Object.fromEntries(Object.keys(own).map((field) => [field, own[field] ?? shared[field]])),
      });
      await namespaces.removePolicy("public/default", "offloadPolicies");
      await topics.removePolicy("t", "offloadPolicies");
      expect(await fixture.ask("GET", "~/t/offloadPolicies?applied=true")).toBeUndefined();
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 3 });
});
