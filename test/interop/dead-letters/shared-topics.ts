// Checks that `pulsewire dead-letters` finds the letters in the dead-letter topic of another topic, and only its own.
import { FinalError } from "@pulsewire/client";
import { expect } from "vitest";
import type { Scene, testIn } from "./scene.ts";

const SOON = { timeout: 30_000 };

/** Starts a worker that gives up on every message until it is repaired, and then collects their texts. */
async function startWorker({ client }: Scene, topics: string[]) {
  const consumer = await client.subscribe({ topics, subscription: "s", type: "Shared", retryEnable: true });
  const worker = { consumer, isRepaired: false, texts: [] as string[] };
  void consumer.run(
    (message) => {
      if (!worker.isRepaired) throw new FinalError("a bug");
      worker.texts.push(message.text());
    },
    { onError: () => undefined },
  );
  return worker;
}

async function topicElsewhere({ admin, namespace }: Scene): Promise<string> {
  await admin.namespaces.create(`${namespace}2`);
  return `persistent://${namespace}2/mail`;
}

export function testSharedTopics(test: ReturnType<typeof testIn>): void {
  for (const place of ["its namespace", "another namespace"]) {
    test(`shares a topic in ${place} beside its own, and returns only its letters`, async (scene) => {
      const mail = place === "its namespace" ? scene.named("mail") : await topicElsewhere(scene);
      await scene.bury("jobs-s-DLQ", ["own"]);
      await scene.bury("audit-s-DLQ", ["an audit"], { REAL_TOPIC: scene.named("audit") });
      await startWorker(scene, [scene.named("audit")]);
      const worker = await startWorker(scene, [mail, scene.topic]);
      await scene.client.send(mail, "a mail");
      await scene.client.send(scene.topic, "a job");
      await expect.poll(() => worker.consumer.stats().deadLetters, SOON).toBe(2);
      expect(await scene.values("--any-origin")).toEqual(["own", "a job"]);
      const [, list] = await scene.run();
      const looked = /^Looked in (.*)\.$/m.exec(list)?.[1]?.split(", ") ?? [];
      for (const topic of [scene.topic, mail, scene.named("audit")])
        expect(looked.map((name) => `persistent://${name}`)).toContain(`${topic}-s-DLQ`);
      expect(list).not.toContain("--any-origin");
      worker.isRepaired = true;
      expect(await scene.run("--redrive", "--yes")).toEqual([0, expect.stringContaining("Sent back 2 of 2")]);
      await expect.poll(() => worker.texts.toSorted(), SOON).toEqual(["a job", "own"]);
      expect(await scene.values()).toEqual([]);
      expect((await scene.runFor(mail, "s"))[1]).toMatch(/a mail.*1 dead letter in/s);
    }, 2);
  }

  test("shares no letter that lacks its topic, or can belong to another subscription", async (scene) => {
    await scene.admin.subscriptions.create(scene.named("mail-s-RETRY"), "s");
    await scene.bury("mail-s-DLQ", ["of an older client"]);
    await scene.bury("mail-s-DLQ", ["unnamed"], { REAL_TOPIC: "" });
    await scene.bury("mail-s-DLQ", ["of t"], { REAL_SUBSCRIPTION: "t" });
    await scene.bury("jobs-eu-s-DLQ", ["of eu-s"]);
    await scene.bury("jobs-s-DLQ-s-DLQ", ["a copy"], { REAL_SUBSCRIPTION: "s" });
    expect(await scene.values("--any-origin")).toEqual(["of an older client"]);
    expect((await scene.run("--redrive", "--yes"))[0]).toBe(0);
    expect((await scene.run())[1]).toContain("1 returned letter waits");
  });

  test("shares no dead-letter topic between two queues", async (scene) => {
    for (const name of ["jobs", "mail", "audit"]) {
      await scene.admin.subscriptions.create(scene.named(name), "workers");
      await scene.bury(`${name}-workers-DLQ`, [name], { REAL_TOPIC: scene.named(name), REAL_SUBSCRIPTION: "workers" });
      if (name !== "audit") await scene.admin.topics.create(scene.named(`${name}-workers-STARTS`));
    }
    const [, list] = await scene.runFor(scene.topic, "workers");
    expect(list).toMatch(/Looked in \S+jobs-workers-DLQ, \S+audit-workers-DLQ\./);
  });

  test("shares letters that can be imported only in the list, until their topic is named", async (scene) => {
    const mail = await topicElsewhere(scene);
    const properties = { REAL_TOPIC: scene.topic, REAL_SUBSCRIPTION: "s", ORIGIN_MESSAGE_ID: "1:1:-1" };
    await startWorker(scene, [mail]);
    await scene.admin.subscriptions.create(`${mail}-s-DLQ`, "kept");
    await scene.client.send(`${mail}-s-DLQ`, "far", { properties });
    await scene.bury("archive-s-DLQ", ["near"], properties);
    await scene.bury("jobs-s-DLQ", ["own"]);
    expect((await scene.values()).toSorted()).toEqual(["far", "near", "own"]);
    const [code, output] = await scene.resend("--yes", "--json");
    expect([code, output]).toEqual([1, expect.stringContaining('{"returned":1,"left":2}')]);
    expect(output.match(/--dead-letter-topic \S+/g)).toHaveLength(2);
    expect((await scene.run("--dismiss", "--yes"))[0]).toBe(1);
    expect((await scene.resend("--yes", "--dead-letter-topic", `${mail}-s-DLQ`))[0]).toBe(0);
    expect(await scene.texts()).toEqual(["own", "far"]);
    expect(await scene.values()).toEqual(["near"]);
  });

  test("shares no retry topic with the workers that now consume only the other topic", async (scene) => {
    await startWorker(scene, [scene.named("mail")]);
    await scene.bury("mail-s-DLQ", ["a"]);
    expect(await scene.run("--redrive", "--yes")).toEqual([1, expect.stringContaining("do not consume")]);
    await scene.admin.subscriptions.create(scene.retryTopic, "s");
    expect((await scene.run("--redrive", "--yes"))[0]).toBe(0);
    expect(await scene.texts(scene.retryTopic)).toEqual(["a"]);
  });
}
