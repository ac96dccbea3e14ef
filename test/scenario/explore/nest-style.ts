import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Ctx, EventPattern } from "@nestjs/microservices";
import { defineTopic } from "@pulsewire/client";
import { type PulsarContext, PulsarModule, ServerPulsar } from "@pulsewire/client/nestjs";
import { received, type Style } from "./styles.ts";

/** A microservice with one event handler. */
export const NestJS: Style = async ({ clientOptions, onExit }, { topic, ...options }, handle) => {
  class Events {
    onEvent(context: PulsarContext<Uint8Array>): Promise<void> {
      return handle(received(context.getMessage(), context.getConsumer()));
    }
  }
  class Root {}
  const { prototype } = Events;
  Ctx()(prototype, "onEvent", 0);
  EventPattern(defineTopic(topic))(prototype, "onEvent", { value: prototype.onEvent });
  Controller()(Events);
  Module({ imports: [PulsarModule], controllers: [Events] })(Root);
  const strategy = new ServerPulsar({ client: clientOptions, type: "Exclusive", ...options });
  const app = await NestFactory.createMicroservice(Root, { strategy, logger: false });
  onExit(() => app.close());
  await app.listen();
};
