import { expect, test } from "vitest";
import { startSimulatedCluster } from "../../simulation/simulated-cluster.ts";

const MESSAGES = 500;

async function produceAndConsume(seed: number): Promise<{ texts: string[]; hash: string; elapsedMs: number }> {
  const faults = { network: { delayMsMin: 0.2, delayMsMax: 2 }, messenger: { delayMsMin: 0.1, delayMsMax: 1 } };
  const { simulation, client, close } = await startSimulatedCluster({ seed, faults });
  const user = client("client");
  const consumer = await simulation.finish(user.subscribe({ topic: "first-light", subscription: "s" }));
  const producer = await simulation.finish(user.createProducer({ topic: "first-light" }));
  const sends = Array.from({ length: MESSAGES }, (_, i) => producer.send(`m${i}`));
  await simulation.finish(Promise.all(sends));
  const texts: string[] = [];
  const reading = (async () => {
    while (texts.length < MESSAGES) {
      const message = await consumer.receive();
      texts.push(message.text());
      await consumer.acknowledge(message);
    }
  })();
  await simulation.finish(reading);
  await close();
  return { texts, hash: simulation.trace.hash, elapsedMs: simulation.elapsedMs };
}

test("500 messages pass through a simulated client, broker and three bookies unchanged", async () => {
  const { texts, elapsedMs } = await produceAndConsume(1);
  expect(texts).toEqual(Array.from({ length: MESSAGES }, (_, i) => `m${i}`));
  expect(elapsedMs).toBeLessThan(5_000);
});

test("a run is repeated exactly with the same seed, but not with a different one", async () => {
  const first = await produceAndConsume(2);
  const again = await produceAndConsume(2);
  const other = await produceAndConsume(3);
  expect(again.hash).toBe(first.hash);
  expect(again.elapsedMs).toBe(first.elapsedMs);
  expect(other.hash).not.toBe(first.hash);
  expect(other.texts).toEqual(first.texts);
});
