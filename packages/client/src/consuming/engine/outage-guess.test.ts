import { expect, it } from "vitest";
import { causeOf, OutageGuess } from "./outage-guess.ts";

const ERRORS = { "": new Error("failed"), "!": new Error("ECONNREFUSED"), "?": new Error("status 503") };

/**
 * Plays calls in the order of their ends. A letter is a failing message, optionally with a sign of `ERRORS`, and with `+` it
 * succeeds. `@` gives the serial number of a call that has started earlier. Returns whether the last failure is an outage.
 */
function suspects(calls: string, { waiting = 0, keys = 26, attempt = 1, concurrency = 1 } = {}): boolean {
  const guess = new OutageGuess(concurrency);
  const failed = new Set();
  let started = 1;
  let isSuspected = false;
  for (const [, id, sign, serial = ++started] of calls.matchAll(/([a-z])([!?+]?)(?:@(\d))?/g)) {
    const message = {
      topic: "t",
      messageId: id,
      key: `${id.charCodeAt(0) % keys}`,
      properties: {},
      entry: { owner: { options: {} } },
    };
    const call = { message, serial: Number(serial), attempt, isRetry: failed.has(id) };
    if (sign === "+") guess.onSuccess(call);
    else failed.add(id);
    isSuspected = sign !== "+" && guess.onFailure(call, ERRORS[sign], { started, waiting, isSuspected });
  }
  return isSuspected;
}

it.each([
  ["ten messages fail", "abcdefghij"],
  ["six fail, and one again", "abcdef a"],
  ["a call from before the six succeeds", "abc z+@1 def a"],
  ["three keys hold a backlog", "abc a?", { waiting: 13 }],
  ["a connection fails again", "a a!"],
  ["a connection fails after an attempt in another consumer", "a!", { attempt: 2 }],
  ["only a call beside the first failure has succeeded", "z+ a!@1 a!"],
  ["only the calls of one round have succeeded beside it", "w+x+y+z+ a!@1 a!", { concurrency: 2 }],
  ["an untried message fails in a suspicion", "abcdef a g"],
  ["one of the latest errors is still of a connection", "a a! aaaaaaaaaaa"],
  ["three keys go on to time out", `abc a! ${"b?c?a?".repeat(5)}`],
  ["a connection still fails after a message that needs none", "a!a! z+ a!a!"],
  ["six connections do so", "a!b!c!d!e!f!a! z+ a!b!c!d!e!f!"],
  ["the last of six goes on with the same error", "abcdef ffffffffffff"],
  ["many messages go on with another error", "a?b?c?d?e?f?g?h?i?j? klmnopqrst"],
  ["only one of six has had another error", "a?bcdef ffffffffffff"],
  ["the outage returns after a successful retry", "abcdefg a g+ abcdef a"],
])("suspects an outage if %s", (_, calls, options?) => {
  expect(suspects(calls, options)).toBe(true);
});

it.each([
  ["nine messages fail once", "abcdefghi"],
  ["five keep failing", "abcde abcde"],
  ["a success interrupts the series", "abcde z+ fghij"],
  ["messages fail again after a later success", "abcdefghij z+ abcdefghij"],
  ["three keys hold only a few messages", "abc a?", { waiting: 12 }],
  ["two keys hold a backlog", "abc a?", { waiting: 13, keys: 2 }],
  ["three keys fail for their own reasons", "abc a", { waiting: 13 }],
  ["only an earlier error of three keys has sounded like one", "a?bc a", { waiting: 13 }],
  ["a connection fails once", "a!"],
  ["one webhook fails among successes", "a!a! z+ a!"],
  ["a connection keeps failing after a later success", "a! z+ a!a!"],
  ["it does so after the successful retry of another message", "a!b! z+ b+ a!a!"],
  ["one call has hung while many succeeded", "w+x+y+z+ a!@1 a!"],
  ["the last of six goes on with another error", "a?b?c?d?e?f?f? ffffffffff"],
  ["half of six have had another error", "a?b?c?def ffffffffff"],
  ["the error of each message has changed", "a!b!a! babababababa"],
])("suspects none if %s", (_, calls, options?) => {
  expect(suspects(calls, options)).toBe(false);
});

it("sees one cause in long errors that differ in an id", () => {
  const causes = ["9", "10", "-1", "3f2a-beef"].map((id) =>
    causeOf(new Error(`order ${id} ${"has failed ".repeat(12)}`)),
  );
  expect(new Set(causes).size).toBe(1);
});
