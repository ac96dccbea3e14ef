import * as fc from "fast-check";
import { expect, it } from "vitest";
import { PulsarError } from "../errors/errors.ts";
import { memoryRuntime } from "../testing/fixture.ts";
import { SendLine } from "./send-line.ts";

it("passes messages on in the order of their calls, and rejects only those that fail or wait too long", async () => {
  const message = fc.record({
    /** When the message's wait ends. The send timeout is at 1000. */
    readyMs: fc.constantFrom(undefined, undefined, 100, 200, 300, 2000),
    failure: fc.constantFrom(undefined, undefined, "wait", "send"),
    waitedMs: fc.constantFrom(0, 7),
  });
  const property = fc.property(fc.array(message, { minLength: 2, maxLength: 5 }), async (messages) => {
    const { runtime, clock } = memoryRuntime();
    const context = { runtime, pool: { testAwaited: () => undefined } };
    const line = new SendLine(context, { topic: "t", sendTimeoutMs: 1000 }, "a schema");
    const sent = [];
    const outcomes = messages.map(({ readyMs, failure, waitedMs }, i) => {
      const error = new PulsarError("NotAllowedError", "no");
      const ready =
        readyMs &&
        new Promise((resolve, reject) =>
          clock.setTimer(readyMs, () => (failure === "wait" ? reject(error) : resolve())),
        );
      const send = (totalMs) => {
        if (failure === "send") throw error;
        sent.push(i);
        return Promise.resolve(totalMs);
      };
      return line.enter(ready, waitedMs, send).catch(({ code, notStored }) => ({ code, notStored }));
    });
    const left = line.whenLeft().then(() => sent.length);
    await clock.advance(2000);

    const expected = messages.map(({ readyMs, failure, waitedMs }, i) => {
      const leavesMs = Math.max(...messages.slice(0, i + 1).map((one) => one.readyMs ?? 0));
      if (leavesMs > 1000) return { code: "Timeout", notStored: true };
      const fails = failure === "send" || (failure === "wait" && readyMs !== undefined);
      return fails ? { code: "NotAllowedError", notStored: true } : leavesMs + waitedMs;
    });
    expect(await Promise.all(outcomes)).toEqual(expected);
    expect(sent).toEqual([...expected.keys()].filter((i) => typeof expected[i] === "number"));
    expect([await left, line.isEmpty]).toEqual([sent.length, true]);
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});
