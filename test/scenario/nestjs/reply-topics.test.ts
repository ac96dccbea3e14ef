import { MessagePattern } from "@nestjs/microservices";
import { defineTopic } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { lastValueFrom } from "rxjs";
import { expect, it, onTestFinished, vi } from "vitest";
import { Scene } from "./application.ts";

it("rejects send at once without a replyTopic, sends nothing, and still emits", async () => {
  const scene = await Scene.start();
  const caller = scene.caller({ replyTopic: undefined });
  await expect(lastValueFrom(caller.send("salary", "ann"))).rejects.toMatchObject({
    code: "InvalidConfiguration",
    message: expect.stringContaining('replyTopic: "checkout-replies"'),
  });
  await caller.connect();
  await lastValueFrom(caller.emit("hired", "bob"));
  expect(await scene.t.admin.topics.list("public/default")).toEqual(["persistent://public/default/hired"]);
});

it("keeps the replies of two services apart, and gives each replica its own", async () => {
  const scene = await Scene.start();
  await scene.serve([[MessagePattern("double"), (n: number) => 2 * n]]);
  const callers = ["payroll-replies", "shop-replies", "shop-replies"].map((replyTopic) => scene.caller({ replyTopic }));
  expect(await Promise.all(callers.map((caller, i) => lastValueFrom(caller.send("double", i + 1))))).toEqual([2, 4, 6]);
  const stored = async (topic) =>
    (await scene.t.messages(topic)).map((message) => JSON.parse(message.text()).response).sort();
  expect([await stored("payroll-replies"), await stored("shop-replies")]).toEqual([[2], [4, 6]]);
});

it("uses a declared reply topic without retention on a cluster that creates no topics", async () => {
  const setup = { policies: { retention: { retentionTimeInMinutes: 0, retentionSizeInMB: 0 } } };
  const topics = { double: defineTopic("double", { setup }), replies: defineTopic("shop-replies", { setup }) };
  const settings = { allowAutoTopicCreation: false };
  const scene = new Scene(await startTestCluster({ clock: "virtual", network: "memory", settings, topics }));
  onTestFinished(() => scene.t.close());
  await scene.serve([[MessagePattern("double"), (n: number) => 2 * n]]);
  expect(await lastValueFrom(scene.caller({ replyTopic: "shop-replies" }).send("double", 4))).toBe(8);
});

it("sends no request while the reader of replies is opening, also after a cancelled one", async () => {
  const scene = await Scene.start();
  await scene.t.client.subscribe({ topic: "ask", subscription: "s" });
  const caller = scene.caller();
  await caller.connect();
  const opening = Promise.withResolvers();
  vi.spyOn(caller.unwrap(), "createReader").mockReturnValue(opening.promise);
  const first = caller.send("ask", 1).subscribe();
  await scene.t.settle();
  first.unsubscribe();
  await scene.t.settle();
  const second = lastValueFrom(caller.send("ask", 2)).catch((error) => error.message);
  await scene.t.settle();
  opening.reject(new Error("no reader"));
  expect([await second, (await scene.t.messages("ask")).length]).toEqual(["no reader", 0]);
});
