// Shows each behaviour of `explore` on a real broker. A tap in the client's connection plays the part of the network.

import { type Message, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { MemoryChannel } from "@pulsewire/runtime";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import type { Behaviour } from "@pulsewire/server/testing";
import { expect, it } from "vitest";
import { launch } from "../../../packages/server/src/testing/explore/application.ts";
import { CleanUps } from "../../../packages/server/src/testing/explore/clean-ups.ts";
import { Decisions, type Point } from "../../../packages/server/src/testing/explore/decisions.ts";
import { ObservedClients } from "../../../packages/server/src/testing/explore/observed-clients.ts";
import { ProcessContexts } from "../../../packages/server/src/testing/explore/process-contexts.ts";
import { Scene } from "../../../packages/server/src/testing/explore/scene.ts";
import { labelOf } from "../../../packages/server/src/testing/explore/subject.ts";
import { Tap } from "../../../packages/server/src/testing/explore/wire/tap.ts";
import type { ServerAddress } from "../../support/process.ts";

/** Lets a behaviour occur at its first chance, after some that it skips. */
class FirstChance extends Decisions {
  constructor(
    readonly behaviour: Behaviour,
    public skipped: number,
  ) {
    super([], []);
  }

  override isPlanned(point: Point): boolean {
    return point.behaviour === this.behaviour && this.occurrences.length === 0 && this.skipped-- <= 0;
  }
}

function disturbed({ serviceUrl, adminUrl }: ServerAddress, behaviour: Behaviour, skipped = 0) {
  const platform = createNodeRuntime();
  const decisions = new FirstChance(behaviour, skipped);
  /** What is slow or away only continues when the test says so, because a real broker takes its own time. */
  const slow: (() => void)[] = [];
  const clock = {
    ...platform.clock,
    setTimer(ms: number, callback: () => void) {
      const isAway = behaviour === "takeover" && ms > 200;
      if (!isAway) return platform.clock.setTimer(ms, callback);
      slow.push(callback);
      return { cancel: () => undefined };
    },
  };
  const scene = new Scene({
    decisions,
    clock,
    expect: () => () => undefined,
    onTraffic: () => undefined,
    onSend: () => undefined,
    afterWork: (callback) => callback(),
    afterOthers: (callback) => void slow.push(callback),
    unload: (topic) => new PulsarAdmin({ serviceUrl: adminUrl }).topics.unload(topic),
    failoverDelayMs: () => 5000,
  });
  const connect: typeof platform.network.connect = async (...args) => {
    const broker = await platform.network.connect(...args);
    const [own, client] = MemoryChannel.pair("tcp", broker.localAddress, broker.remoteAddress);
    new Tap(scene, { client, broker, sharesClock: true }).open(() => undefined);
    return own;
  };
  const runtime = {
    ...platform,
    network: { ...platform.network, connect },
    splitsBatch: (topic: string, payload: Uint8Array) =>
      decisions.occurs("batch-split", { topic, label: labelOf(payload) }, () => ""),
  };
  const client = new PulsarClient({ serviceUrl, runtime });
  const topic = `explored-${behaviour}-${skipped}-${Date.now()}`;
  return {
    client,
    topic,
    parts: {
      scene,
      serviceUrl,
      runtime,
      clients: new ObservedClients({
        onReceive: () => undefined,
        onResume: () => undefined,
        onClosing: () => undefined,
      }),
      cleanUps: new CleanUps(platform.clock, WAIT_MS),
      contexts: new ProcessContexts(),
      real: platform.clock,
      track: () => undefined,
      onFailed: () => undefined,
    },
    subscribe: (options = {}) => client.subscribe({ topic, subscription: "s", ...options }),
    send: async (text: string, options = {}) => (await client.createProducer({ topic, ...options })).send(text),
    async occurred() {
      await expect.poll(() => decisions.occurrences.length, { timeout: 30_000 }).toBe(1);
    },
    resume: () => slow.shift()?.(),
    [Symbol.asyncDispose]: () => client.close(),
  };
}

const WAIT_MS = 30_000;

export function testBehaviours(server: () => ServerAddress): void {
  it.concurrent.each(["lost-acknowledgement", "reconnection", "topic-move"] as const)(
    "%s: a message arrives again",
    async (behaviour) => {
      await using d = disturbed(server(), behaviour);
      const ids: string[] = [];
      const messageListener = (message: Message, consumer) => {
        ids.push(`${message.messageId}`);
        if (behaviour === "lost-acknowledgement") void consumer.acknowledge(message);
      };
      await d.subscribe({ messageListener });
      const id = `${await d.send("a", { batchingEnabled: false })}`;
      await expect.poll(() => ids, { timeout: WAIT_MS }).toEqual([id, id]);
    },
  );

  it.concurrent("lost-receipt: a message is stored twice", async () => {
    await using d = disturbed(server(), "lost-receipt");
    const consumer = await d.subscribe();
    await d.send("a");
    const [first, second] = [await consumer.receive(WAIT_MS), await consumer.receive(WAIT_MS)];
    expect([first.text(), second.text()]).toEqual(["a", "a"]);
    expect(`${first.messageId}`).not.toBe(`${second.messageId}`);
  });

  it.concurrent.each(["slow-delivery", "slow-send"] as const)(
    "%s: a later message of another topic overtakes",
    async (behaviour) => {
      await using d = disturbed(server(), behaviour);
      const consumer = await d.client.subscribe({ topics: [d.topic, `${d.topic}-other`], subscription: "s" });
      const sent = d.send("earlier");
      await d.occurred();
      await d.send("later", { topic: `${d.topic}-other` });
      expect((await consumer.receive(WAIT_MS)).text()).toBe("later");
      d.resume();
      expect((await consumer.receive(WAIT_MS)).text()).toBe("earlier");
      await sent;
    },
  );

  it.concurrent("slow-receipt: a message arrives before its send resolves", async () => {
    await using d = disturbed(server(), "slow-receipt");
    const consumer = await d.subscribe();
    const sent = d.send("a");
    expect(await Promise.race([sent.then(() => "receipt"), consumer.receive(WAIT_MS).then(() => "message")])).toBe(
      "message",
    );
    await d.occurred();
    d.resume();
    await sent;
  });

  it.concurrent.each(["Failover", "Key_Shared", "Shared"])(
    "takeover: another consumer of a %s subscription gets a message",
    async (type) => {
      await using d = disturbed(server(), "takeover");
      const topic = `${d.topic}-${type}`;
      const received: string[] = [];
      for (const consumerName of ["ada", "ben"]) {
        await d.subscribe({ topic, type, consumerName, messageListener: () => void received.push(consumerName) });
      }
      await d.send("a", { topic });
      await expect.poll(() => received.length, { timeout: WAIT_MS }).toBeGreaterThan(0);
      // The consumer that the broker chose first is still away.
      expect(d.parts.scene.decisions.occurrences).toHaveLength(1);
    },
  );

  it.concurrent("batch-split: messages that are sent together are in two entries", async () => {
    await using d = disturbed(server(), "batch-split");
    const producer = await d.client.createProducer({ topic: d.topic });
    const ids = await Promise.all(["a", "b", "c"].map((text) => producer.send(text)));
    expect(ids.map(({ entryId }) => entryId)).toEqual([0, 1, 1]);
  });

  it.concurrent("timeout: a send rejects although its message is delivered", async () => {
    await using d = disturbed(server(), "timeout", 1);
    const consumer = await d.subscribe();
    await expect(d.send("a", { sendTimeoutMs: 3000 })).rejects.toMatchObject({ code: "Timeout" });
    expect((await consumer.receive(WAIT_MS)).text()).toBe("a");
  });

  it.concurrent("timeout: a send rejects, and its message is lost", async () => {
    await using d = disturbed(server(), "timeout");
    const consumer = await d.subscribe();
    await expect(d.send("a", { sendTimeoutMs: 3000 })).rejects.toMatchObject({ code: "Timeout" });
    await d.send("b");
    expect((await consumer.receive(WAIT_MS)).text()).toBe("b");
  });

  it.concurrent("abort: the commit rejects, and the acknowledged message arrives again", async () => {
    await using d = disturbed(server(), "abort");
    const consumer = await d.subscribe({ type: "Shared" });
    await d.send("a", { batchingEnabled: false });
    const transaction = await d.client.newTransaction();
    await consumer.acknowledge(await consumer.receive(WAIT_MS), { transaction });
    await expect(transaction.commit()).rejects.toMatchObject({ code: "InvalidTxnStatus" });
    expect((await consumer.receive(WAIT_MS)).text()).toBe("a");
  });

  it.concurrent("crash: the next process gets a message that the last one has handled", async () => {
    await using d = disturbed(server(), "crash");
    const handled: string[] = [];
    const { topic } = d;
    const app = await launch(d.parts, async ({ client, durable }) => {
      const messageListener = async (message: Message, consumer) => {
        handled.push(message.text());
        await durable({ save: async () => undefined }).save();
        await consumer.acknowledge(message);
      };
      await client.subscribe({ topic, subscription: "s", type: "Shared", messageListener });
      return client;
    });
    await d.send("a");
    await expect.poll(() => handled, { timeout: WAIT_MS }).toEqual(["a", "a"]);
    await app.current.close();
  });
}
