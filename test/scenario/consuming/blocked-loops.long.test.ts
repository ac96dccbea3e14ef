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
