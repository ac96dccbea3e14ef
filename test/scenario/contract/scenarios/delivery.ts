import { defineTopic } from "@pulsewire/client";
import { expect } from "vitest";
import { numbers } from "../../../interop/client/kit.ts";
import { NEVER_MS } from "../scene.ts";
import type { Scenario } from "./scenario.ts";

const keyOf = (text: string): string => `k${Number(text) % 5}`;
const byKey = (texts: readonly string[]): string[] => texts.toSorted((a, b) => keyOf(a).localeCompare(keyOf(b)));

export const DELIVERY: readonly Scenario[] = [
  ...(["Exclusive", "Failover", "Shared"] as const).map(
    (type): Scenario => ({
      name: `delivers stored and new messages once on ${type}`,
      async play(scene) {
        await scene.sendBatch("123");
        await scene.start({ type });
        await scene.send("45", { properties: { origin: "shop" } });
        await scene.untilDone("12345");
        expect(type === "Shared" ? scene.done.toSorted() : scene.done).toEqual([..."12345"]);
        expect(scene.attemptsOf("4")).toMatchObject([{ key: "k", properties: { origin: "shop" } }]);
      },
    }),
  ),
  {
    name: "gives each key to one worker, in order",
    dependsOnOrder: true,
    async play(scene) {
      const owners = new Set<string>();
      for (const worker of "ab") {
        await scene.start({}, async ({ key, text }) => {
          owners.add(`${key} ${worker}`);
          // A later message would overtake this one if both ran at the same time.
          for (let turn = 0; turn < Number(text) % 7; turn++) await Promise.resolve();
        });
      }
      const topic = defineTopic(scene.topic);
      const texts = numbers(0, 60);
      await Promise.all(texts.map((text) => scene.client.send(topic, text, { key: keyOf(text) })));
      await scene.untilDone(texts);
      expect(byKey(scene.done)).toEqual(byKey(texts));
      expect(owners.size).toBe(5);
    },
  },
  ...(
    [
      ["Shared", "Exclusive"],
      ["Key_Shared", "Failover"],
    ] as const
  ).map(
    ([waiting, hurrying]): Scenario => ({
      name: `holds a delayed message back on ${waiting}, but not on ${hurrying}`,
      async play(scene) {
        await scene.send("1", { deliverAfterMs: NEVER_MS });
        await scene.send("2");
        await scene.start({ type: waiting });
        await scene.untilDone("2");
        await scene.until(async () => (await scene.backlog()) === 1);
        await scene.stop();
        await scene.start({ type: hurrying });
        await scene.untilDone("1");
        expect(scene.done).toEqual([..."21"]);
      },
    }),
  ),
  {
    name: "without a type, holds a delayed message back until it is due, unless the way follows an API of Pulsar",
    dependsOnOrder: true,
    async play(scene, { has }) {
      const startedMs = new Map<string, number>();
      await scene.start({ type: undefined }, ({ text }) => startedMs.set(text, Date.now()));
      await scene.send("1", { deliverAfterMs: NEVER_MS });
      const sentMs = Date.now();
      await scene.send("2", { deliverAfterMs: 2000 });
      await scene.send("3");
      await scene.untilDone("23");
      if (!has("awaitsDelays")) return expect(scene.done).toEqual([..."123"]);
      // NestJS leaves the delay to the broker, which can be a second early.
      expect(startedMs.get("2")).toBeGreaterThan(sentMs + 900);
      await scene.until(async () => (await scene.backlog()) === 1);
      await scene.stop();
      expect(scene.done.toSorted()).toEqual([..."23"]);
      await scene.start({ type: "Exclusive" });
      await scene.untilDone("1");
    },
  },
];
