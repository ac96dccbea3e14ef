import { Global, Module, type ModuleMetadata, type Type } from "@nestjs/common";
import { ModulesContainer } from "@nestjs/core";
import {
  type ClientProxy,
  ClientsModule,
  EventPattern,
  MessagePattern,
  type NestMicroservice,
} from "@nestjs/microservices";
import { RpcExceptionsHandler } from "@nestjs/microservices/exceptions/rpc-exceptions-handler.js";
import type { PulsarClient } from "@pulsewire/client";
import { ClientPulsar, PulsarModule, ServerPulsar } from "@pulsewire/client/nestjs";
import { lastValueFrom } from "rxjs";
import { expect, it, onTestFinished } from "vitest";
import { type Method, Scene } from "./application.ts";

function moduleOf(metadata: ModuleMetadata): Type {
  class Part {}
  Module(metadata)(Part);
  return Part;
}

it.each(["register", "registerAsync"])("drains before any provider is destroyed, with a client of %s", async (kind) => {
  const scene = await Scene.start();
  const steps: string[] = [];
  const started = Promise.withResolvers<void>();
  const finish = Promise.withResolvers<void>();
  const provider = (name: string): ModuleMetadata => ({
    providers: [{ provide: name, useValue: { onModuleDestroy: () => steps.push(name) } }],
  });
  const everywhere = moduleOf(provider("global"));
  Global()(everywhere);
  const pulsar = { customClass: ClientPulsar, options: { client: scene.t.clientOptions } };
  const clients =
    kind === "register"
      ? ClientsModule.register([{ name: "PULSAR", ...pulsar }])
      : ClientsModule.registerAsync([{ name: "PULSAR", useFactory: () => pulsar }]);
  const handler = async (): Promise<void> => {
    started.resolve();
    await finish.promise;
    // Nothing waits for this event but the client's close.
    module.get<ClientProxy>("PULSAR").emit("invoices", 1);
    steps.push("handled");
  };
  const imports = [moduleOf(provider("before")), PulsarModule, everywhere, moduleOf(provider("after")), clients];
  const module = await scene.compile([[EventPattern("t"), handler]], { imports, ...provider("root") });
  const strategy = scene.server();
  await module.createNestMicroservice({ strategy }).listen();
  await Promise.all(["1", "2"].map((value) => scene.t.client.send("t", value, { key: value })));
  await started.promise;
  // Like a signal and a hybrid application, this runs the hooks without closing the server first.
  const closing = module.close();
  await expect.poll(() => strategy.unwrap().health().state).toBe("draining");
  expect(steps).toEqual([]);
  finish.resolve();
  await closing;
  expect([steps[0], steps.length]).toEqual(["handled", 5]);
  expect(await scene.backlog("t")).toBe(1);
  expect(await scene.t.messages("invoices")).toHaveLength(1);
});

it.each([
  ["before", 1],
  ["after", 0],
])("if a hybrid application starts its handlers %s init, warns %i times", async (order, warnings) => {
  const scene = await Scene.start();
  const strategy = scene.server();
  const providers = [{ provide: ServerPulsar, useValue: strategy }];
  const module = await scene.compile([[EventPattern("t"), () => undefined]], { providers });
  onTestFinished(() => module.close());
  const service = module.createNestMicroservice({ strategy }) as NestMicroservice;
  // Like connectMicroservice, this leaves the hooks to the application.
  service.setIsInitHookCalled(true);
  if (order === "after") await module.init();
  await service.listen();
  await module.init();
  expect(scene.log.filter((line) => line.includes("call app.init() before"))).toHaveLength(warnings);
});

it("gives up a handler after drainTimeoutMs, and leaves its event to the next consumer", async () => {
  const scene = await Scene.start();
  const started = Promise.withResolvers<AbortSignal>();
  const handler = (_: never, context: { getSignal(): AbortSignal }): Promise<void> => {
    started.resolve(context.getSignal());
    return Promise.withResolvers<void>().promise;
  };
  const app = await scene.serve([[EventPattern("t"), handler]], { drainTimeoutMs: 1 });
  await scene.t.client.send("t", "1");
  const signal = await started.promise;
  await app.close();
  expect(signal.aborted).toBe(true);
  expect(await scene.backlog("t")).toBe(1);
});

