import type { Producer } from "@pulsewire/client";
import { between, expecting } from "./lab.ts";
import { LabCluster } from "./lab-cluster.ts";
import type { LabWatch } from "./lab-watch.ts";
import { createLab, type Lab } from "./run-lab.ts";

const DELAY_MS = 500;
const MINUTES = 5;

interface State {
  readonly cluster: LabCluster;
  readonly producer: Producer;
  readonly faults: Disposable[];
}

/** Sends a message in each of several minutes. Returns the longest time until one was confirmed, in ms. */
async function longestSendMs({ cluster, producer }: State, watch: LabWatch): Promise<number> {
  let longestMs = 0;
  await watch.pass(MINUTES, 60_000, async () => {
    const startMs = cluster.time.now();
    await watch.passUntil(producer.send("message"), 10_000, 100);
    longestMs = Math.max(longestMs, cluster.time.now() - startMs);
  });
  return longestMs;
}

/** One slow bookie of three does not slow down producers, and two do. */
export const slowBookie: Lab = createLab<LabCluster, State>({
  name: "slow-bookie",
  title: "Slow bookie",
  summary: "The disk of a bookie becomes slow. Each message is stored on three bookies, and the broker waits for two.",
  metrics: [
    { name: "pulsar_storage_write_latency", meaning: "average time to publish a message in µs", as: "mean" },
    { name: "pulsar_in_messages_total", meaning: "messages since the start" },
  ],
  start: (logger) => LabCluster.start({ logger }),
  async prepare(cluster) {
    const producer = await cluster.client.createProducer({ topic: "orders", batchingEnabled: false });
    // Time only moves in this lab's steps, so that a busy computer does not change the latencies.
    cluster.stopTime(true);
    return { cluster, producer, faults: [] };
  },
  steps: [
    {
      text: "All bookies are fast.",
      async run(state, watch) {
        return [expecting("messages are confirmed at once", await longestSendMs(state, watch), 0)];
      },
    },
    {
      text: "One bookie answers a second late.",
      async run(state, watch) {
        state.faults.push(state.cluster.faults.bookie(0).slow(DELAY_MS));
        return [expecting("messages are confirmed at once, by the other two", await longestSendMs(state, watch), 0)];
      },
    },
    {
      text: "A second bookie is just as slow.",
      async run(state, watch) {
        state.faults.push(state.cluster.faults.bookie(1).slow(DELAY_MS));
        const longestMs = await longestSendMs(state, watch);
        return [between("every message waits for one of them", longestMs, 2 * DELAY_MS, 3 * DELAY_MS)];
      },
    },
    {
      text: "Both bookies are fast again.",
      async run(state, watch) {
        for (const fault of state.faults) fault[Symbol.dispose]();
        await watch.pass(1, 60_000);
        return [expecting("messages are confirmed at once", await longestSendMs(state, watch), 0)];
      },
    },
  ],
});
