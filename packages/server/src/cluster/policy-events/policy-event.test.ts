import { TopicName } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { globalPoliciesIn } from "../../broker/features/replication/global-policy-event.ts";
import { name, optional, text, wholeNumber } from "../../edges-fixture.ts";
import { POLICY_EVENT_SCHEMA } from "./event-schema.ts";
import { policyEventsOf } from "./policy-event.ts";

const typeOf = (record, field) => record.fields.find((one) => one.name === field).type[1];
const POLICIES = typeOf(typeOf(POLICY_EVENT_SCHEMA, "topicPoliciesEvent"), "policies");

const PRIMITIVES = {
  boolean: fc.boolean(),
  int: fc.constantFrom(0, -1, 1, 2 ** 31 - 1),
  long: fc.oneof(fc.constant(-1), wholeNumber),
  double: fc.constantFrom(0, -1, 0.5),
  string: text,
};

/** Returns the generator for a type of the event's schema. An empty collection stands for a policy that is not set. */
function valuesOf(type) {
  if (Array.isArray(type)) return optional(valuesOf(type[1]));
  if (typeof type === "string") return PRIMITIVES[type] ?? valuesOf(typeOf(POLICIES, "dispatchRate"));
  if (type.type === "enum") return fc.constantFrom(...type.symbols);
  const sizes = { minLength: 1, maxLength: 2 };
  if (type.type === "array") return fc.array(valuesOf(type.items), sizes);
  if (type.type === "map") return fc.array(fc.tuple(name, valuesOf(type.values)), sizes).map(Object.fromEntries);
  const record = fc.record(Object.fromEntries(type.fields.map((field) => [field.name, valuesOf(field.type)])));
  if (type.name === "BacklogQuotaImpl") return record.map(({ limit, ...quota }) => ({ ...quota, limitSize: limit }));
  return record.map(({ isGlobal: _, ...fields }) => JSON.parse(JSON.stringify(fields)));
}

it("gives another cluster the global policies of a topic, and none of its local ones", async () => {
  const definition = JSON.stringify(POLICY_EVENT_SCHEMA);
  const property = fc.property(valuesOf(POLICIES), (global) => {
    const change = { topic: TopicName.parse("t"), changesGlobal: true };
    const events = policyEventsOf(change, { messageTTLInSeconds: 5, maxMessageSize: 6, global }, "east");
    expect(events.map(({ value, replicateTo }) => [replicateTo, globalPoliciesIn(definition, value)])).toEqual([
      [["east"], undefined],
      [[], global],
    ]);
  });
  await fc.assert(property, { seed: 1, numRuns: 5 });
});
