import type { Message } from "@pulsewire/client";
import { acknowledging, type Delivery, mergeMapByKey, messages$ } from "@pulsewire/client/rxjs";
import * as rx from "rxjs";
import { describe, expect, test, vi } from "vitest";
import { ALL, JOBS, record, start, WORK_MS } from "./rxjs-fixture.ts";

type Deliveries = rx.Observable<Delivery>;
type Switch = (jobs: Deliveries, isOn: rx.BehaviorSubject<boolean>) => Deliveries;

const when = (isOn: rx.Observable<boolean>, wanted: boolean) => isOn.pipe(rx.filter((value) => value === wanted));
const switched: Switch = (jobs, isOn) => isOn.pipe(rx.switchMap((value) => (value ? jobs : rx.EMPTY)));
const SWITCHES: Record<string, Switch> = {
  switchMap: switched,
  "takeUntil with repeat": (jobs, isOn) =>
    jobs.pipe(rx.takeUntil(when(isOn, false)), rx.repeat({ delay: () => when(isOn, true) })),
  "takeUntil within merge": (jobs, isOn) =>
    when(isOn, true).pipe(rx.mergeMap(() => jobs.pipe(rx.takeUntil(when(isOn, false))))),
  "switchMap after concatMap": (jobs, isOn) => switched(jobs.pipe(rx.concatMap(async (one) => one)), isOn),
};

describe.each(Object.entries(SWITCHES))("a stream that is switched off by %s", (_, through) => {
  test("finishes the running call, and returns the other messages", async () => {
    const { t, client, warnings, work, rest, done } = await start();
    const isOn = new rx.BehaviorSubject(true);
    const stream = record(through(messages$(client, JOBS), isOn).pipe(acknowledging(work)));
    await t.time.advance(1.5 * WORK_MS);
    isOn.next(false);
    await t.time.advance(10 * WORK_MS);
    expect([stream.end, done(), await rest(), warnings]).toEqual([undefined, "ab", "cdef", []]);
  });

  test.each(["Exclusive", "Key_Shared"] as const)("continues in order when it is switched on: %s", async (type) => {
    const { t, client, warnings, work } = await start();
    const isOn = new rx.BehaviorSubject(true);
    const jobs = through(messages$(client, { ...JOBS, type }), isOn);
    const stream = record(jobs.pipe(acknowledging(work, { order: "key", concurrency: 4 })));
    for (const waitMs of [0, 0, 2 * WORK_MS]) {
      await t.time.advance(1.25 * WORK_MS);
      isOn.next(false);
      await t.time.advance(waitMs);
      isOn.next(true);
    }
    await t.time.advance(10 * WORK_MS);
    expect([stream.end, stream.values.join(""), warnings]).toEqual([undefined, ALL, []]);
  });

  test.each([
    ["at its start", false],
    ["after an await", true],
  ])("starts no further call if the call for a new delivery does that %s", async (_, awaits) => {
    const { t, client, work, rest, done } = await start();
    const isOn = new rx.BehaviorSubject(true);
    const handle = async (message: Message): Promise<unknown> => {
      if (awaits) await undefined;
      return message.key === "stop" ? isOn.next(false) : work(message);
    };
    record(through(messages$(client, JOBS), isOn).pipe(acknowledging(handle, { order: "key", concurrency: 2 })));
    await t.time.advance(1.5 * WORK_MS);
    await client.send("jobs", "stop", { key: "stop" });
    await t.time.advance(10 * WORK_MS);
    expect([done(), await rest()]).toEqual(["ab", "cdef"]);
  });
});

describe.each<[string, (scheduler: rx.SchedulerLike) => rx.MonoTypeOperatorFunction<Delivery>]>([
  ["nothing", () => rx.identity],
  ["delay", (scheduler) => rx.delay(100, scheduler)],
  ["concatMap", () => rx.concatMap(async (delivery) => delivery)],
  ["mergeMapByKey", () => mergeMapByKey(async (delivery) => delivery, { keyOf: () => 1 })],
])("take after %s", (_, before) => {
  test("finishes its deliveries", async () => {
    const { t, client, scheduler, work, rest, done } = await start();
    const stream = record(messages$(client, JOBS).pipe(before(scheduler), rx.take(3), acknowledging(work)));
    await t.time.advance(10 * WORK_MS);
    expect([stream.end, done(), await rest()]).toEqual(["complete", "abc", "def"]);
  });

  test("finishes its deliveries although repeat keeps the pipe open", async () => {
    const { t, client, scheduler, work, rest, done } = await start();
    const jobs = messages$(client, JOBS).pipe(before(scheduler), rx.take(2), rx.repeat(2));
    const stream = record(jobs.pipe(acknowledging(work)));
    await t.time.advance(10 * WORK_MS);
    expect([stream.end, done(), await rest()]).toEqual(["complete", "abcd", "ef"]);
  });

  test("finishes the deliveries of all streams of a merge", async () => {
    const { t, client, scheduler, work, done } = await start();
    const both = rx.merge(messages$(client, JOBS), messages$(client, { ...JOBS, topic: "more" }));
    const stream = record(both.pipe(before(scheduler), rx.take(7), acknowledging(work)));
    await t.time.advance(WORK_MS / 2);
    await client.send("more", "x");
    await t.time.advance(10 * WORK_MS);
    expect([stream.end, done()]).toEqual(["complete", `${ALL}x`]);
  });
});

describe.each([
  ["closes", {}],
  ["drains", { drain: true }],
])("a stream whose client %s", (_, options) => {
  test.each([
    ["in the same tick", undefined],
    ["while the broker has not answered", 1000],
  ])("completes if that happens %s", async (_, afterMs) => {
    const { t, client, work } = await start();
    t.cluster.faults.commands.delay("SUBSCRIBE", 2000);
    const stream = record(messages$(client, JOBS).pipe(acknowledging(work)));
    if (afterMs !== undefined) await t.time.advance(afterMs);
    await Promise.all([client.close(options), t.time.advance(WORK_MS)]);
    expect(stream).toMatchObject({ values: [], end: "complete" });
  });

  test.each([
    ["opening", 1000],
    ["open", 3000],
  ])("ends repeat with AlreadyClosed if it was %s", async (_, afterMs) => {
    const { t, client, work } = await start();
    t.cluster.faults.commands.delay("SUBSCRIBE", 2000);
    const open = vi.fn(() => messages$(client, JOBS));
    const stream = record(rx.defer(open).pipe(rx.repeat(), acknowledging(work)));
    await t.time.advance(afterMs);
    await Promise.all([client.close(options), t.time.advance(2 * WORK_MS)]);
    expect([stream.end, open.mock.calls.length]).toMatchObject([{ code: "AlreadyClosed" }, 2]);
  });

  test("fails if it starts after that, and lets the event loop run under retry", async () => {
    const { t, client } = await start();
    await client.close(options);
    const onTurn = vi.fn();
    t.runtime.clock.soon(onTurn);
    const ended = rx.lastValueFrom(messages$(client, JOBS).pipe(rx.retry(100)));
    await expect(ended).rejects.toMatchObject({ code: "AlreadyClosed" });
    expect(onTurn).toHaveBeenCalled();
  });
});
