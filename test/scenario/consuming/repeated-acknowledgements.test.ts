import { defineQueue, defineTopic } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { inTurns } from "../combinations.ts";
import { countOf, SHORT_BLOCK_MS, SHORT_KEEP_ALIVE, simulated, WAYS } from "../simulated-fixture.ts";

const jobs = defineQueue("jobs");

/** Each has the topic `jobs`, without an order of keys. */
const UNORDERED = [
  {
    kind: "a queue",
    subscription: "workers",
    create: (scene) => scene.createQueue(),
    options: jobs,
    topic: jobs,
  },
  {
    kind: "a Shared subscription",
    subscription: "s",
    create: (scene) => scene.createTopic("jobs"),
    options: { topic: "jobs", subscription: "s", type: "Shared" },
    topic: "jobs",
  },
];

describe.each(inTurns(1, 2, UNORDERED))("the worker of $kind", ({ subscription, create, options, topic }) => {
  /** The worker's event loop stands still once, for the message `!`. */
  async function start(scene, clientOptions = {}, blockMs = 2500) {
    await create(scene);
    await scene.admin.subscriptions.create("jobs", "history", "earliest");
    const { client, block } = scene.start("worker", clientOptions);
    const worker = await client.subscribe(options);
    const calls = [];
    const blocks = [blockMs];
    void worker.run((message) => void (message.text() === "!" ? block(blocks.pop() ?? 0) : calls.push(message.text())));
    await send(scene, "!");
    await scene.sleep(3500);
    return { worker, calls };
  }

  /** Sends each word in an entry of its own, lets a worker finish them, and returns their ids. */
  async function send({ sender, sleep }, words: string) {
    const ids = [];
    for (const word of words.split(" ")) ids.push(String(await sender.send(topic, word)));
    await sleep(500);
    return ids;
  }

  const rewind = ({ admin }) => admin.subscriptions.resetCursor("jobs", subscription, "earliest");

  it("sends the acknowledgements again that it has lost with its connection", () =>
    simulated(async (scene) => {
      const { calls } = await start(scene);
      {
        using lost = scene.cluster.faults.commands.drop("ACK", { topic: "jobs" });
        await send(scene, "a b c");
        expect(lost.hits).toBeGreaterThan(0);
      }
      scene.simulation.network.cut("worker");
      await scene.sleep(3000);
      expect(calls).toEqual(["a", "b", "c"]);
      expect(await scene.backlog(subscription, "jobs")).toBe(0);
    }));

  it("repeats no acknowledgement, and so reads no entry again, if its event loop has never stood still", () =>
    simulated(async (scene) => {
      const { calls } = await start(scene, {}, 0);
      {
        using _lost = scene.cluster.faults.commands.drop("ACK", { topic: "jobs" });
        await send(scene, "a");
      }
      scene.simulation.network.cut("worker");
      await scene.sleep(3000);
      expect(calls).toEqual(["a", "a"]);
    }));

  it("keeps the jobs of a new cluster that have the ids of finished ones", () =>
    simulated(async (scene) => {
      const { calls } = await start(scene);
      const oldIds = await send(scene, "old1 old2 old3");
      scene.simulation.pause("worker");
      scene.simulation.network.cut("worker");
      await scene.cluster.restore();
      await create(scene);
      await scene.admin.subscriptions.create("jobs", "history", "earliest");
      await send(scene, "!");
      expect(await send(scene, "new1 new2 new3")).toEqual(oldIds);
      scene.simulation.resume("worker");
      await scene.sleep(5000);
      expect(calls).toEqual(["old1", "old2", "old3", "new1", "new2", "new3"]);
    }));

  it("processes the messages of a snapshot again after each restore", () =>
    simulated(async (scene) => {
      await create(scene);
      await scene.admin.subscriptions.create("jobs", "history", "earliest");
      await send(scene, "a b");
      const snapshot = await scene.cluster.snapshot();
      const worker = await scene.start("worker").client.subscribe(options);
      const calls = [];
      void worker.run((message) => void calls.push(message.text()));
      for (const _ of [1, 2]) {
        await scene.sleep(3000);
        await scene.cluster.restore(snapshot);
      }
      await scene.sleep(3000);
      expect(calls.join("")).toBe("ababab");
    }));

  it("does not undo a rewind, even if it loses its connection afterwards", () =>
    simulated(async (scene) => {
      const { worker, calls } = await start(scene);
      await send(scene, "a b c");
      worker.pause({ handlers: true });
      await rewind(scene);
      await scene.sleep(1000);
      scene.simulation.network.cut("worker");
      await scene.sleep(2000);
      expect(await scene.backlog(subscription, "jobs")).toBe(4);
      worker.resume();
      await scene.sleep(1000);
      expect(calls).toEqual(["a", "b", "c", "a", "b", "c"]);
    }));

  it("does not repeat the acknowledgements that an answered ping has proved", () =>
    simulated(async (scene) => {
      const { calls } = await start(scene, { keepAliveIntervalMs: 2000 });
      await send(scene, "a b c");
      await scene.sleep(2500);
      scene.simulation.pause("worker");
      scene.simulation.network.cut("worker");
      await rewind(scene);
      scene.simulation.resume("worker");
      await scene.sleep(3000);
      expect(calls).toEqual(["a", "b", "c", "a", "b", "c"]);
    }));

  it("repeats an acknowledgement that it has written between two pings, if only the first one is answered", () =>
    simulated(async (scene) => {
      const { calls } = await start(scene, { keepAliveIntervalMs: 2000 });
      {
        using pings = scene.cluster.faults.commands.delay("PING", 3000);
        using _lost = scene.cluster.faults.commands.drop("ACK", { topic: "jobs" });
        while (pings.hits === 0) await scene.sleep(100);
        await send(scene, "a");
        await scene.sleep(2800);
        expect(pings.hits).toBeGreaterThan(1);
        scene.simulation.network.cut("worker");
      }
      await scene.sleep(3000);
      expect([calls, await scene.backlog(subscription, "jobs")]).toEqual([["a"], 0]);
    }));

  it("drains at once while it is idle and its broker is down", () =>
    simulated(async (scene) => {
      const { worker } = await start(scene);
      await send(scene, "a");
      await scene.sleep(1500);
      await scene.cluster.faults.broker(0).kill();
      await scene.sleep(500);
      const startMs = scene.now();
      expect(await worker.close({ drain: true, timeoutMs: 15_000 })).toMatchObject({ drained: true });
      expect(scene.now() - startMs).toBeLessThan(1000);
    }));

  it("reconnects while the metadata store is down", () =>
    simulated(async (scene) => {
      const { calls } = await start(scene);
      await send(scene, "before");
      using _down = scene.cluster.faults.metadata.unavailable();
      scene.simulation.network.cut("worker");
      await send(scene, "after");
      await scene.sleep(3000);
      expect(calls).toEqual(["before", "after"]);
    }));
});

