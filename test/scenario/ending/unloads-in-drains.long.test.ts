import { describe, expect, it } from "vitest";
import { simulated } from "../simulated-fixture.ts";
import { CLOSING_MS, loseKey, startOld, trickle } from "./unloads-in-drains-fixture.ts";

describe("a drain whose calls meet an unload", () => {
  it("acknowledges the calls of three keys in three partitions", () =>
    simulated(async (scene) => {
      const old = await startOld(scene, "a2 b1 c1", { partitions: 3 });
      await scene.send("orders", "a1 a2 b1 c1 a3 c2");
      await old.drain();
      expect(await old.finish()).toMatchObject({ drained: true });
      expect(old.calls.toSorted()).toEqual(["a1", "a2", "b1", "c1"]);
      expect((await old.startNext()).calls.toSorted()).toEqual(["a3", "c2"]);
    }));

  it("finds its message behind more messages than one fetch asks for", () =>
    simulated(async (scene) => {
      const old = await startOld(scene, "a0 b1");
      const behind = Array.from({ length: 120 }, (_, i) => `a${i + 1}`);
      await scene.send("orders", `a0 ${behind.join(" ")} b1`);
      await old.drain();
      expect([(await old.finish()).drained, old.calls]).toEqual([true, ["a0", "b1"]]);
      expect((await old.startNext()).calls).toEqual(behind);
    }));
});

describe("a drain reports that it has not drained", () => {
  it("after 10 s in which only other messages have come", () =>
    simulated(async (scene) => {
      const old = await loseKey(scene);
      const [{ drained, ms }] = await Promise.all([old.finish(), trickle(scene, 14)]);
      expect([drained, old.calls]).toEqual([false, ["a1"]]);
      expect(ms).toBeGreaterThanOrEqual(10_000);
      expect(ms).toBeLessThan(10_000 + CLOSING_MS);
    }));

  it("within 10 s if it cannot reconnect", () =>
    simulated(async (scene) => {
      const old = await startOld(scene, "a1");
      await scene.send("orders", "a1");
      const unanswered = scene.cluster.faults.commands.drop("SUBSCRIBE");
      await old.drain();
      const { drained, ms } = await old.finish();
      expect([drained, unanswered.hits > 0]).toEqual([false, true]);
      expect(ms).toBeLessThan(10_000 + CLOSING_MS);
    }));
});

it("a drain owes nothing for the committed batches whose last acknowledgements an unload has caught", () =>
  simulated(
    async (scene) => {
      await scene.createTopic("orders");
      const { client } = scene.start("worker");
      const options = { topic: "orders", subscription: "s", type: "Failover", acknowledgmentGroupTimeMs: 5000 };
      const calls = [];
      void (await client.subscribe(options)).run((message) => void calls.push(message.text()), { transaction: true });
      const producer = await scene.sender.createProducer({ topic: "orders" });
      await Promise.all(["a1", "a2"].map((data) => producer.send({ data, key: "a" })));
      await scene.sleep(3000);
      await scene.admin.topics.unload("orders");
      await scene.sleep(500);
      expect([await client.close({ drain: true }), calls]).toEqual([{ drained: true }, ["a1", "a2"]]);
      expect(await scene.backlog("s", "orders")).toBe(0);
    },
    { transactionCoordinatorEnabled: true, systemTopicEnabled: true },
  ));
