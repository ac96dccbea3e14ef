import type { PulsarClient } from "@pulsewire/client";
import type { Cluster } from "@pulsewire/server";
import type { Checkout } from "./checkout.ts";

export const ORDERS = "persistent://shop/eu/orders";
export const EVENTS = "persistent://shop/eu/events";
export const PAYMENTS = "persistent://shop/eu/payments";
export const PRICES = "persistent://shop/eu/prices";
export const CLICKS = "topic://shop/eu/clicks";

type Admin = (method: string, path: string, body?: unknown) => Promise<string>;

/**
 * Fills a cluster with the content that `stored-data.long.test.ts` expects. Returns the client, whose producers and consumer are still connected.
 */
export async function writeContent(checkout: Checkout, cluster: Cluster): Promise<PulsarClient> {
  const admin: Admin = async (method, path, body = {}) => {
    const request = {
      method,
      headers: { "content-type": "application/json" },
      body: method === "GET" ? null : JSON.stringify(body),
    };
    const response = await fetch(`${cluster.adminUrl}/admin/v2/${path}`, request);
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
    return response.text();
  };
  await admin("PUT", "tenants/shop", { adminRoles: ["owner"], allowedClusters: ["standalone"] });
  await admin("PUT", "namespaces/shop/eu", {});
  await admin("POST", "namespaces/shop/eu/retention", { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
  await admin("POST", "namespaces/shop/eu/deduplication", true);
  await admin("PUT", "persistent/shop/eu/events/partitions", 2);

  const { PulsarClient, stringSchema } = await checkout.client();
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const schema = stringSchema();
  const options = { topic: ORDERS, subscription: "billing", type: "Shared", ackReceiptEnabled: true, schema } as const;
  const consumer = await client.subscribe(options);
  const orders = await client.createProducer({ topic: ORDERS, producerName: "checkout", schema });
  await admin("POST", "persistent/shop/eu/orders/maxProducers", 7);
  const send = (i: number) => orders.send({ value: `order ${i}`, key: `k${i}`, properties: { number: String(i) } });
  for (const i of [0, 1, 2]) await send(i);
  await Promise.all([send(3), send(4), send(5), orders.flush()]);
  // Leave a gap, and a part of the batch.
  for (let i = 0; i < 6; i++) {
    const message = await consumer.receive();
    if (i % 2 === 0) await consumer.acknowledge(message);
  }
  for (const partition of [0, 1]) {
    const events = await client.createProducer({ topic: `${EVENTS}-partition-${partition}` });
    await events.send(`event ${partition}`);
  }
  if (client.newTransaction !== undefined) await writeLaterContent(client, admin);
  return client;
}

/** Uses what the first release lacks: transactions, compaction and scalable topics. */
async function writeLaterContent(client: PulsarClient, admin: Admin): Promise<void> {
  const payments = await client.createProducer({ topic: PAYMENTS });
  for (const end of ["abort", "commit"] as const) {
    const transaction = await client.newTransaction();
    await payments.send({ data: end, transaction });
    await transaction[end]();
  }
  const prices = await client.createProducer({ topic: PRICES });
  for (const data of ["old price", "new price"]) await prices.send({ data, key: "apple" });
  await admin("PUT", "persistent/shop/eu/prices/compaction");
  while ((await admin("GET", "persistent/shop/eu/prices/compaction")).includes("RUNNING"));
  await admin("PUT", "scalable/shop/eu/clicks");
  await (await client.createProducer({ topic: CLICKS })).send("click");
}
