import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { resolvePattern } from "../../options/topics-pattern.ts";
import { hasRetriesLeft, letterOf, remainingDelayMs, retriesOf } from "./letter.ts";
import { reasonFor, reasonProperties } from "./letter-reason.ts";

const [T, RETRY, OTHER] = ["t", "t-s-RETRY", "other"].map((name) => `persistent://public/default/${name}`);

/** Returns a message of the subscription `s`, whose retry topic is `RETRY`. */
function message(base, properties = {}, fields = {}) {
  const options = {
    subscription: "s",
    topics: [T, `${T}2-partition-0`, RETRY],
    retryPolicy: { retryLetterTopic: RETRY },
  };
  const owner = { base, options, isRetryTopic: base === RETRY, observer: { letterProperties: () => undefined } };
  const entry = { owner, metadata: {} };
  return { topic: `${base}-partition-3`, messageId: "9:9", producerName: "p", properties, entry, ...fields };
}

const origin = (topic, subscription, id, oldId = id) => ({
  REAL_TOPIC: topic,
  REAL_SUBSCRIPTION: subscription,
  ORIGIN_MESSAGE_ID: id,
  ORIGIN_MESSAGE_IDY_TIME: oldId,
});
const NEW = origin(T, "s", "9:9");
const EARLIER = origin(OTHER, "first", "1:1", "0:0");
const RETRIED = { ...EARLIER, RECONSUMETIMES: "2" };

describe("a letter", () => {
  const payload = Uint8Array.of(1);
  const keyBytes = Uint8Array.of(2);

  it.each([
    [{ payload, eventTime: 0 }, { data: payload }],
    [{ payload, hasNullValue: true, eventTime: 1e300 }, { data: null }],
    [
      { payload, key: "k", keyBytes, eventTime: 1 },
      { data: payload, key: "k", eventTime: 1 },
    ],
    [
      { payload, key: "Ag==", keyBytes, hasBase64EncodedKey: true },
      { data: payload, key: keyBytes },
    ],
    [
      { payload, orderingKey: keyBytes },
      { data: payload, orderingKey: keyBytes },
    ],
  ])("has the fields that a producer accepts: %#", (fields, expected) => {
    expect(letterOf(message(T, {}, fields), "s")).toStrictEqual({ ...expected, properties: NEW });
  });

  it.each([
    ["a new message", message(T, { mine: "kept" }), { mine: "kept", ...NEW }],
    ["a message with an own property of a letter's name", message(T, { DELAY_TIME: "1" }), { DELAY_TIME: "1", ...NEW }],
    ["a message with a copied count", message(T, { mine: "kept", RECONSUMETIMES: "2" }), { mine: "kept", ...NEW }],
    ["a message with the copied properties of a retry", message(T, RETRIED), NEW],
    ["a dead letter that is back in its topic", message(T, { ...origin(T, "first", "1:1"), DELAY_TIME: "1" }), NEW],
    ["an own retry", message(RETRY, { ...RETRIED, REAL_SUBSCRIPTION: "s" }), { ...RETRIED, REAL_SUBSCRIPTION: "s" }],
    [
      "another subscription's retry",
      message(RETRY, RETRIED),
      { ...EARLIER, REAL_SUBSCRIPTION: "s", RETRIES_RESTARTED: "true" },
    ],
    [
      "a returned letter, without its earlier count and its mark,",
      message(RETRY, { ...RETRIED, REAL_SUBSCRIPTION: "s", RETURNED_LETTER: "5:5", mine: "kept" }),
      { ...EARLIER, REAL_SUBSCRIPTION: "s", mine: "kept" },
    ],
    ["a dead letter", message(T, EARLIER), EARLIER],
    ["our retried dead letter", message(T, { ...RETRIED, DEAD_LETTER_ATTEMPTS: "3" }), EARLIER],
    ["a retried dead letter in a topic named so", message(`${T}-DLQ`, RETRIED), EARLIER],
    ["Java's retried dead letter", message(T, RETRIED, { producerName: "other-first-DLQ" }), EARLIER],
  ])("of %s names its first origin", (_, failed, properties) => {
    expect(letterOf(failed, "s").properties).toEqual(properties);
  });

  const PAGE = { producerName: `page-${"0".repeat(24)}-p-DLQ` };

  it.each([T, `${T}-DLQ`, RETRY, `${OTHER}-private`, `${OTHER}s-s-DLQ`, `${OTHER}-help-s-DLQ`])(
    "takes no origin from a page in %s",
    (topic) => {
      for (const properties of [
        EARLIER,
        RETRIED,
        { ...RETRIED, DEAD_LETTER_ATTEMPTS: "3" },
        { ORIGIN_MESSAGE_ID: "1:1" },
      ]) {
        const forged = message(topic, properties, PAGE);
        expect(letterOf(forged, "s").properties).toMatchObject(origin(topic, "s", "9:9"));
      }
    },
  );

  it.each([
    [`${OTHER}-first-DLQ`, EARLIER],
    [RETRY, { ...origin(T, "s", "1:1"), RECONSUMETIMES: "1" }],
    [RETRY, { ...origin(`${T}2`, "s", "1:1"), RECONSUMETIMES: "1" }],
  ])("keeps the origin of a page's own letter in %s", (topic, properties) => {
    expect(letterOf(message(topic, properties, PAGE), "s").properties).toEqual(properties);
  });

  it.each([
    ["shop-help", true],
    ["news-1", true],
    ["shop", false],
    ["", false],
  ])("lets a page name only a topic of the consumer in its retry topic: %j", (name, isKept) => {
    const [own, retry, named] = ["shop-help", "shop-help-s-RETRY", name].map((local) => T.slice(0, -1) + local);
    const retried = message(retry, origin(named, "s", "1:1"), PAGE);
    Object.assign(retried.entry.owner.options, {
      topics: [own, retry],
      topicsPattern: resolvePattern("news-.*", "PersistentOnly"),
      retryPolicy: { retryLetterTopic: retry },
    });
    retried.entry.owner.isRetryTopic = true;
    expect(letterOf(retried, "s").properties.REAL_TOPIC).toBe(isKept ? named : retry);
  });

  it("names the subscription whose retries it counts", () => {
    const { properties } = letterOf(message(T, EARLIER), "s", { RECONSUMETIMES: "1" });
    expect(properties).toEqual({ ...EARLIER, REAL_SUBSCRIPTION: "s", RECONSUMETIMES: "1" });
  });
});

