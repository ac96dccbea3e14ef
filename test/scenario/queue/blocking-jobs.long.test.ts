import { describe, expect, it } from "vitest";
import { BLOCK_MS, countOf, SHORT_BLOCK_MS, SHORT_KEEP_ALIVE, simulated } from "../simulated-fixture.ts";
import { jobs, left, work } from "./blocking-jobs-fixture.ts";

describe("a job that blocks the event loop until the broker closes the connection", () => {
  it("runs once, and the next jobs follow, if the block also outlasts the client's own keep-alive", () =>
    simulated(async (scene) => {
      await scene.createQueue();
      for (const job of ["first", "heavy", "second", "third"]) await scene.sender.send(jobs, job);
      const calls = [];
      await work(scene.start("worker"), calls, { blockMs: BLOCK_MS });
      await scene.sleep(BLOCK_MS + 5000);
      expect(calls).toEqual(["first", "heavy", "second", "third"]);
      expect(await left(scene)).toBe(0);
    }));

  it("ends beside other such jobs in a worker with three slots", () =>
    simulated(async (scene) => {
      await scene.createQueue();
      const names = ["heavy1", "quick1", "heavy2", "quick2", "quick3", "heavy3", "quick4"];
      for (const job of names) await scene.sender.send(jobs, job);
      const calls = [];
      await work(scene.start("worker"), calls, { concurrency: 3 });
      await scene.sleep(30_000);
      expect(calls.toSorted()).toEqual(names.toSorted());
      expect(await left(scene)).toBe(0);
    }, SHORT_KEEP_ALIVE));

  it("runs at most once in each of two workers", () =>
    simulated(async (scene) => {
      await scene.createQueue();
      const calls = { a: [], b: [] };
      for (const name of ["a", "b"]) await work(scene.start(name), calls[name]);
      for (const job of ["heavy", "quick1", "quick2"]) await scene.sender.send(jobs, job);
      await scene.sleep(30_000);
      expect([countOf(calls.a, "heavy"), countOf(calls.b, "heavy")]).toEqual([1, 1]);
      expect(new Set([...calls.a, ...calls.b])).toEqual(new Set(["heavy", "quick1", "quick2"]));
      expect(await left(scene)).toBe(0);
    }, SHORT_KEEP_ALIVE));

  // A blocked worker cannot withdraw its mark, so the others cannot tell it from a crashed one.
  it("becomes a dead letter once it blocks four workers at the same time, and spares the fifth", () =>
    simulated(async (scene) => {
      await scene.createQueue();
      const calls = [];
      for (const name of ["a", "b", "c", "d", "e"]) await work(scene.start(name), calls, { blockMs: 30_000 });
      await scene.sender.send(jobs, "heavy");
      await scene.sleep(120_000);
      expect([calls.length, await scene.backlog("workers", "jobs")]).toEqual([4, 0]);
      const letters = await scene.read("jobs-workers-DLQ");
      expect(letters).toMatchObject([{ properties: { DEAD_LETTER_ERROR: "WorkerCrashed" } }]);
    }, SHORT_KEEP_ALIVE));

  it("ends if it comes from the retry topic", () =>
    simulated(async (scene) => {
      await scene.createQueue();
      const { client, block } = scene.start("worker");
      const attempts = [];
      void (await client.subscribe(jobs)).run((_job, { attempt }) => {
        attempts.push(attempt);
        if (attempt === 1) throw new Error("no paper");
        block(SHORT_BLOCK_MS);
      });
      await scene.sender.send(jobs, "print");
      await scene.sleep(20_000);
      expect(attempts).toEqual([1, 2]);
      expect(await left(scene)).toBe(0);
    }, SHORT_KEEP_ALIVE));
});
