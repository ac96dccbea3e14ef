import { expect, test } from "vitest";
import { guessed, type SeenMessage } from "../messages/seen-message.ts";
import { compileFilter, type Filter } from "./filter.ts";
import { WatchedFilter } from "./watched-filter.ts";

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

const parseFilter = (text: string): Filter => compileFilter(text, NOW).matches;
const matches = (filter: string, of = order): boolean => parseFilter(filter)(of);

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
  ["time > 10", 7, "10 is not a time"],
  ["time > 2026", 7, "2026 is not a time"],
  ["eventTime < 2026-02-30", 12, "2026-02-30 is not a time"],
  ['""', 0, "between the quotation marks"],
  ['key ~ ""', 6, "between the quotation marks"],
  ["= 3", 0, "before ="],
  ["a !", 3, "a field or a word"],
])("explains what is wrong with %s", (filter, at, text) => {
  expect(() => parseFilter(filter)).toThrow(expect.objectContaining({ at, message: expect.stringContaining(text) }));
});

test("limits how deep brackets can be", () => {
  expect(() => parseFilter("(".repeat(20_000))).toThrow("More than 50 brackets");
  expect(() => parseFilter("not ".repeat(20_000))).toThrow("More than 50 brackets");
});

test("compares objects by their JSON, whatever their methods are", () => {
  const hostile = message('{"quantity":{"toString":1,"valueOf":1}}');
  expect(matches("value.quantity > 10", hostile)).toBe(false);
  expect(matches("value.quantity ~ valueof", hostile)).toBe(true);
  expect(matches("value.quantity = 10", hostile)).toBe(false);
});

