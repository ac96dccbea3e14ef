import { expect, it } from "vitest";
import { toJsonLines } from "./line-writer.ts";

it("writes each message with its own topic, partition, publish time and producer", async () => {
  const topic = "persistent://public/default/t";
  // Each message differs from the previous one in a single member.
  const origins = [
    { topic, partition: 0, publishTime: 5, producer: "a" },
    { topic, partition: 0, publishTime: 5, producer: "b" },
    { topic, partition: 0, publishTime: 6, producer: "b" },
    { topic, partition: 1, publishTime: 6, producer: "b" },
    { topic: `${topic}2`, partition: 1, publishTime: 6, producer: "b" },
  ];
  const messages = origins.map(({ topic, partition, publishTime, producer }, entryId) => ({
    id: `1:${entryId}:${partition}`,
    topic: `${topic}-partition-${partition}`,
    partition,
    publishTime,
    producerName: producer,
    eventTime: 0,
    properties: {},
    data: new TextEncoder().encode("x"),
    content: { kind: "text", text: "x" },
  }));
  const lines = (await toJsonLines(messages)).trimEnd().split("\n");
  expect(lines.map((line) => JSON.parse(line))).toMatchObject(origins);
});
