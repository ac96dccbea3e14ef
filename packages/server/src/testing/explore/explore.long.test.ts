// The verdicts on whole applications are in test/scenario/test-kit.
import { expect, it } from "vitest";
import { explore } from "./explore.ts";

function exploreBilling(isIdempotent) {
  const test = async (t) => {
    const billed = [];
    const consumer = await t.client.subscribe({ topic: "orders", subscription: "billing" });
    void consumer.run((message) => {
      if (!isIdempotent || !billed.includes(message.text())) billed.push(message.text());
    });
    await t.client.send("orders", "order-1");
    await t.settle();
    expect(billed).toEqual(["order-1"]);
  };
  return explore(test, { runs: 12, timeoutMs: 30_000 });
}

it("finds a handler that bills a repeated message twice", async () => {
  await expect(exploreBilling(false)).rejects.toThrow(/One event is enough.*"order-1"/s);
});

it("passes an idempotent handler", async () => {
  expect((await exploreBilling(true)).runs).toBeGreaterThan(2);
});
