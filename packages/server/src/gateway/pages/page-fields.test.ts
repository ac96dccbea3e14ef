import { readFileSync } from "node:fs";
import { CommandType, ProducerAccessMode, REPLICATOR_PREFIX } from "@pulsewire/protocol";
import protobuf from "protobufjs";
import { expect, it } from "vitest";
import { confineCommand, confineConnect } from "./confine.ts";
import { PAGE_COMMANDS, PAGE_FIELDS } from "./page-fields.ts";
import { ANONYMOUS } from "./page-identity.ts";
import { PAGE_DEFAULTS } from "./page-rules.ts";

const rules = { ...PAGE_DEFAULTS, subscriptions: ["other", "page-*"] };
const command = (type, body) => ({ type: CommandType[type], body });
const subscribe = (subscription, body) => command("SUBSCRIBE", { topic: "t", subscription, ...body });
const page = { rules, identity: ANONYMOUS, random: { bytes: () => [1] }, schemas: { forConsumer: () => undefined } };

function forbiddenIn(sent, rules) {
  try {
    return void confineCommand(sent, { ...page, rules });
  } catch (error) {
    return error.message;
  }
}

it("has a row for exactly the fields that a page can send", () => {
  const { root } = protobuf.parse(
    readFileSync(new URL("../../../../../protocol/PulsarApi.proto", import.meta.url), "utf8"),
  );
  const { fieldsById } = root.resolveAll().lookupType("BaseCommand");
  for (const [type, name] of Object.entries(PAGE_COMMANDS)) expect(name).toBe(fieldsById[type].type);
  const names = new Set([
    "CommandConnect",
    "MessageMetadata",
    "SingleMessageMetadata",
    ...Object.values(PAGE_COMMANDS),
  ]);
  for (const name of names) {
    const fields = root
      .lookupType(name)
      .fieldsArray.map((field) => [field.name, field.resolvedType instanceof protobuf.Type ? field.type : undefined]);
    expect(
      Object.entries(PAGE_FIELDS[name] ?? {}).map(([field, { of }]) => [field, of]),
      name,
    ).toEqual(fields);
    for (const [, nested] of fields) if (nested !== undefined) names.add(nested);
  }
  expect(new Set(Object.keys(PAGE_FIELDS))).toEqual(names);
});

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
  ["reserved even", subscribe(`page-1-page-${ANONYMOUS.id}`)],
  ["reserved even", subscribe("__compaction")],
  ["the reserved id", command("GET_SCHEMA", { topic: "t", requestId: 2 ** 52 })],
  ["nested ids", command("SEEK", { messageId: { firstChunkMessageId: { firstChunkMessageId: {} } } })],
  ["256 characters", command("PRODUCER", { topic: "t", producerName: "a".repeat(257) })],
  ["exclusive access", command("PRODUCER", { topic: "t", producerAccessMode: ProducerAccessMode.WaitForExclusive })],
  ["the name of a replicator", command("PRODUCER", { topic: "t", producerName: `${REPLICATOR_PREFIX}.east` })],
])("refuses %s", (reason, refused) => {
  expect(forbiddenIn(refused, rules)).toContain(reason);
});

it("refuses a page that connects for another role", () => {
  expect(() => confineConnect({ clientVersion: "", originalPrincipal: "admin" })).toThrow("proxy");
});

it("renames every non-durable subscription, and no durable one", () => {
  const nameOf = (durable) => confineCommand(subscribe("other", { durable }), page).body.subscription;
  expect([false, true].map(nameOf)).toEqual([`other-page-${ANONYMOUS.id}`, "other"]);
});
