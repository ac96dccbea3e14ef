import { defineQueue, stringSchema } from "@pulsewire/client";
import { messages$ } from "@pulsewire/client/rxjs";
import { firstValueFrom } from "rxjs";
import { describe, expect, it } from "vitest";
import { MARKS, RETRY, startQueue } from "./queue-fixture.ts";

describe("defineQueue", () => {
  it.each([
    [{ partitions: 2 }, "no option partitions"],
    [{ setup: { partitions: 2 } }, "no option partitions"],
    [{ batchingEnabled: true }, "no option batchingEnabled"],
    [{ batchingMaxMessages: 5 }, "no option batchingMaxMessages"],
    [{ chunkingEnabled: true }, "no option chunkingEnabled"],
    [{ key: String }, "no option key"],
    [{ type: "Shared" }, "no option type"],
    [{ receiverQueueSize: 0 }, "no option receiverQueueSize"],
    [{ ackTimeoutMs: 1000 }, "handlerTimeoutMs limits"],
    [{ transaction: true }, "no option transaction"],
    [{ concurrency: 2 }, "pass it to run"],
    [{ atempts: 2 }, "attempts"],
    [{ attempts: 0 }, "attempts must be"],
    [{ attempts: 1.5 }, "attempts must be"],
    [{ handlerTimeoutMs: "1m" }, "handlerTimeoutMs must be"],
    [{ retryDelayMs: "1s" }, "retryDelayMs must be"],
    [{ retryBackoff: 1000 }, "retryBackoff must be a function"],
    [{ retryDelayMs: 1, retryBackoff: Number }, "either"],
    [stringSchema(), "not the schema itself"],
    [null, "defineQueue accepts"],
  ])("rejects %o", (options, text) => {
    expect(() => defineQueue("jobs", options)).toThrow(text);
  });

  it.each(["non-persistent://public/default/jobs", "topic://public/default/jobs", "jobs-partition-1"])(
    "rejects the name %s",
    (name) => expect(() => defineQueue(name)).toThrow("a persistent topic without partitions"),
  );

  it("sets up its topics and subscriptions", async () => {
    const { t } = await startQueue({ setup: { policies: { messageTTL: 86_400 } } });
    const subscriptionsOf = async (topic: string) =>
      Object.keys((await t.admin.topics.stats(topic)).subscriptions).filter((name) => name !== "__compaction");
    expect(await Promise.all(["jobs", RETRY, MARKS].map(subscriptionsOf))).toEqual([["workers"], ["workers"], []]);
    expect(await subscriptionsOf("jobs-workers-DLQ")).toHaveLength(1);
    expect(await t.admin.topics.getPolicy(MARKS, "compactionThreshold")).toBe(100_000);
    expect(await t.admin.topics.getPolicy(MARKS, "deduplicationEnabled")).toBeUndefined();
    expect(await t.admin.topics.getPolicy("jobs", "messageTTL")).toBe(86_400);
  });

  it("opens no worker before it is set up", async () => {
    const { t } = await startQueue();
    await expect(t.client.subscribe(defineQueue("other"))).rejects.toThrow("pulsewire apply");
  });

  it("takes a worker's own options, but none that break its promises", async () => {
    const { t, jobs, work } = await startQueue();
    await work({}, { consumerName: "pod-7" });
    expect((await t.admin.topics.stats("jobs")).subscriptions.workers.consumers[0].consumerName).toBe("pod-7");
    for (const name of ["type", "receiverQueueSize", "ackTimeoutMs", "subscription", "retryEnable", "messageListener"])
      await expect(t.client.subscribe({ ...jobs, [name]: 1 })).rejects.toThrow(new RegExp(`no option "?${name}`));
  });

  it("lets only run consume it", async () => {
    const { t, jobs } = await startQueue();
    const worker = await t.client.subscribe(jobs);
    const ways = [
      worker.receive(),
      worker.batchReceive(),
      worker.runBatches(String),
      worker[Symbol.asyncIterator]().next(),
      firstValueFrom(messages$(t.client, jobs)),
    ];
    await Promise.all(ways.map((way) => expect(way).rejects.toThrow("only run consumes a queue")));
    await expect(worker.run(String, { transaction: true })).rejects.toThrow("no option transaction");
    await expect(worker.run(String, { orderedByKey: true })).rejects.toThrow("no option orderedByKey");
  });

  it("is a plain topic for other subscriptions, and patterns skip its marks", async () => {
    const { t, jobs, send } = await startQueue();
    await t.admin.topics.create("jobs-STARTS");
    await send("a");
    expect((await (await t.client.subscribe({ topic: jobs, subscription: "audit" })).receive()).value).toBe("a");
    const matched = async (topicsPattern: string) =>
      (await t.client.subscribe({ topicsPattern, subscription: "all", type: "Shared" })).topics
        .map((topic) => topic.split("/").pop())
        .toSorted();
    expect(await matched("jobs.*")).toEqual(["jobs", "jobs-STARTS"]);
    expect(await matched("jobs-.*s-STARTS")).toEqual([MARKS]);
  });

  it("gives its subscription to no plain consumer, and takes no letters of one", async () => {
    const { t, jobs } = await startQueue();
    const plain = { topic: "orders", subscription: "s", type: "Shared", retryEnable: true };
    const refused = [
      [{ topic: jobs, subscription: "workers" }, "call subscribe(queue)"],
      [{ topics: ["orders", jobs], subscription: "workers", type: "Shared" }, "call subscribe(queue)"],
      [{ ...plain, deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic: jobs } }, "cannot be a queue"],
      [{ ...plain, deadLetterPolicy: { maxRedeliverCount: 1, retryLetterTopic: jobs } }, "cannot be a queue"],
    ];
    for (const [options, text] of refused) await expect(t.client.subscribe(options)).rejects.toThrow(text);
  });

  it("closes the reader and the producer of its marks with the worker", async () => {
    const { t, work } = await startQueue();
    await (await work()).worker.close();
    const { publishers, subscriptions } = await t.admin.topics.stats(MARKS);
    expect([publishers, Object.values(subscriptions).flatMap(({ consumers }) => consumers)]).toEqual([[], []]);
  });
});
