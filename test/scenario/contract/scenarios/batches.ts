import { expect } from "vitest";
import { limitsOf } from "../../../interop/client/broker-limits.ts";
import type { SetUp } from "../broker.ts";
import { type Job, SUBSCRIPTION } from "../drivers/driver.ts";
import { NEVER_MS, type Scene } from "../scene.ts";
import { type Circumstances, failIf, type Scenario } from "./scenario.ts";

/** Returns whether a Shared or Key_Shared subscription leaves the acknowledged part of a batch out of a redelivery. */
function leavesPartsOut({ version, hasTransactions }: SetUp): boolean {
  const { keepsBatchIndexes, isPulsar2 } = limitsOf(version, false);
  return keepsBatchIndexes || (hasTransactions && !isPulsar2);
}

const isTransactional = ({ has, hasTransactions }: Circumstances): boolean => hasTransactions && has("hasTransactions");

/** Returns a handler that sends a result in its transaction, and then fails if `fails` says so. */
function sending(scene: Scene, results: string, fails: (text: string) => boolean): (job: Job) => Promise<void> {
  return async ({ text, transaction }) => {
    await scene.client.send(results, text, { transaction });
    failIf(fails(text));
  };
}

async function textsOf(scene: Scene, topic: string): Promise<string> {
  return (await scene.take(topic)).map((message) => message.text()).join("");
}

export const BATCHES: readonly Scenario[] = [
  {
    name: "finishes a batch in which a message fails once",
    async play(scene, { has }) {
      await scene.sendBatch("123");
      await scene.start({ type: "Shared" }, ({ text }) => failIf(text === "3" && scene.attemptsOf("3").length === 1));
      await scene.untilDone("123");
      expect(scene.done.join("")).toBe(has("acknowledgesParts") ? "123" : "12123");
    },
  },
  ...(["Shared", "Key_Shared"] as const).map(
    (type): Scenario => ({
      name: `lets a second worker finish a batch on ${type}, without the delay of the first`,
      dependsOnOrder: true,
      partitions: type === "Shared" ? 0 : 1,
      async play(scene, given) {
        await scene.sendBatch("123");
        await scene.start({ type, retryMs: NEVER_MS }, ({ text }) => failIf(text === "3"));
        await scene.until(() => scene.attempts.length >= 3);
        await scene.stop();
        await scene.start({ type, retryMs: NEVER_MS });
        await scene.untilDone("3");
        expect(scene.done.join("")).toBe(given.has("acknowledgesParts") && leavesPartsOut(given) ? "123" : "12123");
        expect(scene.attemptsOf("3")).toHaveLength(2);
      },
    }),
  ),
  {
    name: "keeps the message of a batch that another client's transaction holds and then aborts",
    faultOfPulsarsWebSocket: "On 4.2, the message never arrives again.",
    applies: (given) => given.hasTransactions && given.has("acknowledgesParts") && leavesPartsOut(given),
    async play(scene) {
      const { client, topic } = scene;
      await scene.sendBatch("123");
      await scene.send("4");
      const holder = await client.subscribe({ topic, subscription: SUBSCRIPTION, type: "Shared" });
      const transaction = await client.newTransaction({ timeoutMs: NEVER_MS });
      await holder.acknowledge(await holder.receive(), { transaction });
      await holder.close();
      await scene.start({ type: "Shared" });
      await scene.untilDone("234");
      await scene.until(async () => (await scene.backlog()) !== 2);
      await transaction.abort();
      await scene.untilDone("1");
      expect(scene.done.join("")).toBe("2341");
    },
  },
  {
    name: "commits each result of a batch once, although a transaction fails",
    applies: isTransactional,
    async play(scene) {
      const results = await scene.create("-results");
      await scene.sendBatch("123");
      const fails = (text: string): boolean => text === "2" && scene.attemptsOf("2").length === 1;
      await scene.start({ run: { transaction: true } }, sending(scene, results, fails));
      await scene.until(async () => (await scene.backlog()) === 0);
      expect(await textsOf(scene, results)).toBe("123");
    },
  },
  {
    name: "commits no transaction for a delivery that an unload has taken back",
    applies: isTransactional,
    async play(scene) {
      const results = await scene.create("-results");
      const unloaded = Promise.withResolvers<void>();
      await scene.send("1");
      await scene.start({ type: "Failover", run: { transaction: true } }, async ({ transaction }) => {
        await scene.client.send(results, `${scene.attempts.length}`, { transaction });
        await unloaded.promise;
      });
      await scene.until(() => scene.attempts.length === 1);
      await scene.admin.topics.unload(scene.topic).finally(unloaded.resolve);
      await scene.until(async () => (await scene.backlog()) === 0);
      expect(await textsOf(scene, results)).toBe("2");
    },
  },
  {
    name: "lets a second worker finish a batch in transactions",
    applies: (given) => isTransactional(given) && leavesPartsOut(given),
    async play(scene, { version }) {
      const results = await scene.create("-results");
      // Without batch indexes, only the client that has committed a part knows that no open transaction holds it.
      const shared = limitsOf(version, false).keepsBatchIndexes ? {} : { client: scene.client };
      const options = { ...shared, retryMs: NEVER_MS, run: { transaction: true } } as const;
      await scene.sendBatch("123");
      await scene.start(
        options,
        sending(scene, results, (text) => text === "3"),
      );
      await scene.until(() => scene.errors.length > 0);
      await scene.stop();
      await scene.start(
        options,
        sending(scene, results, () => false),
      );
      await scene.until(async () => (await scene.backlog()) === 0);
      expect(await textsOf(scene, results)).toBe("123");
    },
  },
];
