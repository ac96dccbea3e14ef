import { FinalError, type Message } from "@pulsewire/client";
import { expect } from "vitest";
import type { WorkerOptions } from "../drivers/driver.ts";
import type { Scene } from "../scene.ts";
import { FAILURE, failIf, type Scenario } from "./scenario.ts";

/** Lets the first of three messages fail: twice if the others have to wait for it, and otherwise until they have passed. */
async function expectOrder(scene: Scene, options: Partial<WorkerOptions>, waits: boolean): Promise<void> {
  await scene.send("123");
  await scene.start(options, ({ text }) =>
    failIf(text === "1" && (waits ? scene.attemptsOf("1").length < 3 : !scene.done.includes("3"))),
  );
  await scene.untilDone("123");
  expect([...new Set(scene.done)].join("")).toBe(waits ? "123" : "231");
}

/** Lets the message "1" fail in every attempt, with `maxRedeliverCount: 2`. Resolves with its only dead letter. */
async function letterOf(scene: Scene, options: Partial<WorkerOptions>, error = new Error(FAILURE)): Promise<Message> {
  const dead = await scene.create("-s-DLQ", options.type === "Shared" ? 2 : 0);
  await scene.send("2");
  await scene.start({ maxRedeliverCount: 2, ...options }, ({ text }) => text === "1" && Promise.reject(error));
  await scene.untilDone("2");
  await scene.until(async () => (await scene.backlog(dead)) !== 0);
  const letters = await scene.take(dead);
  expect(letters.map((letter) => letter.text())).toEqual(["1"]);
  return letters[0] as Message;
}

export const FAILURES: readonly Scenario[] = [
  {
    name: "retries a failure on Key_Shared, and holds its key and logs it as the table says",
    dependsOnOrder: true,
    async play(scene, { has }) {
      await expectOrder(scene, {}, has("holdsKey"));
      expect(scene.done).toHaveLength(3);
      expect(scene.errors.join().includes(FAILURE)).toBe(has("logsErrors"));
    },
  },
  ...(["Exclusive", "Failover"] as const).map(
    (type): Scenario => ({
      name: `holds the key of a failure on ${type} as the table says`,
      dependsOnOrder: true,
      async play(scene, { has }) {
        await expectOrder(scene, { type }, has("holdsKey"));
        if (has("holdsKey")) return;
        // A redelivery rewinds these types, which repeats later messages whose acknowledgements were on their way.
        // A new message arrives behind those repeats.
        await scene.send("4");
        await scene.untilDone("4");
      },
    }),
  ),
  {
    name: "lets later messages pass a failure on Failover with orderedByKey: false",
    applies: ({ has }) => has("usesRetryTopic"),
    play: (scene) => expectOrder(scene, { type: "Failover", run: { orderedByKey: false } }, false),
  },
  {
    name: "makes a dead letter after maxRedeliverCount + 1 attempts on Shared, between partitioned topics",
    partitions: 2,
    async play(scene) {
      await scene.send("1", { properties: { origin: "shop" } });
      const { key, properties } = await letterOf(scene, { type: "Shared" });
      expect(scene.attemptsOf("1")).toHaveLength(3);
      expect([key, properties.origin]).toEqual(["k", "shop"]);
    },
  },
  {
    name: "gets a returned letter from the retry topic, gives it all attempts, and keeps its first origin",
    partitions: 3,
    dependsOnOrder: true,
    applies: ({ has }) => has("getsReturns"),
    async play(scene) {
      const retry = await scene.create("-s-RETRY", 2);
      const origin = { REAL_TOPIC: scene.topic, REAL_SUBSCRIPTION: "s", ORIGIN_MESSAGE_ID: "1:2:0" };
      const properties = { ...origin, RECONSUMETIMES: "0", RETURNED_LETTER: "3:4" };
      for (const text of "13") await scene.client.send(retry, text, { key: "k", properties });
      const letter = await letterOf(scene, {});
      await scene.untilDone("3");
      expect([..."123"].map((text) => scene.attemptsOf(text).length)).toEqual([3, 1, 1]);
      expect(letter.properties).toMatchObject(origin);
      expect(letter.properties).not.toHaveProperty("RETURNED_LETTER");
    },
  },
  {
    name: "gives all attempts to a message with the forwarded properties of another subscription",
    partitions: 2,
    faultOfPulsarsWebSocket: "Its dead letter names the other topic.",
    async play(scene) {
      const forwarded = {
        RECONSUMETIMES: "7",
        REAL_TOPIC: "persistent://public/default/other",
        REAL_SUBSCRIPTION: "other",
      };
      await scene.send("1", { properties: forwarded });
      const { properties } = await letterOf(scene, {});
      expect(scene.attemptsOf("1")).toHaveLength(3);
      expect(properties).toMatchObject({ REAL_TOPIC: scene.topic, REAL_SUBSCRIPTION: "s" });
    },
  },
  ...[false, true].map(
    (retryEnable): Scenario => ({
      name: `treats a FinalError as the table says, ${retryEnable ? "with" : "without"} a retry topic`,
      applies: ({ has }) => !retryEnable || has("usesRetryTopic"),
      dependsOnOrder: true,
      async play(scene, { has }) {
        await scene.send("1");
        const { properties } = await letterOf(
          scene,
          { retryEnable, type: retryEnable ? "Shared" : "Key_Shared" },
          new FinalError("never"),
        );
        expect(scene.attemptsOf("1")).toHaveLength(has("knowsFinalError") ? 1 : 3);
        if (has("knowsFinalError"))
          expect(properties).toMatchObject({ DEAD_LETTER_ERROR: "FinalError", DEAD_LETTER_ATTEMPTS: "1" });
      },
    }),
  ),
  {
    name: "uses the retry topic on Shared as the table says",
    dependsOnOrder: true,
    async play(scene, { has }) {
      await scene.create("-s-RETRY");
      await scene.send("1");
      await scene.start({ type: "Shared", retryEnable: true }, () => failIf(scene.attempts.length === 1));
      await scene.untilDone("1");
      expect(scene.attempts.map((job) => "RECONSUMETIMES" in job.properties)).toEqual([false, has("usesRetryTopic")]);
    },
  },
  ...(["Exclusive", "Failover"] as const).map(
    (type): Scenario => ({
      name: `makes a dead letter after maxRedeliverCount + 1 attempts on ${type}, without a retry topic`,
      // The other ways answer as Pulsar's clients do, which ignore the policy there.
      applies: ({ has }) => has("drains"),
      dependsOnOrder: true,
      async play(scene) {
        await scene.send("1");
        await letterOf(scene, { type });
        expect(scene.attemptsOf("1")).toHaveLength(3);
      },
    }),
  ),
  {
    name: "makes a dead letter after maxRedeliverCount + 1 attempts on Exclusive, with the retry topic",
    applies: ({ has }) => has("usesRetryTopic"),
    async play(scene) {
      await scene.create("-s-RETRY");
      await scene.send("1");
      await letterOf(scene, { type: "Exclusive", retryEnable: true });
      expect(scene.attemptsOf("1")).toHaveLength(3);
    },
  },
];
