import { describe, expect, it } from "vitest";
import { inTurns } from "../combinations.ts";
import { simulated } from "../simulated-fixture.ts";
import { CLOSING_MS, loseKey, startOld, trickle } from "./unloads-in-drains-fixture.ts";

describe("a drain whose calls meet an unload", () => {
  const ways = ["run", "a concurrent run", "runBatches", "RxJS"];
  const cells = ["Key_Shared", "Failover", "Exclusive"].flatMap((type, row) =>
    inTurns(row, 5, ways).map((way) => ({ type, way })),
  );

  it.each(cells)("acknowledges the call of $way on $type, and starts no other one", (cell) =>
    simulated(async (scene) => {
      const old = await startOld(scene, "a1", cell);
      await scene.send("orders", "a1");
      await old.drain();
      await scene.send("orders", "a2 b1");
      const { drained, ms } = await old.finish();
      expect([drained, old.calls]).toEqual([true, ["a1"]]);
      expect(ms).toBeLessThan(CLOSING_MS);
      // The fetch has cost these messages no attempt.
      expect((await old.startNext()).calls).toEqual(["a2", "b1"]);
      expect(await scene.backlog("s", "orders")).toBe(0);
    }),
  );

  it.each([
    ["the last", [1]],
    ["each", [0, 1]],
  ])("acknowledges a call in %s of two partitions", (_, partitions) =>
    simulated(async (scene) => {
      const words = partitions.map((partition) => `call${partition}`);
      const old = await startOld(scene, words.join(" "), { partitions: 2 });
      for (const partition of partitions)
        await scene.sender.send(`orders-partition-${partition}`, `call${partition}`, { key: `key${partition}` });
      await old.drain();
      expect([(await old.finish()).drained, old.calls.toSorted()]).toEqual([true, words]);
      expect(await scene.backlog("s", "orders")).toBe(0);
    }),
  );

  it("acknowledges only the finished part of a batch", () =>
    simulated(async (scene) => {
      const old = await startOld(scene, "a1");
      const producer = await scene.sender.createProducer({ topic: "orders" });
      const ids = await Promise.all(["a1", "a2", "a3"].map((data) => producer.send({ data, key: "a" })));
      expect(ids[2].batchIndex).toBe(2);
      await old.drain();
      expect([(await old.finish()).drained, old.calls]).toEqual([true, ["a1"]]);
      expect((await old.startNext()).calls).toEqual(["a2", "a3"]);
    }));

  it("fetches only after its last call has ended", () =>
    simulated(async (scene) => {
      const old = await startOld(scene, "a1 b1");
      await scene.send("orders", "a1 b1 a2");
      await old.drain();
      old.running.get("a1").resolve();
      await scene.sleep(3000);
      const { consumers } = (await scene.admin.topics.stats("orders")).subscriptions.s;
      expect(consumers).toMatchObject([{ unackedMessages: 0, availablePermits: 0 }]);
      expect(await old.finish()).toMatchObject({ drained: true });
      expect((await old.startNext()).calls).toEqual(["a2"]);
    }));

  it("does not acknowledge a call that has failed", () =>
    simulated(async (scene) => {
      const old = await startOld(scene, "a1 b1");
      await scene.send("orders", "a1 b1");
      await old.drain();
      old.running.get("a1").reject(new Error("no paper"));
      await old.finish();
      const { calls } = await old.startNext();
      const letters = (await scene.read("orders-s-DLQ")).map((letter) => letter.text());
      expect(new Set([...calls, ...letters])).toEqual(new Set(["a1"]));
    }));
});

describe("a drain reports that it has not drained", () => {
  it.each(inTurns(0, 2, ["Key_Shared", "Failover"]))(
    "at the first rewound message on %s, and leaves the newest value",
    (type) =>
      simulated(async (scene) => {
        const old = await startOld(scene, "a3", { type });
        await scene.send("orders", "a1 a2 a3");
        await old.drain(() => scene.admin.subscriptions.resetCursor("orders", "s", "earliest"));
        const { drained, ms } = await old.finish();
        expect([drained, old.calls]).toEqual([false, ["a1", "a2", "a3"]]);
        expect(ms).toBeLessThan(CLOSING_MS);
        expect((await old.startNext()).calls).toEqual(["a1", "a2", "a3"]);
      }),
  );

  it("after 2 s of silence if another worker has repeated its call", () =>
    simulated(async (scene) => {
      const { drained, ms } = await (await loseKey(scene)).finish();
      expect(drained).toBe(false);
      expect(ms).toBeGreaterThanOrEqual(2000);
      expect(ms).toBeLessThan(2000 + CLOSING_MS);
    }));

  it("at its own deadline", () =>
    simulated(async (scene) => {
      // About 4.8 s of the limit have passed when the call ends.
      const old = await loseKey(scene, 9000);
      const [{ drained, ms }] = await Promise.all([old.finish(), trickle(scene, 7)]);
      expect(drained).toBe(false);
      expect(ms).toBeGreaterThan(3500);
      expect(ms).toBeLessThan(4200 + CLOSING_MS);
    }));
});
