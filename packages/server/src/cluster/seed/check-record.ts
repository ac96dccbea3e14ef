import { isSendableEventTime } from "@pulsewire/workbench/messages/event-time";
import { GIVEN_POLICY_NAMES } from "../../admin/namespaces/given-policies.ts";
import { TOPIC_POLICIES } from "../../admin/policies/topic-policies.ts";
import { checkNames } from "../../check-names.ts";
import type {
  SeedMessage,
  SeedNamespace,
  SeedRecord,
  SeedSchema,
  SeedSubscriptionOptions,
  SeedTenant,
  SeedTopic,
} from "./seed-record.ts";
import { WrittenNumber } from "./written-number.ts";

/** Returns whether a value has the required type, and describes that type. */
type Check = readonly [isValid: (value: unknown) => boolean, expected: string];

/** The fields of a record, with their types. */
type Fields<T> = Readonly<Record<keyof T, Check>>;

const isObject = (value: unknown): boolean =>
  typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof WrittenNumber);
const isText = (value: unknown): boolean => typeof value === "string";
const whole = (min: number): Check => [
  (value) => Number.isSafeInteger(value) && (value as number) >= min,
  `an integer of at least ${min}`,
];
const orNull = ([isValid, expected]: Check): Check => [
  (value) => value === null || isValid(value),
  `${expected} or null`,
];

const NAME: Check = [(value) => isText(value) && value !== "", "a name"];
const TEXT: Check = [isText, "a text"];
const TEXTS: Check = [(value) => Array.isArray(value) && value.every(isText), "a list of texts"];
const LIST: Check = [Array.isArray, "a list"];
const OBJECT: Check = [isObject, "an object"];
const PROPERTIES: Check = [
  (value) => isObject(value) && Object.values(value as object).every(isText),
  "an object whose values are texts",
];
const BASE64: Check = [(value) => isText(value) && isBase64(value as string), "bytes in base64"];
const ANY: Check = [() => true, ""];

const named = (pattern: RegExp, expected: string): Check => [(v) => isText(v) && pattern.test(v as string), expected];

const TENANT: Fields<SeedTenant> = { tenant: named(/^[-=:.\w]+$/, "a name such as shop"), adminRoles: TEXTS };
const NAMESPACE: Fields<SeedNamespace> = {
  namespace: named(/^[-=:.\w]+\/[-=:.\w]+$/, "a name such as shop/eu"),
  policies: OBJECT,
};
const TOPIC: Fields<SeedTopic> = {
  topic: NAME,
  partitions: whole(1),
  policies: OBJECT,
  schema: OBJECT,
  subscriptions: TEXTS,
  subscriptionOptions: OBJECT,
  messages: LIST,
};
const TOPIC_POLICY_NAMES = TOPIC_POLICIES.map(({ path }) => path);
const SUBSCRIPTION: Fields<SeedSubscriptionOptions> = {
  initialPosition: named(/^(Earliest|Latest)$/, "Earliest or Latest"),
  properties: PROPERTIES,
};
const SCHEMA: Fields<SeedSchema> = { type: NAME, schema: ANY, properties: PROPERTIES, version: whole(0) };
const MESSAGE: Fields<SeedMessage> = {
  value: ANY,
  base64: BASE64,
  key: TEXT,
  keyBase64: BASE64,
  orderingKey: BASE64,
  properties: PROPERTIES,
  eventTime: [isSendableEventTime, "an integer of at least 0"],
  publishTime: whole(0),
  deliverAt: whole(0),
  deliverAfterMs: whole(0),
  partition: whole(0),
  schemaVersion: orNull(whole(0)),
};

/** Fields of an exported namespace that describe its cluster. A seed can contain them, but they have no effect. */
export const FIELDS_OF_CLUSTER: readonly string[] = [
  "bundles",
  "replication_clusters",
  "deleted",
  "migrated",
  "latency_stats_sample_rate",
];

/** Checks a record of a seed, apart from its messages. Throws a `TypeError` for a missing, unknown or invalid field. */
export function checkRecord(record: unknown): asserts record is SeedRecord {
  if (!isObject(record)) throw new TypeError(`must be an object, not ${shown(record)}`);
  const given = record as Record<string, unknown>;
  const kinds = { tenant: TENANT, namespace: NAMESPACE, topic: TOPIC };
  const kind = (Object.keys(kinds) as (keyof typeof kinds)[]).find((name) => name in given);
  if (kind === undefined) throw new TypeError("needs a tenant, a namespace or a topic");
  checkFields(`a ${kind}`, given, kinds[kind], kind);
  const { policies = {}, subscriptions = [], subscriptionOptions = {} } = record as SeedTopic;
  if (kind === "topic") checkNames("policies", policies, TOPIC_POLICY_NAMES);
  else checkNames("policies", policies, GIVEN_POLICY_NAMES, FIELDS_OF_CLUSTER);
  for (const [name, options] of Object.entries(subscriptionOptions)) {
    if (!subscriptions.includes(name))
      throw new TypeError(`subscriptionOptions names ${shown(name)}, but subscriptions does not`);
    checkFields(`the subscription ${shown(name)}`, options, SUBSCRIPTION);
  }
  if (given.schema !== undefined) checkFields("a schema", given.schema, SCHEMA, "type");
}

/** Checks a message of a seed. Throws a `TypeError` for a missing, unknown or invalid field. */
export function checkMessage(message: unknown): void {
  checkFields("a message", message, MESSAGE);
  const { value, base64, key, keyBase64 } = message as SeedMessage;
  if ((value === undefined) === (base64 === undefined)) throw new TypeError("a message needs either value or base64");
  if (key !== undefined && keyBase64 !== undefined) throw new TypeError("a message has either key or keyBase64");
}

/** A pattern that repeats a group of four characters would overflow the stack for a large message. */
function isBase64(text: string): boolean {
  const compact = text.replace(/[ \t\r\n]/g, "");
  const lastGroupAt = Math.max(0, 4 * Math.floor((compact.length - 1) / 4));
  const isLastGroup = /^(?:[\w+/-]{4}|[\w+/-]{2}(?:==)?|[\w+/-]{3}=?)?$/.test(compact.slice(lastGroupAt));
  return isLastGroup && !/[^\w+/-]/.test(compact.slice(0, lastGroupAt));
}

function shown(value: unknown): string {
  const json = String(JSON.stringify(value));
  return json.length > 200 ? `${json.slice(0, 200)}…` : json;
}

function checkFields(what: string, given: unknown, fields: Readonly<Record<string, Check>>, required?: string): void {
  checkNames(what, given, Object.keys(fields));
  const record = given as Readonly<Record<string, unknown>>;
  for (const [name, [isValid, expected]] of Object.entries(fields)) {
    const value = record[name];
    if (value === undefined ? name === required : !isValid(value)) {
      const advice = typeof value === "number" && isValid(String(value)) ? "; put it in quotes" : "";
      throw new TypeError(`${name} of ${what} must be ${expected}, not ${shown(value)}${advice}`);
    }
  }
}
