import { Client } from "@pulsewire/client/compat";
import { acknowledging, messages$ } from "@pulsewire/client/rxjs";
import * as v4 from "effect";
import * as v3 from "effect3";
import { describe, expect, it } from "vitest";
import { startLogged } from "./logged-client.ts";

const SUBSCRIPTION = { topic: "t", subscription: "s", initialPosition: "Earliest", type: "Shared" };

const running = (run) => async (client, handler) => void run(await client.subscribe(SUBSCRIPTION), handler);
const WAYS = [
  ["run", running((consumer, handler) => consumer.run(handler))],
  ["runBatches", running((consumer, handler) => consumer.runBatches(handler))],
  ["acknowledging", running((consumer, handler) => messages$(consumer).pipe(acknowledging(handler)).subscribe())],
  ["a listener", (client, messageListener) => client.subscribe({ ...SUBSCRIPTION, messageListener })],
];
const FORMS = [
  ["at once", (result) => result],
  ["from a promise", async (result) => result],
  ["in an array", (result) => [1, [result]]],
  ["from a promise in an array", (result) => [Promise.resolve(result)]],
];

/** Resolves with the number of acknowledged messages and the log, after a handler has returned a result. */
async function outcomeOf(start, result) {
  await using logged = await startLogged();
  await logged.client.send("t", "a");
  await start(logged.client, () => result);
  await logged.t.time.advance(500);
  const { msgBacklog } = (await logged.t.admin.topics.stats("t")).subscriptions.s;
  return { acknowledged: 1 - msgBacklog, lines: [...logged.lines] };
}

describe.each([
  [3, v3, [v3.Either.right(1), v3.Either.left(new Error("handled"))]],
  [4, v4, [v4.Result.succeed(1), v4.Result.fail(new Error("handled"))]],
])("with Effect %i", (_, { Effect, Exit, Option, Stream }, eithers) => {
  const FAILURES = [
    [Effect.sync(() => 1), /an Effect, which nothing runs; return Effect.runPromise/],
    [Effect.gen(() => [].values()), /an Effect, which nothing runs/],
    [Stream.make(1), /an Effect, which nothing runs/],
    [Exit.fail(new Error("no database")), /a failed Exit; return Effect.runPromise.*no database/s],
    [Exit.die(new Error("no database")), /a failed Exit.*no database/s],
    [() => 1, /a function, which nothing calls; call it/],
  ];

  describe.each(WAYS)("%s", (way, start) => {
    it.each(FORMS)("fails for undone work that is returned %s", async (_, form) => {
      for (const [result, advice] of FAILURES) {
        const lines = [expect.stringMatching(advice)];
        expect(await outcomeOf(start, form(result))).toEqual({ acknowledged: 0, lines });
      }
    });

    it.each(FORMS)("accepts finished values that are returned %s", async (_, form) => {
      const values = [Option.none(), Option.some(1), ...eithers, Exit.succeed(1)];
      for (const result of values) {
        // A listener acknowledges its messages itself.
        expect(await outcomeOf(start, form(result))).toEqual({ acknowledged: way === "a listener" ? 0 : 1, lines: [] });
      }
    });
  });

  it("accepts a fiber, whose work is running", async () => {
    expect(await outcomeOf(WAYS[0][1], Effect.runFork(Effect.void))).toEqual({ acknowledged: 1, lines: [] });
  });

  it("ignores the result of a listener of compat", async () => {
    await using logged = await startLogged();
    const lines = [];
    const client = new Client({
      ...logged.t.clientOptions,
      log: (level, _, __, line) => level > 1 && lines.push(line),
    });
    const results = FAILURES.map(([result]) => result);
    await client.subscribe({ topic: "t", subscription: "s", listener: () => results.pop() });
    for (const _ of FAILURES) await logged.client.send("t", "a");
    await logged.t.time.advance(500);
    await client.close();
    expect([results, lines]).toEqual([[], []]);
  });
});
