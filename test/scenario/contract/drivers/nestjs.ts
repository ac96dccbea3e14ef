import { EventPattern } from "@nestjs/microservices";
import { Test } from "@nestjs/testing";
import { PulsarModule, ServerPulsar } from "@pulsewire/client/nestjs";
import { controllerOf, loggerOf } from "../../nestjs/application.ts";
import { consumerOptionsOf, type Driver, jobOf } from "./driver.ts";

export const nestjs: Driver = async (assignment) => {
  const { client, topic, run, handle, report } = assignment;
  const controller = controllerOf([
    EventPattern(topic, { ...run }),
    (_, context) => handle(jobOf(context.getMessage(), run?.transaction && { transaction: context.getTransaction() })),
  ]);
  const module = await Test.createTestingModule({ imports: [PulsarModule], controllers: [controller] })
    .setLogger(loggerOf([]))
    .compile();
  const strategy = new ServerPulsar({ client, ...consumerOptionsOf(assignment) });
  strategy.on("error", report);
  const app = module.createNestMicroservice({ strategy });
  await app.listen();
  return { stop: () => app.close() };
};
