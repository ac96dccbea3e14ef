// The promises of schedules. `schedule-faults.long.test.ts` has what can go wrong.
import { PostponeError } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { HOUR } from "./handling-fixture.ts";
import { at, DAY, every, isChain, MINUTE, startSchedules, WITHOUT_DEDUPLICATION } from "./schedules-fixture.ts";

describe("the workers of a queue", () => {
  it.each([{}, WITHOUT_DEDUPLICATION])("store one job for each tick, with %j", async (options) => {
    const { work, until, ticks, times, logs } = await startSchedules(options);
    const schedules = { poll: every(MINUTE), "mails:digest": at("*/2 * * * *") };
    const workers = await Promise.all([work(schedules), work(schedules), work(schedules)]);
    await until(5 * MINUTE + 500);
    expect([await times(MINUTE, "poll"), await times(MINUTE, "mails:digest")]).toEqual([
      [1, 2, 3, 4, 5],
      [2, 4],
    ]);
    expect([isChain(await ticks("poll")), workers.flatMap(({ calls }) => calls).length, logs]).toEqual([true, 7, []]);
  });

  it("make one job of the ticks that no worker has seen, also of the first", async () => {
    const { work, until, ticks, times } = await startSchedules();
    const schedules = { nightly: at("0 3 * * *") };
    for (const ms of [DAY, 4 * DAY, 4 * DAY + HOUR]) {
      await (await work(schedules)).stop();
      await until(ms);
    }
    expect([await times(HOUR), isChain(await ticks())]).toEqual([[3, 75], true]);
  });

  it("fire neither a new nor a changed schedule for the past, and stop a removed one", async () => {
    const { work, until, ticks, times, recordsOf } = await startSchedules();
    await until(2 * HOUR);
    let old = await work({ nightly: at("0 1,3 * * *") });
    for (const [day, cron] of ["0 4 * * *", "0 1,3 * * *", undefined].entries()) {
      await until(day * DAY + 12 * HOUR);
      const next = await work(cron && { nightly: at(cron) });
      await until(day * DAY + 13 * HOUR);
      await old.stop();
      old = next;
    }
    await until(4 * DAY);
    expect([await times(HOUR), isChain(await ticks())]).toEqual([[3, 28, 49, 51], true]);
    // There is a record for each tick and for each rule, although old and new workers have overlapped.
    expect(await recordsOf("schedule:nightly")).toHaveLength(7);
  });

  it("store nothing before run, during a pause or a drain, and then one job", async () => {
    const { t, define, work, until, times, ticks, record, send, newClient, sleep } = await startSchedules();
    const schedules = { poll: every(MINUTE) };
    await newClient().subscribe(define(schedules));
    await t.client.send(define(schedules), "mail");
    await until(2.5 * MINUTE);
    const { worker, client } = await work(schedules, (value) => value === "long" && sleep(5 * MINUTE));
    worker.pause();
    await until(5.5 * MINUTE);
    expect(await times(MINUTE)).toEqual([]);
    worker.resume();
    await until(5.7 * MINUTE);
    await record("paused", "1");
    await until(8.5 * MINUTE);
    expect(await times(MINUTE)).toEqual([5]);
    await record("paused", null);
    await send("long");
    void client.close({ drain: true, timeoutMs: HOUR });
    await until(20 * MINUTE);
    expect([await times(MINUTE), isChain(await ticks())]).toEqual([[5, 8], true]);
  });

  it("store no further job while the previous one waits behind a slow call", async () => {
    const { work, until, times, ticks, send, sleep } = await startSchedules();
    await work({ poll: every(MINUTE) }, (value) => value === "long" && sleep(10.5 * MINUTE));
    await send("long");
    await until(10 * MINUTE);
    expect(await times(MINUTE)).toEqual([1]);
    await until(12.5 * MINUTE);
    expect([await times(MINUTE), isChain(await ticks())]).toEqual([[1, 10, 11, 12], true]);
  });

  it("store no further job until a postponed one has succeeded", async () => {
    const { work, until, times, ticks, marks } = await startSchedules();
    let isDown = true;
    const poll = () => {
      if (isDown) throw new PostponeError("status 429", { retryAfterMs: 2.1 * MINUTE });
    };
    await Promise.all([work({ poll: every(MINUTE) }, poll), work({ poll: every(MINUTE) }, poll)]);
    await until(6 * MINUTE);
    expect([await times(MINUTE), await marks()]).toEqual([[1], ["schedule:poll", "postponed:poll"]]);
    isDown = false;
    await until(8.5 * MINUTE);
    expect([await times(MINUTE), isChain(await ticks()), await marks()]).toEqual([[1, 7, 8], true, ["schedule:poll"]]);
  });

  it("keep the name and the tick of a job through its retries and in its dead letter", async () => {
    const { work, until, midnight, dead } = await startSchedules({ attempts: 2 });
    const seen = [];
    await work({ poll: every(MINUTE) }, (_, __, { eventTime, properties }) => {
      seen.push([eventTime, properties.SCHEDULE]);
      throw new Error("no paper");
    });
    await until(1.5 * MINUTE);
    for (const { eventTime, properties } of await dead()) seen.push([eventTime, properties.SCHEDULE]);
    expect(seen).toEqual(Array(3).fill([midnight + MINUTE, "poll"]));
  });
});
