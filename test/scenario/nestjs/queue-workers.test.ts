import { EventPattern } from "@nestjs/microservices";
import { defineQueue, PostponeError, stringSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it, onTestFinished } from "vitest";
import { Scene } from "./application.ts";

const schema = stringSchema();
const mails = defineQueue("mails", { schema, attempts: 1 });
const reports = defineQueue("reports", { schema, handlerTimeoutMs: 600_000 });

async function start() {
  const t = await startTestCluster({ clock: "virtual", network: "memory", topics: [mails, reports] });
  onTestFinished(() => t.close());
  return { t, scene: new Scene(t), pass: (ms) => t.time.advance(ms, { timeoutMs: 0 }) };
}

it("waits at shutdown for the running job of any queue, up to its limit", async () => {
  const { t, scene, pass } = await start();
  const [started, ended] = [Promise.withResolvers(), Promise.withResolvers()];
  const render = (_, context) => {
    started.resolve(context.getSignal());
    return ended.promise;
  };
  const app = await scene.serve([
    [EventPattern("plain"), () => undefined],
    [EventPattern(reports), render],
    [EventPattern(mails), () => undefined],
  ]);
  await t.client.send(reports, "sales");
  const signal = await started.promise;
  const closed = app.close();
  for (const ms of [1000, 60_000]) await pass(ms);
  const { aborted } = signal;
  ended.resolve();
  await Promise.all([closed, pass(5000)]);
  expect(aborted).toBe(false);
});

it("puts off a job for the longest time that one of its handlers asks for", async () => {
  const { t, scene, pass } = await start();
  const postponing = (retryAfterMs) => [
    EventPattern(mails),
    () => Promise.reject(new PostponeError("429", { retryAfterMs })),
  ];
  await scene.serve([20_000, 90_000, 40_000].map(postponing));
  await t.client.send(mails, "ada");
  await pass(1000);
  expect(await t.messages("mails-workers-RETRY")).toMatchObject([{ properties: { DELAY_TIME: "90000" } }]);
});
