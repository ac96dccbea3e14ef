import { once } from "node:events";
import { describe, expect, it } from "vitest";
import { startQueue } from "../queue/queue-fixture.ts";
import { startService } from "../service-fixture.ts";

describe("a late call of reconsumeLater", () => {
  it("adds no letter to the one that the time limit of a job has stored", async () => {
    const { t, jobs, send, pass, dead } = await startQueue({ attempts: 5, retryDelayMs: 1000, handlerTimeoutMs: 2000 });
    const worker = await t.createClient().subscribe(jobs);
    const attempts: number[] = [];
    void worker.run(
      async (message, { attempt, signal }) => {
        attempts.push(attempt);
        await once(signal, "abort");
        await worker.reconsumeLater(message, { delayMs: 1000 });
      },
      { concurrency: 5 },
    );
    await send("report");
    for (let step = 0; step < 6; step++) await pass(5000);
    expect(attempts).toEqual([1, 2, 3, 4, 5]);
    expect(await dead()).toHaveLength(1);
  });

  const options = { topic: "orders", subscription: "s", type: "Shared", retryEnable: true } as const;

  it("stores nothing once the next attempt of its message has begun", async () => {
    const { t, client, done, retry } = await startService({}, { network: "memory" });
    const consumer = await client.subscribe({
      ...options,
      negativeAckRedeliveryDelayMs: 2000,
      deadLetterPolicy: { maxRedeliverCount: 2 },
    });
    const messages = [];
    void consumer.run((message) => {
      if (messages.push(message) > 1) throw new Error("a later call fails");
      consumer.negativeAcknowledge(message);
    });
    await done(client.send("orders", "42 apples"));
    await t.time.advance(3000);
    expect(messages).toHaveLength(2);
    await done(consumer.reconsumeLater(messages[0], { delayMs: 1000 }));
    await retry(1);
    expect(await t.messages("orders-s-DLQ")).toHaveLength(1);
  });

  it("stores a letter after a success, because that is the only copy of the work", async () => {
    const { t, client, done, retry } = await startService({}, { network: "memory" });
    const consumer = await client.subscribe(options);
    const messages = [];
    void consumer.run((message) => void messages.push(message));
    await done(client.send("orders", "42 apples"));
    await t.time.advance(3000);
    await done(consumer.reconsumeLater(messages[0], { delayMs: 1000 }));
    await retry(1);
    expect(messages.map((message) => message.text())).toEqual(["42 apples", "42 apples"]);
  });
});
