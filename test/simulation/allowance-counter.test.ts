import { expect, test } from "vitest";
import { AllowanceCounter } from "./allowance-counter.ts";

test("counts an allowance only where a violation would be reported without it", () => {
  const counter = new AllowanceCounter();
  const late = counter.judge((allows) => [1, 5, 6, 20].filter((ms) => ms > (allows("queuedCopy") ? 10 : 2)));
  counter.judge((allows) => [1].filter((ms) => ms > (allows("rewind") ? 10 : 2)));
  expect(late).toEqual([20]);
  expect(counter.counts).toEqual({ queuedCopy: 2 });
});

test("counts a violation with two excuses once, for the first in the list", () => {
  const counter = new AllowanceCounter();
  counter.judge((allows) => (allows("repeatedBatch") || allows("lostAcknowledgement") ? [] : ["repeat"]));
  counter.judge((allows) => (allows("lostAcknowledgement") || allows("repeatedBatch") ? [] : ["repeat"]));
  expect(counter.counts).toEqual({ lostAcknowledgement: 2 });
});