it.each([
  [2, RETRY, { RECONSUMETIMES: "2" }],
  [2, RETRY, { ...RETRIED, RETRIES_RESTARTED: "true" }],
  [0, RETRY, RETRIED],
  [0, T, { RECONSUMETIMES: "2" }],
  [0, RETRY, { RECONSUMETIMES: "-2" }],
  [0, RETRY, { RECONSUMETIMES: "1.5" }],
  [0, RETRY, {}],
])("counts %d retries for a message of %s with %j", (retries, topic, properties) => {
  expect(retriesOf(message(topic, properties))).toBe(retries);
});

it("waits until a retry is due, but never longer than its delay", () => {
  const delayAt = (nowMs, deliverAtTime) =>
    remainingDelayMs({ entry: { metadata: { publishTime: 100, deliverAtTime } } }, nowMs);
  expect([delayAt(110, 130), delayAt(0, 130), delayAt(200, 130), delayAt(0, undefined)]).toEqual([20, 30, 0, 0]);
});

it("keeps the first origin through all retries, counts them, and ends with the reason", async () => {
  const own = fc.dictionary(fc.constantFrom("a", "", "REAL", "RECONSUMETIMES_"), fc.constantFrom("", "0", "x"));
  const length = fc.constantFrom(1, 999, 1000, 1001);
  const property = fc.property(own, fc.nat(11), length, (own, retriesMax, length) => {
    const counts = [];
    let last = message(T, own, { messageId: "1:2" });
    for (let round = 0; round < 20; round++) {
      last.entry.owner.options.retryPolicy.maxRedeliverCount = retriesMax;
      counts.push(retriesOf(last));
      if (!hasRetriesLeft(last)) break;
      last = message(RETRY, letterOf(last, "s", { RECONSUMETIMES: String(retriesOf(last) + 1) }).properties);
    }
    expect(counts).toEqual([...Array(retriesMax + 1).keys()]);
    const text = "x".repeat(length);
    const cause = { reason: reasonFor(new RangeError(text), true), attempts: 3 };
    const { properties } = letterOf(last, "s", reasonProperties(cause, "worker", 86_400_001));
    expect(properties).toEqual({
      ...own,
      ...origin(T, "s", "1:2"),
      ...(retriesMax > 0 && { RECONSUMETIMES: String(retriesMax) }),
      DEAD_LETTER_ERROR: "RangeError",
      DEAD_LETTER_MESSAGE: length > 1000 ? `${"x".repeat(999)}…` : text,
      DEAD_LETTER_ATTEMPTS: "3",
      DEAD_LETTER_TIME: "1970-01-02T00:00:00.001Z",
      DEAD_LETTER_CONSUMER: "worker",
    });
    expect(retriesOf(message(`${T}-s-DLQ`, properties))).toBe(0);
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
});
