import { describe, expect, it } from "vitest";
import { startHandling } from "./handling-fixture.ts";
import { RETRY } from "./queue-fixture.ts";

const failing = (_, { attempt }) => attempt < 3 && Promise.reject(new Error("no"));
const idsByJob = (calls) =>
  [...Map.groupBy(calls, ({ value }) => value).values()].map((own) => own.map(({ jobId }) => jobId));

describe("the id of a job", () => {
  it("is that of the send in each attempt, and leaves the message id as it is", async () => {
    const { handle, send, pass } = await startHandling();
    const received = [];
    const { calls } = await handle((job, context, { messageId }) => received.push(messageId) && failing(job, context));
    const sent = await send("a", "b");
    await pass(10_000);
    expect(idsByJob(calls)).toEqual(sent.map(({ jobId }) => [jobId, jobId, jobId]));
    expect([sent[0].jobId === sent[1].jobId, String(sent[0])]).toEqual([false, expect.stringMatching(/^\d+:\d+:-1$/)]);
    expect(received[0]).toEqual(sent[0]);
  });

  it("differs for the jobs of another client's batch, and for a letter without one, and then stays", async () => {
    const { t, jobs, handle, pass } = await startHandling();
    const { schema } = jobs;
    const producer = await t.client.createProducer({ topic: "jobs", schema });
    const [id] = await Promise.all(["a", "b"].map((job) => producer.send(job)));
    const letters = await t.client.createProducer({ topic: RETRY, schema, batchingEnabled: false });
    const old = { REAL_TOPIC: "persistent://public/default/jobs", ORIGIN_MESSAGE_ID: "1:2:-1" };
    await letters.send("old", { properties: old });
    await letters.send("odd", { properties: { PULSEWIRE_JOB_ID: "order 7" } });
    const { calls } = await handle(failing);
    await pass(10_000);
    const ids = idsByJob(calls);
    expect([id.batchSize, id.jobId, ids]).toEqual([2, undefined, ids.map(([first]) => [first, first, first])]);
    expect(new Set(ids.flat()).size).toBe(4);
    expect(ids.flat()).not.toContain("order 7");
  });

  it("is not passed on with the properties of another job", async () => {
    const { t, jobs, handle, send, pass } = await startHandling();
    const [other] = await send("other");
    const { jobId } = await t.client.send(jobs, "copy", {
      properties: { PULSEWIRE_JOB_ID: other.jobId, POSTPONED_TIMES: "9" },
    });
    const { calls } = await handle(failing);
    await pass(10_000);
    expect(idsByJob(calls)[1]).toEqual([jobId, jobId, jobId]);
  });

  it("lacks only its position if the receipt was lost", async () => {
    const { t, jobs, handle, send, pass } = await startHandling();
    await send("first");
    t.cluster.faults.commands.drop("SEND_RECEIPT", { topic: "jobs", count: 1 });
    const sending = t.client.send(jobs, "second");
    await pass();
    await t.admin.topics.unload("jobs");
    await pass(2000);
    const [{ calls }, sent] = [await handle(), await sending];
    expect([sent.isDuplicate, calls[1].jobId.split("-")[0]]).toEqual([true, sent.jobId]);
  });
});
