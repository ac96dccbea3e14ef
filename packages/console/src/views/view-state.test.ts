import { parseTopic, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { expect, test } from "vitest";
import { parseSearch, stringifySearch, topicView } from "./view-state.tsx";

test("returns a readable query that parses to the same state", () => {
  const state = { topic: "public/default/a&b=c#d?", filter: "key = 'x' and size > 3 %", other: "+ ü" };
  expect(parseSearch(stringifySearch(state))).toEqual(state);
  expect(stringifySearch({ topic: "public/default/orders", filter: "", at: undefined })).toBe(
    "?topic=public/default/orders",
  );
  expect(stringifySearch({})).toBe("");
});

test.each([
  ["orders", "/topic/subscriptions"],
  ["orders-billing-DLQ", "/topic/letters"],
])("opens the topic %s at %s", (name, path) => {
  expect(topicView(parseTopic(name) as TopicRef).path).toBe(path);
});
