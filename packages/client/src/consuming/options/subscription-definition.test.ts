import { expect, it } from "vitest";
import { defineTopic, producerOptionsOf } from "../../producing/options/topic-definition.ts";
import { resolveConsumerOptions } from "./resolve-consumer-options.ts";
import { defineSubscription } from "./subscription-definition.ts";

it("is a frozen copy that subscribes like its options", () => {
  const options = { topic: defineTopic("orders"), subscription: "billing", type: "Shared" };
  const billing = defineSubscription(options);
  expect([Object.isFrozen(billing), Object.isFrozen(options)]).toEqual([true, false]);
  expect({ ...billing }).toEqual(options);
  expect(resolveConsumerOptions(billing)).toEqual(resolveConsumerOptions(options));
});

it("leaves setup unchecked, and keeps it from producers", () => {
  const setup = { partitions: "many" };
  const topic = defineTopic("orders", { setup });
  expect([topic.setup, topic.options]).toEqual([setup, {}]);
  expect(producerOptionsOf({ topic })).toEqual(producerOptionsOf({ topic: defineTopic("orders") }));
});
