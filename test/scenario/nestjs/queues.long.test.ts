import { HttpException } from "@nestjs/common";
import { EventPattern, MessagePattern, RpcException } from "@nestjs/microservices";
import { defineQueue, defineTopic, FinalError, PostponeError, stringSchema, UnavailableError } from "@pulsewire/client";
import { PulsarRecord } from "@pulsewire/client/nestjs";
import { startTestCluster } from "@pulsewire/server/testing";
import { EMPTY, lastValueFrom, throwError } from "rxjs";
import { describe, expect, it, onTestFinished } from "vitest";
import { filter, type Method, Scene } from "./application.ts";

const schema = stringSchema();
const mails = defineQueue("mails", { schema, attempts: 2, retryDelayMs: 1000 });
const reports = defineQueue("reports", { schema, attempts: 1, handlerTimeoutMs: 600_000 });
const later = (retryAfterMs = 30_000): PostponeError => new PostponeError("status 429", { retryAfterMs });

async function start(): Promise<Scene> {
  const t = await startTestCluster({ clock: "virtual", network: "memory", topics: [mails, reports] });
  onTestFinished(() => t.close());
  return new Scene(t);
}

async function pass({ t }: Scene, seconds: number): Promise<void> {
  for (let i = 0; i < seconds; i++) await t.time.advance(1000, { timeoutMs: 0 });
}

const lettersOf = async ({ t }: Scene, queue: string): Promise<string[]> =>
  (await t.messages(`${queue}-workers-DLQ`)).map((letter) => letter.text());

it("runs each queue by its own rules, whatever the server's defaults are", async () => {
  const scene = await start();
  const calls: string[] = [];
  const handle = (job: string, context): void => {
    calls.push(`${job} ${context.getAttempt()}`);
    if (job.startsWith("bad")) throw new Error("the mailbox is full");
    if (job === "final") throw new FinalError("no such user");
  };
  await scene.serve(
    [
      [EventPattern(mails, { concurrency: 3 }), handle],
      [EventPattern(reports), handle],
    ],
    {
      type: "Key_Shared",
      orderedByKey: true,
      deadLetterPolicy: { maxRedeliverCount: 9 },
      onError: () => "acknowledge",
    },
  );
  for (const job of ["bad mail", "good", "final"]) await scene.t.client.send(mails, job);
  await scene.t.client.send(reports, "bad report");
  await pass(scene, 10);
  expect(calls.sort()).toEqual(["bad mail 1", "bad mail 2", "bad report 1", "final 1", "good 1"]);
  expect([await lettersOf(scene, "mails"), await lettersOf(scene, "reports")]).toEqual([
    ["final", "bad mail"],
    ["bad report"],
  ]);
  expect(Object.keys((await scene.t.admin.topics.stats("mails")).subscriptions)).toEqual(["workers"]);
  expect(scene.log.join()).not.toContain("Give the handler");
});

it("emits jobs as the client does, and gives each attempt their ids", async () => {
  const scene = await start();
  const caller = scene.caller();
  const jobs = ["a", "b", new PulsarRecord("c", { deliverAfterMs: 60_000 })];
  const ids = (await Promise.all(jobs.map((job) => lastValueFrom(caller.emit(mails, job))))).map(({ jobId }) => jobId);
  expect([await scene.backlog("mails", "workers"), await scene.backlog("mails-workers-DELAYED", "workers")]).toEqual([
    2, 1,
  ]);
  const seen = { a: [], b: [], c: [] };
  const handle = (job, context): void => {
    seen[job].push(context.getJobId());
    if (context.getAttempt() === 1) throw new Error("not yet");
  };
  await scene.serve([[EventPattern(mails), handle]]);
  await pass(scene, 70);
  expect(Object.values(seen)).toEqual(ids.map((id) => [id, id]));
});

describe("a job that is put off keeps its only attempt", () => {
  const fail = (error: () => unknown) => (): never => {
    throw error();
  };
  const plain = (): Error => new Error("plain");
  it.each<[string, Method[]]>([
    ["by the handler", [[fail(later)]]],
    ["in an outage", [[fail(() => new UnavailableError("down", { retryAfterMs: 30_000 }))]]],
    ["inside an RpcException", [[fail(() => new RpcException(later()))]]],
    ["as the cause of an HttpException", [[fail(() => new HttpException("busy", 429, { cause: later() }))]]],
    ["by an Observable", [[() => throwError(later)]]],
    ["although a filter swallows the error", [[filter(() => EMPTY), fail(later)]]],
    ["although a filter makes the error final", [[filter(fail(() => new FinalError("no"))), fail(later)]]],
    ["by a filter", [[filter(fail(later)), fail(plain)]]],
    ["beside a handler that fails", [[fail(plain)], [fail(later)]]],
    ["for the longest time of its handlers", [[fail(() => later(1000))], [fail(later)]]],
  ])("%s", async (_, methods) => {
    const scene = await start();
    const attempts: number[] = [];
    const handlers = methods.map((method, index): Method => {
      const handle = (job, context): unknown => {
        if (index === 0) attempts.push(context.getAttempt());
        return attempts.length === 1 ? (method.at(-1) as () => unknown)() : job;
      };
      return [EventPattern(reports), ...(method.slice(0, -1) as MethodDecorator[]), handle];
    });
    await scene.serve(handlers);
    await scene.t.client.send(reports, "job");
    await pass(scene, 20);
    expect(attempts).toEqual([1]);
    await pass(scene, 30);
    expect([attempts, await lettersOf(scene, "reports")]).toEqual([[1, 1], []]);
    expect(scene.log.join()).not.toMatch(/failed.*status 429|exception filter has thrown.*429/);
  });
});

