import { describe, expect, it } from "vitest";
import { BLOCK_MS, countOf, SHORT_BLOCK_MS, SHORT_KEEP_ALIVE, simulated, WAYS } from "../simulated-fixture.ts";

const TYPES = ["Shared", "Key_Shared", "Failover", "Exclusive"];
const CELLS = TYPES.flatMap((type) => Object.keys(WAYS).map((way) => ({ type, way })));

/** Starts a worker in which each text that ends in `!` blocks the event loop, and then succeeds. It allows one attempt. */
async function work(scene, node, { type, way }, written: string[], blockMs = SHORT_BLOCK_MS) {
  const { client, block, warnings } = scene.start(node);
  const options = { topic: "reports", subscription: "s", type, deadLetterPolicy: { maxRedeliverCount: 0 } };
  await WAYS[way](
    (more) => client.subscribe({ ...options, consumerName: node, ...more }),
    (message) => {
      if (message.text().endsWith("!")) block(blockMs);
      written.push(message.text());
    },
  );
  return warnings;
}

/** Checks that all words have been handled, and have left no backlog and no dead letter. */
async function expectEnded(scene, { type }, words: string, written: string[]) {
  const all = words.split(" ");
  expect(new Set(written)).toEqual(new Set(all));
  expect(await scene.backlog("s", "reports")).toBe(0);
  expect(await scene.read("reports-s-DLQ")).toEqual([]);
  const lastOfKeys = (texts) => new Map(texts.map((text) => [text[0], text]));
  if (type !== "Shared") expect(lastOfKeys(written)).toEqual(lastOfKeys(all));
}

describe.each(CELLS)("a message that blocks the event loop of $way on $type", (cell) => {
  it("ends behind a quick one, and the log names the loop once", () =>
    simulated(async (scene) => {
      const words = "a1 b1! a2 b2 c1";
      await scene.createTopic("reports");
      await scene.send("reports", words);
      const written = [];
      const warnings = await work(scene, "worker", cell, written, BLOCK_MS);
      await scene.sleep(3 * BLOCK_MS);
      await expectEnded(scene, cell, words, written);
      expect(countOf(written, "b1!")).toBeLessThanOrEqual(cell.type === "Shared" ? 1 : 2);
      expect(warnings.filter((text) => text.includes("event loop"))).toHaveLength(1);
    }));

  it("ends as a part of a batch", () =>
    simulated(async (scene) => {
      const words = "a1 a2! a3 b1 b2";
      await scene.createTopic("reports");
      const producer = await scene.sender.createProducer({ topic: "reports", batchingType: "KeyBased" });
      const ids = await Promise.all(words.split(" ").map((data) => producer.send({ data, key: data[0] })));
      expect(ids[1].batchIndex).toBe(1);
      const written = [];
      await work(scene, "worker", cell, written);
      await scene.sleep(5 * SHORT_BLOCK_MS);
      await expectEnded(scene, cell, words, written);
      expect(countOf(written, "a2!")).toBeLessThanOrEqual(2);
    }, SHORT_KEEP_ALIVE));

  it("ends beside a second one in three partitions", () =>
    simulated(async (scene) => {
      const words = "a1 b1 c1 a2! d1 b2! c2 a3 b3 d2";
      await scene.createTopic("reports", 3);
      await scene.send("reports", words);
      const written = [];
      await work(scene, "worker", cell, written);
      await scene.sleep(10 * SHORT_BLOCK_MS);
      await expectEnded(scene, cell, words, written);
      for (const text of ["a2!", "b2!"]) expect(countOf(written, text)).toBeLessThanOrEqual(4);
    }, SHORT_KEEP_ALIVE));

  it.skipIf(cell.type === "Exclusive")("ends with a second worker", () =>
    simulated(async (scene) => {
      const words = "a1 b1 a2! b2 a3 c1";
      await scene.createTopic("reports");
      const written = [];
      for (const node of ["first", "second"]) await work(scene, node, cell, written);
      await scene.send("reports", words);
      await scene.sleep(10 * SHORT_BLOCK_MS);
      await expectEnded(scene, cell, words, written);
      expect(countOf(written, "a2!")).toBeLessThanOrEqual(4);
    }, SHORT_KEEP_ALIVE),
  );
});

