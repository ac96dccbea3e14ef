import { FinalError, UnavailableError } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { countOf, simulated, WAYS } from "../simulated-fixture.ts";
import { names } from "./queue-fixture.ts";
import { DEAD, limitDelays, PULSAR, RETRY, startRefusing } from "./refused-letters-fixture.ts";

const POLICIES = ["producer_request_hold", "producer_exception"];
const MEMORY = { memoryLimitBytes: 4_000_000 };
const large = (name: string): string => name.padEnd(100_000);

const setQuota = ({ admin }, topic: string, limitSize: number, policy = "producer_request_hold") =>
  admin.topics.setBacklogQuota(topic, { limitSize, limitTime: -1, policy });

/** Fills a dead-letter topic with two large letters while their producer is open. Its next connection meets the quota. */
async function fill(scene, topic: string, send, policy?: string) {
  await setQuota(scene, topic, 5000, policy);
  await send(large("bad"), large("bad"));
  await scene.sleep(3000);
  await scene.admin.topics.unload(topic);
  await scene.sleep(2000);
}

/** Sends to another topic every 5 s for two minutes, and returns the different results. */
async function sendElsewhere({ sleep }, client) {
  const sends = [];
  for (let i = 0; i < 24; i++) {
    await sleep(5000);
    const sent = client.send("audit", large("entry"));
    sends.push(sent.then(() => "stored").catch((error) => error.code));
  }
  return [...new Set(await Promise.all(sends))];
}

describe("a job whose retry letter is refused", () => {
  it("gets no extra attempts in other workers", () =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, {
        attempts: 4,
        retryBackoff: (retry) => [1000, 5000, 1000][retry],
      });
      await limitDelays(scene, 1500);
      const workers = [];
      for (const node of ["first", "second", "third"])
        workers.push(await work(node, () => Promise.reject(new Error("no paper"))));
      await send("a", "b", "c");
      await scene.sleep(15_000);
      const expected = ["a", "b", "c"].flatMap((job) => [job, `${job}#2`, `${job}#3`, `${job}#4!`]);
      expect(workers.flatMap(({ calls }) => calls).toSorted()).toEqual(expected);
      const letters = await scene.read(DEAD);
      expect(letters.map(({ properties }) => properties.DEAD_LETTER_ATTEMPTS)).toEqual(["4", "4", "4"]);
    }, PULSAR));
});

describe("a full dead-letter topic", () => {
  it.each(POLICIES)("lets the healthy jobs pass with %s, and gets each letter once it has room", (policy) =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, { attempts: 2, retryDelayMs: 1000 });
      const handle = ({ value }) => (value.startsWith("bad") ? Promise.reject(new Error("no such customer")) : 0);
      const { calls, stalls } = await work("worker", handle, { concurrency: 2 });
      await fill(scene, DEAD, send, policy);
      const bad = names("bad", 6);
      await send(...bad);
      await scene.sleep(10_000);
      await send(...Array.from({ length: 100 }, () => "healthy"));
      await scene.sleep(5000);
      expect(countOf(calls, "healthy")).toBe(100);
      await scene.sleep(120_000);
      expect([await scene.backlog("alerts", DEAD), stalls()]).toEqual([2, expect.arrayContaining(["deadLetterTopic"])]);

      await setQuota(scene, DEAD, 100_000_000);
      await scene.sleep(90_000);
      expect(calls.filter((call) => /^bad\d/.test(call)).toSorted()).toEqual(bad.flatMap((job) => [job, `${job}#2!`]));
      expect(
        (await scene.read(DEAD))
          .slice(2)
          .map((letter) => letter.text())
          .toSorted(),
      ).toEqual(bad);
      expect(await scene.backlog("workers", "jobs", RETRY)).toBe(0);
    }, PULSAR),
  );

  it("leaves memory for the other sends of a queue's worker, which stops fetching at its memory limit", () =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, { attempts: 1 });
      const handle = () => Promise.reject(new FinalError("no such customer"));
      const { client, calls } = await work("worker", handle, { concurrency: 2 }, MEMORY);
      await client.send("audit", "started");
      await fill(scene, DEAD, send);
      const jobs = names("bad", 100);
      await send(...jobs.map(large));
      expect(await sendElsewhere(scene, client)).toEqual(["stored"]);
      await scene.sleep(300_000);
      expect(calls.length).toBeLessThanOrEqual(2 + MEMORY.memoryLimitBytes / 100_000 + 2);

      await setQuota(scene, DEAD, 100_000_000);
      await scene.sleep(120_000);
      expect(calls.slice(2).toSorted()).toEqual(jobs.map((job) => `${job}!`).toSorted());
      expect([await scene.backlog("workers", "jobs"), await scene.backlog("alerts", DEAD)]).toEqual([0, 102]);
    }, PULSAR));

  it.each([
    { type: "Shared", way: "a concurrent run" },
    { type: "Shared", way: "a receive loop" },
    { type: "Key_Shared", way: "a listener" },
    { type: "Failover", way: "runBatches" },
  ])("leaves memory for the other sends of $way on $type", ({ type, way }) =>
    simulated(async (scene) => {
      await scene.createTopic("orders");
      await scene.createTopic("orders-s-DLQ");
      const { client } = scene.start("worker", MEMORY);
      const options = { topic: "orders", subscription: "s", type, negativeAckRedeliveryDelayMs: 1000 };
      const consumer = await WAYS[way](
        (more) => client.subscribe({ ...options, deadLetterPolicy: { maxRedeliverCount: 0 }, ...more }),
        () => Promise.reject(new Error("no such customer")),
      );
      const send = async (...texts) => {
        for (const text of texts) await scene.sender.send("orders", text, { key: text.trim() });
      };
      await client.send("audit", "started");
      await fill(scene, "orders-s-DLQ", send);
      await send(...names("bad", 100).map(large));
      expect(await sendElsewhere(scene, client)).toEqual(["stored"]);

      await setQuota(scene, "orders-s-DLQ", 100_000_000);
      await scene.sleep(120_000);
      expect([await scene.backlog("s", "orders"), await scene.backlog("s", "orders-s-DLQ")]).toEqual([0, 102]);
      await consumer.close();
    }, PULSAR),
  );
});

describe("a full retry topic", () => {
  it.each(POLICIES)("lets an outage cost no attempt with %s", (policy) =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, { attempts: 1 });
      await setQuota(scene, RETRY, 200_000, policy);
      let isDown = true;
      const done = new Set();
      const handle = ({ value }) => {
        if (isDown) throw new UnavailableError("the database is down");
        done.add(value.trim());
      };
      const { calls } = await work("worker", handle, { concurrency: 5 });
      const jobs = names("hook", 20);
      for (const job of jobs) await Promise.all([send(large(job)), scene.sleep(15_000)]);
      await scene.sleep(300_000);
      isDown = false;
      await scene.sleep(300_000);
      expect(done).toEqual(new Set(jobs));
      expect(calls.filter((call) => call.includes("#"))).toEqual([]);
      expect(calls.length).toBeLessThan(2000);
      expect([await scene.backlog("workers", "jobs", RETRY), await scene.backlog("alerts", DEAD)]).toEqual([0, 0]);
    }, PULSAR),
  );
});
