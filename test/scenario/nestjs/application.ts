// Builds Nest applications without the syntax of decorators, which the compiler options of this repository exclude.
import {
  Catch,
  Controller,
  type ExceptionFilter,
  type INestMicroservice,
  type LoggerService,
  type ModuleMetadata,
  type Type,
  UseFilters,
} from "@nestjs/common";
import { Ctx, Payload } from "@nestjs/microservices";
import { Test, type TestingModule } from "@nestjs/testing";
import {
  ClientPulsar,
  type ClientPulsarOptions,
  type PulsarContext,
  PulsarModule,
  ServerPulsar,
  type ServerPulsarOptions,
} from "@pulsewire/client/nestjs";
import { startTestCluster, type TestCluster, type TestClusterOptions } from "@pulsewire/server/testing";
import { onTestFinished } from "vitest";

/** The decorators of a method, and its body. */
export type Method = [...MethodDecorator[], (data: never, context: PulsarContext) => unknown];

/** Returns a controller whose methods get the payload and the context. */
export function controllerOf(...methods: Method[]): Type {
  class Handlers {}
  for (const [index, method] of methods.entries()) {
    const name = `method${index}`;
    const body = method.at(-1) as (...args: unknown[]) => unknown;
    const descriptor = { value: { [name]: (...args: unknown[]) => body(...args) }[name] };
    Object.defineProperty(Handlers.prototype, name, descriptor);
    Reflect.defineMetadata("design:paramtypes", [Object, Object], Handlers.prototype, name);
    Payload()(Handlers.prototype, name, 0);
    Ctx()(Handlers.prototype, name, 1);
    for (const decorate of method.slice(0, -1) as MethodDecorator[]) decorate(Handlers.prototype, name, descriptor);
  }
  Controller()(Handlers);
  return Handlers;
}

/** Returns a decorator that applies a filter for all errors. */
export function filter(handle: ExceptionFilter["catch"]): MethodDecorator {
  class Filter {
    catch = handle;
  }
  Catch()(Filter);
  return UseFilters(new Filter());
}

/** Returns a logger for Nest that collects warnings and errors. */
export function loggerOf(lines: string[]): LoggerService {
  const collect = (text: unknown): void => void lines.push(String(text));
  return { log: () => undefined, warn: collect, error: collect };
}

/** A test cluster with the applications and callers of one test. All of them close when the test ends. */
export class Scene {
  readonly t: TestCluster;
  readonly log: string[] = [];

  constructor(t: TestCluster) {
    this.t = t;
  }

  static async start(settings: TestClusterOptions["settings"] = {}): Promise<Scene> {
    const t = await startTestCluster({ clock: "virtual", network: "memory", settings });
    onTestFinished(() => t.close());
    return new Scene(t);
  }

  compile(methods: Method[], metadata: ModuleMetadata = {}): Promise<TestingModule> {
    return Test.createTestingModule({ imports: [PulsarModule], controllers: [controllerOf(...methods)], ...metadata })
      .setLogger(loggerOf(this.log))
      .compile();
  }

  server(options: Partial<ServerPulsarOptions> = {}): ServerPulsar {
    return new ServerPulsar({ client: this.t.clientOptions, subscription: "s", ...options });
  }

  async serve(
    methods: Method[],
    options?: Partial<ServerPulsarOptions>,
    metadata?: ModuleMetadata,
  ): Promise<INestMicroservice> {
    const app = (await this.compile(methods, metadata)).createNestMicroservice({ strategy: this.server(options) });
    onTestFinished(() => app.close());
    await app.listen();
    return app;
  }

  caller(options: Partial<ClientPulsarOptions> = {}): ClientPulsar {
    const caller = new ClientPulsar({ client: this.t.clientOptions, replyTopic: "replies", ...options });
    onTestFinished(() => caller.close());
    return caller;
  }

  /** Returns the number of unacknowledged messages, once nothing is in flight. */
  async backlog(topic: string, subscription = "s"): Promise<number | undefined> {
    await this.t.settle();
    return (await this.t.admin.topics.stats(topic)).subscriptions[subscription]?.msgBacklog;
  }
}
