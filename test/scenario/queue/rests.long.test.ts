import { defineQueue, stringSchema } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { startQueue } from "./queue-fixture.ts";

/** Starts a client with two queues. The first of two suspects has just begun to run alone. */
async function start(cluster = {}) {
  const queue = await startQueue({}, cluster);
  const { t, mails, work, send, mark, pass } = queue;
  const other = await work({ concurrency: 2 }, mails);
  const ids = await send("long0", "long1");
  for (const id of ids) await mark(id, "ab");
  const suspects = await work({ concurrency: 3 }, {}, other.client);
  await pass(2000);
  await pass();
  expect(suspects.calls).toEqual(["long0"]);
  const post = (value) => t.client.send(mails, value).then(() => pass());
  /** Ends the first suspect after a time in which a mail has arrived. */
  async function delayMailFor(ms, mail = "mail") {
    await post(mail);
    await pass(ms);
    await suspects.finish("long0");
    await pass(200);
  }
  return { ...queue, ids, other, suspects, post, delayMailFor };
}

describe("after a job has run alone", () => {
  it.each([
    [7000, 7000],
    [25_000, 25_000],
    // The other queue has been working again since the claim expired.
    [100_000, 20_000],
  ])("for %i ms, the next suspect leaves another queue %i ms", async (aloneMs, restMs) => {
    const { other, suspects, post, pass, delayMailFor } = await start();
    await delayMailFor(aloneMs);
    await pass(restMs - 1000);
    await post("late");
    expect([other.calls, suspects.calls]).toEqual([["mail", "late"], ["long0"]]);
    await pass(1500);
    await post("held");
    expect([other.calls, suspects.calls]).toEqual([
      ["mail", "late"],
      ["long0", "long1"],
    ]);
  });

  it("the next suspect starts at once if the other queues have been idle", async () => {
    const { suspects, pass } = await start();
    await pass(20_000);
    await suspects.finish("long0");
    await pass(200);
    expect(suspects.calls).toEqual(["long0", "long1"]);
  });

  it("the worker leaves the next suspect to other clients, and does not fetch it again and again", async () => {
    const { t, work, held, pass, delayMailFor } = await start();
    await delayMailFor(20_000);
    const deliveries = async () => (await t.admin.topics.stats("jobs")).subscriptions.workers.msgOutCounter;
    const before = await deliveries();
    await pass(10_000);
    expect([await held(), await deliveries()]).toEqual([[0], before]);
    const { calls } = await work();
    await pass(2500);
    expect(calls).toEqual(["long1"]);
  });

  it("the worker runs ordinary jobs during the rest", async () => {
    const { suspects, ids, mark, send, pass, delayMailFor } = await start();
    await mark(ids[1], "ab", null);
    await delayMailFor(20_000);
    await send("quick");
    await pass(200);
    expect(suspects.calls).toEqual(["long0", "long1", "quick"]);
  });

  it("the rest ends when the delayed worker closes", async () => {
    const { other, suspects, pass, delayMailFor } = await start();
    await delayMailFor(20_000);
    await other.worker.close();
    await pass(200);
    expect(suspects.calls).toEqual(["long0", "long1"]);
  });

  it.each(["has ended a job", "has begun to run"])("a worker that %s meanwhile gets a rest too", async (what) => {
    const { t, mails, work, send, mark, pass } = await startQueue();
    const client = t.createClient();
    const other = what === "has ended a job" ? await work({}, mails, client) : undefined;
    await t.client.send(mails, "longMail");
    for (const id of await send("long0", "long1")) await mark(id, "ab");
    const { calls, finish } = await work({}, {}, client);
    await pass(5000);
    await (other?.finish("longMail") ?? work({}, mails, client));
    await pass(5000);
    await finish("long0");
    await pass(200);
    await t.client.send(mails, "longMail2").then(() => pass());
    expect([calls, (await t.admin.topics.stats("mails")).subscriptions.workers.unackedMessages]).toEqual([
      ["long0"],
      1,
    ]);
  });

  it.each([
    ["at once", false, 3000],
    ["after the rest of a third queue", true, 21_000],
  ])("the suspect of a delayed queue is next, %s", async (_, hasMail, waitMs) => {
    const videos = defineQueue("videos", { schema: stringSchema() });
    const topics = ["jobs", "mails"].map((name) => defineQueue(name, { schema: stringSchema() }));
    const { t, other, suspects, post, pass } = await start({ topics: [...topics, videos] });
    const { ledgerId, entryId } = await t.client.send(videos, "video");
    for (const worker of "ab")
      await t.client.send("videos-workers-STARTS", "1", { key: `${ledgerId}:${entryId}:-1 ${worker}` });
    const seen = [];
    void (await other.client.subscribe(videos)).run(() => void seen.push([...suspects.calls]));
    if (hasMail) await post("mail");
    await pass(20_000);
    await suspects.finish("long0");
    await pass(waitMs - 2000);
    expect(seen).toEqual([]);
    await pass(2000);
    expect(seen).toEqual([["long0"]]);
  });
});
