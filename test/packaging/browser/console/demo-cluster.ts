// Starts a cluster with the kind of data that the console is made for.
import { jsonSchema, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Cluster } from "@pulsewire/server";
import { z } from "zod";
import { controlledLabs } from "../../../../packages/server/src/cli/controlled-labs.ts";
import { startWithControl } from "../../../../packages/server/src/start/start-cluster.ts";
import { addDemoQueues } from "./demo-queues.ts";

const Order = z.object({ order: z.string(), item: z.string(), quantity: z.number().int() });
type Order = z.infer<typeof Order>;

const ITEMS = ["apples", "bread", "cheese", "dates", "eggs"];

function orderOf(i: number): Order {
  return { order: `A-${10_000 + i}`, item: ITEMS[i % ITEMS.length] as string, quantity: (i * 7) % 50 };
}

export interface DemoCluster extends AsyncDisposable {
  readonly cluster: Cluster;
}

/** Starts the cluster. Its clients keep sending and receiving until it is closed. */
export async function startDemoCluster(): Promise<DemoCluster> {
  const settings = { managedLedgerMaxEntriesPerLedger: 100, managedLedgerMinLedgerRolloverTimeMinutes: 0 };
  const options = { brokers: 2, bookies: 5, ensembleSize: 3, settings, controlPort: 0 };
  const cluster = await startWithControl({ ...options, loadLabs: async () => controlledLabs() });
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  await admin.tenants.create("payments", { allowedClusters: ["standalone"] });
  await admin.namespaces.create("payments/eu");
  await admin.topics.createPartitioned("telemetry", 4);
  await admin.namespaces.setPolicy("public/default", "messageTTL", 7 * 86_400);
  const quota = { limitSize: 100, limitTime: -1, policy: "consumer_backlog_eviction" } as const;
  await admin.topics.setBacklogQuota("telemetry", quota);
  const clicks = "/admin/v2/scalable/public/default/clicks";
  await admin.request("PUT", `${clicks}?numInitialSegments=2`, { body: {} });
  await admin.request("PUT", `${clicks}/subscriptions/reports`);
  for (const change of ["split/0", "split/3", "merge/2/4"]) await admin.request("POST", `${clicks}/${change}`);
  const schema = jsonSchema(Order);
  const orders = await client.createProducer({ topic: "orders", producerName: "shop-1", schema });
  const letters = {
    deadLetterPolicy: { maxRedeliverCount: 1, initialSubscriptionName: "support" },
    negativeAckRedeliveryDelayMs: 10,
  };
  const billing = { topic: "orders", subscription: "billing", type: "Key_Shared", ...letters } as const;
  for (const consumerName of ["worker-1", "worker-2", "worker-3"]) {
    await client.subscribe({
      ...billing,
      consumerName,
      messageListener: async (message, consumer) => {
        const { quantity } = JSON.parse(message.text()) as Order;
        if (quantity === 13) consumer.negativeAcknowledge(message);
        // One worker never acknowledges the messages of this key.
        else if (message.key !== "customer-7") await consumer.acknowledge(message);
      },
    });
  }
  await client.subscribe({ topic: "orders", subscription: "archive", type: "Failover", consumerName: "archiver" });
  let sent = 0;
  const send = async (count: number): Promise<void> => {
    const sending = Array.from({ length: count }, () => {
      const i = sent++;
      return orders.send({ value: orderOf(i), key: `customer-${i % 23}`, properties: { region: i % 2 ? "eu" : "us" } });
    });
    await Promise.all(sending);
  };
  await send(500);
  for (const topic of ["invoices", "telemetry", "payments/eu/captures", "payments/eu/refunds"]) {
    const producer = await client.createProducer({ topic });
    await client.subscribe({ topic, subscription: "audit" });
    await Promise.all(Array.from({ length: 20 }, (_, i) => producer.send(`${topic} ${i}`)));
  }
  await addDemoQueues(cluster, client, admin);
  const timer = setInterval(() => void send(40).catch(() => undefined), 100);
  return {
    cluster,
    async [Symbol.asyncDispose]() {
      clearInterval(timer);
      await client.close({ timeoutMs: 100 });
      await cluster.close();
    },
  };
}
