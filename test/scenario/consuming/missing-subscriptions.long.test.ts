import { PulsarClient } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";
import { FaultProxy } from "../../faults/fault-proxy.ts";

const topic = "t";
const NEVER = { startingBackoffIntervalMs: 3_600_000, maxBackoffIntervalMs: 3_600_000 };
const TYPES = ["Exclusive", "Failover", "Shared", "Key_Shared"];

/** Starts a cluster that keeps its messages, and a client that stays away until a call needs the cluster. */
async function start(settings = {}) {
  const t = await startTestCluster({
    settings: { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1, ...settings },
  });
  const link = await FaultProxy.open(t.serviceUrl);
  const warnings = [];
  const logger = { debug() {}, info() {}, warn: (text) => warnings.push(text), error() {} };
  const client = new PulsarClient({ serviceUrl: link.url, logger, ...NEVER });
  const send = async (texts) => {
    for (const text of texts) await t.client.send(topic, text, { key: "k" });
  };
  return {
    t,
    send,
    warnings: (pattern) => warnings.filter((text) => pattern.test(text)),
    subscribe: (options) => client.subscribe({ topic, subscription: "s", ...options }),
    async cut(consumer) {
      link.resetAll();
      await expect.poll(() => consumer.isConnected).toBe(false);
    },
    /** Reconnects, and resolves with the messages up to one that is sent afterwards. */
    async resume(consumer) {
      client.reconnect();
      await consumer.getLastMessageIds();
      await send(".");
      let texts = "";
      while (!texts.endsWith(".")) texts += await take(consumer);
      return texts;
    },
    async [Symbol.asyncDispose]() {
      await client.close();
      await link.close();
      await t.close();
    },
  };
}

async function take(consumer) {
  const message = await consumer.receive();
  await consumer.acknowledge(message);
  await consumer.getLastMessageIds();
  return message.text();
}

it.each(TYPES.flatMap((type) => ["", "a"].map((handled) => [type, handled])))(
  "repeats no history when a %s subscription that has handled %j expires during an outage",
  async (type, handled) => {
    await using s = await start();
    await s.send("old");
    const consumer = await s.subscribe({ type });
    await s.send(handled);
    if (handled) await take(consumer);
    await s.cut(consumer);
    await s.t.admin.subscriptions.delete(topic, "s", { force: true });
    expect(await s.resume(consumer)).toBe(".");
  },
);
