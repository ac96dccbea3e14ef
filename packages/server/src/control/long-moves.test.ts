import { describe, expect, it } from "vitest";
import { platformRuntime } from "../testing/platform.ts";
import { startTestClusterOn } from "../testing/test-cluster.ts";

const DAY_MS = 86_400_000;
const NAMESPACE = "public/default";

/**
 * Starts a cluster on a machine of a fixed speed, because a move skips more checks if its stops take long.
 * @param turnMs The real time that each turn of the event loop seems to take.
 */
function start(turnMs = 0) {
  const platform = platformRuntime();
  const { clock: real } = platform;
  const startMs = real.now();
  let elapsedMs = 0;
  const clock = {
    now: () => startMs + elapsedMs,
    monotonicMs: () => elapsedMs,
    setTimer: (...parts) => real.setTimer(...parts),
    setTicker: (...parts) => real.setTicker(...parts),
    soon(callback) {
      elapsedMs += turnMs;
      real.soon(callback);
    },
  };
  return startTestClusterOn({ ...platform, clock }, { clock: "virtual", network: "memory" });
}

describe("a move of a month", () => {
  it("delivers a delayed message at its time, unless it has expired shortly before", async () => {
    await using t = await start();
    await t.admin.namespaces.setPolicy(NAMESPACE, "messageTTL", 15 * 86_400);
    const startMs = t.time.now();
    const heard = [];
    const delays = { expired: 15 * DAY_MS + 600_000, late: 15 * DAY_MS - 600_000, early: 3 * DAY_MS };
    for (const [topic, deliverAfterMs] of Object.entries(delays)) {
      const consumer = await t.client.subscribe({ topic, subscription: "s", type: "Shared" });
      void consumer.run(() => void heard.push([topic, Math.round((t.time.now() - startMs) / 60_000) * 60_000]));
      await (await t.client.createProducer({ topic })).send({ data: topic, deliverAfterMs });
    }
    await t.time.advance(30 * DAY_MS);
    expect(heard).toEqual([
      ["early", delays.early],
      ["late", delays.late],
    ]);
  });

  it.each([
    [29.875, []],
    [30.125, [`persistent://${NAMESPACE}/t`]],
  ])("counts a topic's inactivity from the expiry of its subscription (%d days together)", async (days, left) => {
    await using t = await start();
    await t.admin.namespaces.setPolicy(NAMESPACE, "subscriptionExpirationTime", 14 * 24 * 60);
    await t.admin.namespaces.setPolicy(NAMESPACE, "inactiveTopicPolicies", {
      deleteWhileInactive: true,
      inactiveTopicDeleteMode: "delete_when_no_subscriptions",
      maxInactiveDurationSeconds: (days - 14) * 86_400,
    });
    await t.admin.subscriptions.create("t", "s", "earliest");
    // The broker also has a topic that waits for nothing.
    await t.admin.namespaces.create("public/other");
    await t.admin.subscriptions.create("public/other/kept", "s", "earliest");
    await t.time.advance(30 * DAY_MS);
    expect(await t.admin.topics.list(NAMESPACE)).toEqual(left);
  });

  it("deletes no topic early on a slow machine, where it skips the checks of days", async () => {
    await using t = await start(20);
    const ways = {
      delete_when_no_subscriptions: ["subscriptionExpirationTime", 14 * 24 * 60],
      delete_when_subscriptions_caught_up: ["messageTTL", 14 * 86_400],
    };
    const topics = [];
    for (const [inactiveTopicDeleteMode, [policy, age]] of Object.entries(ways)) {
      const namespace = `public/${policy}`;
      await t.admin.namespaces.create(namespace);
      await t.admin.namespaces.setPolicy(namespace, policy, age);
      await t.admin.namespaces.setPolicy(namespace, "inactiveTopicPolicies", {
        deleteWhileInactive: true,
        inactiveTopicDeleteMode,
        maxInactiveDurationSeconds: 16 * 86_400 + 60,
      });
      topics.push([namespace, `persistent://${namespace}/t`]);
      await t.admin.subscriptions.create(`${namespace}/t`, "s", "earliest");
      await using producer = await t.client.createProducer({ topic: `${namespace}/t` });
      await producer.send("x");
    }
    await t.time.advance(30 * DAY_MS);
    for (const [namespace, topic] of topics) expect(await t.admin.topics.list(namespace)).toEqual([topic]);
  });
});
