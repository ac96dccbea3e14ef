import "reflect-metadata";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { MessagePattern } from "@nestjs/microservices";
import { defineTopic, jsonSchema, PulsarClient } from "@pulsewire/client";
import { ClientPulsar, ServerPulsar } from "@pulsewire/client/nestjs";
import { lastValueFrom } from "rxjs";
import type { Order, Scene } from "./scene.ts";

/** Sends a request, and resolves with its reply. */
type Ask = (order: Order) => Promise<unknown>;

export async function requestsWithNest({ serviceUrl, stack }: Scene): Promise<Ask> {
  class Billing {
    total({ quantity }: Order): number {
      return quantity;
    }
  }
  class Root {}
  MessagePattern("total")(Billing.prototype, "total", { value: Billing.prototype.total });
  Controller()(Billing);
  Module({ controllers: [Billing] })(Root);
  const strategy = new ServerPulsar({ client: { serviceUrl }, subscription: "billing" });
  const app = await NestFactory.createMicroservice(Root, { strategy, logger: false });
  stack.defer(() => app.close());
  await app.listen();
  const proxy = new ClientPulsar({ client: { serviceUrl }, replyTopic: "checkout-replies" });
  stack.defer(() => proxy.close());
  return (order) => lastValueFrom(proxy.send("total", order));
}

/** Uses two topics and JSON, as Nest's transport does. */
export async function requestsByHand({ serviceUrl, client, stack }: Scene): Promise<Ask> {
  const requests = defineTopic("requests", { schema: jsonSchema<Order>() });
  const replies = defineTopic("replies", { schema: jsonSchema<{ response: number }>() });
  const billing = stack.use(new PulsarClient({ serviceUrl }));
  void (await billing.subscribe({ topic: requests, subscription: "s", type: "Shared" })).run(
    ({ value, properties }) => billing.send(replies, { response: value.quantity }, { key: properties.id, properties }),
    { concurrency: 100 },
  );
  const waiting = new Map<string | undefined, (reply: number) => void>();
  void (await client.subscribe({ topic: replies, subscription: "s" })).run(({ value, key }) => {
    waiting.get(key)?.(value.response);
    waiting.delete(key);
  });
  return (order) => {
    const id = crypto.randomUUID();
    const reply = new Promise((resolve) => waiting.set(id, resolve));
    return Promise.all([reply, client.send(requests, order, { properties: { id } })]);
  };
}
