import { type SubscriptionType, stringSchema } from "@pulsewire/client";
import { sleep, until } from "../client/kit.ts";
import type { Day, Scene } from "./play.ts";

const FOREVER = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };

function textsOf(name: string, length: number): string[] {
  return Array.from({ length }, (_, i) => `${name}${i}`);
}

/** Subscribes, and processes the first messages. The load counts from here. */
async function startWorker({ app, topic, relay, publish, expect }: Scene, type: SubscriptionType): Promise<void> {
  await app("subscribe", topic, type);
  await expect(await publish(10));
  relay.resetLoad();
}

async function keepHistory({ admin, namespace, publish }: Scene): Promise<void> {
  await admin.namespaces.setPolicy(namespace, "retention", FOREVER);
  await publish(100);
}

/** Unloads a topic, and waits until the application is back. Without retention, an earlier message could be lost. */
async function unload({ admin, topic, relay }: Scene): Promise<void> {
  const { subscribes } = relay.load;
  await admin.topics.unload(topic);
  await until("a new subscription", 60_000, () => relay.load.subscribes > subscribes);
  await sleep(1000);
}

function unloads(type: SubscriptionType): Day {
  return async (scene) => {
    await scene.admin.topics.createPartitioned(scene.topic, 3);
    await startWorker(scene, type);
    for (let round = 0; round < 3; round++) {
      await unload(scene);
      await scene.expect(await scene.publish(10));
    }
  };
}

/** The number of messages that the next two days publish after the load has started to count. */
export const NEW_MESSAGES = 10;

export async function unloadUnderDispatchRate(scene: Scene): Promise<void> {
  const { admin, namespace, topic, other, publish, expect } = scene;
  await admin.namespaces.setPolicy(namespace, "retention", FOREVER);
  const producer = await other.createProducer({ topic, schema: stringSchema(), batchingMaxPublishDelayMs: 500 });
  await Promise.all(textsOf("old", 1000).map((text) => producer.send(text)));
  const rate = { dispatchThrottlingRateInMsg: 100, dispatchThrottlingRateInByte: -1, ratePeriodInSecond: 1 };
  await admin.namespaces.setPolicy(namespace, "dispatchRate", rate);
  await startWorker(scene, "Shared");
  await unload(scene);
  await expect(await publish(NEW_MESSAGES));
}

export async function refusedLookups(scene: Scene): Promise<void> {
  const { admin, topic, relay, publish, expect } = scene;
  await admin.topics.createPartitioned(topic, 10);
  await keepHistory(scene);
  await startWorker(scene, "Failover");
  relay.state = "overloaded";
  relay.cut();
  await sleep(20_000);
  relay.state = "healthy";
  await expect(await publish(NEW_MESSAGES));
}

/** Lets the application send to its own consumer after a trouble, while it may still be reconnecting. */
function sendingThrough(trouble: (scene: Scene) => Promise<void>): Day {
  return async (scene) => {
    const { app, topic, expect } = scene;
    await app("produce", topic, 0);
    await startWorker(scene, "Shared");
    await trouble(scene);
    const sent = textsOf("own", 10);
    await app("send", topic, sent);
    await expect([...sent, ...(await scene.publish(10))]);
  };
}

export const DAYS: Readonly<Record<string, Day>> = {
  "unloads, Exclusive": unloads("Exclusive"),
  "unloads, Failover": unloads("Failover"),
  "unloads, Shared": unloads("Shared"),
  "unloads, Key_Shared": unloads("Key_Shared"),

  async "a table view through unload, trim and unload"(scene) {
    const { app, admin, topic, relay, publish, expect } = scene;
    await app("view", topic);
    await expect(await publish(20));
    relay.resetLoad();
    await unload(scene);
    await admin.topics.trim(topic);
    await unload(scene);
    await expect(await publish(1));
  },

  async "a subscription that is removed while its consumer is offline"(scene) {
    const { admin, topic, relay, publish, expect } = scene;
    const consumers = async () => (await admin.topics.stats(topic)).subscriptions.s?.consumers.length;
    await keepHistory(scene);
    await startWorker(scene, "Shared");
    relay.state = "offline";
    relay.cut();
    await until("the loss of the consumer", 30_000, async () => (await consumers()) === 0);
    await admin.subscriptions.delete(topic, "s");
    relay.state = "healthy";
    await until("the return of the consumer", 60_000, async () => (await consumers()) === 1);
    await expect(await publish(10));
  },

  "an unload under a dispatch rate, with a big oldest batch": unloadUnderDispatchRate,
  "refused lookups": refusedLookups,

  async "lost connections under a subscribe rate"(scene) {
    const { admin, namespace, relay, publish, expect } = scene;
    const rate = { subscribeThrottlingRatePerConsumer: 2, ratePeriodInSecond: 10 };
    await admin.namespaces.setPolicy(namespace, "subscribeRate", rate);
    await startWorker(scene, "Shared");
    for (let round = 0; round < 3; round++) {
      relay.cut();
      await sleep(1200);
    }
    await expect(await publish(10));
  },

  async "a throttled producer beside a consumer"(scene) {
    const { app, admin, namespace, publish, expect } = scene;
    const limited = `${namespace}-limited`;
    const metrics = `persistent://${limited}/metrics`;
    await admin.namespaces.create(limited);
    const rate = { publishThrottlingRateInMsg: 10, publishThrottlingRateInByte: -1 };
    await admin.namespaces.setPolicy(limited, "publishRate", rate);
    await app("produce", metrics, 3000);
    await startWorker(scene, "Shared");
    // The broker stops reading from the connection for ten seconds, so the next send times out.
    await app("send", metrics, textsOf("burst", 110));
    await sleep(500);
    await app("send", metrics, ["late"]);
    const texts = await publish(10);
    await sleep(14_000);
    await expect(texts);
  },

  "a short cut of the link": sendingThrough(async ({ relay }) => {
    relay.state = "offline";
    relay.cut();
    await sleep(2000);
    relay.state = "healthy";
  }),

  "a restart of the broker": sendingThrough(({ restart }) => restart()),

  async "a reader over rollover and trimming"({ app, admin, topic, relay, publish, expect }) {
    await app("read", topic);
    relay.resetLoad();
    for (let round = 0; round < 3; round++) {
      await expect(await publish(60));
      await admin.topics.trim(topic);
    }
  },
};
