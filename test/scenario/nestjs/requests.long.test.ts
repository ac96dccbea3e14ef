import { EventPattern, MessagePattern, RpcException } from "@nestjs/microservices";
import { type PulsarContext, PulsarRecord } from "@pulsewire/client/nestjs";
import { Effect, Exit } from "effect";
import {
  concat,
  EMPTY,
  finalize,
  lastValueFrom,
  NEVER,
  type Observable,
  of,
  range,
  take,
  tap,
  throwError,
  toArray,
} from "rxjs";
import { expect, it } from "vitest";
import { filter, Scene } from "./application.ts";

const REPLIES = "persistent://public/default/replies";

/** Resolves with the values of a request and, if it has failed, its error. */
function outcomeOf(request: Observable<unknown>): Promise<unknown[]> {
  const seen: unknown[] = [];
  return new Promise((resolve) => {
    request.subscribe({
      next: (value) => seen.push(value),
      error: (error: unknown) => resolve([...seen, { error }]),
      complete: () => resolve(seen),
    });
  });
}

const failure = (message: unknown): object => ({ error: { status: "error", message } });
const failureWith = (code: string): object => ({ error: expect.objectContaining({ code }) });
const emptied = (path: string): object =>
  failure(expect.stringContaining(`${path} must be a value that JSON can hold`));
const circle: unknown[] = [];
circle.push(circle);

it.each<[string, () => unknown, unknown[]]>([
  ["a value", async () => ({ at: new Date(0), id: 2n ** 60n }), [{ at: "1970-01-01T00:00:00.000Z", id: 2n ** 60n }]],
  ["null", () => null, [null]],
  ["nothing", () => undefined, []],
  ["an empty Observable", () => EMPTY, []],
  ["the values of an Observable", () => range(0, 4), [0, 1, 2, 3]],
  ["an RpcException", () => Promise.reject(new RpcException({ code: 7 })), [{ error: { code: 7 } }]],
  ["an error without its text", () => Promise.reject(new Error("secret")), [failure("Internal server error")]],
  [
    "an error after a value",
    () =>
      concat(
        of(1),
        throwError(() => new RpcException("no")),
      ),
    [1, failure("no")],
  ],
  ["an error for a function", () => () => 1, [failure(expect.stringContaining("a function, which nothing calls"))]],
  ["an error for an Effect", async () => [Effect.sync(() => 1)], [failure(expect.stringContaining("runPromise"))]],
  [
    "an error for a failed Exit",
    () => Exit.fail("secret"),
    [failure(expect.stringMatching(/a failed Exit.*effect\)$/))],
  ],
  ["an error for a Set", () => ({ roles: new Set(["admin"]) }), [emptied("response.roles")]],
  ["an error for a Map", async () => new Map([["a", 1]]), [emptied("response")]],
  ["an error for an Error in a result", () => [{ reason: new Error("x") }], [emptied("response.0.reason")]],
  ["an error for a Set between values", () => of(1, new Set([2]), 3), [1, emptied("response")]],
  ["null for NaN and Infinity", () => [Number.NaN, 1 / 0, undefined, new Date("")], [[null, null, null, null]]],
  ["an RpcException with a Set", () => Promise.reject(new RpcException({ ids: new Set() })), [{ error: { ids: {} } }]],
  ["a value that cannot be sent", () => circle, [failure(expect.stringContaining("cannot send the reply"))]],
  ["a value that is too big", () => "x".repeat(6e6), [failure(expect.stringContaining("MessageTooBig"))]],
])("answers with %s, and acknowledges the request", async (_, handler, expected) => {
  const scene = await Scene.start();
  await scene.serve([[MessagePattern({ cmd: "ask" }), handler]]);
  expect(await outcomeOf(scene.caller().send({ cmd: "ask" }, {}))).toEqual(expected);
  expect(await scene.backlog("cmd=ask")).toBe(0);
});

it.each([
  ["throws", (error) => throwError(() => error), [{ error: { status: 400 } }]],
  ["returns", (error) => of({ failed: error }), [{ failed: { status: 400 } }]],
])("answers with the Error that a filter %s", async (_, handle, expected) => {
  const scene = await Scene.start();
  const handler = () => Promise.reject(Object.assign(new Error("x"), { status: 400 }));
  await scene.serve([[MessagePattern("ask"), filter(handle), handler]]);
  expect(await outcomeOf(scene.caller().send("ask", {}))).toEqual(expected);
});

it("answers with a Set for which the serializer has a form", async () => {
  const scene = await Scene.start();
  const serializer = { serialize: (packet) => ({ ...packet, response: [...packet.response] }) };
  await scene.serve([[MessagePattern("ask"), () => new Set(["admin"])]], { serializer });
  expect(await outcomeOf(scene.caller().send("ask", {}))).toEqual([["admin"]]);
});

it("delivers values and errors whose envelope has a key of the serializer", async () => {
  const scene = await Scene.start();
  const serializer = { serialize: (packet) => ({ ...packet, servedBy: "eu-1" }) };
  const declined = throwError(() => new RpcException("card declined"));
  await scene.serve([[MessagePattern("charge"), () => concat(of(1, 2), declined)]], { serializer });
  expect(await outcomeOf(scene.caller().send("charge", {}))).toEqual([1, 2, failure("card declined")]);
});