it("the producer of a topic with a setup reconnects while the metadata store is down", () =>
  simulated(async ({ sender, cluster, createTopic, read }) => {
    await createTopic("orders");
    const producer = await sender.createProducer({
      topic: defineTopic("orders", { setup: {}, sendTimeoutMs: 15_000 }),
    });
    {
      using _down = cluster.faults.metadata.unavailable();
      cluster.faults.broker(0).disconnectClients();
      await producer.send("stored");
    }
    expect((await read("orders")).map((message) => message.text())).toEqual(["stored"]);
  }));

describe("a worker that keeps the order of keys", () => {
  const options = { topic: "states", subscription: "s", type: "Key_Shared" };
  const oneAttempt = { ...options, deadLetterPolicy: { maxRedeliverCount: 0 } };

  it("acknowledges a message without a third call after it has blocked the event loop twice", () =>
    simulated(async ({ start, createTopic, send, sleep, backlog, read }) => {
      await createTopic("states");
      await send("states", "a1 b1 a2 a3 b2");
      const { client, block } = start("worker");
      const written = [];
      void (await client.subscribe(oneAttempt)).run((message) => {
        if (message.text() === "a2") block(SHORT_BLOCK_MS);
        written.push(message.text());
      });
      await sleep(25_000);
      expect(countOf(written, "a2")).toBe(2);
      expect(["a", "b"].map((key) => written.findLast((text) => text[0] === key))).toEqual(["a3", "b2"]);
      expect([await backlog("s", "states"), await read("states-s-DLQ")]).toEqual([0, []]);
    }, SHORT_KEEP_ALIVE));

  it.each(inTurns(0, 2, ["run", "runBatches"]))(
    "ends with the newest value in %s if a rewind meets its second stop",
    (way) =>
      simulated(async ({ start, createTopic, send, sleep, admin, backlog, read }) => {
        await createTopic("states");
        const { client, block } = start("worker");
        const written = [];
        const secondStop = Promise.withResolvers();
        await WAYS[way](
          () => client.subscribe(oneAttempt),
          (message) => {
            written.push(message.text());
            const stops = message.text() === "a3" ? countOf(written, "a3") : 0;
            if (stops === 1 || stops === 2) block(SHORT_BLOCK_MS);
            if (stops === 2) secondStop.resolve();
          },
        );
        await send("states", "a1 a2");
        await sleep(1500);
        await send("states", "a3");
        await secondStop.promise;
        await sleep(5000);
        await admin.subscriptions.resetCursor("states", "s", "earliest");
        await sleep(6000);
        expect(written.join(" ")).toBe("a1 a2 a3 a3 a1 a2 a3");
        expect([await backlog("s", "states"), await read("states-s-DLQ")]).toEqual([0, []]);
      }, SHORT_KEEP_ALIVE),
  );

  it("ends with the newest value on a Shared subscription if a rewind meets its second stop", () =>
    simulated(async ({ start, createTopic, send, sleep, admin }) => {
      await createTopic("states");
      const { client, block } = start("worker");
      const written = [];
      const secondStop = Promise.withResolvers();
      const handler = (message) => {
        written.push(message.text());
        const stops = message.text() === "a3" ? countOf(written, "a3") : 0;
        if (stops === 1 || stops === 2) block(SHORT_BLOCK_MS);
        if (stops === 2) secondStop.resolve();
      };
      void (await client.subscribe({ ...options, type: "Shared" })).run(handler, { orderedByKey: true });
      await send("states", "a1 a2");
      await sleep(1500);
      await send("states", "a3");
      await secondStop.promise;
      await sleep(5000);
      await admin.subscriptions.resetCursor("states", "s", "earliest");
      await sleep(6000);
      expect(written.join(" ")).toBe("a1 a2 a3 a3 a1 a2 a3");
    }, SHORT_KEEP_ALIVE));

  it("calls the handler for a new cluster's message that has the id and the key of a blocking one", () =>
    simulated(async ({ start, createTopic, sender, sleep, cluster, backlog }) => {
      await createTopic("states");
      const { client, block } = start("worker");
      const written = [];
      const secondStop = Promise.withResolvers();
      void (await client.subscribe({ ...oneAttempt, initialPosition: "Earliest" })).run((message) => {
        written.push(message.text());
        if (message.text() === "old") block(SHORT_BLOCK_MS);
        if (written.length === 2) secondStop.resolve();
      });
      const oldId = await sender.send("states", "old", { key: "a" });
      await secondStop.promise;
      await sleep(5000);
      await cluster.restore();
      await createTopic("states");
      expect(String(await sender.send("states", "new", { key: "a" }))).toBe(String(oldId));
      await sleep(6000);
      expect([written, await backlog("s", "states")]).toEqual([["old", "old", "new"], 0]);
    }, SHORT_KEEP_ALIVE));

  it("writes a key again after two lost connections, because another worker can have written an older value", () =>
    simulated(async ({ start, createTopic, send, sleep, cluster, simulation, backlog }) => {
      await createTopic("states");
      const written = [];
      const first = start("first", { startingBackoffIntervalMs: 2500 });
      void (await first.client.subscribe(options)).run((message) => void written.push(message.text()));
      {
        using _lost = cluster.faults.commands.drop("ACK", { topic: "states" });
        await send("states", "a1 a2");
        await sleep(500);
        simulation.network.cut("first");
        await sleep(4000);
        expect(written.join(" ")).toBe("a1 a2 a1 a2");
        simulation.network.cut("first");
      }
      const other = await start("other").client.subscribe(options);
      written.push((await other.receive()).text());
      await other.close();
      await sleep(10_000);
      expect(written.join(" ")).toBe("a1 a2 a1 a2 a1 a1 a2");
      expect(await backlog("s", "states")).toBe(0);
      expect(first.warnings.filter((text) => text.includes("event loop"))).toEqual([]);
    }));
});
