import { readFileSync } from "node:fs";
import {
  CommandType,
  PENDING_ACK_SUFFIX,
  ProducerAccessMode,
  REPLICATOR_PREFIX,
  SOURCE_POSITION,
  TopicName,
} from "@pulsewire/protocol";
import { REAL_SCHEMA } from "@pulsewire/protocol/letters";
import protobuf from "protobufjs";
import { expect, it } from "vitest";
import { confine, confineCommand, confineConnect } from "./confine.ts";
import { PAGE_COMMANDS, PAGE_FIELDS } from "./page-fields.ts";
import { ANONYMOUS } from "./page-identity.ts";
import { PAGE_DEFAULTS } from "./page-rules.ts";

const topics = ["*", "a/__b/c"].map(TopicName.parse);
const rules = { ...PAGE_DEFAULTS, topics, subscriptions: ["other", "page-*"] };
const command = (type, body) => ({ type: CommandType[type], body });
const subscribe = (subscription, body) => command("SUBSCRIBE", { topic: "t", subscription, ...body });
const page = {
  rules,
  identity: ANONYMOUS,
  clock: { now: () => 100_000 },
  random: { bytes: () => Uint8Array.of(1, 171) },
  schemas: { forConsumer: () => undefined, forMessages: () => undefined },
};
const OWN = `page-${ANONYMOUS.id}-`;
/** Confines a message that has the required fields of any message. */
const confined = (name, fields, more?) =>
  confine(
    name,
    { topic: "t", subscription: "other", producerName: "p", publishTime: 0, ...fields },
    { ...page, ...more },
  );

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
  [
    "chat",
    [
      "chat",
      "public/default/chat",
      "persistent://public/default/chat-partition-12",
      "topic://public/default/chat",
      "segment://public/default/chat/0000-ffff-0",
    ],
    [
      "",
      "Chat",
      "chats",
      "chat-inbox-DLQ",
      "chat-partition-x",
      "chat-partition-01",
      "chat-partition-0-partition-0",
      "other/default/chat",
      "public/other/chat",
      "non-persistent://public/default/chat",
      "persistent://public/default/chat/salaries",
      "persistent://public/east/default/chat",
      "segment://public/default/salaries/chat",
    ],
  ],
  [
    "room-*",
    ["room-1", "room-1-partition-0"],
    ["room", "room-partition-0", "persistent://public/default/room-1/salaries", "a/b/room-1"],
  ],
  ["shop/site/*", ["persistent://shop/site/a"], ["a", "shop/sites/a", "persistent://shop/site/private/a"]],
  ["non-persistent://a/b/c", ["non-persistent://a/b/c-partition-1"], ["a/b/c", "topic://a/b/c"]],
  ["topic://a/b/c", ["topic://a/b/c", "segment://a/b/c/0000-7fff-1", "a/b/c"], ["segment://a/b/d/0000-7fff-1"]],
])("--allow-topics %s allows every name of its topics, and no other", (pattern, allowed, others) => {
  const listed = { ...rules, topics: [TopicName.parseAny(pattern)] };
  const isAllowed = (topic) => forbiddenIn(command("LOOKUP", { topic }), listed) === undefined;
  expect([...allowed, ...others].filter(isAllowed)).toEqual(allowed);
});

it("refuses an unlisted topic in every command and in the schema of a letter, before it asks the broker", () => {
  const names = Object.keys(PAGE_FIELDS).filter((name) => "topic" in PAGE_FIELDS[name]);
  const letter = { properties: [{ key: REAL_SCHEMA, value: "0@persistent://hr/pay/salaries" }] };
  const refusal = "the topic persistent://hr/pay/salaries; name it in --allow-topics";
  expect(names).toHaveLength(7);
  for (const name of names)
    expect(() => confined(name, { topic: "hr/pay/salaries", schema: {} }, { schemas: {} }), name).toThrow(refusal);
  expect(() => confined("MessageMetadata", letter, { schemas: {} })).toThrow(refusal);
});

