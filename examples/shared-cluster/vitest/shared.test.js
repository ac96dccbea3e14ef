import { randomUUID } from "node:crypto";
import { defineTopic, PulsarClient, stringSchema } from "@pulsewire/client";
import { afterAll, expect, inject, test } from "vitest";

const client = new PulsarClient({ serviceUrl: inject("pulsarUrl") });
afterAll(() => client.close());

test.concurrent.each(["apples", "pears"])("%s are delivered", async (what) => {
  // Other tests use the same cluster at the same time, so each test needs topics of its own.
  const topic = defineTopic(`orders-${randomUUID()}`, { schema: stringSchema() });
  const consumer = await client.subscribe({ topic, subscription: "billing" });
  await client.send(topic, what);
  const { value } = await new Promise((resolve) => void consumer.run(resolve));
  expect(value).toBe(what);
});
