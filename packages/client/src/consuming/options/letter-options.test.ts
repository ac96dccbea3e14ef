import { expect, it } from "vitest";
import { consumerOptions } from "../../compat/consumer-mapping.ts";
import { resolveConsumerOptions } from "./resolve-consumer-options.ts";

const resolve = (options, policy) =>
  resolveConsumerOptions({
    subscription: "s",
    type: "Shared",
    deadLetterPolicy: { maxRedeliverCount: 1, ...policy },
    ...options,
  });

it.each([
  [{ topic: "t" }, { deadLetterTopic: "persistent://public/default/t" }, "t"],
  [{ topics: ["a", "b", "c"] }, { deadLetterTopic: "b" }, "b"],
  [{ topics: ["a", "b-partition-2"] }, { deadLetterTopic: "b" }, "b"],
  [{ topics: ["a", "b"] }, { deadLetterTopic: "b-partition-1" }, "b-partition-1"],
  [{ topics: ["a", "b-partition-1", "b-partition-1-s-DLQ"] }, {}, "b-partition-1-s-DLQ"],
  [{ topic: "a", retryEnable: true }, { deadLetterTopic: "again", retryLetterTopic: "again" }, "again"],
])("rejects a consumer that would read its own dead letters: %j %j", (options, policy, topic) => {
  expect(() => resolve(options, policy)).toThrow(`its own dead letters from persistent://public/default/${topic};`);
});

it.each([
  [{ topics: ["a", "a-other-DLQ"] }, {}],
  [{ topic: "a-s-DLQ" }, {}],
  [{ topics: ["b-partition-1", "b-s-DLQ"] }, {}],
  [{ topic: "b-partition-0" }, { deadLetterTopic: "b-partition-1" }],
  [{ topic: "t" }, { deadLetterTopic: "persistent://public/other/t" }],
  [{ topicsPattern: ".*" }, { deadLetterTopic: "failed" }],
  [{ topic: "t", subscription: "a/b" }, { deadLetterTopic: "failed" }],
  [{ topic: "persistent://tenant/cluster/namespace/t", subscription: "a/b" }, {}],
])("accepts letters that stay in their namespace and do not return: %j %j", (options, policy) => {
  expect(resolve(options, policy).deadLetterPolicy).toMatchObject(policy);
});

it.each([
  ["s", { deadLetterTopic: "t" }],
  ["a/b", {}],
])("accepts what the official client accepts from compat: %s %j", (subscription, policy) => {
  const deadLetterPolicy = { maxRedeliverCount: 1, ...policy };
  const options = consumerOptions({ topic: "t", subscription, subscriptionType: "Shared", deadLetterPolicy }, () => 0);
  expect(resolveConsumerOptions(options).deadLetterPolicy).toMatchObject(deadLetterPolicy);
});

it("expects returned letters only for persistent topics", () => {
  const [kept, fleeting] = ["persistent://public/default/a", "non-persistent://public/default/b"];
  expect([...resolve({ topics: [kept, fleeting] }).returnTopics]).toEqual([[`${kept}-s-RETRY`, [kept]]]);
});
