import { expect, it } from "vitest";
import { FinalError } from "./final-error.ts";
import { asLateSend, asOutage, isConnectionFailure, outageOf, suggestsOutage, wordsOf } from "./outage.ts";
import { UnavailableError } from "./unavailable-error.ts";

const down = (retryAfterMs?) => new UnavailableError("down", { retryAfterMs });
const wrapped = (cause, depth = 1) => (depth === 0 ? cause : wrapped({ cause }, depth - 1));
const cycle = {};
cycle.cause = cycle;

it.each([
  ["an UnavailableError", down(), {}],
  ["its tenth cause", wrapped(down(), 10), {}],
  ["its eleventh cause", wrapped(down(), 11), undefined],
  ["a FinalError with such a cause", new FinalError("never", { cause: down() }), undefined],
  ["all replicas being unavailable", new AggregateError([down(5), down(9)]), { retryAfterMs: 5 }],
  ["one of them being unavailable", new AggregateError([down(), new Error("bad")]), undefined],
  ["no replica at all", new AggregateError([]), undefined],
  ["a wait with a fraction", down(0.2), { retryAfterMs: 1 }],
  ["a wait of a day", down(86_400_000), { retryAfterMs: 86_400_000 }],
  ["a longer wait", down(86_400_001), {}],
  ["a wait of zero", down(0), {}],
  ["a wait that is a text", down("5"), {}],
  ["an error of the client's own", asOutage(new Error("key")), {}],
  ["a permanent one in a late send", asLateSend(asOutage({}, { isPermanent: true })), { isPermanent: true }],
  ["an error with a numeric code", { code: 14, cause: down() }, {}],
  ["an error with another code", { code: "Timeout" }, undefined],
  ["causes in a cycle", cycle, undefined],
  ["a proxy that throws", new Proxy({}, { get: () => JSON.parse("") }), undefined],
  ["null", null, undefined],
])("reads the outage of %s", (_, thrown, outage) => {
  expect([outageOf(thrown), outageOf(thrown, true)]).toEqual([outage, outage]);
});

it.each([asLateSend({}), { code: "ProducerBlockedQuotaExceededError" }])("counts a failed send on request", (error) => {
  expect([outageOf(wrapped(error)), outageOf(wrapped(error), true)]).toEqual([undefined, { isOfSend: true }]);
});

it.each([
  [{ code: "ECONNRESET" }, true],
  [wrapped({ message: "connect ETIMEDOUT" }), true],
  [{ message: "Connection terminated" }, false],
  [{ code: ["ECONNRESET"] }, false],
  [{ message: "MY_ECONNRESETS" }, false],
  ["ECONNRESET", false],
])("%j is a connection failure: %s", (thrown, is) => {
  expect(isConnectionFailure(thrown)).toBe(is);
});

it.each([
  [{ status: 503 }, true],
  [{ response: { statusCode: 429 } }, true],
  [{ $metadata: { httpStatusCode: 500 } }, true],
  [{ name: "TimeoutError" }, true],
  [{ message: "timed out" }, true],
  [{ code: "ENOTFOUND" }, true],
  [{ status: 501, message: "order 15030 lacks a download" }, false],
])("the words of %j suggest an outage: %s", (error, suggests) => {
  expect(suggestsOutage(wordsOf(error))).toBe(suggests);
});
