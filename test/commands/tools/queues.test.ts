import { QueueAdmin } from "@pulsewire/client/admin";
import { describe, expect, it } from "vitest";
import { HOUR, reports, reportsEu, soon, startQueues } from "./queues-fixture.ts";

const words = (output) => output.split("\n").map((line) => line.trim().split(/\s+/).join(" "));

/** Leaves 4 waiting, 2 running, 5 delayed, 1 retrying and 3 failed jobs. */
async function startBusy() {
  const fixture = await startQueues();
  const { t, send, work, calls } = fixture;
  const worker = await work(2);
  const failed = [];
  for (const name of ["hopeless 1", "unpaid", "hopeless 22"]) {
    failed.push(...(await send([name])));
    await t.settle();
  }
  const retrying = await send(["bad"]);
  await soon(async () => expect(await fixture.queue.status()).toMatchObject({ failed: 3, retrying: 1, running: 0 }));
  const waiting = (await send(["long a", "long b", "w0", "w1", "w2", "w3"])).slice(2);
  const delayed = await send(["d0", "d1", "d2", "d3", "d4"], HOUR);
  await t.client.send(reportsEu, "plain");
  await soon(() => expect(calls).toContain("long b"));
  return { ...fixture, worker, ids: { failed, retrying, waiting, delayed } };
}

describe("showing", () => {
  it("prints one row for each queue, in the list of queues and in that of topics", async () => {
    const { t, queues, json, cli } = await startBusy();
    await new QueueAdmin(reportsEu, { client: t.client, admin: t.admin }).pause();
    expect(words((await queues())[1])).toEqual([
      "QUEUE WAITING RUNNING DELAYED RETRYING FAILED OLDEST WORKERS PAUSED",
      "acme/shop/mail 0 0 0 0 0 - 0 no",
      expect.stringMatching(/^reports 4 2 5 1 3 \d+ m?s 1 no$/),
      expect.stringMatching(/^reports-eu 1 0 0 0 0 \d+ m?s 0 yes$/),
    ]);
    const idle = { waiting: 0, running: 0, delayed: 0, retrying: 0, failed: 0, oldestWaitingMs: null, workers: 0 };
    expect(await json("acme/shop")).toEqual([
      { queue: "persistent://acme/shop/mail", ...idle, isPaused: false, isMarked: true },
    ]);
    const topics = async (...flags) =>
      JSON.parse(/^\[.*^\]/ms.exec((await cli("topics", "public/default", "--json", ...flags))[1])[0]);
    const [folded, all] = [await topics(), await topics("--system")];
    expect(folded.map(({ topic, queue }) => [topic.split("/").at(-1), queue?.delayed])).toEqual([
      ["orders", undefined],
      ["reports", 5],
      ["reports-eu", 0],
    ]);
    const five = all.filter(({ topic }) => /\/reports(-workers-\w+)?$/.test(topic));
    expect([five.length, five.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)]).toEqual([5, folded[1].sizeBytes]);
    expect((await cli("topics"))[1]).toContain("queue: 4 waiting, 2 running, 5 delayed, 1 retrying, 3 failed");
  });

  it("adds the workers and the most frequent errors, and lists the jobs of each state", async () => {
    const { queues, json, ids } = await startBusy();
    expect(await json("reports")).toMatchObject({
      connectedWorkers: [{ running: 2, readsDelayed: true }],
      errors: [
        { cause: "FinalError: no customer #", jobs: 2 },
        { cause: "FinalError: no money", jobs: 1 },
      ],
    });
    for (const state of ["delayed", "retrying", "failed"]) {
      expect((await json("jobs", "reports", state)).map(({ jobId }) => jobId)).toEqual(ids[state]);
    }
    const [retrying] = await json("jobs", "reports", "--id", ids.retrying[0]);
    expect(retrying).toMatchObject({ state: "retrying", failures: 1, value: { name: "bad" } });
    expect(retrying.dueAt - retrying.publishTime).toBeGreaterThan(1_000_000);
    const some = await json("jobs", "reports", "waiting", "--filter", "value.n > 2", "--count", "2");
    expect(some.map(({ value }) => value.name)).toEqual(["w1", "w2"]);
    expect(words((await queues("jobs", "reports", "failed", "--id", ids.failed[1]))[1])).toEqual([
      "ID FAILURES FAILED VALUE ERROR",
      expect.stringMatching(new RegExp(`^${ids.failed[1]} 1 \\S+Z .*unpaid.* FinalError: no money$`)),
    ]);
  });

  it("finds a queue by its mark or by its records, and advises apply for one without the mark", async () => {
    const { t, queues, json } = await startQueues();
    await t.admin.request("PUT", "/admin/v2/persistent/public/default/reports/subscription/workers/properties", {
      body: {},
    });
    await t.admin.topics.delete("reports-eu-workers-STARTS");
    await t.admin.subscriptions.create("orders", "workers");
    await t.admin.topics.create("orders-workers-DLQ");
    expect(
      (await json("public/default")).map(({ queue, isMarked, isPaused }) => [queue.slice(28), isMarked, isPaused]),
    ).toEqual([
      ["reports", false, false],
      ["reports-eu", true, null],
    ]);
    for (const args of [[], ["reports"]])
      expect((await queues(...args))[1]).toContain("reports has no mark of `pulsewire apply`");
    expect(await queues("reports-eu")).toEqual([0, expect.not.stringContaining("no mark")]);
    expect(await queues("orders")).toEqual([1, expect.stringContaining("is a topic, but no queue")]);
    expect(await t.admin.topics.list("public/default")).not.toContainEqual(
      expect.stringMatching(/(eu|orders)-workers-STARTS/),
    );
  });
});

