import { expect, it } from "vitest";
import { orders, startService } from "../service-fixture.ts";

it("recognizes an outage although a call from before it succeeds among the first failures", async () => {
  const { t, client, place } = await startService();
  const consumer = await client.subscribe({
    topic: orders,
    subscription: "billing",
    type: "Key_Shared",
    negativeAckRedeliveryDelayMs: 3000,
    deadLetterPolicy: { maxRedeliverCount: 1 },
  });
  await place("abcdefg");
  const commit = Promise.withResolvers();
  const stored = [];
  let isDown = true;
  const handle = async ({ value }) => {
    await (value.customer === "a" ? commit.promise : undefined);
    if (isDown && value.customer !== "a") throw new Error("no database");
    stored.push(value.customer);
  };
  void consumer.run(handle, { concurrency: 8, circuitBreaker: true });
  await t.time.advance(1000);
  commit.resolve();
  await t.time.advance(20_000);
  isDown = false;
  await t.time.advance(20_000);
  expect(stored.sort().join("")).toBe("abcdefg");
});
