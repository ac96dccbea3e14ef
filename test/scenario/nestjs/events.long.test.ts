import { UseGuards, UseInterceptors, UsePipes } from "@nestjs/common";
import { EventPattern, MessagePattern, RpcException, Transport } from "@nestjs/microservices";
import { defineTopic, FinalError, jsonSchema, MessageId } from "@pulsewire/client";
import { ClientPulsar, PULSAR_TRANSPORT, PulsarRecord } from "@pulsewire/client/nestjs";
import { Effect, Exit, Option } from "effect";
import { concat, EMPTY, from, lastValueFrom, map, NEVER, type Observable, of, throwError } from "rxjs";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { filter, type Method, Scene } from "./application.ts";

const Order = z.object({ customer: z.string(), amount: z.number() });
const orders = defineTopic("orders", { schema: jsonSchema(Order), key: (order) => order.customer });
const deadLetterPolicy = { maxRedeliverCount: 3 };

function fail(): never {
  throw new RangeError("no database");
}

it("sends plain JSON in call order, and acknowledges it after the handler", async () => {
  const scene = await Scene.start();
  const received: unknown[] = [];
  await scene.serve([[EventPattern("t"), (data) => received.push(data)]]);
  const caller = scene.caller();
  // The first value resembles a packet of Nest.
  const values = [{ pattern: "other", data: 1 }, "text", 0, false, [1], { id: 2n ** 60n }];
  const ids = await Promise.all(values.map((value) => lastValueFrom(caller.emit("t", value))));
  expect(ids[0]).toBeInstanceOf(MessageId);
  expect(await scene.backlog("t")).toBe(0);
  expect(received).toEqual(values);
  const [first] = await scene.t.messages("t");
  expect([first?.text(), first?.properties]).toEqual(['{"pattern":"other","data":1}', {}]);
});

it.each([
  ["an array with a failing promise", () => [Promise.resolve(), Promise.reject(new Error("no database"))], 1],
  ["an array with a failing observable", async () => [throwError(() => new Error("no database"))], 1],
  ["an open subscription", () => NEVER.subscribe(), 1],
  ["a function", () => () => 1, 1],
  ["an Effect that has not run", async () => Effect.sync(() => 1), 1],
  ["an array with a failed Exit", () => [Exit.succeed(1), Exit.fail("no database")], 1],
  ["an Option and an Exit that has succeeded", () => [Option.none(), Exit.succeed(1)], 0],
  ["a store", () => ({ getState: () => 1, "@@observable": () => NEVER }), 0],
  ["an array of finished work", () => [Promise.resolve(), of(1), 2], 0],
])("acknowledges an event only if the work in its result succeeds: %s", async (_, handler, backlog) => {
  const scene = await Scene.start();
  await scene.serve([[EventPattern("t"), handler]]);
  await lastValueFrom(scene.caller().emit("t", 1));
  expect(await scene.backlog("t")).toBe(backlog);
});

it("fails an event that would lose a part or keep a secret", async () => {
  const scene = await Scene.start();
  const caller = scene.caller();
  const logins = defineTopic("t", { schema: jsonSchema(z.object({ password: z.string().transform(btoa) })) });
  await lastValueFrom(caller.emit("t", { none: null }));
  await expect(lastValueFrom(caller.emit("t", { roles: new Set(["admin"]) }))).rejects.toThrow("roles must be");
  await expect(lastValueFrom(caller.emit(logins, { password: "x" }))).rejects.toThrow("password would be stored");
  expect(await scene.t.messages("t")).toHaveLength(1);
});

it("uses the schema and the key of a definition, on a Key_Shared subscription", async () => {
  const scene = await Scene.start();
  const received: unknown[] = [];
  await scene.serve([[EventPattern(orders), (data, context) => received.push([data, context.getMessage().key])]]);
  const caller = scene.caller();
  caller.emit(orders, { customer: "c-7", amount: 3 });
  await expect(lastValueFrom(caller.emit(orders, { customer: 7 }))).rejects.toMatchObject({ code: "SchemaEncoding" });
  await scene.t.settle();
  expect(received).toEqual([[{ customer: "c-7", amount: 3 }, "c-7"]]);
  expect((await scene.t.admin.topics.stats("orders")).subscriptions.s?.type).toBe("Key_Shared");
  expect(scene.log.join()).toContain("cannot send an event");
});