it("leaves an existing client open, without its consumers", async () => {
  const scene = await Scene.start();
  const { client } = scene.t;
  const caller = scene.caller({ client });
  expect(() => caller.unwrap()).toThrow(/call connect first/);
  const app = await scene.serve([[EventPattern("t"), () => undefined]], { client });
  caller.emit("t", 1);
  expect([app.unwrap<PulsarClient>(), caller.unwrap()].every((unwrapped) => unwrapped === client)).toBe(true);
  await caller.close();
  expect(await scene.backlog("t")).toBe(0);
  await app.close();
  expect(await scene.t.messages("t")).toHaveLength(1);
  expect(client.health().state).toBe("open");
  expect((await scene.t.admin.topics.stats("t")).subscriptions.s?.consumers).toEqual([]);
});

it("reports its status while a broker is lost", async () => {
  const scene = await Scene.start();
  const app = await scene.serve([[EventPattern("t"), () => undefined]]);
  const statuses: unknown[] = [];
  app.status.subscribe((status) => statuses.push(status));
  const lost = new Promise((resolve) => app.on("reconnecting", resolve));
  const back = new Promise((resolve) => app.on("connected", resolve));
  const broker = scene.t.cluster.faults.broker(0);
  await broker.kill();
  await lost;
  await broker.restart();
  await scene.t.time.advance(120_000);
  await back;
  await app.close();
  expect(statuses).toEqual(["connected", "reconnecting", "connected", "disconnected"]);
});

it("reports a subscription that has ended", async () => {
  const scene = await Scene.start();
  const app = await scene.serve([[EventPattern("t"), () => Promise.reject(new Error("stop"))]], {
    onError: () => "stop",
  });
  const reported = new Promise((resolve) => app.on("error", resolve));
  await lastValueFrom(scene.caller().emit("t", 1));
  expect(await reported).toEqual(new Error("stop"));
});

it("runs each handler between the hooks of instrumentation", async () => {
  const scene = await Scene.start();
  const steps: string[] = [];
  const module = await scene.compile([[EventPattern("t"), () => steps.push("handler")]]);
  const strategy = scene.server();
  strategy.setOnProcessingStartHook((_id, _context, done) => {
    steps.push("start");
    void done();
  });
  strategy.setOnProcessingEndHook(() => void steps.push("end"));
  onTestFinished(() => module.close());
  await module.createNestMicroservice({ strategy }).listen();
  await scene.t.client.send("t", "1");
  expect(await scene.backlog("t")).toBe(0);
  expect(steps).toEqual(["start", "handler", "end"]);
});

/** Returns a handler that answers with `name`, and waits for `finish` if its data is "slow". */
function slowly(name: string): { handler: (data: string) => unknown; started: Promise<void>; finish: () => void } {
  const started = Promise.withResolvers<void>();
  const finished = Promise.withResolvers<string>();
  const handler = (data: string): unknown => {
    if (data !== "slow") return name;
    started.resolve();
    return finished.promise;
  };
  return { handler, started: started.promise, finish: () => finished.resolve(name) };
}

it.each<[object, string]>([
  [{}, "new"],
  [{ concurrency: 1 }, "new"],
  [{ type: "Failover" }, "old"],
])("with %j, the %s instance answers while the old one finishes a request", async (options, answering) => {
  const scene = await Scene.start();
  const caller = scene.caller();
  const { handler, started, finish } = slowly("old");
  const old = await scene.serve([[MessagePattern("t", options), handler]]);
  const slow = lastValueFrom(caller.send("t", "slow"));
  await started;
  // Among Failover consumers of one priority, the hashes of their random names would choose the active one.
  await scene.serve([[MessagePattern("t", options), () => "new"]], { priorityLevel: "type" in options ? 1 : 0 });
  const closing = old.close();
  for (let n = 0; n < 10; n++) expect(await lastValueFrom(caller.send("t", "quick"))).toBe(answering);
  finish();
  await closing;
  expect([await slow, await scene.backlog("t"), scene.log]).toEqual(["old", 0, []]);
});

