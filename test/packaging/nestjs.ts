import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root } from "../support/bundle.ts";
import { outputOf } from "../support/process.ts";
import { runsAll } from "../support/suite-options.ts";
import { install, newProject, tarballs } from "./kit.ts";

const FILTER = readFileSync(join(root, "examples/nestjs/src/invalid-event.filter.ts"), "utf8");

/**
 * A hybrid application with the recipes of the guide, which gets SIGTERM while a handler runs. It imports our entry
 * first, which then loads Nest.
 */
const PROGRAM = `import { ClientPulsar, PulsarContext, PulsarModule, ServerPulsar } from "@pulsewire/client/nestjs";
import assert = require("node:assert/strict");
import { type ArgumentsHost, Body, Controller, HttpException, Inject, Injectable, Module, Post, UseFilters, ValidationPipe } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ClientProxy, ClientsModule, Ctx, EventPattern, MessagePattern, Payload, RpcException } from "@nestjs/microservices";
import { defineTopic, stringSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { EMPTY, firstValueFrom, from, lastValueFrom, toArray } from "rxjs";
import { IsInt } from "class-validator";
${FILTER}
class Refund { @IsInt() amount!: number; }

@Catch()
class HttpFilter {
  catch(error: unknown, host: ArgumentsHost): void {
    host.switchToHttp().getResponse().status(error instanceof HttpException ? error.getStatus() : 500).json({});
  }
}

async function main(): Promise<void> {
  const t = await startTestCluster();
  const client = { serviceUrl: t.serviceUrl };
  const words = defineTopic("words", { schema: stringSchema(), key: (word) => word });
  const steps: string[] = [];

  @Injectable()
  class Database {
    probe(): boolean { return steps.push("probed") > 1; }
    onModuleDestroy(): void { steps.push("destroyed"); }
    async beforeApplicationShutdown(): Promise<void> {
      console.log(steps.join(), (await t.messages("invoices")).length, (await t.admin.topics.stats("last")).subscriptions.s?.msgBacklog);
      process.exit(0);
    }
  }

  @Controller()
  class Handlers {
    constructor(@Inject("PULSAR") private readonly pulsar: ClientProxy) {}
    @MessagePattern({ cmd: "list" }) list(@Payload() values: number[]) { return from(values); }
    @MessagePattern("refuse") refuse(): never { throw new RpcException("no"); }
    @Post() post(@Body() _refund: Refund): void {}
    @EventPattern("refunds") @UseFilters(InvalidEventFilter) refund(@Payload() _refund: Refund): void {}
    @EventPattern(words) ignore() { return EMPTY; }
    @EventPattern(words) async reject(@Ctx() context: PulsarContext): Promise<never> {
      throw new FinalError("bad " + context.getMessage().key);
    }
    @EventPattern("last") async last(@Payload() _value: unknown): Promise<void> {
      if (steps.length === 0) throw new Error("read-only");
      process.kill(process.pid, "SIGTERM");
      while (strategy.unwrap().health().state === "open") await new Promise(setImmediate);
      await lastValueFrom(this.pulsar.send({ cmd: "list" }, [1]));
      await lastValueFrom(this.pulsar.emit("invoices", 1));
      steps.push("handled");
    }
  }

  @Module({
    imports: [PulsarModule, ClientsModule.register([{ name: "PULSAR", customClass: ClientPulsar, options: { client, replyTopic: "shop-replies" } }])],
    controllers: [Handlers],
    providers: [Database],
  })
  class AppModule {}

  const app = await NestFactory.create(AppModule, { logger: false });
  const strategy = new ServerPulsar({ client, subscription: "s", circuitBreaker: { probe: () => app.get(Database).probe() }, deadLetterPolicy: { maxRedeliverCount: 3 } });
  app.useGlobalPipes(new ValidationPipe());
  app.useGlobalFilters(new HttpFilter());
  app.connectMicroservice({ strategy }, { inheritAppConfig: true });
  app.enableShutdownHooks();
  await app.init();
  await app.startAllMicroservices();
  await app.listen(0, "127.0.0.1");
  assert.equal((await fetch(await app.getUrl(), { method: "POST" })).status, 400);
  assert.equal(await firstValueFrom(strategy.status), "connected");
  const pulsar = app.get<ClientPulsar>("PULSAR");
  assert.deepEqual(await lastValueFrom(pulsar.send({ cmd: "list" }, [1, 2, 3]).pipe(toArray())), [1, 2, 3]);
  await assert.rejects(lastValueFrom(pulsar.send("refuse", 1)), { message: "no" });
  await lastValueFrom(pulsar.emit(words, "word"));
  await lastValueFrom(pulsar.emit("refunds", { amount: "x" }));
  await t.settle();
  assert.match((await t.messages("refunds-s-DLQ"))[0]?.properties.DEAD_LETTER_MESSAGE ?? "", /amount must be an integer/);
  assert.equal((await t.messages("words-s-DLQ"))[0]?.properties.DEAD_LETTER_MESSAGE, "bad word");
  pulsar.emit("last", 1);
}
void main();
`;

const CONFIG = {
  compilerOptions: {
    strict: true,
    target: "ES2023",
    lib: ["ES2023", "ESNext.Disposable", "DOM"],
    module: "NodeNext",
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
    skipLibCheck: true,
    types: ["node"],
    typeRoots: [join(root, "node_modules", "@types")],
  },
};

/** `examples/nestjs` uses Nest 12 for every change. */
export function testNest(): void {
  it.runIf(runsAll)(
    "peer: the client works in a project with Nest 10, and the transport names the versions",
    async () => {
      const folder = newProject();
      const nest = ["common", "core", "microservices"].map((name) => `@nestjs/${name}@10`);
      await install([...tarballs(), ...nest, "reflect-metadata", "rxjs"], folder);
      const print = (code: string): Promise<string> => outputOf(process.execPath, ["-p", code], folder);
      expect(await print('typeof require("@pulsewire/client").PulsarClient')).toBe("function\n");
      const transport =
        'new (require("@pulsewire/client/nestjs").ServerPulsar)({ client: { serviceUrl: "pulsar://127.0.0.1:1" } })';
      await expect(print(transport)).rejects.toThrow("use Nest 11.1.4 to 12");
    },
  );

  it.runIf(runsAll).each(["11.1.4", "11", "12"])("peer: Nest %s, in CommonJS and in an ES module", async (version) => {
    const folder = newProject({ "tsconfig.json": JSON.stringify(CONFIG) });
    const nest = ["common", "core", "microservices", "platform-express"].map((name) => `@nestjs/${name}@${version}`);
    await install([...tarballs(), ...nest, "reflect-metadata", "rxjs", "class-validator", "class-transformer"], folder);
    for (const file of ["program.cts", "program.mts"]) writeFileSync(join(folder, file), PROGRAM);
    await outputOf(process.execPath, [join(root, "node_modules", "typescript", "bin", "tsc")], folder);
    for (const file of ["program.cjs", "program.mjs"]) {
      expect(await outputOf(process.execPath, [file], folder)).toContain("probed,probed,handled,destroyed 1 0\n");
    }
  });
}
