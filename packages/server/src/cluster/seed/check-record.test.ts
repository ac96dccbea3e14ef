import { expect, it } from "vitest";
import { checkMessage, checkRecord } from "./check-record.ts";

/** Each function checks a valid record in which some fields are replaced. */
const CHECKS = {
  "a tenant": (fields) => checkRecord({ tenant: "t", ...fields }),
  "a namespace": (fields) => checkRecord({ namespace: "t/n", ...fields }),
  "a topic": (fields) => checkRecord({ topic: "t", ...fields }),
  "a schema": (fields) => checkRecord({ topic: "t", schema: { type: "STRING", ...fields } }),
  'the subscription "s"': (s) =>
    checkRecord({ topic: "t", subscriptions: ["r", "s"], subscriptionOptions: { r: {}, s } }),
  "a message": (fields) => checkMessage("base64" in fields ? fields : { value: null, ...fields }),
};

// Each type has its description, valid values and invalid ones.
const TEXTS = ["a list of texts", [[], ["a", ""]], ["a", ["a", 1], null]];
const OBJECT = ["an object", [{}], [[], null, "a"]];
const NAME = ["a name", ["a"], ["", true, undefined]];
const PROPERTIES = ["an object whose values are texts", [{}, { a: "", b: "1" }], [{ a: "1", b: 1 }, ["a"], null]];
const BASE64 = [
  "bytes in base64",
  ["", "YQ", "YQ==", "YWI", "YWI=", "YW\nJj +/-_"],
  ["Y", "YQ=", "YWI==", "YQ==YQ==", "Y!JjYQ==", "YWJj!", true],
];
const from = (min) => [`an integer of at least ${min}`, [min, 2 ** 53 - 1], [min - 1, 1.5, "1", 2 ** 53, null]];

it.each([
  ["a tenant", "tenant", "a name such as shop", ["a-b=c:d.e_1"], ["", "a/b", " a", "a ", undefined]],
  ["a tenant", "adminRoles", ...TEXTS],
  ["a namespace", "namespace", "a name such as shop/eu", ["a.1/b-2"], ["a", "a/", "/b", "a/b/c", " a/b"]],
  ["a namespace", "policies", ...OBJECT],
  ["a topic", "topic", ...NAME],
  ["a topic", "partitions", ...from(1)],
  ["a topic", "policies", ...OBJECT],
  ["a topic", "subscriptions", ...TEXTS],
  ["a topic", "subscriptionOptions", ...OBJECT],
  ["a topic", "messages", "a list", [[]], [{}, "a"]],
  ["a schema", "type", ...NAME],
  ["a schema", "properties", ...PROPERTIES],
  ["a schema", "version", "an integer of at least 0", [0, 2], ["1", -1, 0.5, null]],
  [
    'the subscription "s"',
    "initialPosition",
    "Earliest or Latest",
    ["Earliest", "Latest"],
    ["latest", "Latest ", " Latest"],
  ],
  ['the subscription "s"', "properties", ...PROPERTIES],
  ["a message", "key", "a text", [""], [null, true]],
  ["a message", "properties", ...PROPERTIES],
  ["a message", "eventTime", "an integer of at least 0", [0, 1.8e18], [-1, "1"]],
  ["a message", "schemaVersion", "an integer of at least 0 or null", [0, null], [-1, "1"]],
  ...["base64", "keyBase64", "orderingKey"].map((field) => ["a message", field, ...BASE64]),
  ...["publishTime", "deliverAt", "deliverAfterMs", "partition"].map((field) => ["a message", field, ...from(0)]),
])("in %s, %s must be %s", (what, field, type, valid, invalid) => {
  for (const value of valid) CHECKS[what]({ [field]: value });
  for (const value of invalid)
    expect(() => CHECKS[what]({ [field]: value })).toThrow(
      new TypeError(`${field} of ${what} must be ${type}, not ${JSON.stringify(value)}`),
    );
});

it.each([
  [checkRecord, [], "must be an object, not []"],
  [checkRecord, {}, "needs a tenant, a namespace or a topic"],
  [checkRecord, { topic: 7 }, "topic of a topic must be a name, not 7; put it in quotes"],
  [checkRecord, { topic: "t", partition: 1 }, "partitions"],
  [checkRecord, { topic: "t", policies: { message_ttl_in_seconds: 1 } }, "message_ttl_in_seconds"],
  [checkRecord, { namespace: "t/n", policies: { bundles: {}, messageTTL: 1 } }, "messageTTL"],
  [
    checkRecord,
    { topic: "t", subscriptionOptions: { s: {} } },
    'subscriptionOptions names "s", but subscriptions does not',
  ],
  [checkMessage, {}, "a message needs either value or base64"],
  [checkMessage, { value: "", base64: "" }, "a message needs either value or base64"],
  [checkMessage, { value: 0, key: "", keyBase64: "" }, "a message has either key or keyBase64"],
])("rejects fields that do not fit together: %#", (check, given, message) => {
  expect(() => check(given)).toThrow(message);
});