it.each(["emit", "send"] as const)(
  "the only instance answers its own handler of %s during the shutdown",
  async (call) => {
    const scene = await Scene.start();
    const caller = scene.caller();
    const { handler, started, finish } = slowly("answer");
    const answers: unknown[] = [];
    const asking: Method = [
      call === "emit" ? EventPattern("t") : MessagePattern("t"),
      async () => answers.push(await lastValueFrom(caller.send("ask", await handler("slow")))),
    ];
    const app = await scene.serve([asking, [MessagePattern("ask"), handler]], { client: scene.t.client });
    const sent = lastValueFrom(caller[call]("t", 1));
    await started;
    const closing = app.close();
    finish();
    await Promise.all([closing, sent]);
    expect([answers, await scene.backlog("t"), await scene.backlog("ask")]).toEqual([["answer"], 0, 0]);
    expect((await scene.t.admin.topics.stats("ask")).subscriptions.s?.consumers).toEqual([]);
  },
);

it("passes a request to the next instance after drainTimeoutMs", async () => {
  const scene = await Scene.start();
  const { handler, started } = slowly("old");
  const old = await scene.serve([[MessagePattern("t"), handler]], { drainTimeoutMs: 50 });
  const slow = lastValueFrom(scene.caller().send("t", "slow"));
  await started;
  await old.close();
  expect(await scene.backlog("t")).toBe(1);
  await scene.serve([[MessagePattern("t"), (data) => `new ${data}`]]);
  expect(await slow).toBe("new slow");
});

it("refuses to start if Nest lacks the method that it wraps", async () => {
  const scene = await Scene.start();
  const { prototype } = RpcExceptionsHandler;
  const { handle } = prototype;
  onTestFinished(() => void Object.assign(prototype, { handle }));
  Object.assign(prototype, { handle: undefined });
  expect(() => scene.server()).toThrow(/has no RpcExceptionsHandler.handle/);
});

it("refuses to start if Nest has no registry of servers", async () => {
  const scene = await Scene.start();
  const { prototype } = ModulesContainer;
  const { getRpcTargetRegistry } = prototype;
  onTestFinished(() => void Object.assign(prototype, { getRpcTargetRegistry }));
  Object.assign(prototype, { getRpcTargetRegistry: undefined });
  expect(() => scene.server()).toThrow(/use Nest 11.1.4 to 12/);
});

it("drains an event handler that has passed its time limit", async () => {
  const scene = await Scene.start();
  const { handler, finish } = slowly("late");
  const expired = Promise.withResolvers<void>();
  const app = await scene.serve([[EventPattern("t"), handler]], {
    handlerTimeoutMs: 1,
    onError: () => void expired.resolve(),
  });
  scene.caller().emit("t", "slow");
  await expired.promise;
  const closing = app.close();
  expect(await Promise.race([closing, scene.t.time.advance(1000).then(() => "waiting")])).toBe("waiting");
  finish();
  await closing;
});

it("leaves a subscription that has ended, and shows that and the close in its health", async () => {
  const scene = await Scene.start();
  const app = await scene.serve([[EventPattern("t"), () => Promise.reject(new Error("x"))]], { onError: () => "stop" });
  await scene.t.client.send("t", "1");
  expect(await scene.backlog("t")).toBe(1);
  expect((await scene.t.admin.topics.stats("t")).subscriptions.s?.consumers).toEqual([]);
  expect(app.unwrap<PulsarClient>().health()).toMatchObject({ ready: false, state: "open" });
  await app.close();
  expect(app.unwrap<PulsarClient>().health().state).toBe("closed");
});

it("closes a caller whose broker is lost, and counts its events in a few lines", async () => {
  const scene = await Scene.start();
  await scene.compile([]);
  const caller = scene.caller();
  await lastValueFrom(caller.emit("t", 0));
  await scene.t.cluster.faults.broker(0).kill();
  for (let n = 0; n < 100; n++) caller.emit("t", n);
  const closing = caller.close().then(() => "closed");
  const passed = scene.t.time.advance(10_000);
  expect(await Promise.race([closing, passed])).toBe("closed");
  await passed;
  expect(scene.log.join()).toContain("may be lost: 100");
  expect(scene.log.filter((line) => line.includes("cannot send an event"))).toHaveLength(11);
});
