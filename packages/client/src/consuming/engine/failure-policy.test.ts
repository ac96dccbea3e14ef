import { describe, expect, it } from "vitest";
import { FinalError } from "../../errors/final-error.ts";
import { choiceOf, consequenceOf, isFinalFor, keepsFailed } from "./failure-policy.ts";

const OPTIONS = {
  type: "Shared",
  durable: true,
  circuitBreaker: false,
  ackTimeoutMs: 5000,
  negativeAckRedeliveryDelayMs: 100,
};
const RETRYING = { retryPolicy: {}, deadLetterPolicy: {} };
const FAILED = { state: "open", attempt: 1, failures: 0, isFinal: false, isAckTimeout: false };

const decide = (failed, options = {}, work = {}) =>
  consequenceOf({ ...FAILED, ...failed }, { way: "run", orderedByKey: false, ...work }, { ...OPTIONS, ...options });
const chosen = (action) => ({ choice: { action } });

describe("the consequence of a failure", () => {
  it.each([
    ["negativeAcknowledge", "by default", {}],
    ["timeOut", "after the ack timeout", { isAckTimeout: true }],
    ["reconsumeLater", "with a retry topic", { isAckTimeout: true }, RETRYING],
    ["negativeAcknowledge", "for a listener with a retry topic", {}, RETRYING, { way: "listener" }],
    ["negativeAcknowledge", "for an operator with a retry topic", {}, RETRYING, { way: "acknowledging" }],
    ["negativeAcknowledge", "if a retry letter would break the order", {}, RETRYING, { orderedByKey: true }],
    ["negativeAcknowledge", "if a retry letter is useless", { isFinal: true }, RETRYING],
    ["negativeAcknowledge", "if an abort redelivers the message", { state: "aborted" }, RETRYING],
    ["reconsumeLater", "after an abort on Failover", { state: "aborted" }, { ...RETRYING, type: "Failover" }],
    [
      "negativeAcknowledge",
      "if the commit may have succeeded",
      { state: "aborted", mayBeCommitted: true },
      { ...RETRYING, type: "Failover" },
    ],
    ["negativeAcknowledge", "in an open transaction", { state: "transaction", ...chosen("acknowledge") }],
    ["acknowledge", "if onError says so", chosen("acknowledge"), RETRYING],
    ["deadLetter", "if onError says so", chosen("deadLetter"), RETRYING],
    ["stop", "if onError says so, also for a settled message", { state: "settled", ...chosen("stop") }],
    ["nothing", "for a settled message", { state: "settled", outage: {}, ...chosen("deadLetter") }],
    ["postpone", "in an outage", { outage: {}, ...chosen("deadLetter") }],
    ["stop", "if run can never work again", { outage: { isPermanent: true } }],
    ["postpone", "if a listener can never work again", { outage: { isPermanent: true } }, {}, { way: "listener" }],
    [
      "postpone",
      "if an operator can never work again",
      { outage: { isPermanent: true } },
      {},
      { way: "acknowledging" },
    ],
  ])("is %s %s", (action, _, failed, options = {}, work = {}) => {
    expect(decide(failed, options, work).action).toBe(action);
  });

  it("delays each trip through the retry topic longer, in whole milliseconds", () => {
    const options = { ...RETRYING, negativeAckRedeliveryBackoff: (count) => 1000 * 2 ** count + 0.4 };
    expect([1, 2, 3].map((attempt) => decide({ attempt }, options).reconsume.delayMs)).toEqual([1001, 2001, 4001]);
  });

  it("has the options of reconsumeLater only if that is the action", () => {
    const choice = { action: "reconsumeLater", reconsume: { delayMs: 7 } };
    expect([decide({ choice }, RETRYING), decide(chosen("deadLetter"))]).toEqual([choice, { action: "deadLetter" }]);
  });

  it("comes by the ack timeout of its attempt only for a listener", () => {
    const options = { ackTimeoutRedeliveryBackoff: (count) => count * 1000 };
    const limitOf = (way) => decide({ attempt: 9, failures: 2 }, options, { way }).delayMsMax;
    expect(["listener", "run", "acknowledging"].map(limitOf)).toEqual([2000, undefined, undefined]);
  });

  it("is final for a final error, unless onError asks for another attempt", () => {
    const failures = [{}, { isFinal: true }, { isFinal: true, ...chosen("negativeAcknowledge") }];
    expect(failures.map((failed) => decide(failed).isFinal)).toEqual([false, true, false]);
  });
});

it.each([
  [false, {}, {}],
  [true, {}, { durable: false }],
  [true, {}, { type: "Failover" }],
  [true, { way: "listener", orderedByKey: true }, {}],
  [false, { way: "listener" }, { type: "Failover" }],
  [false, { way: "acknowledging" }, { type: "Failover" }],
  [true, { way: "listener" }, { circuitBreaker: { probe: () => true } }],
  [false, { way: "listener", circuitBreaker: false }, { circuitBreaker: { probe: () => true } }],
  [false, { way: "listener", circuitBreaker: { probe: () => true } }, { type: "Failover" }],
  [false, { way: "listener", circuitBreaker: { probe: () => true } }, { type: "Key_Shared" }],
])("keeps failed messages in their workers: %s for %j with %j", (keeps, work, options) => {
  expect(keepsFailed({ way: "run", orderedByKey: false, ...work }, { ...OPTIONS, ...options })).toBe(keeps);
});

it("takes a FinalError and an undecodable value as final", () => {
  const undecodable = new Error("cannot decode");
  const typed = { entry: { values: { isUndecodable: (_, error) => error === undecodable } } };
  const errors = [new FinalError("never"), undecodable, new Error("other"), "text"];
  expect(errors.map((error) => isFinalFor(typed, error))).toEqual([true, true, false, false]);
  expect(isFinalFor({ entry: {} }, undecodable)).toBe(false);
});

describe("the choice of onError", () => {
  it.each([
    [undefined, {}, undefined],
    ["stop", {}, { action: "stop" }],
    ["deadLetter", { deadLetterPolicy: {} }, { action: "deadLetter" }],
    ["deadLetter", RETRYING, { action: "deadLetter" }],
    [{ reconsumeLater: { delayMs: 5 } }, RETRYING, { action: "reconsumeLater", reconsume: { delayMs: 5 } }],
  ])("can be %j with %j", (value, options, choice) => {
    expect(choiceOf(value, options)).toEqual(choice);
  });

  it.each([
    ["reconsumeLater", { deadLetterPolicy: {} }, "retryEnable: true"],
    ["deadLetter", {}, "deadLetterPolicy"],
    [{ reconsumeLater: { delayMs: Number.NaN } }, RETRYING, "delayMs"],
    ["retry", RETRYING, "onError must return one of"],
    [null, RETRYING, "onError must return one of"],
    [{}, RETRYING, "onError must return one of"],
  ])("cannot be %j with %j", (value, options, text) => {
    expect(() => choiceOf(value, options)).toThrow(text);
  });
});
