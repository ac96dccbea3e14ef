import { expect, it } from "vitest";
import { start } from "../../testing/consumer-fixture.ts";

it.each([
  [{ deadLetterPolicy: { maxRedeliverCount: 1 } }, ["deadLetterPolicy.deadLetterTopic"]],
  [
    { retryEnable: true, deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: "failed" } },
    ["deadLetterPolicy.retryLetterTopic"],
  ],
  [{ deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: "failed" } }, []],
  [{ deadLetterPolicy: { maxRedeliverCount: 1 }, subscription: "ab" }, []],
  [{ deadLetterPolicy: { maxRedeliverCount: 1 }, topic: "persistent://tenant/cluster/namespace/t" }, []],
  [{}, []],
])("names the options that keep letters in their namespace despite a slash: %j", async (options, advice) => {
  const { lines } = await start({ type: "Shared", subscription: "a/b", ...options });
  expect(lines.filter((line) => line.includes("slash")).map((line) => line.split("; set ")[1])).toEqual(advice);
});
