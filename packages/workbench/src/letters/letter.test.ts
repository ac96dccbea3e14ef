import { expect, it } from "vitest";
import { parseTopic } from "../topics/topic-name.ts";
import { originalIdOf } from "./letter.ts";
import { isReturnable } from "./open-letters.ts";

const PAGE = `page-${"0".repeat(24)}-p`;

it.each([
  [true, "service", "failed", "news"],
  [true, PAGE, "chat-inbox-DLQ", "chat"],
  [true, PAGE, "chat-inbox-DLQ-partition-1", "chat"],
  [false, PAGE, "chat-inbox-DLQ", "news"],
  [false, PAGE, "failed", "news"],
  [false, PAGE, "orders-feedback-inbox-DLQ", "orders"],
  [false, PAGE, "orders-feedback-inbox-DLQ", "orders-feedback"],
  [true, "service", "orders-feedback-inbox-DLQ", "orders-feedback"],
])("returns a letter with all others (%s) if %s has stored it in %s for %s", (expected, producerName, ...names) => {
  const [topic, source] = names.map((name) => parseTopic(`persistent://my-shop/my-app/${name}`));
  const letter = { topic: topic.name, producerName, source, properties: { REAL_TOPIC: source.name }, content: {} };
  expect(isReturnable(letter, topic)).toBe(expected);
});

it.each([
  ["7:12:-1", [7, 12, -1, undefined]],
  ["7:12:3:5", [7, 12, 3, 5]],
  ["(7,12,3,-1)", [7, 12, 3, undefined]],
  ["(7,12,-1,0)", [7, 12, -1, 0]],
  ["7:10:-1;7:12:-1", [7, 12, -1, undefined]],
  ["(7,10,-1,-1)->(7,12,-1,-1)", [7, 12, -1, undefined]],
  ["order 7:12", undefined],
])("reads the original's id %s", (ORIGIN_MESSAGE_ID, expected) => {
  const id = originalIdOf({ properties: { ORIGIN_MESSAGE_ID } });
  expect(id && [id.ledgerId, id.entryId, id.partition, id.batchIndex]).toEqual(expected);
});
