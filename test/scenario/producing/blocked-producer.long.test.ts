import type { Producer, PulsarError } from "@pulsewire/client";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { expect, test } from "vitest";

const BLOCKED = "ProducerBlockedQuotaExceededException";

/** Returns a producer whose delay between two attempts to reconnect has grown to a minute. */
async function blockedProducer(t: TestCluster): Promise<Producer> {
  const quota = { limitSize: 1000, limitTime: -1, policy: "producer_exception" } as const;
  await t.admin.namespaces.setBacklogQuota("public/default", quota);
  const producer = await t.client.createProducer({ topic: "t", sendTimeoutMs: 5000 });
  await t.admin.subscriptions.create("t", "s", "earliest");
  await producer.send("x".repeat(2000));
  await t.time.advance(180_000);
  return producer;
}

function outcomeOfSend(producer: Producer): Promise<string> {
  return producer.send("more").then(
    () => "sent",
    (error: PulsarError) => error.code,
  );
}

test("a producer that a quota has blocked for minutes reports the quota at once, and continues at once", async () => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  const producer = await blockedProducer(t);
  const promptOutcome = async (): Promise<string> => {
    const outcome = outcomeOfSend(producer);
    await t.time.advance(10);
    return Promise.race([outcome, "pending"]);
  };
  for (let i = 0; i < 3; i++) {
    expect(await promptOutcome()).toBe(BLOCKED);
    await t.time.advance(2000);
  }
  await t.admin.subscriptions.delete("t", "s");
  expect(await promptOutcome()).toBe("sent");
});

test("a blocked producer that sends again after each error asks the broker once a second", async () => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  const producer = await blockedProducer(t);
  let errors = 0;
  const sending = (async () => {
    while ((await outcomeOfSend(producer)) === BLOCKED) errors++;
  })();
  await t.time.advance(4500);
  expect(errors).toBe(5);
  await producer.close();
  await sending;
});