it("gives the handler the fields of a record, after its delay", async () => {
  const scene = await Scene.start();
  const seen: unknown[] = [];
  await scene.serve([
    [
      EventPattern("t"),
      (data, c) => seen.push(data, c.getMessage().key, c.getMetadata(), c.getTopic(), c.getPattern(), c.getAttempt()),
    ],
  ]);
  const record = new PulsarRecord(null, { key: "k", properties: { a: "b" }, deliverAfterMs: 3_600_000 });
  await lastValueFrom(scene.caller().emit("t", record));
  await scene.t.settle();
  expect(seen).toEqual([]);
  await scene.t.time.advance(3_600_000);
  await scene.t.settle();
  expect(seen).toEqual([null, "k", { a: "b" }, "persistent://public/default/t", "t", 1]);
});

it("names the topic of an object pattern, in the chosen namespace", async () => {
  const scene = await Scene.start();
  const namespace = "public/shop";
  await scene.t.admin.namespaces.create(namespace);
  const topics: string[] = [];
  const pattern = { role: "a/b", cmd: { name: "user.create", version: 2 } };
  await scene.serve([[EventPattern([pattern, 7]), (_, context) => topics.push(context.getTopic())]], { namespace });
  const caller = scene.caller({ namespace });
  caller.emit({ cmd: { version: 2, name: "user.create" }, role: "a/b" }, 1);
  await lastValueFrom(caller.emit(7, 1));
  await scene.t.settle();
  expect(topics.sort()).toEqual([
    "persistent://public/shop/7",
    "persistent://public/shop/cmd.name=user.create:cmd.version=2:role=a~002fb",
  ]);
});

describe.each([
  ["with PulsarModule", undefined],
  ["without PulsarModule", { imports: [] }],
])("%s, does not acknowledge an event if", (_, metadata) => {
  const on = EventPattern("t");
  it.each<[string, Method[]]>([
    ["its handler throws", [[on, fail]]],
    ["its handler rejects with an RpcException", [[on, () => Promise.reject(new RpcException("no"))]]],
    ["its Observable fails after a value", [[on, () => concat(of(1), throwError(fail))]]],
    ["a guard refuses it", [[on, UseGuards({ canActivate: () => false }), () => undefined]]],
    ["a pipe rejects it", [[on, UsePipes({ transform: fail }), () => undefined]]],
    ["a filter throws", [[on, filter(fail), fail]]],
    ["an asynchronous filter fails", [[on, filter(async () => throwError(fail)), () => throwError(fail)]]],
    [
      "one of its handlers fails",
      [
        [on, () => EMPTY],
        [on, async () => fail()],
      ],
    ],
  ])("%s", async (_, methods) => {
    const scene = await Scene.start();
    await scene.serve(methods, {}, metadata);
    await lastValueFrom(scene.caller().emit("t", 1));
    expect(await scene.backlog("t")).toBe(1);
    expect(scene.log.join()).toContain("the handler failed");
  });
});

it("acknowledges only after an Observable has completed", async () => {
  const scene = await Scene.start();
  const started = Promise.withResolvers<void>();
  const finish = Promise.withResolvers<void>();
  const handler = (): Observable<unknown> => {
    started.resolve();
    return concat(of(1), from(finish.promise));
  };
  await scene.serve([[EventPattern("t", { acknowledgmentGroupTimeMs: 0 }), handler]]);
  scene.caller().emit("t", 1);
  await started.promise;
  expect((await scene.t.admin.topics.stats("t")).subscriptions.s?.msgBacklog).toBe(1);
  finish.resolve();
  expect(await scene.backlog("t")).toBe(0);
});

it("retries only the subscription whose handler has failed", async () => {
  const scene = await Scene.start();
  const calls: string[] = [];
  await scene.serve([
    [EventPattern("t"), () => calls.push("first")],
    [EventPattern("t"), () => calls.push("second")],
    [
      EventPattern("t", { subscription: "audit", negativeAckRedeliveryDelayMs: 600_000 }),
      (_, context) => (context.getAttempt() === 1 ? fail() : calls.push("audit")),
    ],
  ]);
  await lastValueFrom(scene.caller().emit("t", 1));
  expect([await scene.backlog("t"), await scene.backlog("t", "audit")]).toEqual([0, 1]);
  await scene.t.time.advance(700_000);
  expect(await scene.backlog("t", "audit")).toBe(0);
  expect(calls).toEqual(["first", "second", "audit"]);
});

describe("sends to the dead-letter topic at once, with the reason", () => {
  const on = EventPattern("t", { deadLetterPolicy });
  const final = (): never => {
    throw new FinalError("no such customer");
  };
  it.each<[string, string, Method, string, object?]>([
    ["a FinalError", "1", [on, final], "no such customer"],
    ["one without the module", "1", [on, final], "no such", { imports: [] }],
    ["one from a filter", "1", [on, filter(() => throwError(() => new FinalError("bad"))), fail], "bad"],
    ["a payload that is not JSON", "{", [on, () => undefined], "SchemaDecoding"],
  ])("%s", async (_, payload, method, reason, metadata) => {
    const scene = await Scene.start();
    await scene.serve([method], {}, metadata);
    await scene.t.client.send("t", payload);
    expect(await scene.backlog("t")).toBe(0);
    const [letter] = await scene.t.messages("t-s-DLQ");
    expect(letter?.properties.DEAD_LETTER_MESSAGE).toContain(reason);
  });
});

