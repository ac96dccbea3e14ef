import type { CloseResult } from "@pulsewire/client";
import { expect } from "vitest";
import { WAYS } from "../simulated-fixture.ts";

/** Time in ms for the round trips of a fetch and a close. */
export const CLOSING_MS = 500;

/** Starts a worker with one attempt. Its calls of the words in `slow` run until the test ends them. */
export async function startOld(scene, slow: string, { way = "a concurrent run", type = "Key_Shared", ...more } = {}) {
  await scene.createTopic("orders", more.partitions);
  const options = { topic: "orders", subscription: "s", type, deadLetterPolicy: { maxRedeliverCount: 0 } };
  const { client } = scene.start("old", { startingBackoffIntervalMs: more.backoffMs ?? 100 });
  const running = new Map(slow.split(" ").map((word) => [word, Promise.withResolvers()]));
  const calls: string[] = [];
  await WAYS[way](
    (own) => client.subscribe({ ...options, ...own }),
    (message) => {
      calls.push(message.text());
      return running.get(message.text())?.promise;
    },
  );
  let closing: Promise<CloseResult>;
  return {
    calls,
    running,
    /** Begins the drain once the worker is quiet, and lets `disturb` meet it. */
    async drain(disturb = () => scene.admin.topics.unload("orders"), timeoutMs = 40_000) {
      await scene.sleep(1500);
      closing = client.close({ drain: true, timeoutMs });
      await scene.sleep(200);
      await disturb();
      await scene.sleep(3000);
    },
    /** Ends the running calls, and returns the result of the drain and the time that it has taken since. */
    async finish() {
      const startMs = scene.now();
      for (const call of running.values()) call.resolve();
      const { drained } = await closing;
      return { drained, ms: scene.now() - startMs };
    },
    /** Starts another worker, and returns its calls after a second. Later attempts have their number. */
    async startNext() {
      const consumer = await scene.start("next").client.subscribe(options);
      const texts: string[] = [];
      void consumer.run((message, { attempt }) => void texts.push(message.text() + (attempt > 1 ? `#${attempt}` : "")));
      await scene.sleep(1500);
      return { consumer, calls: texts };
    },
  };
}

/** Lets another worker get the key and repeat the call, before the draining worker has reconnected. */
export async function loseKey(scene, timeoutMs?: number) {
  const old = await startOld(scene, "a1", { backoffMs: 2000 });
  await scene.send("orders", "a1");
  let next: Awaited<ReturnType<typeof old.startNext>>;
  await old.drain(async () => {
    await scene.admin.topics.unload("orders");
    next = await old.startNext();
    await next.consumer.close();
  }, timeoutMs);
  expect(next.calls).toEqual(["a1"]);
  return old;
}

/** Sends a message of another key twice a second. */
export async function trickle({ send, sleep }, seconds: number) {
  for (let i = 0; i < 2 * seconds; i++) await Promise.all([send("orders", `b${i}`), sleep(500)]);
}
