// The places in which a message can wait, for the tests of what the client reports about it.
import { jsonSchema, type Producer, type PulsarClient } from "@pulsewire/client";
import type { TestCluster } from "@pulsewire/server/testing";
import { z } from "zod";
import { Order, startService } from "../service-fixture.ts";

export const SCALABLE = "topic://public/default/orders";
export const LAZY = { topic: "orders", lazyStartPartitionedProducers: true, messageRouter: () => 1 };

export const outcome = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => "resolved",
    (error) => error.code,
  );

export const start = (clientOptions = {}, settings = {}) =>
  startService(clientOptions, { network: "memory", settings });

/** Has a required field more than `Order`, so a topic with that schema refuses it. */
export const incompatible = {
  value: { customer: "a", amount: 1, quantity: 1 },
  schema: jsonSchema(Order.extend({ quantity: z.number() })),
};

/** Creates a producer, and makes the cluster withhold what its next message waits for. */
type Prepare = (
  t: TestCluster,
  client: PulsarClient,
  options: object,
) => Promise<{ producer: Producer; message?: object }>;

/** The last place needs a client whose `memoryLimitBytes` is 1000. */
export const PLACES: Record<string, Prepare> = {
  async "its receipt"(t, client, options) {
    const producer = await client.createProducer({ topic: "orders", ...options });
    t.cluster.faults.commands.hold("SEND");
    return { producer };
  },
  async "its schema"(t, client, options) {
    const producer = await client.createProducer({ topic: "orders", ...options });
    t.cluster.faults.commands.hold("GET_OR_CREATE_SCHEMA");
    return { producer, message: incompatible };
  },
  async "its transaction"(t, client, options) {
    const producer = await client.createProducer({ topic: "orders", ...options });
    const transaction = await client.newTransaction();
    t.cluster.faults.commands.hold("ADD_PARTITION_TO_TXN");
    return { producer, message: { data: "a", transaction } };
  },
  async "the count of partitions"(t, client, options) {
    const producer = await client.createProducer({ topic: "orders", ...options });
    t.cluster.faults.commands.hold("PARTITIONED_METADATA");
    await t.admin.topics.unload("orders");
    return { producer };
  },
  async "a lazily started partition"(t, client, options) {
    await t.admin.topics.createPartitioned("orders", 2);
    const producer = await client.createProducer({ ...LAZY, ...options });
    t.cluster.faults.commands.hold("PRODUCER");
    return { producer };
  },
  async "its segment"(t, client, options) {
    await t.admin.request("PUT", "/admin/v2/scalable/public/default/orders?numInitialSegments=2");
    const producer = await client.createProducer({ topic: SCALABLE, ...options });
    t.cluster.faults.commands.hold("PRODUCER");
    // The first segment is open, and this key belongs to the second.
    return { producer, message: { data: "a", key: "b" } };
  },
  async memory(t, client, options) {
    const other = await client.createProducer({ topic: "other", sendTimeoutMs: 0 });
    const producer = await client.createProducer({ topic: "orders", blockIfQueueFull: true, ...options });
    t.cluster.faults.commands.hold("SEND", { topic: "other" });
    void outcome(other.send(new Uint8Array(2000)));
    return { producer };
  },
};