it("gives onError the error that the handler has thrown", async () => {
  const scene = await Scene.start();
  const errors: unknown[] = [];
  const onError = (error: unknown): "acknowledge" => {
    errors.push(error);
    return "acknowledge";
  };
  await scene.serve([[EventPattern("t"), fail]], { onError });
  await lastValueFrom(scene.caller().emit("t", 1));
  expect(await scene.backlog("t")).toBe(0);
  expect(errors).toEqual([new RangeError("no database")]);
});

it("applies pipes, interceptors and serializers", async () => {
  const scene = await Scene.start();
  const utf8 = new TextEncoder();
  await scene.serve(
    [
      [
        MessagePattern("t"),
        UsePipes({ transform: (value: string) => `${value} pipe` }),
        UseInterceptors({
          intercept: (_: unknown, next: { handle(): Observable<string> }) =>
            next.handle().pipe(map((text) => `${text} interceptor`)),
        }),
        (data) => data,
      ],
    ],
    {
      deserializer: { deserialize: (bytes, options) => ({ pattern: options?.channel, data: `${Buffer.from(bytes)}` }) },
      serializer: { serialize: ({ response }) => utf8.encode(`<${response}>`) },
    },
  );
  const caller = scene.caller({
    serializer: { serialize: ({ data }) => utf8.encode(`<${data}>`) },
    deserializer: { deserialize: (bytes) => ({ id: "", response: `${Buffer.from(bytes)}`, isDisposed: true }) },
  });
  expect(await lastValueFrom(caller.send("t", "x"))).toBe("<<x> pipe interceptor>");
});

it("sends bytes to a definition, and rejects them for a pattern of JSON", async () => {
  const scene = await Scene.start();
  const files = defineTopic("files");
  const received: string[] = [];
  await scene.serve([[EventPattern(files), (data: Uint8Array) => received.push(`${Buffer.from(data)}`)]]);
  const caller = scene.caller();
  const bytes = Buffer.from("abc");
  await expect(lastValueFrom(caller.emit("t", bytes))).rejects.toThrow(/cannot send bytes/);
  await expect(lastValueFrom(caller.send({ cmd: "t" }, new PulsarRecord(bytes)))).rejects.toThrow(/cannot send bytes/);
  await lastValueFrom(caller.emit(files, bytes));
  await scene.t.settle();
  expect(received).toEqual(["abc"]);
});

it("emits and acknowledges in one transaction", async () => {
  const scene = await Scene.start();
  const caller = scene.caller();
  const invoices: unknown[] = [];
  await scene.serve([
    [
      EventPattern("t", { transaction: true }),
      async (_, context) => {
        const record = new PulsarRecord(context.getAttempt(), { transaction: context.getTransaction() });
        await lastValueFrom(caller.emit("invoices", record));
        if (context.getAttempt() === 1) await lastValueFrom(caller.send("question", record));
      },
    ],
    [EventPattern("invoices"), (data) => invoices.push(data)],
  ]);
  await lastValueFrom(caller.emit("t", 1));
  expect([await scene.backlog("t"), invoices]).toEqual([1, []]);
  expect(scene.log.join()).toContain("a request cannot be part of a transaction");
  await scene.t.time.advance(61_000);
  expect([await scene.backlog("t"), invoices]).toEqual([0, [2]]);
});

it("rejects getTransaction without the option", async () => {
  const scene = await Scene.start();
  await scene.serve([[EventPattern("t"), (_, context) => context.getTransaction()]]);
  await lastValueFrom(scene.caller().emit("t", 1));
  expect(await scene.backlog("t")).toBe(1);
  expect(scene.log.join()).toContain("getTransaction needs an event handler with the option transaction");
});

it("leaves the handlers of other transports alone", async () => {
  const scene = await Scene.start();
  await scene.serve([
    [EventPattern("ours", PULSAR_TRANSPORT), () => undefined],
    [EventPattern("their/route", Transport.MQTT), () => undefined],
  ]);
  expect(await scene.t.admin.topics.list("public/default")).toEqual(["persistent://public/default/ours"]);
});

