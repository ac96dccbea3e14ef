// A topic with a `setup` can return with fewer partitions, and an open client must then leave the others.
import { defineTopic } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { startLogged } from "./logged-client.ts";

const orders = defineTopic("orders", { setup: { partitions: 3 } });

describe.each([{}, { pulsarVersion: "2.10" }])("a cluster with %j", (options) => {
  it.each([2, 1])("serves open clients without a stall if the topic returns with %i of 3", async (count) => {
    await using scene = await startLogged({ ...options, topics: [orders] });
    const { t, client } = scene;
    const producer = await client.createProducer({ topic: orders });
    const consumer = await client.subscribe({ topic: orders, subscription: "s" });
    const got = [];
    void consumer.run((message) => void got.push(message.text()));
    await t.admin.topics.deletePartitioned("orders", { force: true });
    await t.time.advance(6000);
    await t.admin.topics.createPartitioned("orders", count);
    await t.time.advance(70_000);
    const keys = [..."abcdef"];
    await Promise.all([...keys.map((key) => producer.send(key, { key })), t.time.advance(1000)]);
    const partitions = (await t.admin.topics.list("public/default")).filter((name) => name.includes("orders"));
    expect([partitions.length, got.sort(), client.health().stalls]).toEqual([count, keys, undefined]);
  });
});
