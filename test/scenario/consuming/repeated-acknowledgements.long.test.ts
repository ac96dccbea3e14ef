import { expect, it } from "vitest";
import { simulated } from "../simulated-fixture.ts";

it("a Shared consumer remembers only its latest acknowledgements for a lost connection, at most 2,000", () =>
  simulated(async ({ start, sender, createTopic, cluster, simulation, sleep, backlog }) => {
    await createTopic("jobs");
    const producer = await sender.createProducer({ topic: "jobs", batchingEnabled: false, blockIfQueueFull: true });
    await Promise.all(Array.from({ length: 3500 }, (_, i) => producer.send(String(i))));
    const { client, block } = start("worker");
    const blocks = [2500];
    const worker = await client.subscribe({ topic: "jobs", subscription: "s", type: "Shared" });
    const calls: number[] = [];
    {
      using _lost = cluster.faults.commands.drop("ACK", { topic: "jobs" });
      void worker.run((message) => {
        if (blocks.length > 0) block(blocks.pop());
        calls.push(Number(message.text()));
      });
      await sleep(5000);
    }
    expect(calls.splice(0)).toHaveLength(3500);
    simulation.network.cut("worker");
    await sleep(3000);
    expect(calls.length).toBeGreaterThanOrEqual(1500);
    expect(Math.max(...calls)).toBeLessThan(2500);
    expect(await backlog("s", "jobs")).toBe(0);
  }));
