import { FinalError } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { inTurns } from "../combinations.ts";
import { countOf, simulated } from "../simulated-fixture.ts";
import { DEAD, limitDelays, PULSAR, RETRY, startRefusing } from "./refused-letters-fixture.ts";

const fail = () => Promise.reject(new Error("no paper"));

describe("a job whose retry letter is refused", () => {
  it("counts its attempts on, and becomes a dead letter after the last one", () =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, { attempts: 4 });
      await limitDelays(scene, 1500);
      const { calls, startsMs } = await work("worker", fail);
      await send("print");
      await scene.sleep(12_000);
      expect(calls).toEqual(["print", "print#2", "print#3", "print#4!"]);
      const delays = startsMs.slice(1).map((ms, i) => Math.floor((ms - startsMs[i]) / 1000));
      expect(delays).toEqual([expect.toBeOneOf([1, 2]), 2, 4]);
      expect(await scene.read(DEAD)).toMatchObject([{ properties: { DEAD_LETTER_ATTEMPTS: "4" } }]);
      expect(await scene.backlog("workers", "jobs", RETRY)).toBe(0);
    }, PULSAR));

  it.each(
    inTurns(0, 2, [
      ["throws", fail],
      ["acknowledges negatively", (message, worker) => worker.negativeAcknowledge(message)],
    ]),
  )("waits out its delay without a slot, and then succeeds, if its handler %s", (_how, reject) =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, { attempts: 3, retryDelayMs: 5000 });
      await limitDelays(scene, 1500);
      const { calls, startsMs } = await work("worker", (message, worker) =>
        calls.length === 1 ? reject(message, worker) : undefined,
      );
      await send("print", "other1", "other2");
      await scene.sleep(10_000);
      expect(calls).toEqual(["print", "other1", "other2", "print#2"]);
      expect(startsMs[2] - startsMs[0]).toBeLessThan(1000);
      expect(startsMs[3] - startsMs[0]).toBeGreaterThanOrEqual(5000);
      expect(await scene.backlog("workers", "jobs", RETRY)).toBe(0);
    }, PULSAR),
  );

  it("waits longer after each negative acknowledgement", () =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, { attempts: 3, retryBackoff: (retry) => [2000, 4000][retry] });
      await limitDelays(scene, 1500);
      const { calls, startsMs } = await work("worker", (message, worker) => worker.negativeAcknowledge(message));
      await send("print");
      await scene.sleep(7500);
      expect(calls).toEqual(["print", "print#2", "print#3!"]);
      expect(startsMs.slice(1).map((ms, i) => Math.floor((ms - startsMs[i]) / 1000))).toEqual([2, 4]);
      expect(await scene.read(DEAD)).toMatchObject([{ properties: { DEAD_LETTER_ATTEMPTS: "3" } }]);
    }, PULSAR));

  it("passes the whole count to the next worker in its next letter", () =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, {
        attempts: 4,
        retryBackoff: (retry) => [2000, 2000, 1000][retry],
      });
      await scene.admin.subscriptions.create(RETRY, "history", "earliest");
      await limitDelays(scene, 1500);
      const first = await work("first", (_message, worker) => {
        if (first.calls.length === 3) worker.pause();
        return fail();
      });
      await send("print");
      await scene.sleep(6000);
      const second = await work("second", fail);
      await scene.sleep(3000);
      expect([first.calls, second.calls]).toEqual([["print", "print#2", "print#3"], ["print#4!"]]);
      expect(await scene.read(RETRY)).toMatchObject([{ properties: { RECONSUMETIMES: "3" } }]);
      expect(await scene.read(DEAD)).toMatchObject([{ properties: { DEAD_LETTER_ATTEMPTS: "4" } }]);
    }, PULSAR));
});

describe("a job whose dead letter is refused", () => {
  it.each(
    inTurns(0, 2, [
      { error: new Error("no paper"), attempts: 1 },
      { error: new FinalError("no such customer"), attempts: 3 },
    ]),
  )("repeats only the sending after $error.name, at least every 15 s", ({ error, attempts }) =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, { attempts, retryDelayMs: 60_000 });
      const refusal = scene.cluster.faults.failNextSend({ topic: DEAD, count: 1000 });
      const { calls, stalls } = await work("worker", ({ value }) => (value === "bad" ? Promise.reject(error) : 0));
      await send("bad", "good");
      await scene.sleep(500);
      for (let period = 0; period < 5; period++) {
        const { hits } = refusal;
        await scene.sleep(15_100);
        expect(refusal.hits).toBeGreaterThan(hits);
      }
      expect([await scene.backlog("workers", "jobs"), stalls()]).toEqual([1, ["deadLetterTopic"]]);

      refusal[Symbol.dispose]();
      await scene.sleep(15_100);
      expect(calls).toEqual(attempts === 1 ? ["bad!", "good!"] : ["bad", "good"]);
      expect(await scene.read(DEAD)).toMatchObject([{ properties: { DEAD_LETTER_ATTEMPTS: "1" } }]);
      expect([await scene.backlog("workers", "jobs"), stalls()]).toEqual([0, []]);
    }, PULSAR),
  );
});

describe("a job whose letter gets no answer", () => {
  it.each(
    inTurns(0, 2, [
      { topic: RETRY, attempts: 2 },
      { topic: DEAD, attempts: 1 },
    ]),
  )("frees its slot after 1 s of waiting for $topic", ({ topic, attempts }) =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, { attempts, retryDelayMs: 1000 });
      const receipt = scene.cluster.faults.holdReceipt({ topic });
      const { calls, startsMs } = await work("worker", ({ value }) => (value === "bad" ? fail() : undefined));
      await send("bad", "good");
      await scene.sleep(1200);
      expect(receipt.held).toBe(1);
      expect(startsMs[1] - startsMs[0]).toBeGreaterThanOrEqual(1000);
      expect(await scene.backlog("workers", "jobs")).toBe(1);

      receipt.release();
      await scene.sleep(4000);
      expect(calls.filter((call) => call.startsWith("bad"))).toHaveLength(attempts);
      expect([await scene.backlog("workers", "jobs", RETRY), await scene.backlog("alerts", DEAD)]).toEqual([0, 1]);
    }, PULSAR),
  );

  it("waits outside the memory of sends once the letters fill a quarter of that", () =>
    simulated(async (scene) => {
      const { work, send } = await startRefusing(scene, { attempts: 1 });
      const receipts = scene.cluster.faults.holdReceipt({ topic: DEAD, count: 1000 });
      const handle = ({ value }) => (value === "good" ? undefined : fail());
      const { calls } = await work("worker", handle, {}, { memoryLimitBytes: 420_000 });
      await send(...Array.from({ length: 20 }, () => "bad".padEnd(10_000)), "good");
      await scene.sleep(22_000);
      expect([countOf(calls, "bad!"), calls.at(-1), receipts.held]).toEqual([20, "good!", 10]);

      receipts.release();
      await scene.sleep(2000);
      expect([calls.length, await scene.backlog("alerts", DEAD)]).toEqual([21, 20]);
    }, PULSAR));
});
