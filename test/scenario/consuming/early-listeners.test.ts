import { type Consumer, type Message, MessageId } from "@pulsewire/client";
import { expect, it } from "vitest";
import { startService } from "../service-fixture.ts";

/** Starts a listener that works on the first message of one partition, while the other partition still subscribes. */
async function start(kind: "consumer" | "reader") {
  const { t, client, done } = await startService();
  await t.admin.topics.createPartitioned("jobs", 2);
  for (const text of "ab") await done(t.client.send("jobs-partition-0", text));
  t.cluster.faults.commands.delay("SUBSCRIBE", 10_000, { topic: "jobs-partition-1" });
  const work = Promise.withResolvers<void>();
  const started: string[] = [];
  const listener = async (message: Message, consumer?: Consumer): Promise<void> => {
    started.push(message.text());
    await work.promise;
    await consumer?.acknowledge(message);
  };
  const opening: Promise<unknown> =
    kind === "consumer"
      ? client.subscribe({ topic: "jobs", subscription: "s", initialPosition: "Earliest", messageListener: listener })
      : client.createReader({ topic: "jobs", startMessageId: MessageId.earliest, readerListener: (m) => listener(m) });
  const refusal = opening.catch(({ code }) => code);
  await t.time.advance(1000, { timeoutMs: 0 });
  expect(started).toEqual(["a"]);
  return { t, client, work, started, refusal };
}

it.each(["consumer", "reader"] as const)(
  "a drain waits for the listener of a %s that still subscribes",
  async (kind) => {
    const { t, client, work, started, refusal } = await start(kind);
    let result: unknown;
    void client.close({ drain: true }).then((closed) => {
      result = closed;
    });
    await t.time.advance(2000, { timeoutMs: 0 });
    expect(result).toBeUndefined();
    work.resolve();
    await t.time.advance(2000, { timeoutMs: 0 });
    expect([result, started, await refusal]).toEqual([{ drained: true }, ["a"], "AlreadyClosed"]);
    const { subscriptions } = await t.admin.topics.stats("jobs-partition-0");
    expect(subscriptions.s?.msgBacklog).toBe(kind === "consumer" ? 1 : undefined);
  },
);

it("a drain is incomplete if such a listener outlasts it", async () => {
  const { t, client } = await start("consumer");
  const closing = client.close({ drain: true, timeoutMs: 2000 });
  await t.time.advance(5000, { timeoutMs: 0 });
  expect(await closing).toEqual({ drained: false });
});
