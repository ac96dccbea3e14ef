import { CommandType, ProducerAccessMode, REPLICATOR_PREFIX } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { confined, forbiddenIn, PAGE_DEFAULTS } from "./page-rules.ts";

const rules = { ...PAGE_DEFAULTS, subscriptions: ["other", "page-*"] };
const command = (type, body) => ({ type: CommandType[type], body });
const subscribe = (subscription, body) => command("SUBSCRIBE", { topic: "t", subscription, ...body });

it.each([
  ["chat", ["chat"], ["chats", "a-chat", ""]],
  ["*", ["", "any"], []],
  ["page-*", ["page-", "page-1"], ["page", "a-page-1"]],
  ["*-page", ["-page", "a-page"], ["a-page-billing", "-pages"]],
  ["ab*ba", ["abba", "ab-ba"], ["aba", "abba-"]],
  ["a*b*b*c", ["abbc", "a-b-b-c"], ["abc", "a-c", "abbcd"]],
  ["*ab*b", ["abb"], ["ab"]],
  ["a.*", ["a.b"], ["ab"]],
])("the pattern %s allows only whole names that match it", (pattern, allowed, others) => {
  const isAllowed = (name) => forbiddenIn(subscribe(name), { ...rules, subscriptions: [pattern] }) === undefined;
  expect([...allowed, ...others].filter(isAllowed)).toEqual(allowed);
});

it.each([
  ["a reader with any name", subscribe("billing", { durable: false })],
  ["a subscription that one of the patterns names", subscribe("page-1")],
  ["a shared producer", command("PRODUCER", { topic: "a__b", initialSubscriptionName: "page-1" })],
  ["a message without a transaction", command("SEND", { txnidLeastBits: undefined })],
  ["a namespace that starts like a system topic", command("LOOKUP", { topic: "persistent://a/__b/c" })],
])("allows %s", (_, allowed) => {
  expect(forbiddenIn(allowed, rules)).toBeUndefined();
});

it.each([
  ["the command NEW_TXN", command("NEW_TXN", {})],
  ["the system topic", command("LOOKUP", { topic: "persistent://a/b/__change_events" })],
  ["the system topic", command("LOOKUP", { topic: "__change_events" })],
  ["transactions", command("SEND", { txnidLeastBits: 0 })],
  ["transactions", command("ACK", { txnidLeastBits: undefined, txnidMostBits: 0 })],
  ['the durable subscription "billing"', subscribe("billing")],
  ['the durable subscription "billing"', command("PRODUCER", { topic: "t", initialSubscriptionName: "billing" })],
  ["exclusive access", command("PRODUCER", { topic: "t", producerAccessMode: ProducerAccessMode.WaitForExclusive })],
  ["the name of a replicator", command("PRODUCER", { topic: "t", producerName: `${REPLICATOR_PREFIX}.east` })],
])("refuses %s", (reason, refused) => {
  expect(forbiddenIn(refused, rules)).toContain(reason);
});

it("keeps a page out of a service's subscription to a non-persistent topic", () => {
  const nameOf = (name, topic) => confined(subscribe(name, { topic, durable: false }), rules).body.subscription;
  expect([
    nameOf("billing", "NON-persistent://a/b/c"),
    nameOf("page-1", "non-persistent://a/b/c"),
    nameOf("billing", "persistent://a/b/non-persistent:"),
  ]).toEqual(["billing-of-pages", "page-1", "billing"]);
});