it("joins a handler that names the queue, and lets a plain definition read its topic", async () => {
  const scene = await start();
  const calls: string[] = [];
  const note = (name: string) => (job: string) => void calls.push(`${name} ${job}`);
  await scene.serve([
    [EventPattern("mails"), note("named")],
    [EventPattern(mails), note("defined")],
    [EventPattern(defineTopic("mails", { schema }), { subscription: "audit" }), note("audit")],
  ]);
  await scene.t.client.send(mails, "a");
  await pass(scene, 1);
  expect(calls.sort()).toEqual(["audit a", "defined a", "named a"]);
  expect(Object.keys((await scene.t.admin.topics.stats("mails")).subscriptions).sort()).toEqual(["audit", "workers"]);
});

it("starts no job while the queue is paused", async () => {
  const scene = await start();
  const calls: string[] = [];
  await scene.t.client.send("mails-workers-STARTS", "1", { key: "paused" });
  await scene.serve([[EventPattern(mails), (job: string) => void calls.push(job)]]);
  await scene.t.client.send(mails, "a");
  await pass(scene, 5);
  expect(calls).toEqual([]);
  await scene.t.client.send("mails-workers-STARTS", null, { key: "paused" });
  await pass(scene, 5);
  expect(calls).toEqual(["a"]);
});

it.each([
  [undefined, false],
  [5000, true],
])("with the drainTimeoutMs %s, a job of a minute is aborted: %s", async (drainTimeoutMs, isAborted) => {
  const scene = await start();
  const { promise: ended, resolve } = Promise.withResolvers<void>();
  let signal: AbortSignal | undefined;
  const handle = (_, context): Promise<void> => {
    signal = context.getSignal();
    return ended;
  };
  const app = await scene.serve([[EventPattern(reports), handle]], { drainTimeoutMs });
  await scene.t.client.send(reports, "job");
  await pass(scene, 1);
  const closed = app.close();
  await pass(scene, 60);
  expect(signal?.aborted).toBe(isAborted);
  resolve();
  await pass(scene, 5);
  await closed;
  expect(await scene.backlog("reports", "workers")).toBe(isAborted ? 1 : 0);
});

it.each<[string, MethodDecorator[]]>([
  ["@MessagePattern cannot handle the queue mails", [MessagePattern(mails)]],
  ["@MessagePattern cannot handle the queue mails", [MessagePattern("mails"), EventPattern(mails)]],
  ["mails is invalid: a queue has no option subscription", [EventPattern(mails, { subscription: "billing" })]],
  ["mails is invalid: a queue has no option orderedByKey", [EventPattern(mails, { orderedByKey: true })]],
  ["mails is invalid: a queue has no option transaction", [EventPattern(mails, { transaction: true })]],
  ["mails is invalid: a queue has no option type", [EventPattern(mails), EventPattern("mails", { type: "Shared" })]],
  ['mails is invalid: the worker of a queue has no option "attempts"', [EventPattern(mails, { attempts: 9 })]],
  ["concurrency must be", [EventPattern(mails, { concurrency: 0 })]],
  [
    "differ in the option concurrency",
    [EventPattern(mails, { concurrency: 1 }), EventPattern(mails, { concurrency: 2 })],
  ],
  ["different definitions of the queue", [EventPattern(mails), EventPattern(defineQueue("mails", { schema }))]],
])("fails to start with: %s", async (message, decorators) => {
  const scene = await start();
  const starting = scene.serve(decorators.map((decorator) => [decorator, () => undefined]));
  await expect(starting).rejects.toMatchObject({
    code: "InvalidConfiguration",
    message: expect.stringContaining(message),
  });
});

it("sends no request to a queue", async () => {
  const scene = await start();
  await expect(lastValueFrom(scene.caller().send(mails, "a"))).rejects.toThrow(
    "cannot send a request to the queue mails",
  );
  expect(await scene.t.messages(mails)).toEqual([]);
});
