import { defineTopic, UnavailableError } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { range } from "../service-fixture.ts";
import { failIf, sorted, startTimedJobs, WAYS } from "./outage-fixture.ts";

const SHARED = { type: "Shared" };
const down = (retryAfterMs) => new UnavailableError("status 503", { retryAfterMs });
const advance = (t, ms) => t.time.advance(ms, { timeoutMs: 0 });

describe("a message of a Shared subscription that keeps reporting an outage", () => {
  it.each([
    ...Object.keys(WAYS).map((way) => [way, {}]),
    ["run", { receiverQueueSize: 0 }],
    ["run", { circuitBreaker: { probe: () => true } }],
  ])("lets the others finish, and uses no attempt, with %s and %j", async (way, options) => {
    const { t, client, send, start, stored, dead, stalls } = await startTimedJobs();
    let bad = [2, 9];
    await send(20, 0);
    await start(way, { ...SHARED, ...options }, (n) => failIf(bad.includes(n), down()));
    await advance(t, 60_000);
    expect(sorted(stored)).toEqual(range(20).filter((n) => !bad.includes(n)));
    expect([new Set(stalls()), client.health().ready]).toEqual([new Set(["postponed"]), true]);
    bad = [];
    await advance(t, 62_000);
    expect([sorted(stored), dead, stalls()]).toEqual([range(20), [], []]);
  });

  it("waits about twice as long each time, up to a minute, or as long as it asks", async () => {
    const { t, send, start } = await startTimedJobs();
    const times = [];
    await send(2, 0);
    const handle = (n) =>
      failIf(n === 0 && times.push(t.runtime.clock.now()), down(times.length === 5 ? 3000 : undefined));
    await start("run", { ...SHARED, concurrency: 1 }, handle);
    await advance(t, 260_000);
    const gaps = times.slice(2, 10).map((ms, i) => ms - times[i + 1]);
    const least = [1, 2, 4, 3, 16, 32, 60, 60].map((seconds) => seconds * 1000);
    expect(gaps.map((ms, i) => ms >= least[i] - 1 && ms <= 2 * least[i] + 1)).toEqual(least.map(() => true));
    expect([gaps[3], gaps[7]].map((ms) => Math.round(ms / 1000))).toEqual([3, 60]);
  });

  it.each([1000, undefined])(
    "keeps the pace of a rate limit that has refused many, with a retryAfterMs of %s",
    async (ms) => {
      const { t, send, start, stored } = await startTimedJobs();
      const used = new Map();
      await send(60, 0);
      const takePermit = () => used.getOrInsert(Math.floor(t.runtime.clock.now() / 1000), []).push(0);
      await start("run", { ...SHARED, concurrency: 60 }, () => failIf(takePermit() > 5, down(ms)));
      await advance(t, ms ? 14_000 : 30_000);
      expect(stored).toHaveLength(60);
    },
  );

  it("keeps its place if only the probe or a send has failed", async () => {
    const { t, client, send, start, stored } = await startTimedJobs();
    const output = defineTopic("output", { sendTimeoutMs: 500 });
    const lost = t.cluster.faults.commands.drop("SEND", { topic: "output" });
    await send(4, 0);
    await start("run", { ...SHARED, concurrency: 1, circuitBreaker: { probe: () => true } }, () =>
      client.send(output, "x"),
    );
    await advance(t, 3000);
    lost[Symbol.dispose]();
    await advance(t, 20_000);
    expect(stored).toEqual([0, 1, 2, 3]);
  });

  it("does not stop the others with 19 more of its kind before them", async () => {
    const { t, send, start, stored } = await startTimedJobs();
    await send(40, 0);
    await start("run", SHARED, (n) => failIf(n < 20, down()));
    await advance(t, 180_000);
    expect(stored).toHaveLength(20);
  });

  it.each([{}, { receiverQueueSize: 0 }])("gets the trials if there is no other message, with %j", async (options) => {
    const { t, send, start, stored, calls, stalls } = await startTimedJobs();
    let isDown = true;
    await send(1, 0);
    await start("run", { ...SHARED, ...options }, () => failIf(isDown, down()));
    await advance(t, 120_000);
    expect([calls.length > 8 && calls.length < 20, stalls()]).toEqual([true, ["outage"]]);
    isDown = false;
    await advance(t, 18_000);
    expect([stored, stalls()]).toEqual([[0], []]);
  });

  it("is there for the next run", async () => {
    const { t, send, subscribe } = await startTimedJobs();
    const consumer = await subscribe(SHARED);
    const [stop, done] = [new AbortController(), []];
    await send(3, 0);
    const first = consumer.run(() => Promise.reject(down(60_000)), { signal: stop.signal });
    await advance(t, 1000);
    stop.abort();
    await first;
    void consumer.run(({ value }) => done.push(value));
    await advance(t, 100);
    expect(done).toEqual(["0", "1", "2"]);
  });
});
