import { opennessIn } from "@pulsewire/workbench/letters/stretches";
import { parseTopic } from "@pulsewire/workbench/topics/topic-name";
import { expect, it } from "vitest";
import { messageStates } from "./message-state.ts";

const topic = parseTopic("orders");

const cursorAt = (markDeletePosition, individuallyDeletedMessages = "[]", more = {}) => ({
  markDeletePosition,
  individuallyDeletedMessages,
  readPosition: "1:9",
  ...more,
});

const stretchAt = (markDeletePosition, parts = {}) => ({ cursor: cursorAt(markDeletePosition), parts });

/** Returns a topic with one letter, at 2:0, of the message 1:5. */
function place(name, copy = {}, { cursors = {}, unreadUpToMs = undefined, stretch = stretchAt("") } = {}) {
  const letter = {
    id: "2:0:-1",
    ledgerId: 2,
    entryId: 0,
    batchIndex: -1,
    topic: topic.name,
    isCredible: true,
    ...copy,
  };
  const copies = { byOriginal: new Map(copy === null ? [] : [["1:5", [letter]]]), unreadUpToMs };
  return {
    topic: parseTopic(name),
    isRetry: name.endsWith("RETRY"),
    partitions: new Map([[name, { cursors, copies, isOpen: opennessIn(stretch) }]]),
  };
}

function kindOf(cursor, places = [], message = {}) {
  const partition = cursor.problem ? cursor : { cursors: { billing: cursor, audit: cursor } };
  const stateOf = messageStates({ topic, partitions: new Map([[topic.name, partition]]), places }, "billing");
  return stateOf({
    topic: topic.name,
    ledgerId: 1,
    entryId: 5,
    batchIndex: -1,
    batchSize: 0,
    publishTime: 100,
    ...message,
  }).kind;
}

const DONE = cursorAt("1:5");
const OPEN = cursorAt("1:4");
const SECOND_OF_THREE = { batchIndex: 1, batchSize: 3 };
const cutOff = (ranges) => cursorAt("1:0", ranges, { totalNonContiguousDeletedMessagesRange: 2 });

it.each([
  ["acknowledged", "the mark-delete position", DONE],
  ["acknowledged", "an acknowledged range", cursorAt("1:0", "[(1:4..1:5]]")],
  ["open", "the position before a range", cursorAt("1:0", "[(1:5..1:6]]")],
  ["unknown", "a position behind an incomplete list of ranges", cutOff("[(1:1..1:2],(1:")],
  ["open", "a position within an incomplete list of ranges", cutOff("[(1:6..1:7]]")],
  ["unknown", "a cursor that the role may not read", { problem: "Unauthorized" }],
])("says %s for %s", (expected, _, cursor) => expect(kindOf(cursor)).toBe(expected));

it.each([
  ["dead", "is in the default topic", place("orders-billing-DLQ")],
  ["closed", "is returned", place("orders-billing-DLQ", {}, { stretch: stretchAt("2:0") })],
  [
    "closed",
    "is a returned part of a batch",
    place("orders-billing-DLQ", { batchIndex: 1 }, { stretch: stretchAt("", { "2:0": "2" }) }),
  ],
  [
    "dead",
    "is an open part of a batch",
    place("orders-billing-DLQ", { batchIndex: 0 }, { stretch: stretchAt("", { "2:0": "2" }) }),
  ],
  [
    "dead",
    "is in a topic of one partition",
    place("orders-partition-1-billing-DLQ", { topic: `${topic.name}-partition-1` }),
  ],
  ["dead", "names the subscription", place("failed", { subscription: "billing" })],
  ["dead", "names the retry topic", place("orders-billing-DLQ", { topic: `${topic.name}-billing-RETRY` })],
  ["acknowledged", "names another subscription", place("failed", { subscription: "audit" })],
  ["acknowledged", "is in the topic of another subscription", place("orders-audit-DLQ")],
  ["acknowledged", "names another topic", place("orders-billing-DLQ", { topic: `${topic.name}-eu` })],
  ["unknown", "can belong to any subscription", place("orders-failed-DLQ")],
  ["unknown", "can be forged", place("orders-billing-DLQ", { isCredible: false })],
  ["unknown", "cannot be read", { ...place("orders-billing-DLQ", null), problem: "Unauthorized" }],
  ["unknown", "can be among the unread ones", place("orders-billing-DLQ", null, { unreadUpToMs: 100 })],
  ["acknowledged", "would be among the read ones", place("orders-billing-DLQ", null, { unreadUpToMs: 99 })],
  [
    "retrying",
    "is open in the retry topic",
    place("orders-billing-RETRY", {}, { cursors: { billing: cursorAt("2:-1") } }),
  ],
  ["acknowledged", "has been retried", place("orders-billing-RETRY", {}, { cursors: { billing: cursorAt("2:0") } })],
])("says %s for an acknowledged message whose letter %s", (expected, _, letters) => {
  expect(kindOf(DONE, [letters])).toBe(expected);
});

it("says open for a message that a seek has brought back after its letter", () => {
  expect(kindOf(OPEN, [place("orders-billing-DLQ")])).toBe("open");
});

it.each([
  ["dead", OPEN, 1],
  ["batch", OPEN, 2],
  ["batch", OPEN, undefined],
  ["acknowledged", DONE, 2],
  ["unknown", DONE, undefined],
])(
  "says %s for the second message of a batch at %o, if a letter names the index %s",
  (expected, cursor, originalIndex) => {
    expect(kindOf(cursor, [place("orders-billing-DLQ", { originalIndex })], SECOND_OF_THREE)).toBe(expected);
  },
);

it("tells a returned letter from an open one, although the subscription that keeps both has acknowledged neither", () => {
  const name = "persistent://public/default/failed";
  const partition = { cursors: { "dead-letters": cursorAt("2:-1") }, isOpen: opennessIn(stretchAt("2:0")) };
  const stateOf = messageStates({ topic, partitions: new Map([[name, partition]]), places: [] }, "dead-letters");
  const origin = { REAL_TOPIC: topic.name, ORIGIN_MESSAGE_ID: "1:5:-1" };
  const kinds = [origin, origin, {}].map(
    (properties, entryId) =>
      stateOf({ topic: name, ledgerId: 2, entryId, batchIndex: -1, batchSize: 0, properties }).kind,
  );
  expect(kinds).toEqual(["closed-letter", "open-letter", "open"]);
});
