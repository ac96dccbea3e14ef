import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isLetterTopic, isSystemTopic, listTopics, parseTopic, shortName, type TopicRef } from "./topic-name.ts";

test("parses short and full names", () => {
  expect(parseTopic("orders")?.name).toBe("persistent://public/default/orders");
  expect(parseTopic("shop/eu/orders")).toMatchObject({ namespace: "shop/eu", localName: "orders" });
  expect(parseTopic("non-persistent://shop/eu/a/b")).toMatchObject({ isPersistent: false, localName: "a/b" });
  expect(parseTopic("shop/eu")).toBeUndefined();
  expect(parseTopic("")).toBeUndefined();
});

test("reads the parts of a topic from its full name and from its short one", async () => {
  const part = fc.constantFrom("a", "ab", "public", "default", "persistent", "a.b-c");
  const local = fc.constantFrom("t", "<script>", "..", "a/b", "a/b/c", "é t", "%2F", "a:b", "t-partition-1");
  const property = fc.property(fc.boolean(), part, part, local, (isPersistent, tenant, namespace, localName) => {
    const path = `${tenant}/${namespace}/${localName}`;
    const name = `${isPersistent ? "" : "non-"}persistent://${path}`;
    const topic = { name, isPersistent, namespace: `${tenant}/${namespace}`, localName };
    expect(shortName(topic)).toBe(isPersistent ? path : name);
    expect([parseTopic(name), parseTopic(shortName(topic))]).toEqual([topic, topic]);
  });
  await fc.assert(property, { seed: 1, numRuns: 30 });
});

test("does not take a number with a leading zero for a partition", () => {
  const p = "persistent://public/default/";
  expect(listTopics([`${p}a-partition-01`], [`${p}a`]).map((t) => t.localName)).toEqual(["a", "a-partition-01"]);
});

test("lists a partitioned topic once, and other topics with such names as they are", () => {
  const p = "persistent://public/default/";
  const listed = listTopics([`${p}b`, `${p}a-partition-1`, `${p}a-partition-0`, `${p}x-partition-0`], [`${p}a`]);
  expect(listed.map((t) => [t.localName, t.isPartitioned])).toEqual([
    ["a", true],
    ["b", false],
    ["x-partition-0", false],
  ]);
});

test("recognizes topics of the cluster itself", () => {
  expect(isSystemTopic(parseTopic("__change_events")!)).toBe(true);
  expect(isSystemTopic(parseTopic("orders")!)).toBe(false);
});

test("recognizes dead-letter topics by their names, but no retry topics", () => {
  const letters = ["a-s-DLQ", "jobs-dlq", "dlq.jobs", "jobs_dead_letters", "retry-s-DLQ"];
  const others = ["a-s-RETRY", "dlq-s-RETRY", "jobs", "handlq", "a-DLQ-partition-0"];
  expect([...letters, ...others].filter((name) => isLetterTopic(parseTopic(name) as TopicRef))).toEqual(letters);
});
