import { describe, expect, it } from "vitest";
import { startQueue } from "./queue-fixture.ts";

const crash = () => process.emit("uncaughtExceptionMonitor", new Error("a bad image"));
const jobsOf = (marks) => marks.map((key) => key.split(" ")[0]).sort();
const keyOf = ({ ledgerId, entryId }) => `${ledgerId}:${entryId}:-1`;

describe("a close after an uncaught exception", () => {
  it.each([
    [9900, false, 2],
    [9900, true, 2],
    [10_000, false, 0],
  ])("that begins %i ms later, with drain: %s, keeps %i marks", async (laterMs, drain, kept) => {
    const { work, send, marks, pass } = await startQueue();
    const { client } = await work({ concurrency: 2 });
    await send("long0", "long1");
    crash();
    await pass(laterMs);
    await Promise.all([client.close({ drain, timeoutMs: 500 }), pass(3000)]);
    expect(await marks()).toHaveLength(kept);
  });

  it("keeps only the marks of the jobs that the drain does not finish", async () => {
    const { work, send, marks, pass } = await startQueue();
    const { client, finish } = await work({ concurrency: 3 });
    const [, unfinished] = await send("longGood", "longStuck", "longFailing");
    crash();
    const closed = client.close({ drain: true, timeoutMs: 500 });
    await finish("longGood");
    await finish("longFailing", new Error("no"));
    await Promise.all([closed, pass(3000)]);
    expect(jobsOf(await marks())).toEqual([keyOf(unfinished)]);
  });

  it("keeps all marks of a job whose handler ends when the close aborts it", async () => {
    const { work, send, mark, marks, pass } = await startQueue();
    const [id] = await send("long");
    await mark(id, "a");
    const { client, running } = await work();
    const { signal, reject } = running.get("long");
    signal.addEventListener("abort", () => reject(signal.reason));
    crash();
    await Promise.all([client.close({ timeoutMs: 500 }), pass(3000)]);
    expect([signal.aborted, jobsOf(await marks())]).toEqual([true, [keyOf(id), keyOf(id)]]);
  });
});

it("withdraws the marks at an unload if the process goes on after an uncaught exception", async () => {
  const { t, work, send, marks, pass } = await startQueue();
  await work();
  await send("long");
  crash();
  await Promise.all([t.admin.topics.unload("jobs"), pass(3000)]);
  expect(await marks()).toEqual([]);
});

it("observes uncaught exceptions until the last worker closes", async () => {
  const monitors = () => process.listenerCount("uncaughtExceptionMonitor");
  const before = monitors();
  const { work, mails } = await startQueue();
  const workers = [await work(), await work({}, mails)];
  for (const { worker } of workers) {
    expect(monitors()).toBe(before + 1);
    await worker.close();
  }
  expect(monitors()).toBe(before);
});
