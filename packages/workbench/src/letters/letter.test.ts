import { expect, it } from "vitest";
import { parseTopic } from "../topics/topic-name.ts";
import { isLetter, originalIdOf } from "./letter.ts";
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

const ORIGIN = { REAL_TOPIC: "persistent://a/b/orders", REAL_SUBSCRIPTION: "billing", ORIGIN_MESSAGE_ID: "1:1:-1" };
const RETRIED = { ...ORIGIN, RECONSUMETIMES: "2" };

it.each([
  [true, "failed", ORIGIN, []],
  [true, "failed-partition-2", ORIGIN, ["billing"]],
  [true, "failed", RETRIED, ["alerts"]],
  [true, "failed", RETRIED, ["billing", "dead-letters"]],
  [true, "failed", { ...RETRIED, DEAD_LETTER_ATTEMPTS: "3" }, ["billing"]],
  [true, "out-of-retries", { ...RETRIED, DEAD_LETTER_ATTEMPTS: "3" }, []],
  [true, "orders-billing-DLQ", RETRIED, ["billing"]],
  [false, "orders-billing-DLQ", {}, ["dead-letters"]],
  [false, "orders", ORIGIN, ["billing"]],
  [false, "orders-partition-1", ORIGIN, ["billing"]],
  [false, "orders-partition-1", { ...ORIGIN, REAL_TOPIC: "persistent://a/b/orders-partition-0" }, []],
  [false, "orders-billing-RETRY-partition-0", { ...RETRIED, DEAD_LETTER_ATTEMPTS: "3" }, []],
  [false, "orders-retries", ORIGIN, []],
  [false, "later", RETRIED, ["billing"]],
  [false, "later", { ...RETRIED, REAL_SUBSCRIPTION: "eu billing" }, ["eu+billing"]],
  [false, "later", { ...RETRIED, REAL_SUBSCRIPTION: undefined }, ["billing"]],
])("takes a message for a letter (%s) in %s with %j and the cursors %j", (expected, name, properties, names) => {
  const cursors = Object.fromEntries(names.map((cursor) => [cursor, {}]));
  expect(isLetter({ topic: `persistent://a/b/${name}`, properties }, cursors)).toBe(expected);
});
