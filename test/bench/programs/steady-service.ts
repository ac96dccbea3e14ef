// A service whose messages arrive one by one, and whose consumer keeps up. Its argument is a `Service` in JSON.
// It prints a `Period` for its start, and then one for each line of its input. The first line is the rate to send at.
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import type * as Api from "@pulsewire/pulsar-client";
import { z } from "zod";

export type Transport = { readonly kind: "pulsewire" } | { readonly kind: "official"; readonly path: string };

export type Service = Transport & { readonly serviceUrl: string; readonly topic: string };

export interface Period {
  readonly elapsedMs: number;
  readonly cpuMs: number;
  /** How often a thread has waited for an event. */
  readonly wakeUps: number;
  /** The time from each send until the handler has the value. */
  readonly latenciesMs: readonly number[];
}

const Order = z.object({
  customer: z.string(),
  sentAt: z.number(),
  items: z.array(z.object({ sku: z.string(), price: z.number() })),
});
type Order = z.infer<typeof Order>;

interface Endpoint {
  send(order: Order): unknown;
  listen(handle: (order: Order) => void): unknown;
}

const orderOf = (n: number): Order => ({
  customer: `customer-${(n * 7919) % 1000}`,
  sentAt: performance.now(),
  items: Array.from({ length: 6 }, (_, i) => ({ sku: `SKU-${n + i}`, price: i + 0.5 })),
});
const write = (order: Order): string => JSON.stringify(Order.parse(order));
const read = (text: string): Order => Order.parse(JSON.parse(text));

async function openOurs({ serviceUrl, topic }: Service): Promise<Endpoint> {
  const { defineTopic, jsonSchema, PulsarClient } = await import("@pulsewire/client");
  const orders = defineTopic(topic, { schema: jsonSchema(Order), key: (order) => order.customer });
  const client = new PulsarClient({ serviceUrl });
  return {
    send: (order) => client.send(orders, order),
    async listen(handle) {
      const consumer = await client.subscribe({ topic: orders, subscription: "s", type: "Key_Shared" });
      void consumer.run(async ({ value }) => handle(value), { concurrency: 10 });
    },
  };
}

async function openOfficial({ serviceUrl, topic }: Service, path: string): Promise<Endpoint> {
  const Pulsar = createRequire(import.meta.url)(path) as typeof Api;
  const client = new Pulsar.Client({ serviceUrl, log: () => undefined });
  // This is its cheapest setting at these rates.
  const producer = await client.createProducer({ topic, batchingEnabled: false });
  return {
    send: (order) => producer.send({ data: Buffer.from(write(order)), partitionKey: order.customer }),
    listen: (handle) =>
      client.subscribe({
        topic,
        subscription: "s",
        subscriptionType: "KeyShared",
        listener: (message, consumer) => {
          handle(read(message.getData().toString()));
          void consumer.acknowledge(message);
        },
      }),
  };
}

function open(service: Service): Promise<Endpoint> {
  return service.kind === "official" ? openOfficial(service, service.path) : openOurs(service);
}

const latenciesMs: number[] = [];

/** Runs some work, and prints its `Period`. */
async function report<T>(work: () => Promise<T>): Promise<T> {
  const startMs = performance.now();
  const before = process.resourceUsage();
  const result = await work();
  const after = process.resourceUsage();
  const period: Period = {
    elapsedMs: performance.now() - startMs,
    cpuMs: (after.userCPUTime + after.systemCPUTime - before.userCPUTime - before.systemCPUTime) / 1000,
    wakeUps: after.voluntaryContextSwitches - before.voluntaryContextSwitches,
    latenciesMs: latenciesMs.splice(0),
  };
  console.log(JSON.stringify(period));
  return result;
}

const endpoint = await report(async () => {
  const opened = await open(JSON.parse(process.argv[2] as string));
  await opened.send(orderOf(0));
  return opened;
});

const input = createInterface({ input: process.stdin }).once("close", () => process.exit());
const lines = input[Symbol.asyncIterator]();
await report(async () => {
  const perMs = Number((await lines.next()).value) / 1000;
  await endpoint.listen((order) => void latenciesMs.push(performance.now() - order.sentAt));
  const startMs = performance.now();
  let sent = 0;
  setInterval(() => {
    while (sent < (performance.now() - startMs) * perMs) void endpoint.send(orderOf(sent++));
  }, 1 / perMs);
});
for (;;) await report(() => lines.next());
