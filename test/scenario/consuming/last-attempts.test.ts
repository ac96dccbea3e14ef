import { describe, expect, it } from "vitest";
import { DEAD, orders, startService } from "../service-fixture.ts";

describe("the last attempt", () => {
  const kinds = ["Exclusive", "Shared", "Key_Shared"].flatMap((type) =>
    [false, true].flatMap((retryEnable) =>
      [0, 2].map((maxRedeliverCount) => ({ type, retryEnable, maxRedeliverCount })),
    ),
  );
  it.each(kinds)("is the one before the dead letter with %o", async ({ maxRedeliverCount, ...options }) => {
    const { t, client, place, retry } = await startService({}, { network: "memory" });
    const deadLetterPolicy = { maxRedeliverCount };
    const consumer = await client.subscribe({ topic: orders, subscription: "billing", deadLetterPolicy, ...options });
    const calls = [];
    void consumer.run((_, { isLastAttempt }) => {
      calls.push(isLastAttempt);
      throw new Error("no");
    });
    await place("a");
    await retry(maxRedeliverCount + 2);
    expect([calls, (await t.messages(DEAD)).length]).toEqual([[...Array(maxRedeliverCount).fill(false), true], 1]);
  });

  it("never comes without a dead-letter topic", async () => {
    const { client, place } = await startService({}, { network: "memory" });
    const calls = [];
    void (await client.subscribe({ topic: orders, subscription: "billing" })).run((_, call) =>
      calls.push(call.isLastAttempt),
    );
    await place("a");
    expect(calls).toEqual([false]);
  });
});

describe("a call of 30 s", () => {
  it.each([
    [{ handlerTimeoutMs: 3_600_000 }, 0],
    [{ handlerTimeoutMs: 0 }, 2],
    [{}, 2],
  ])("with %o logs %i lines", async (options, lines) => {
    const { t, client, logs } = await startService({}, { network: "memory" });
    const consumer = await client.subscribe({ topic: "jobs", subscription: "s" });
    const call = Promise.withResolvers<void>();
    void consumer.run(() => call.promise, options);
    await Promise.all([client.send("jobs", "a"), t.time.advance(30_000, { timeoutMs: 0 })]);
    call.resolve();
    await t.settle();
    expect(logs).toHaveLength(lines);
  });
});
