import { FinalError, PostponeError } from "@pulsewire/client";
import { QueueAdmin } from "@pulsewire/client/admin";
import { describe, expect, it } from "vitest";
import { DAY, every, MINUTE, startSchedules } from "./schedules-fixture.ts";

const forADay = () => Promise.reject(new PostponeError("status 429", { retryAfterMs: DAY }));

describe("a schedule goes on", () => {
  it.each([
    ["leave a slot free", 300, 5],
    ["keep its only slot busy", 1000, 1],
  ])("in a new worker while due reminders %s", async (_, workMs, concurrency) => {
    const { t, jobs, work, until, times, sleep, newClient } = await startSchedules();
    const schedules = { poll: every(10_000) };
    const handler = (job) => job === "reminder" && sleep(workMs);
    for (let ms = 62_000; ms < 110_000; ms += 400) await t.client.send(jobs, "reminder", { deliverAfterMs: ms });
    const first = await work(schedules);
    await until(61_000);
    await first.stop();
    await until(63_000);
    await work(schedules, handler, newClient(), { concurrency });
    await until(105_000);
    expect(await times(10_000)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  });

  it.each([
    ["removed", (queue, id) => queue.remove(id)],
    ["cleared", (queue) => queue.clear("retrying")],
  ])("once its postponed job is %s", async (_, remove) => {
    const { t, jobs, work, until, times } = await startSchedules();
    const ids = [];
    const schedules = { slow: every(10 * MINUTE), quick: every(7 * MINUTE) };
    await work(schedules, (_job, { jobId }, { properties }) =>
      properties.SCHEDULE === "slow" && ids.push(jobId) === 1 ? forADay() : undefined,
    );
    await until(25 * MINUTE);
    expect(await times(MINUTE, "slow")).toEqual([10]);
    await remove(new QueueAdmin(jobs, { client: t.client, admin: t.admin }), ids[0]);
    await until(31 * MINUTE);
    expect(await times(MINUTE, "slow")).toEqual([10, 20, 30]);
  });

  it("once its postponed job has failed", async () => {
    const { work, until, times } = await startSchedules();
    const errors = [new PostponeError("later", { retryAfterMs: 2000 }), new FinalError("never")];
    await work({ poll: every(10_000) }, () => errors.length > 0 && Promise.reject(errors.shift()));
    await until(31_000);
    expect(await times(10_000)).toEqual([1, 2, 3]);
  });
});