it.each(["users/get", "/users/get", "a/b/c/d"])("keeps the pattern %s in its namespace", async (pattern) => {
  const scene = await Scene.start();
  await scene.serve([[MessagePattern(pattern), (_, context) => context.getTopic()]]);
  const topic = await lastValueFrom(scene.caller().send(pattern, 1));
  expect(topic).toBe(`persistent://public/default/${pattern.replaceAll("/", "~002f")}`);
});

it("rejects numbers that JSON lacks in a request, and replies with null for them", async () => {
  const scene = await Scene.start();
  await scene.serve([[MessagePattern("t"), (data) => [data, -1 / 0]]]);
  const caller = scene.caller();
  await expect(lastValueFrom(caller.send("t", [1 / 0]))).rejects.toMatchObject({ code: "SchemaEncoding" });
  expect(await lastValueFrom(caller.send("t", 1))).toEqual([1, null]);
});

it.each<[string, object, number]>([
  ["does not keep their order", {}, 1],
  ["does not keep their order", { type: "Shared" }, 0],
  ["Give the handler a deadLetterPolicy", {}, 1],
  ["Give the handler a deadLetterPolicy", { deadLetterPolicy }, 0],
])("warns '%s' with the options %j %i times", async (text, options, times) => {
  const scene = await Scene.start();
  await scene.serve([[EventPattern("t", options), () => Promise.reject(new FinalError("never"))]]);
  for (const key of "ab") await scene.t.client.send("t", "1", { key });
  await scene.t.settle();
  expect(scene.log.filter((line) => line.includes(text))).toHaveLength(times);
});

describe("rejects", () => {
  const idle = (): void => undefined;
  it.each<[string, MethodDecorator[], RegExp]>([
    ["an unknown option", [EventPattern("t", { subscriptionType: "Shared" })], /did you mean type/],
    ["an invalid option of run", [EventPattern("t", { concurrency: 0 })], /concurrency must be/],
    ["a schema beside the pattern", [EventPattern("t", { schema: orders.schema })], /has no option schema/],
    ["a pattern that is no topic", [EventPattern("persistent://a/b")], /is not a topic name/],
    ["a transaction for a request", [MessagePattern("t", { transaction: true })], /cannot have the option transaction/],
    [
      "a breaker for a request",
      [MessagePattern("t", { circuitBreaker: { probe: idle } })],
      /cannot have the option circuitB/,
    ],
    ["a breaker without a probe", [EventPattern("t", { circuitBreaker: true })], /probe.*UnavailableError/],
    ["an invalid transaction", [EventPattern("t", { transaction: "yes" })], /transaction must be/],
    ["an onError that is no function", [EventPattern("t", { onError: "stop" })], /onError must be/],
    ...["order.*", "order.>", "order.#", "order/+/paid", "order*"].map(
      (pattern): [string, MethodDecorator[], RegExp] => [
        `the pattern ${pattern}`,
        [EventPattern(pattern)],
        /has a wildcard/,
      ],
    ),
    ["a missing pattern", [EventPattern()], /a pattern must be a string/],
    ["two answers to one request", [MessagePattern("t"), MessagePattern("t")], /cannot share it/],
    ["two schemas on one subscription", [EventPattern(orders), EventPattern("orders")], /different schemas/],
    [
      "options that contradict each other",
      [EventPattern("t", { concurrency: 1 }), EventPattern("t", { concurrency: 2 })],
      /differ in the option concurrency/,
    ],
  ])("%s at the start, and stays unsubscribed", async (_, patterns, message) => {
    const scene = await Scene.start();
    const methods = [EventPattern("first"), ...patterns].map((pattern): Method => [pattern, idle]);
    await scene.t.admin.subscriptions.create("first", "s", "earliest");
    await expect(scene.serve(methods, { client: scene.t.client })).rejects.toThrow(message);
    expect((await scene.t.admin.topics.stats("first")).subscriptions.s?.consumers).toEqual([]);
  });

  const client = { serviceUrl: "pulsar://127.0.0.1:1" };
  it.each<[unknown, RegExp]>([
    [undefined, /accepts an object with client/],
    [{}, /client must be/],
    [{ client: { url: "x" } }, /did you mean serviceUrl/],
    [{ client, requestTimeoutMs: 0 }, /at least 1/],
    [{ client, replyTopic: "answers" }, /ends in "replies"/],
    [{ client, replyTopic: "non-persistent://public/default/replies" }, /must be a persistent topic/],
    [{ client, namespace: "shop" }, /tenant\/namespace/],
    [{ client, serializer: JSON.stringify }, /the method serialize/],
  ])("the options %j of a caller", (options, message) => {
    expect(() => new ClientPulsar(options as never)).toThrow(message);
  });
});
