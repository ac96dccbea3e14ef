import { describe, expect, it } from "vitest";
import { HOUR, startHandling, startLocked } from "./handling-fixture.ts";
import { MARKS, RETRY } from "./queue-fixture.ts";

describe("the pause of a queue", () => {
  it("lets running jobs finish, and holds jobs of all three topics, also for a later worker", async () => {
    const { t, jobs, mails, work, send, record, pass, held } = await startHandling({ retryDelayMs: 5000 });
    const first = await work({ concurrency: 3 });
    const mailer = await work({}, mails, first.client);
    await t.client.send(jobs, "reminder", { deliverAfterMs: HOUR });
    await send("long", "bad");
    await record("paused", "1");
    await Promise.all([send("new"), t.client.send(mails, "mail")]);
    await first.finish("long");
    const later = await work();
    await pass(HOUR + 5000);
    expect([first.calls, later.calls, mailer.calls]).toEqual([["long", "bad"], [], ["mail"]]);
    expect([await held(), await held(RETRY)]).toEqual([
      [0, 0],
      [0, 0],
    ]);
    const stalls = [{ kind: "paused", reason: "the queue is paused for all workers" }];
    expect(later.client.health()).toMatchObject({ ready: true, stalls });
    await record("paused", null);
    await pass(1000);
    expect([...first.calls.slice(2), ...later.calls].toSorted()).toEqual(["bad#2", "new", "reminder"]);
    expect(later.client.health().stalls ?? []).toEqual([]);
  });

  it("and that of a worker do not end each other", async () => {
    const { work, send, record, pass } = await startHandling();
    const { worker, calls } = await work();
    worker.pause();
    await record("paused", "1");
    await send("job");
    worker.resume();
    await pass(1000);
    worker.pause();
    await record("paused", null);
    expect(calls).toEqual([]);
    worker.resume();
    await pass();
    expect(calls).toEqual(["job"]);
  });

  it("outlasts an unload and the loss of its topic, and ends its stall with the worker", async () => {
    const { t, work, send, record, pass } = await startHandling();
    await record("paused", "1");
    const { client, worker, calls } = await work();
    await send("job");
    for (const topic of ["jobs", MARKS]) await t.admin.topics.unload(topic);
    await pass(5000);
    await t.admin.topics.delete(MARKS, { force: true });
    await pass(120_000);
    await Promise.all([worker.close({ drain: true }), pass(1000)]);
    expect([calls, client.health().stalls ?? []]).toEqual([[], []]);
  });

  it("holds a worker that may read its record but write none", async () => {
    const { jobs, sender, handle, grant, newAnn, pass } = await startLocked();
    const both = ["produce", "consume"];
    await grant({ jobs: both, [RETRY]: both, "jobs-workers-DLQ": both, [MARKS]: ["consume"] });
    await sender.send(MARKS, "1", { key: "paused" });
    await sender.send(jobs, "job");
    const { values } = await handle(undefined, {}, newAnn());
    await pass(120_000);
    expect(values()).toEqual([]);
    await sender.send(MARKS, null, { key: "paused" });
    await pass();
    expect(values()).toEqual(["job"]);
  });

  it.each([
    ["1", []],
    [null, ["job"]],
  ])("holds a worker until the topic answers, and then follows the record %j", async (data, expected) => {
    const { t, handle, send, record, newClient, pass } = await startHandling();
    await record("paused", data);
    await send("job");
    const lost = t.cluster.faults.commands.drop("SUBSCRIBE", { topic: MARKS });
    const starting = handle(undefined, {}, newClient({ operationTimeoutMs: 2000 }));
    await pass(10_000);
    const { client, values, stalls } = await starting;
    expect([values(), client.health().ready]).toEqual([[], false]);
    expect(stalls()[0].reason).toContain("until it knows whether the queue is paused");
    lost[Symbol.dispose]();
    await pass(5000);
    expect([values(), client.health().ready]).toEqual([expected, true]);
  });
});
