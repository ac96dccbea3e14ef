import type { Producer } from "@pulsewire/client";
import { between, expecting } from "./lab.ts";
import { LabCluster } from "./lab-cluster.ts";
import type { LabWatch } from "./lab-watch.ts";
import { createLab, type Lab } from "./run-lab.ts";

const DELAY_MS = 500;
const MINUTES = 5;
const SPECULATIVE_MS = 100;
const TOPIC = "persistent://public/default/orders";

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

/** One slow bookie of three does not slow down producers, and two do, until speculative writes replace them. */
export const slowBookie: Lab = createLab<LabCluster, State>({
  name: "slow-bookie",
  title: "Slow bookie",
  summary: "The disk of a bookie becomes slow. Each message is stored on three bookies, and the broker waits for two.",
  metrics: [
    { name: "pulsar_storage_write_latency", meaning: "average time to publish a message in µs", as: "mean" },
    { name: "pulsar_in_messages_total", meaning: "messages since the start" },
  ],
  start: (logger) =>
    LabCluster.start({ logger, settings: { bookkeeperClientSpeculativeWriteTimeoutInMillis: SPECULATIVE_MS } }),
  async prepare(cluster) {
    const producer = await cluster.client.createProducer({ topic: TOPIC, batchingEnabled: false });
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
      text: `Two spare bookies join. With speculative writes, the broker gives up a bookie after ${SPECULATIVE_MS} ms, and writes to a spare one.`,
      async run(state, watch) {
        const { cluster } = state;
        const slow = cluster.bookies.slice(0, 2);
        await watch.passUntil(Promise.all(slow.map(() => cluster.addBookie())));
        const firstMs = await longestSendMs(state, watch);
        const stillUsed = (await cluster.bookiesOf(0, TOPIC)).filter((bookie) => slow.includes(bookie));
        return [
          between(
            `the first message waits for about ${SPECULATIVE_MS} ms`,
            firstMs,
            SPECULATIVE_MS,
            2 * SPECULATIVE_MS,
          ),
          expecting("the ledger continues without the slow bookies", stillUsed, []),
          expecting("later messages are confirmed at once", await longestSendMs(state, watch), 0),
        ];
      },
    },
    {
      text: "Both slow bookies are fast again.",
      async run(state, watch) {
        for (const fault of state.faults) fault[Symbol.dispose]();
        await watch.pass(1, 60_000);
        return [expecting("messages are confirmed at once", await longestSendMs(state, watch), 0)];
      },
    },
  ],
});
