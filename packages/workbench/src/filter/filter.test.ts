import { expect, test } from "vitest";
import { guessed, type SeenMessage } from "../messages/seen-message.ts";
import { parseFilter } from "./filter.ts";

const NOW = Date.parse("2026-12-20T12:00:00Z");

function message(text: string, fields: Partial<SeenMessage> = {}): SeenMessage {
  const data = new TextEncoder().encode(text);
  return {
    id: "3:4:-1",
    topic: "persistent://public/default/orders",
    ledgerId: 3,
    entryId: 4,
    partition: -1,
    batchIndex: -1,
    batchSize: 0,
    key: "customer-7",
    sentKey: undefined,
    orderingKey: undefined,
    schema: undefined,
    properties: { region: "eu", "a b": "c" },
    publishTime: NOW - 60_000,
    eventTime: 0,
    producerName: "shop-1",
    sequenceId: 0,
    schemaVersion: 2,
    replicatedFrom: undefined,
    data,
    content: guessed(data),
    problem: undefined,
    ...fields,
  };
}

const order = message('{"item":"Apples","quantity":42,"lines":[{"sku":"x1"}],"paid":true,"note":null}');

const matches = (filter: string, of = order): boolean => parseFilter(filter, NOW)(of);

test.each([
  ["", true],
  ["apples", true],
  ["pears", false],
  ["eu", true],
  ["key = customer-7", true],
  ['key="customer-8"', false],
  ["key != customer-8 value.quantity>41", true],
  ["value.quantity > 5", true],
  ["value.quantity < 5", false],
  ["value.lines.0.sku = x1", true],
  ["value.paid = true", true],
  ["value.note = null and value.missing = null", true],
  ["value.missing > 1", false],
  ["value.missing != 1", true],
  ["value.item ~ APP", true],
  ["properties.region = us or properties.region = eu", true],
  ["not (properties.region = us or size > 1000)", true],
  ["size > 0.05kb", true],
  ["size > 1MB", false],
  ["time > 2m", true],
  ["time > 30s", false],
  ["time < 2026-12-20T12:00:00Z", true],
  ["schema = 2", true],
  ["value.constructor = null", true],
  ["or = 1 or apples", undefined],
])("%s", (filter, expected) => {
  if (expected === undefined) expect(() => matches(filter)).toThrow("or is not a field");
  else expect(matches(filter)).toBe(expected);
});

test("finds words in texts and binary payloads", () => {
  expect(matches("hello", message("Hello world"))).toBe(true);
  const data = Uint8Array.of(0xff, 0x00, 0xab);
  expect(matches("ff00ab", message("", { data, content: guessed(data) }))).toBe(true);
});

test.each([
  ["key =", 5, "a value after ="],
  ["(apples", 7, "closing bracket"],
  ["apples)", 6, ") is not expected"],
  ['key = "x', 6, "quotation mark"],
  ["colour = red", 0, "colour is not a field"],
  ["time > soon", 7, "soon is not a time"],
  ["= 3", 0, "before ="],
  ["a !", 2, "! is not expected"],
])("explains what is wrong with %s", (filter, at, text) => {
  expect(() => parseFilter(filter)).toThrow(expect.objectContaining({ at, message: expect.stringContaining(text) }));
});

test("limits how deep brackets can be", () => {
  expect(() => parseFilter("(".repeat(100_000))).toThrow("More than 50 brackets");
  expect(() => parseFilter("not ".repeat(100_000))).toThrow("More than 50 brackets");
});

test("compares objects by their JSON, whatever their methods are", () => {
  const hostile = message('{"quantity":{"toString":1,"valueOf":1}}');
  expect(matches("value.quantity > 10", hostile)).toBe(true);
  expect(matches("value.quantity ~ valueof", hostile)).toBe(true);
  expect(matches("value.quantity = 10", hostile)).toBe(false);
});

test("treats deeply nested JSON as text", () => {
  const deep = message(`${"[".repeat(20_000)}${"]".repeat(20_000)}`);
  expect(deep.content.kind).toBe("text");
});

test("finds a message by each form of its id", () => {
  const batched = message("", { id: "7:7:-1:25", ledgerId: 7, entryId: 7, batchIndex: 25 });
  const partitioned = message("", { id: "7:7:25:3", ledgerId: 7, entryId: 7, partition: 25, batchIndex: 3 });
  const found = (filter: string): boolean[] => [matches(filter, batched), matches(filter, partitioned)];
  expect(found("id = 7:7:25")).toEqual([true, true]);
  expect(found("id = 7:7:-1:25")).toEqual([true, false]);
  expect(found("id = 7:7:3")).toEqual([false, false]);
  expect(found("id = 7:7")).toEqual([true, true]);
  expect(found("id < 7:10")).toEqual([true, true]);
  expect(() => parseFilter("id = 7")).toThrow("7 is not the id of a message");
});

test("compares all digits of 64-bit numbers", () => {
  const plain = message('{"id":9007199254740993}');
  const typed = message("", { content: { kind: "value", value: { id: 9007199254740993n } } });
  for (const of of [plain, typed]) {
    const filters = ["= 9007199254740993", "= 9007199254740992", "> 9007199254740992", "> 5"];
    expect(filters.map((filter) => matches(`value.id ${filter}`, of))).toEqual([true, false, true, true]);
  }
});