describe.each(["Key_Shared", "Exclusive"])("a message that blocks the event loop on %s", (type) => {
  /** Starts a worker with one attempt. A text with `~` first waits 3 s, one with `x` throws, and one with `!` blocks. */
  async function start(scene, clientOptions = {}) {
    await scene.createTopic("reports");
    const { client, block } = scene.start("worker", clientOptions);
    const options = { topic: "reports", subscription: "s", type, deadLetterPolicy: { maxRedeliverCount: 0 } };
    void (await client.subscribe(options)).run(async (message) => {
      const text = message.text();
      if (text.includes("~")) await new Promise((resolve) => client.runtime.clock.setTimer(3000, resolve));
      if (text.includes("x")) throw new Error("no paper");
      if (text.includes("!")) block(SHORT_BLOCK_MS);
    });
  }

  it("ends behind a dead letter of its key", () =>
    simulated(async (scene) => {
      await start(scene);
      await Promise.all(["a1x", "a2!"].map((text) => scene.sender.send("reports", text, { key: "a" })));
      await scene.sleep(10 * SHORT_BLOCK_MS);
      expect(await scene.backlog("s", "reports")).toBe(0);
      // Each lost connection can repeat the letter.
      expect((await scene.read("reports-s-DLQ")).length).toBeOneOf([1, 2, 3]);
    }, SHORT_KEEP_ALIVE));

  it("ends if the next message of its key is running when the connection ends, and then blocks too", () =>
    simulated(async (scene) => {
      await start(scene);
      await scene.send("reports", "a1~! a2~!");
      await scene.sleep(20 * SHORT_BLOCK_MS);
      expect(await scene.backlog("s", "reports")).toBe(0);
    }, SHORT_KEEP_ALIVE));

  it("ends on Pulsar 4.0 in a batch whose first part has finished before an answered ping", () =>
    simulated(
      async (scene) => {
        await start(scene, { keepAliveIntervalMs: 2000 });
        const producer = await scene.sender.createProducer({ topic: "reports" });
        await Promise.all(["a1", "a2~", "a3!"].map((data) => producer.send({ data, key: "a" })));
        await scene.sleep(10 * SHORT_BLOCK_MS);
        expect(await scene.backlog("s", "reports")).toBe(0);
      },
      { ...SHORT_KEEP_ALIVE, pulsarVersion: "4.0" },
    ));
});

it.each([0, 1, 2])("a blocking message ends in two ordered workers that share its key, behind %i others", (before) =>
  simulated(async (scene) => {
    await scene.createTopic("reports");
    const written = [];
    for (const node of ["first", "second"]) {
      const { client, block } = scene.start(node);
      const consumer = await client.subscribe({ topic: "reports", subscription: "s", type: "Shared" });
      const handler = async (message) => {
        written.push(message.text());
        if (message.text().endsWith("!")) block(SHORT_BLOCK_MS);
        else await scene.sleep(300);
      };
      void consumer.run(handler, { orderedByKey: true });
    }
    for (let i = 0; i < 120; i++) {
      await scene.send("reports", i === before ? "a!" : `a${i}`);
      await scene.sleep(500);
    }
    expect(countOf(written, "a!")).toBeLessThanOrEqual(6);
    expect(await scene.backlog("s", "reports")).toBe(0);
  }, SHORT_KEEP_ALIVE),
);

it("two messages that block the event loop end while three Failover workers pass their partitions on", () =>
  simulated(async (scene) => {
    const cell = { type: "Failover", way: "run" };
    await scene.createTopic("reports", 3);
    const written = [];
    for (const node of ["w0", "w1", "w2"]) await work(scene, node, cell, written, 4500);
    await scene.sleep(1500);
    await scene.send("reports", "a1! b1!");
    await scene.sleep(120_000);
    await expectEnded(scene, cell, "a1! b1!", written);
  }, SHORT_KEEP_ALIVE));

it("a message that blocks the event loop ends behind a failing one of its key, if the consumer keeps no order", () =>
  simulated(async (scene) => {
    await scene.createTopic("reports");
    const { client, block } = scene.start("worker");
    const options = { topic: "reports", subscription: "s", type: "Key_Shared", acknowledgmentGroupTimeMs: 0 };
    const calls = [];
    await WAYS["a receive loop"](
      () => client.subscribe({ ...options, negativeAckRedeliveryDelayMs: 200 }),
      (message) => {
        calls.push(message.text());
        if (message.text() === "a1x") throw new Error("no paper");
        block(SHORT_BLOCK_MS);
      },
    );
    await scene.send("reports", "a1x a2!");
    await scene.sleep(6 * SHORT_BLOCK_MS);
    expect([countOf(calls, "a2!"), await scene.backlog("s", "reports")]).toEqual([2, 1]);
  }, SHORT_KEEP_ALIVE));
