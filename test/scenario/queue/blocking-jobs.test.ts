import { describe, expect, it } from "vitest";
import { SHORT_BLOCK_MS, SHORT_KEEP_ALIVE, simulated } from "../simulated-fixture.ts";
import { jobs, left, work } from "./blocking-jobs-fixture.ts";

const aboutLoop = (warnings: string[]) => warnings.filter((text) => text.includes("event loop"));

describe("a job that blocks the event loop until the broker closes the connection", () => {
  it("runs once, and the next jobs follow", () =>
    simulated(async (scene) => {
      await scene.createQueue();
      for (const job of ["first", "heavy", "second", "third"]) await scene.sender.send(jobs, job);
      const calls = [];
      await work(scene.start("worker"), calls);
      await scene.sleep(SHORT_BLOCK_MS + 5000);
      expect(calls).toEqual(["first", "heavy", "second", "third"]);
      expect(await left(scene)).toBe(0);
    }, SHORT_KEEP_ALIVE));

  it("makes the log name the event loop once", () =>
    simulated(async (scene) => {
      await scene.createQueue();
      const worker = scene.start("worker");
      await work(worker, []);
      for (const job of ["heavy1", "heavy2"]) await scene.sender.send(jobs, job);
      await scene.sleep(20_000);
      expect(aboutLoop(worker.warnings)).toHaveLength(1);
    }, SHORT_KEEP_ALIVE));
});

describe("the log does not name the event loop", () => {
  it.each(["cut", "stall"])("after the network fault %s", (fault) =>
    simulated(async (scene) => {
      await scene.createQueue();
      const worker = scene.start("worker", { keepAliveIntervalMs: 2000 });
      const calls = [];
      await work(worker, calls);
      for (const job of ["first", "second"]) {
        expect(scene.simulation.network[fault]("worker")).toBeGreaterThan(0);
        await scene.sender.send(jobs, job);
        await scene.sleep(8000);
      }
      expect(calls).toEqual(["first", "second"]);
      expect(aboutLoop(worker.warnings)).toEqual([]);
    }, SHORT_KEEP_ALIVE),
  );
});