it("gives each caller its own replies, and keeps no subscription of a caller that has closed", async () => {
  const scene = await Scene.start();
  const double = [MessagePattern("double"), (n: number) => 2 * n] as const;
  await Promise.all([scene.serve([[...double]]), scene.serve([[...double]])]);
  const callers = [scene.caller(), scene.caller({ client: scene.t.client })];
  const answers = Array.from({ length: 300 }, (_, n) => lastValueFrom(callers[n % 2]!.send("double", n)));
  expect(await Promise.all(answers)).toEqual(answers.map((_, n) => 2 * n));
  await Promise.all(callers.map((caller) => caller.close()));
  expect((await scene.t.admin.topics.stats(REPLIES)).subscriptions).toEqual({});
});

it("lets the broker delete the topic of the replies while the service runs, and creates it again", async () => {
  const scene = await Scene.start({ brokerDeleteInactiveTopicsEnabled: true });
  await scene.serve([[MessagePattern("echo"), (data) => data]]);
  const caller = scene.caller();
  expect(await lastValueFrom(caller.send("echo", 1))).toBe(1);
  await caller.close();
  await scene.t.time.advance(600_000);
  expect(await scene.t.admin.topics.list("public/default")).toEqual(["persistent://public/default/echo"]);
  expect(await lastValueFrom(caller.send("echo", 2))).toBe(2);
});

it("keeps the values of an Observable in order on a partitioned topic of replies", async () => {
  const scene = await Scene.start();
  await scene.t.admin.topics.createPartitioned("shop-replies", 3);
  await scene.serve([[MessagePattern("count"), () => range(0, 3000)]]);
  const values = await outcomeOf(scene.caller({ replyTopic: "shop-replies" }).send("count", 0));
  expect(values).toEqual(Array.from({ length: 3000 }, (_, n) => n));
});

it("lets a handler ask its own service", async () => {
  const scene = await Scene.start();
  const caller = scene.caller();
  await scene.serve([[MessagePattern("down"), (n: number) => (n === 0 ? "end" : caller.send("down", n - 1))]]);
  expect(await lastValueFrom(caller.send("down", 3))).toBe("end");
});

it.each(["options", "an existing client"])("drops a request whose time limit has passed, with %s", async (kind) => {
  const scene = await Scene.start();
  const { t } = scene;
  const options = kind === "options" ? {} : { client: t.client };
  const caller = scene.caller({ ...options, requestTimeoutMs: 3_600_000 });
  const short = outcomeOf(caller.send("ask", new PulsarRecord("short", { timeoutMs: 600_000 })));
  const long = outcomeOf(caller.send("ask", "long"));
  await t.settle();
  await t.time.advance(600_000);
  expect(await short).toEqual([failureWith("Timeout")]);
  const handled: unknown[] = [];
  await scene.serve([[MessagePattern("ask"), (data) => handled.push(data)]], options);
  expect(await long).toEqual([1]);
  expect(await scene.backlog("ask")).toBe(0);
  expect(handled).toEqual(["long"]);
});

it("ends an endless answer at the time limit, and does not repeat it", async () => {
  const scene = await Scene.start();
  const { t } = scene;
  const ended = Promise.withResolvers<unknown>();
  const endless = (_: never, context: PulsarContext): Observable<unknown> =>
    concat(of(1), NEVER).pipe(finalize(() => ended.resolve(context.getSignal().reason)));
  await scene.serve([[MessagePattern("ask"), endless]]);
  const answered = Promise.withResolvers<unknown>();
  const outcome = outcomeOf(scene.caller().send("ask", 0).pipe(tap(answered.resolve)));
  await answered.promise;
  await t.time.advance(30_001);
  expect(await outcome).toEqual([1, failureWith("Timeout")]);
  expect(await ended.promise).toMatchObject({ code: "Timeout" });
  expect(await scene.backlog("ask")).toBe(0);
  expect((await t.admin.topics.stats(REPLIES)).msgInCounter).toBe(1);
});

it("handles an event on the topic of requests, and lets event handlers watch requests", async () => {
  const scene = await Scene.start();
  const calls: string[] = [];
  await scene.serve([
    [MessagePattern("ask"), (data) => `answer ${calls.push(`asked ${data}`) > 0}`],
    [EventPattern("ask", { subscription: "audit" }), (data) => calls.push(`saw ${data}`)],
  ]);
  const caller = scene.caller();
  await lastValueFrom(caller.emit("ask", 1));
  expect(await lastValueFrom(caller.send("ask", 2).pipe(toArray()))).toEqual(["answer true"]);
  await scene.t.settle();
  expect(calls.sort()).toEqual(["asked 1", "asked 2", "saw 1", "saw 2"]);
  expect((await scene.t.admin.topics.stats(REPLIES)).msgInCounter).toBe(1);
});

