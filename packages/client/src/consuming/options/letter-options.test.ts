import { CommandType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { defineTopic } from "../../producing/options/topic-definition.ts";
import { start } from "../../testing/consumer-fixture.ts";

it("sends a dead letter to the topic of a definition", async () => {
  const deadLetterPolicy = { maxRedeliverCount: 1, deadLetterTopic: defineTopic("failed") };
  const f = await start({ type: "Shared", negativeAckRedeliveryDelayMs: 10, deadLetterPolicy });
  f.broker.deliver({ entryId: 0, texts: ["a"], redeliveryCount: 1 });
  f.consumer.negativeAcknowledge(await f.consumer.receive());
  await f.clock.advance(100);
  await f.settle();
  expect([f.broker.of(CommandType.PRODUCER).map(({ topic }) => topic), f.broker.sent.length]).toEqual([
    ["persistent://public/default/failed"],
    1,
  ]);
});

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
