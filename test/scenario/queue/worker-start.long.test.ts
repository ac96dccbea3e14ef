import { defineQueue } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { MARKS, names, startQueue } from "./queue-fixture.ts";

describe("the start of a worker", () => {
  it("opens the records while its subscription has no answer yet", async () => {
    const { t, work, send, pass } = await startQueue();
    await send("job");
    const held = t.cluster.faults.commands.hold("SUBSCRIBE", { topic: "jobs" });
    const starting = work();
    await pass(100);
    const { publishers, subscriptions } = await t.admin.topics.stats(MARKS);
    expect([publishers.length, Object.values(subscriptions).flatMap(({ consumers }) => consumers).length]).toEqual([
      1, 1,
    ]);
    held.release();
    expect((await starting).calls).toEqual(["job"]);
  });

  it.each(["missing", "jobs"])("leaves nothing open and logs nothing if it cannot subscribe to %s", async (name) => {
    const { t, jobs, work, pass, logs } = await startQueue();
    await t.client.subscribe({ topic: "jobs", subscription: "workers", type: "Exclusive", schema: jobs.schema });
    const before = await t.admin.topics.list("public/default");
    await expect(work({}, defineQueue(name, { schema: jobs.schema }))).rejects.toThrow(/TopicNotFound|ConsumerBusy/);
    await pass(100);
    const { publishers, subscriptions } = await t.admin.topics.stats(MARKS);
    expect([...publishers, ...Object.values(subscriptions).flatMap(({ consumers }) => consumers), ...logs]).toEqual([]);
    expect(await t.admin.topics.list("public/default")).toEqual(before);
  });

  it("opens no connection if an option is invalid", async () => {
    const { t, jobs, pass } = await startQueue();
    const changes = [];
    const client = t.createClient({ onConnectionChange: (change) => changes.push(change) });
    await expect(client.subscribe({ ...jobs, priorityLevel: -5 })).rejects.toThrow("priorityLevel");
    await pass(100);
    expect(changes).toEqual([]);
  });

  it("asks again for records that were missing while it subscribed", async () => {
    const { t, work, pass, logs } = await startQueue();
    const held = t.cluster.faults.commands.hold("SUBSCRIBE", { topic: "jobs" });
    await t.admin.topics.delete(MARKS);
    const starting = work();
    await pass(100);
    await t.admin.topics.create(MARKS);
    held.release();
    expect([(await starting).client.health().stalls ?? [], logs]).toEqual([[], []]);
  });

  it("opens the records anew after their topic has returned, and then marks jobs and follows a pause", async () => {
    const { t, work, send, pass, marks } = await startQueue();
    const { client, calls } = await work({ concurrency: 2 });
    await t.admin.topics.delete(MARKS, { force: true });
    await pass(5000);
    await send("a");
    await pass(5000);
    await t.admin.topics.create(MARKS);
    await pass(130_000);
    await send("long");
    expect([client.health().stalls, (await marks()).length]).toEqual([undefined, 1]);
    await t.client.send(MARKS, "1", { key: "paused" });
    await pass();
    await send("held");
    expect(calls).toEqual(["a", "long"]);
  });

  it("reads no records of finished jobs after a compaction", async () => {
    const { t, work, send, called, pass } = await startQueue({ mergeBy: (job) => job });
    await send(...names("job", 600));
    const first = await work({ concurrency: 100 });
    await called(first, 600);
    await Promise.all([first.worker.close(), pass(1000)]);
    await pass(130_000);
    await work();
    const readers = Object.values((await t.admin.topics.stats(MARKS)).subscriptions).flatMap(
      ({ consumers }) => consumers,
    );
    expect(readers.map(({ msgOutCounter }) => msgOutCounter)).toEqual([0]);
  });
});
