import {
  BadRequestException,
  HttpException,
  type ModuleMetadata,
  type NestInterceptor,
  Scope,
  UseGuards,
  UseInterceptors,
  UsePipes,
} from "@nestjs/common";
import { APP_GUARD, APP_INTERCEPTOR } from "@nestjs/core";
import { EventPattern, MessagePattern, RpcException } from "@nestjs/microservices";
import { FinalError, UnavailableError } from "@pulsewire/client";
import { catchError, EMPTY, lastValueFrom, mergeWith, NEVER, of, retry, throwError } from "rxjs";
import { describe, expect, it } from "vitest";
import { filter, type Method, Scene } from "./application.ts";

const on = EventPattern("t", { deadLetterPolicy: { maxRedeliverCount: 1 } });
const idle = (): void => undefined;
const passing: NestInterceptor = { intercept: (_, next) => next.handle() };

function throwing(error: unknown): () => never {
  return () => {
    throw error;
  };
}

/** Sends an event, lets all attempts pass, and returns the attempts and the reason of each dead letter. */
async function lettersOf(scene: Scene, method: Method, metadata?: ModuleMetadata): Promise<string[]> {
  await scene.serve([method], {}, { imports: [], ...metadata });
  await scene.t.client.send("t", "1");
  for (let round = 0; round < 3; round++) {
    await scene.t.settle();
    await scene.t.time.advance(61_000);
  }
  expect(await scene.backlog("t")).toBe(0);
  return (await scene.t.messages("t-s-DLQ")).map(
    ({ properties }) => `${properties.DEAD_LETTER_ATTEMPTS}: ${properties.DEAD_LETTER_MESSAGE}`,
  );
}

describe.each<[string, () => Error, MethodDecorator[], string]>([
  ["retries, although a filter swallows it,", () => new Error("down"), [filter(() => EMPTY)], "2: down"],
  ["ends the attempts at", () => new FinalError("never"), [], "1: never"],
])("%s the error of", (_, errorOf, filters, letter) => {
  const fail = throwing(errorOf());
  // Like `timeout`, it fails while the handler still runs.
  const impatient: NestInterceptor = { intercept: (_, next) => next.handle().pipe(mergeWith(throwError(errorOf))) };
  it.each<[string, Method, ModuleMetadata["providers"]?]>([
    ["a handler", [fail]],
    ["a guard", [UseGuards({ canActivate: fail }), idle]],
    ["a global guard", [idle], [{ provide: APP_GUARD, useValue: { canActivate: fail } }]],
    ["a global interceptor", [() => NEVER], [{ provide: APP_INTERCEPTOR, useValue: impatient }]],
    ["a provider of the request", [idle], [{ provide: APP_GUARD, scope: Scope.REQUEST, useFactory: fail }]],
  ])("%s", async (_, method, providers = []) => {
    expect(await lettersOf(await Scene.start(), [on, ...filters, ...method], { providers })).toEqual([letter]);
  });
});

describe.each<[string, MethodDecorator[]]>([
  ["without an interceptor", []],
  ["behind an interceptor", [UseInterceptors(passing)]],
])("%s, obeys a filter that", (_, interceptors) => {
  const final = new FinalError("never");
  it.each<[string, () => unknown, string]>([
    ["throws a FinalError", throwing(final), "1: never"],
    ["rejects with one", () => Promise.reject(final), "1: never"],
    ["resolves with an Observable that fails with one", async () => throwError(() => final), "1: never"],
    ["returns a plain value", () => ({ status: "error" }), "2: down"],
    ["resolves with nothing", async () => undefined, "2: down"],
  ])("%s", async (_, handle, letter) => {
    const method: Method = [on, filter(handle), ...interceptors, throwing(new Error("down"))];
    expect(await lettersOf(await Scene.start(), method)).toEqual([letter]);
  });
});

it.each<[string, NestInterceptor["intercept"], number]>([
  ["skips the handler", () => EMPTY, 0],
  ["recovers with a value", (_, next) => next.handle().pipe(catchError(() => of("cached"))), 1],
  ["retries the handler", (_, next) => next.handle().pipe(retry(1)), 2],
])("acknowledges an event if an interceptor %s", async (_, intercept, expectedCalls) => {
  const scene = await Scene.start();
  let calls = 0;
  const handler = (): void => {
    if (++calls === 1) throw new Error("down");
  };
  await scene.serve([[on, UseInterceptors({ intercept }), handler]]);
  await scene.t.client.send("t", "1");
  expect([await scene.backlog("t"), calls]).toEqual([0, expectedCalls]);
});

it.each<[string, unknown, string]>([
  ["a ValidationPipe", new BadRequestException(["id is empty", "amount is text"]), "2: id is empty; amount is text"],
  ["an HttpException with an object", new HttpException({ field: "id" }, 422), '2: {"field":"id"}'],
  ["an RpcException with an object", new RpcException({ code: 3 }), '2: {"code":3}'],
  ["an RpcException with a FinalError", new RpcException(new FinalError("never")), "1: never"],
  ["a failed request", { status: "error", message: "no stock" }, "2: no stock"],
])("puts the reason of %s into the log and the dead letter", async (_, error, letter) => {
  const scene = await Scene.start();
  expect(await lettersOf(scene, [on, UsePipes({ transform: throwing(error) }), idle])).toEqual([letter]);
  expect(scene.log.find((line) => line.includes("the handler failed"))).toContain(letter.slice("2: ".length));
});