it("stores no reply in another topic that a request names", async () => {
  const scene = await Scene.start();
  await scene.serve([[MessagePattern("ask"), () => "answer"]]);
  await scene.t.client.send("ask", "1", { properties: { correlationId: "1", replyTopic: "payments" } });
  expect(await scene.backlog("ask")).toBe(0);
  expect(await scene.t.admin.topics.list("public/default")).toEqual(["persistent://public/default/ask"]);
});

it.each<[string, [index: number | undefined, payload: string][], unknown[]]>([
  ["a plain value", [[undefined, '{"sum":3}']], [{ sum: 3 }]],
  ["a plain value with only an id", [[undefined, '{"id":7}']], [{ id: 7 }]],
  [
    "a gap",
    [
      [0, '{"response":1}'],
      [2, '{"response":3,"isDisposed":true}'],
    ],
    [1, failureWith("ConnectionClosed")],
  ],
  [
    "repeated replies",
    [
      [0, '{"response":1}'],
      [0, '{"response":1}'],
      [1, '{"response":2,"isDisposed":true}'],
    ],
    [1, 2],
  ],
  ["a payload that is not JSON", [[0, "{"]], [failureWith("SchemaDecoding")]],
])("reads %s from another service", async (_, replies, expected) => {
  const scene = await Scene.start();
  const { client } = scene.t;
  const service = await client.subscribe({ topic: "ask", subscription: "s" });
  const outcome = outcomeOf(scene.caller().send("ask", 1));
  const { correlationId = "", replyTopic = "" } = (await service.receive()).properties;
  for (const [index, payload] of replies) {
    const properties = { correlationId, ...(index === undefined ? {} : { replyIndex: `${index}` }) };
    await client.send(replyTopic, payload, { properties });
  }
  expect(await outcome).toEqual(expected);
});

it("receives its first reply after a restart of the broker", async () => {
  const scene = await Scene.start();
  const { t } = scene;
  const service = await t.client.subscribe({ topic: "ask", subscription: "s" });
  const outcome = outcomeOf(scene.caller({ requestTimeoutMs: 600_000 }).send("ask", 1));
  const { correlationId = "" } = (await service.receive()).properties;
  await t.cluster.faults.broker(0).restart();
  // A new client connects at once, while the caller still waits for its next attempt.
  await t.createClient().send(REPLIES, "2", { properties: { correlationId } });
  expect(await outcome).toEqual([2]);
});

it("fails waiting requests when the caller closes, and connects again for the next one", async () => {
  const scene = await Scene.start();
  const caller = scene.caller();
  const waiting = outcomeOf(caller.send("nobody", 1));
  await scene.t.settle();
  await caller.close();
  expect(await waiting).toEqual([failureWith("AlreadyClosed")]);
  await scene.serve([[MessagePattern("echo"), (data) => data]]);
  expect(await lastValueFrom(caller.send("echo", 2))).toBe(2);
});

it("starts the time limit of a first request before the cluster answers", async () => {
  const scene = await Scene.start();
  await scene.t.cluster.faults.broker(0).kill();
  const outcome = outcomeOf(scene.caller().send("total", new PulsarRecord({}, { timeoutMs: 1000 })));
  await scene.t.time.advance(1000);
  expect(await outcome).toEqual([failureWith("Timeout")]);
});

it("emits the replies of all subscriptions", async () => {
  const scene = await Scene.start();
  for (const subscription of "ab") {
    await scene.serve([[MessagePattern("who"), () => concat(of(subscription), NEVER)]], {
      subscription,
      drainTimeoutMs: 0,
    });
  }
  expect((await outcomeOf(scene.caller().send("who", 0).pipe(take(2)))).sort()).toEqual(["a", "b"]);
});

it("stores requests and events in call order, before and after the first reply", async () => {
  const scene = await Scene.start();
  const seen: number[] = [];
  await scene.serve([[MessagePattern("t"), (n) => seen.push(n)]]);
  const caller = scene.caller();
  let n = 0;
  for (let round = 0; round < 2; round++) {
    const calls = ["emit", "send", "emit", "emit", "send"] as const;
    await Promise.all(calls.map((call) => lastValueFrom(caller[call]("t", new PulsarRecord(n++, { key: "k" })))));
  }
  expect(seen).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
});

it("does not repeat a request that its handler has acknowledged when the topic moves", async () => {
  const scene = await Scene.start();
  const started = Promise.withResolvers<void>();
  const finish = Promise.withResolvers<void>();
  const handler = async (_: never, context: PulsarContext): Promise<string> => {
    await context.getConsumer().acknowledge(context.getMessage());
    started.resolve();
    return finish.promise.then(() => "created");
  };
  await scene.serve([[MessagePattern("t", { ackReceiptEnabled: true }), handler]]);
  const outcome = outcomeOf(scene.caller().send("t", 1));
  await started.promise;
  await scene.t.admin.topics.unload("t");
  expect((await scene.t.admin.topics.stats("t")).subscriptions.s?.msgBacklog).toBe(0);
  finish.resolve();
  expect(await outcome).toEqual(["created"]);
});