test.each([
  [null, "1000", []],
  [null, "a", []],
  [true, "0", []],
  [[5], "1", []],
  ["unknown", "1000", []],
  ["", "1", []],
  ["text", "null", []],
  [NOW, "2026-01-01", []],
  [NOW, '"2026-01-01"', []],
  [String(NOW), "10m", []],
  ["04e2", "1000", []],
  ["0x10", "1", []],
  ["unknown", "2026-01-01", []],
  ["2026-12-20T11:00:00Z", "10m", ["<", "<="]],
  ["2026-12-20T13:00:00+02:00", "2026-12-20T12:00Z", ["<", "<="]],
  ["2026-12-20 00:00:00", "2026-12-20", ["<=", ">="]],
  ["9", "10", ["<", "<="]],
  [9, '"10"', ["<", "<="]],
  ["9", '"10"', [">", ">="]],
  ["2026-12-20", "2026-01-01", [">", ">="]],
])("orders %j and %s only if they are of one kind", (field, written, expected) => {
  const of = message(JSON.stringify({ field }));
  expect(["<", "<=", ">", ">="].filter((operator) => matches(`value.field ${operator} ${written}`, of))).toEqual(
    expected,
  );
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

test.each([
  ["not (key = a || key = customer-7)", false],
  ["key=a||key==customer-7", true],
  ["apples&&pears", false],
  ["apples&&!pears", true],
  ["!(key===customer-7)", false],
  ["! key = a", true],
  ["!!apples", true],
  ["apples || pears && plums", true],
  ["key <> a AND key !== b", true],
  ["value.item !~ app", false],
  ["value.missing !~ app", true],
  ["key in (a,'customer-7', \"b, c\")", true],
  ["value.quantity IN (1, 2)", false],
  ["value.quantity not in (1 , 42)", false],
  ["value.lines[0].sku == 'x1'", true],
  ["value.paid = TRUE", true],
])("understands %s", (filter, expected) => {
  expect(matches(filter)).toBe(expected);
});

test.each([
  ["key = a | key = b", "Write or"],
  ["key = a| key = b", "| is not expected"],
  ["apples|pears", "Write or"],
  ["key = a & size > 1", "Write and"],
  ["key = a, size > 1", ", is not expected"],
  ["key = a ||", "The filter ends"],
  ["|| key = a", "before ||"],
  ["key = a or or key = b", "or is not expected"],
  ["key =~ ^a", "no regular expressions"],
  ["size => 1", "=> is not an operator"],
  ["key like 'a%'", "Write ~"],
  ["item not like 'a%'", "Write ~"],
  ["value.item contains app", "Write ~"],
  ["key is not null", "key != null"],
  ["note is null", "key != null"],
  ["size between 1 and 5", "two comparisons"],
  ["size -gt 5", "Write =, !="],
  ["quantity gt 5", "Write =, !="],
  ["key in [a, b]", "Write a list"],
  ["key in (a b)", "Write a list"],
  ["key in ()", "Write a list"],
  ["key in (a,", "closing bracket"],
  ["quantity in (1, 2)", "quantity is not a field"],
  [".quantity > 1", "Write value.quantity"],
  [".key == 'a'", "Write key or value.key"],
  ["select(.paid)", "no functions"],
  ["!value.paid", "value.paid = true"],
  ["!key", "key = null"],
  ["key:a", "Write key ="],
  ["where key = a", "only conditions"],
  ["key = a limit 5", "only conditions"],
  ["key = a xor key = b", "only conditions"],
  ["size > 1 + 2", "+ is not expected"],
  ["value.a > value.b", "value.b is a field"],
  ["app*", "wildcard"],
  ["key = 'it''s'", "backslash"],
  ["key = “a”", "straight quotation marks"],
  ["hello! world", "! is not expected"],
])("rejects %s", (filter, text) => {
  expect(() => parseFilter(filter)).toThrow(text);
});

test("searches for ordinary words, and for any text in quotation marks", () => {
  const text = message("R&D payment in progress is like 50% a||b value.paid | key in (a)", { key: "auth0|7" });
  const words = ["R&D", "payment in progress", "progress is like", "50%", "key", "key = auth0|7"];
  for (const filter of [...words, '"a||b"', "'value.paid' '|'", '"key in (a)"'])
    expect(matches(filter, text), filter).toBe(true);
});

test.each([
  ["value.quantiy != 5", "No message has value.quantiy. Did you mean value.quantity?"],
  ["apples or value.lines.0.sk in (1)", "No message has value.lines.0.sk. Did you mean value.lines.0.sku?"],
  ["value.line.0.sku = 1", "No message has value.line.0.sku. Did you mean value.lines.0.sku?"],
  [
    "properties.Region = eu or value.zzzzzz = 1",
    "No message has properties.Region or value.zzzzzz. Did you mean properties.region?",
  ],
  ["value.region = eu", "No message has value.region. Did you mean properties.region?"],
  ["value.note = 1 and value.rare = 1 and key = a", undefined],
])("reports the fields of %s that no message has", (text, warning) => {
  const filter = new WatchedFilter(text);
  expect(filter.warning("message")).toBeUndefined();
  for (const examined of [message("text"), order, message('{"rare":0}')]) filter.matches(examined);
  expect(filter.warning("message")).toBe(warning);
});

test.each([
  ["value.quantiy != 5", false],
  ["not (value.quantiy = 5 or pears)", false],
  ["value.quantiy not in (5)", false],
  ["value.quantiy != 5 or apples", true],
  ["not (value.quantiy = 5 and pears)", true],
])("knows whether %s matches regardless of the missing field", (text, expected) => {
  const filter = new WatchedFilter(text);
  expect([filter.matches(order), filter.withoutMissing()(order)]).toEqual([true, expected]);
});

test.each(["2001/12/20", "12/20/2001", "Dec 20, 2001", "Thu, 20 Dec 2001 10:00:00 GMT"])(
  "reads %s as a date",
  (date) => {
    expect([">", "<"].map((operator) => matches(`time ${operator} "${date}"`, message("{}")))).toEqual([true, false]);
  },
);

test.each([
  ["value.quantity != ten", true],
  ["value.quantity = 2023-11-14", true],
  ["value.lines not in (x1)", true],
  ["value.paid != yes", true],
  ["value.quantity != null and value.item != 5 and value.paid = FALSE and value.lines ~ x", false],
])("notices whether %s compares different kinds", (text, isMismatch) => {
  const filter = new WatchedFilter(text, NOW);
  filter.matches(order);
  expect(filter.mismatch() !== undefined).toBe(isMismatch);
});

test("finds a float by the number that was sent, but never rounds to a whole number", () => {
  expect(matches("value.f = 19.99", message(`{"f":${Math.fround(19.99)}}`))).toBe(true);
  expect(matches("value.f = 16777217", message('{"f":16777216}'))).toBe(false);
});

test.each([{ content: { kind: "encrypted" } }, { problem: "truncated" }])(
  "selects no message by fields that it cannot read: %j",
  (unreadable) => {
    const filters = ["value.status != paid", "not value.status = paid", "value.status = paid or key = customer-7"];
    expect(filters.map((text) => matches(text, message("x", unreadable)))).toEqual([false, false, true]);
  },
);

test.each([
  ["time = 2027-01-08 14:18:33.151", true],
  ["time > 2027-01-08 14:18:33.151", false],
  ["time >= 2027-01-08 9:05 and time < 2027/01/08 14:19", true],
  ["(eventTime = 2027-01-08 08:00) apples", true],
  ["time in (2027-01-07 10:00, 2027-01-08 14:18:33.151)", true],
  ["time = 14:18:33.151", true],
  ["time >= 2027-01-08 and time < 2027-01-09", true],
  ["time >= 2027-01-08 14:18 pears", false],
  ["time >= 2027-01-08 apples", true],
  ['time >= 2027-01-08 "23:45"', true],
  ["time > 1d 23:45", true],
  ["time > 2027-01-08 2:18 PM and time < 2027-01-08 2:19 pm apples", true],
  ["time > 2027-01-07 12:00 UTC and time < 2027-01-10 12:00 +01:00", true],
  ["time > 1d UTC", false],
  ["key != 2027-01-08 14:18", false],
])("reads the local time in %s", (filter, expected) => {
  const publishTime = new Date(2027, 0, 8, 14, 18, 33, 151).getTime();
  const own = message("apples until 23:45", { publishTime, eventTime: new Date(2027, 0, 8, 8).getTime() });
  expect(compileFilter(filter, publishTime + 1000).matches(own)).toBe(expected);
});

test("rejects a date with an impossible time", () => {
  expect(() => parseFilter("time > 2027-01-08 25:00")).toThrow("2027-01-08 25:00 is not a time");
});

test.each([
  ["3:4", -1, true],
  ["3:4:-1:7", -1, true],
  ["3:4:7", -1, true],
  ["3:4:2", 2, true],
  ["3:4:7", 2, false],
  ["3:5", -1, false],
  ["03:04", -1, false],
])("finds a message by the bare id %s in the partition %i: %s", (id, partition, expected) => {
  expect(matches(id, message("apples", { partition, batchIndex: 7 }))).toBe(expected);
});