it("gives onError an HttpException as it was thrown", async () => {
  const scene = await Scene.start();
  const error = new BadRequestException(["id is empty"]);
  await scene.serve([[on, throwing(error)]], { onError: (given) => (given === error ? "deadLetter" : undefined) });
  await scene.t.client.send("t", "1");
  expect(await scene.backlog("t")).toBe(0);
  const [letter] = await scene.t.messages("t-s-DLQ");
  expect(letter?.properties).toMatchObject({
    DEAD_LETTER_ERROR: "BadRequestException",
    DEAD_LETTER_MESSAGE: "id is empty",
  });
});

describe.each<[string, Parameters<typeof filter>[0]]>([
  ["is made for HTTP", (_, host) => host.switchToHttp().getResponse().status(500)],
  ["rejects", () => Promise.reject(new TypeError("of the filter"))],
])("behind a filter that %s", (_, handle) => {
  it.each([
    [new Error("down"), "2: down"],
    [new FinalError("never"), "1: never"],
  ])("an event fails with %s", async (error, letter) => {
    const scene = await Scene.start();
    expect(await lettersOf(scene, [on, filter(handle), throwing(error)])).toEqual([letter]);
    expect(scene.log.filter((line) => line.includes("an exception filter has thrown"))).toHaveLength(1);
  });

  it("a request's error reaches the caller or the log", async () => {
    const scene = await Scene.start();
    const errors = [new RpcException("no stock"), new Error("secret")];
    await scene.serve([[MessagePattern("t"), filter(handle), (n: number) => throwError(() => errors[n])]]);
    const caller = scene.caller();
    await expect(lastValueFrom(caller.send("t", 0))).rejects.toMatchObject({ message: "no stock" });
    await expect(lastValueFrom(caller.send("t", 1))).rejects.toMatchObject({ message: "Internal server error" });
    expect(scene.log.join()).toContain("secret");
  });
});

it.each([new RpcException("other"), new UnavailableError("other")])(
  "keeps a FinalError if a filter reports %s",
  async (other) => {
    const method: Method = [on, filter(() => throwError(() => other)), throwing(new FinalError("never"))];
    expect(await lettersOf(await Scene.start(), method)).toEqual(["1: never"]);
  },
);

it.each<[string, Error, boolean]>([
  ["an UnavailableError", new UnavailableError("down"), false],
  ["one in an RpcException", new RpcException(new UnavailableError("down")), false],
  ["a probe", new Error("down"), true],
])(
  "with %s, events wait out an outage behind a broken filter, and requests are answered",
  async (_, error, hasProbe) => {
    const scene = await Scene.start();
    let isDown = true;
    const handled = new Set<number>();
    const handler = (n: number): unknown => (isDown ? Promise.reject(error) : handled.add(n));
    const broken = filter(throwing(new TypeError("of the filter")));
    await scene.serve(
      [
        [on, broken, handler],
        [MessagePattern("ask"), broken, handler],
      ],
      { circuitBreaker: hasProbe && { probe: () => !isDown } },
    );
    const caller = scene.caller();
    for (let n = 0; n < 20; n++) {
      await lastValueFrom(caller.emit("t", n));
      await expect(lastValueFrom(caller.send("ask", n))).rejects.toMatchObject({ status: "error" });
    }
    await scene.t.time.advance(300_000);
    isDown = false;
    await scene.t.time.advance(120_000);
    expect([await scene.backlog("t"), handled.size]).toEqual([0, 20]);
  },
);

it("logs a failed event once", async () => {
  const scene = await Scene.start();
  await scene.serve([[on, throwing(new Error("no stock"))]]);
  await scene.t.client.send("t", "1");
  await scene.t.settle();
  expect(scene.log.filter((line) => line.includes("no stock"))).toHaveLength(1);
});

it.each(["emit", "send"] as const)("limits and redacts the log of failures after %s", async (verb) => {
  const scene = await Scene.start();
  const pattern = verb === "send" ? MessagePattern("t") : EventPattern("t", { onError: idle });
  await scene.serve([[pattern, throwing(new Error("postgres://app:hunter2@db"))]]);
  const caller = scene.caller();
  await Promise.allSettled(Array.from({ length: 30 }, (_, n) => lastValueFrom(caller[verb]("t", n))));
  await scene.t.settle();
  expect(scene.log).toEqual(Array(10).fill(expect.stringContaining("postgres://[redacted]@db")));
});

it.each([{ iban: "DE89" }, new HttpException({ request: { iban: "DE89" } }, 503)])(
  "keeps the data in %s for the dead letter",
  async (error) => {
    const scene = await Scene.start();
    expect(await lettersOf(scene, [on, throwing(error)])).toEqual([expect.stringContaining("DE89")]);
    expect(scene.log.join()).not.toContain("DE89");
  },
);
