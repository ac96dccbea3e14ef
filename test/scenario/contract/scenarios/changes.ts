import { expect } from "vitest";
import { SUBSCRIPTION } from "../drivers/driver.ts";
import { NEVER_MS } from "../scene.ts";
import { failIf, type Scenario } from "./scenario.ts";

export const CHANGES: readonly Scenario[] = [
  ...(["Failover", "Key_Shared"] as const).map(
    (type): Scenario => ({
      name: `ends a key with its newest message after a rewind during a slow call on ${type}`,
      dependsOnOrder: true,
      applies: ({ has }) => has("holdsKey"),
      async play(scene) {
        const rewound = Promise.withResolvers<void>();
        await scene.admin.subscriptions.create(scene.topic, "archive", "earliest");
        await scene.start({ type }, ({ text }) => text === "3" && rewound.promise);
        await scene.send("12");
        await scene.until(async () => scene.done.length === 2 && (await scene.backlog()) === 0);
        await scene.send("3");
        // Within a second of an acknowledgement, the client repeats the running calls after any disconnection.
        const quietMs = Date.now() + 1200;
        await scene.until(() => scene.attempts.length === 3 && Date.now() > quietMs);
        await scene.admin.subscriptions.resetCursor(scene.topic, SUBSCRIPTION, "earliest").finally(rewound.resolve);
        await scene.until(async () => scene.done.length > 3 && (await scene.backlog()) === 0);
        expect(scene.done.join("")).toBe("123123");
      },
    }),
  ),
  {
    name: "ends a key with its newest message after an unload in the middle of a batch",
    dependsOnOrder: true,
    async play(scene) {
      const unloaded = Promise.withResolvers<void>();
      await scene.sendBatch("123");
      await scene.start({}, ({ text }) => text === "2" && unloaded.promise);
      await scene.untilDone("1");
      await scene.admin.topics.unload(scene.topic).finally(unloaded.resolve);
      await scene.send("4");
      await scene.untilDone("1234");
      expect([[...new Set(scene.done)].join(""), scene.done.at(-1)]).toEqual(["1234", "4"]);
    },
  },
  {
    name: "ends a key with its newest message if an unload interrupts the second worker of a batch",
    dependsOnOrder: true,
    applies: ({ has }) => has("holdsKey"),
    async play(scene) {
      const unloaded = Promise.withResolvers<void>();
      await scene.sendBatch("123");
      await scene.start({ retryMs: NEVER_MS }, ({ text }) => failIf(text === "3"));
      await scene.until(() => scene.attemptsOf("3").length === 1);
      await scene.stop();
      await scene.start({}, ({ text }) => text === "3" && unloaded.promise);
      await scene.until(() => scene.attemptsOf("3").length === 2);
      await scene.admin.topics.unload(scene.topic).finally(unloaded.resolve);
      await scene.until(async () => (await scene.backlog()) === 0);
      expect(scene.done.at(-1)).toBe("3");
    },
  },
  {
    name: "receives from new partitions",
    partitions: 1,
    slowWays: ["compat", "JSON WebSocket"],
    async play(scene) {
      await scene.start({ type: "Shared", partitionsCheckMs: 200 });
      await scene.grow(3);
      for (const text of "012") await scene.client.send(`${scene.topic}-partition-${text}`, text);
      await scene.untilDone("012");
      expect(scene.done).toHaveLength(3);
    },
  },
  {
    name: "reports a deleted topic, and rejects a call on the ended consumer with that reason",
    namespace: "manual",
    faultOfPulsarsWebSocket: "It keeps the socket open and reports nothing.",
    async play(scene) {
      const reason = /TopicNotFound|not exist|not found/i;
      const worker = await scene.start();
      await scene.admin.topics.delete(scene.topic, { force: true });
      await scene.until(() => reason.test(scene.errors.join()));
      await scene.create();
      if (worker.again !== undefined) await expect(worker.again()).rejects.toThrow(reason);
      await scene.start();
      await scene.send("1");
      await scene.untilDone("1");
      expect(scene.done).toEqual(["1"]);
    },
  },
  {
    name: "repeats nothing after a drain in the middle of a batch",
    dependsOnOrder: true,
    applies: ({ has }) => has("drains"),
    async play(scene) {
      const draining = Promise.withResolvers<void>();
      await scene.sendBatch("123");
      await scene.sendBatch("45");
      await scene.start({}, ({ text }) => text === "2" && draining.promise);
      await scene.untilDone("1");
      const stopping = scene.stop();
      await scene.send("6").finally(draining.resolve);
      await stopping;
      await scene.start();
      await scene.untilDone("123456");
      expect(scene.done.join("")).toBe("123456");
    },
  },
];