it.each([
  ["a reader with any name", subscribe("billing", { durable: false })],
  ["a subscription that one of the patterns names", subscribe("page-1")],
  ["a shared producer", command("PRODUCER", { topic: "a__b", initialSubscriptionName: "page-1" })],
  ["a message without a transaction", command("SEND", { txnidLeastBits: undefined })],
  ["a namespace that starts like a system topic", command("LOOKUP", { topic: "persistent://a/__b/c" })],
  ["a name of 256 characters", command("PRODUCER", { topic: "t", producerName: OWN + "a".repeat(256) })],
  ["shared access", command("PRODUCER", { topic: "t", producerAccessMode: ProducerAccessMode.Shared })],
  ["one message that is no marker", command("SEND", { numMessages: 1, marker: false })],
  ["the id of a chunk", command("SEEK", { messageId: { firstChunkMessageId: {} } })],
  [
    "the ids next to the reserved ones",
    command("CLOSE_PRODUCER", { producerId: 2 ** 52 - 1, requestId: 2 ** 52 + 2 ** 36 }),
  ],
  ["empty fields of a proxy", command("LOOKUP", { topic: "t", originalPrincipal: "" })],
  ["a subscription that only resembles a reserved one", subscribe(`page-1-page-${ANONYMOUS.id}-x`)],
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
  ["the name of a replicator", command("PRODUCER", { topic: "t", producerName: `${OWN}${REPLICATOR_PREFIX}.east` })],
  ["the system topic", command("LOOKUP", { topic: `t-s${PENDING_ACK_SUFFIX}` })],
  ["reserved even", subscribe("pulsar.dedup")],
  ["reserved even", subscribe(`${REPLICATOR_PREFIX}.east`)],
  ["an empty batch", command("SEND", { numMessages: 0 })],
  ["markers", command("SEND", { marker: true })],
  ["replicated messages", command("SEND", { messageId: {} })],
  ["nested ids", command("ACK", { messageId: [{}, { firstChunkMessageId: { firstChunkMessageId: {} } }] })],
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

/** Returns each message and field of the table whose field has such a name. */
const fieldsLike = (pattern) =>
  Object.entries(PAGE_FIELDS).flatMap(([name, rows]) =>
    Object.keys(rows).flatMap((field) => (pattern.test(field) ? [[name, field]] : [])),
  );

it.each([
  [/^topic$/, "__change_events", "the system topic"],
  [/^(requestId|producerId)$/, 2 ** 52 + 2 ** 36 - 1, "the reserved id"],
  [/^(original|proxyVersion)/, "admin", "a proxy"],
  [/^txnid/, 0, "transactions"],
])("checks the fields %s in every message", (pattern, value, reason) => {
  expect.hasAssertions();
  for (const [name, field] of fieldsLike(pattern))
    expect(() => confined(name, { [field]: value }), `${name}.${field}`).toThrow(reason);
});

it("removes what only brokers may set, and what pages cannot use", () => {
  const removed = fieldsLike(/^(authoritative|assignedBroker.*|topicEpoch|txnEnabled)$/);
  for (const [name, field] of [...removed, ["CommandGetOrCreateSchema", "producerName"]])
    expect(confined(name, { [field]: 1 }), name).not.toHaveProperty(field);
  expect(confined("CommandFlow", { messagePermits: 0, unknown: 1 })).toStrictEqual({ messagePermits: 0 });
});

it.each([
  ["p", `${OWN}p`, true],
  [`${OWN}p`, `${OWN}p`, true],
  [`page-${"f".repeat(24)}-p`, `${OWN}p`, true],
  ["", `${OWN}01ab`, false],
  [undefined, `${OWN}01ab`, false],
])("gives the producer %j a name of its page", (producerName, own, isProvided) => {
  expect(confined("CommandProducer", { producerName, userProvidedProducerName: true })).toEqual({
    topic: "t",
    producerName: own,
    userProvidedProducerName: isProvided,
  });
});

it("replicates the state of durable subscriptions only", () => {
  const replicates = (durable) =>
    confined("CommandSubscribe", { durable, replicateSubscriptionState: true }).replicateSubscriptionState;
  expect([undefined, true, false].map(replicates)).toEqual([true, true, undefined]);
});

const CHUNK = { uuid: "u", chunkId: 0, numChunksFromMsg: 2, totalChunkMsgSize: 2 };

it.each([
  ["replicated", { properties: [{ key: "a" }, { key: SOURCE_POSITION }] }],
  ["an empty batch", { numMessagesInBatch: 0 }],
  ["a batch in chunks", { ...CHUNK, numMessagesInBatch: 1 }],
  ["compacted", { compactedBatchIndexes: [0] }],
  ["a chunk without", { ...CHUNK, uuid: undefined }],
  ["a chunk without", { ...CHUNK, chunkId: undefined }],
  ["a chunk without", { ...CHUNK, totalChunkMsgSize: 1 }],
  ["a chunk without", { ...CHUNK, totalChunkMsgSize: undefined }],
])("refuses metadata: %s (%#)", (reason, metadata) => {
  expect(() => confined("MessageMetadata", metadata)).toThrow(reason);
});

it.each([
  [{ publishTime: 40_000 }, {}],
  [{ publishTime: 160_000 }, {}],
  [{ publishTime: 39_999 }, { publishTime: 100_000 }],
  [{ numChunksFromMsg: 1, numMessagesInBatch: 1, properties: [{ key: "a", value: "1@t" }] }, {}],
  [CHUNK, { uuid: `${OWN}p-u` }],
  [{ uuid: `${OWN}p-0` }, {}],
  [{ uuid: `${OWN}pq-0` }, { uuid: `${OWN}p-${OWN}pq-0` }],
  [{ schemaVersion: [0] }, { schemaVersion: undefined }],
])("passes the metadata %j with the changes %j", (given, changes) => {
  const metadata = { publishTime: 100_001, ...given };
  expect(confined("MessageMetadata", metadata)).toEqual({ ...metadata, producerName: `${OWN}p`, ...changes });
});

it("limits the delay of delayed messages only", () => {
  const metadata = confined("MessageMetadata", {}, { rules: { delayMsMax: 0 } });
  expect(metadata).not.toHaveProperty("deliverAtTime");
});