describe("changing", () => {
  it("retries the selected failed jobs, and keeps their ids", async () => {
    const { t, queues, json, send, work, state, calls, names, queue } = await startQueues();
    await work();
    const ids = await send(["hopeless 1", "unpaid", "hopeless 22", "hopeless 3", "unpaid again"]);
    await t.settle();
    state.isBroken = false;
    calls.length = 0;
    expect(await queues("retry", "reports")).toEqual([
      1,
      expect.stringContaining("5 failed jobs of reports fresh attempts. Add --yes"),
    ]);
    const filter = 'letter.cause = "FinalError: no customer #"';
    expect(await json("retry", "reports", "--filter", filter, "--count", "2", "--yes")).toEqual([
      { retried: 2, left: 0 },
    ]);
    expect(await json("retry", "reports", "--id", ids[4], "--yes")).toEqual([{ retried: 1, left: 0 }]);
    await t.settle();
    expect([calls, await names("failed")]).toEqual([
      ["hopeless 1", "hopeless 22", "unpaid again"],
      ["unpaid", "hopeless 3"],
    ]);
    state.isBroken = true;
    await json("retry", "reports", "--yes");
    await t.settle();
    expect((await Array.fromAsync(queue.jobs("failed"))).map(({ id }) => id)).toEqual([ids[1], ids[3]]);
  });

  it("removes jobs by id in any state, or by a filter, and clears one state at a time", async () => {
    const { queues, json, ids, names, queue } = await startBusy();
    const byId = [ids.waiting[1], ids.delayed[0], ids.retrying[0], ids.failed[2], ids.failed[2]].flatMap((id) => [
      "--id",
      id,
    ]);
    expect(await json("remove", "reports", ...byId, "--yes")).toEqual([{ removed: 4, left: 0 }]);
    expect(await json("remove", "reports", "delayed", "--filter", "value.n > 1", "--count", "2", "-y")).toEqual([
      { removed: 2, left: 0 },
    ]);
    expect(await json("remove", "reports", "failed", "--count", "1", "-y")).toEqual([{ removed: 1, left: 0 }]);
    expect(await Promise.all(["waiting", "delayed", "retrying", "failed"].map(names))).toEqual([
      ["long a", "long b", "w0", "w2", "w3"],
      ["d1", "d4"],
      [],
      ["unpaid"],
    ]);
    const [code, question] = await queues("clear", "reports", "waiting");
    expect([code, question]).toEqual([1, expect.stringMatching(/removes up to 5 waiting jobs.*running goes on/)]);
    expect(await json("clear", "reports", "delayed", "-y")).toEqual([{ removed: 2, left: 0 }]);
    expect(await queue.status()).toMatchObject({ waiting: 3, delayed: 0, failed: 1 });
    expect(await json("clear", "reports", "failed", "-y")).toEqual([{ removed: 1, left: 0 }]);
    expect(await json("clear", "reports", "waiting", "-y")).toEqual([{ removed: 5, left: 0 }]);
    expect(await json("clear", "reports", "retrying")).toEqual([{ removed: 0, left: 0 }]);
    expect((await json("public/default")).map(({ waiting, failed }) => [waiting, failed])).toEqual([
      [0, 0],
      [1, 0],
    ]);
  });

  it("pauses and resumes one queue, and warns of a worker that may ignore the pause", async () => {
    const { t, queues, json, send, work, calls } = await startQueues();
    await work();
    expect(await queues("pause", "reports")).toEqual([0, expect.not.stringContaining("may ignore")]);
    await t.settle();
    await send(["first"]);
    expect((await json()).map(({ isPaused }) => isPaused)).toEqual([false, true, false]);
    expect(calls).toEqual([]);
    expect(await json("resume", "reports")).toEqual([
      { queue: "persistent://public/default/reports", isPaused: false },
    ]);
    await soon(() => expect(calls).toEqual(["first"]));
    await t.client.subscribe({ topic: reports.name, subscription: "workers", type: "Shared", schema: reports.schema });
    expect((await queues("pause", "reports"))[1]).toContain("1 worker does not read the queue's delayed jobs");
  });

  it("changes nothing after bad input, and names its cause", async () => {
    const { t, queues, ids, queue } = await startBusy();
    const before = { ...(await queue.status()), oldestWaitingMs: expect.any(Number) };
    const other = (await t.client.send(reportsEu, "other")).jobId;
    for (const [args, cause] of [
      [["remove", "reports", "delayed"], "Select jobs with --id, --filter or --count"],
      [["remove", "reports", "--filter", "value.n > 0"], "need the state"],
      [["remove", "reports", "delayed", "--filter", "value.n = 1", "--filter", "value.n >= 0"], "only one filter"],
      [["remove", "reports", "delayed", "--filter", " "], "--filter is empty"],
      [["remove", "reports", "delayed", "--filter", "value.nmae != d0"], "nothing was changed"],
      [["remove", "reports", "--id", ids.waiting[0], "--id", other], `has the id ${other}.`],
      [["remove", "reports", "failed", "--id", ids.waiting[0]], "no failed job has the id"],
      [["remove", "reports", "--id", "12:7:-1"], "is the id of a message"],
      [["remove", "reports", "--id", ""], "is not the id of a job"],
      [
        ["retry", "reports", "--id", ids.failed[0], "--id", ids.delayed[0]],
        `no failed job has the id ${ids.delayed[0]}.`,
      ],
      [["clear", "reports", "running"], "Allowed choices are waiting, delayed, retrying, failed"],
      [["clear", "reports-workers-RETRY", "waiting"], "one of the topics of the queue reports"],
      [["clear", "reprots", "waiting"], "Did you mean reports?"],
      [["clear", "acme/shop", "waiting"], "is not the name of a topic"],
    ]) {
      expect(await queues(...args, "--yes"), args.join(" ")).toEqual([1, expect.stringContaining(cause)]);
    }
    expect(await queue.status()).toEqual(before);
  });
});
