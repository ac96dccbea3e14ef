import type { Producer } from "@pulsewire/client";
import { containing, expecting } from "./lab.ts";
import { LabCluster } from "./lab-cluster.ts";
import { createLab, type Lab } from "./run-lab.ts";
import { Sending } from "./traffic.ts";

const TOPICS = ["orders", "payments", "invoices"];

interface State {
  readonly cluster: LabCluster;
  readonly producers: readonly Producer[];
  /** The full disks. Disposing one frees its space. */
  readonly full: AsyncDisposable[];
  waiting: Sending[];
}

/** Ledgers need three bookies, but only two accept entries. */
export const tooFewBookies: Lab = createLab<LabCluster, State>({
  name: "too-few-bookies",
  title: "Too few writable bookies",
  summary: "Bookies with full disks become read-only. Each ledger needs three writable ones.",
  metrics: [
    { name: "bookie_SERVER_STATUS", meaning: "writable bookies" },
    { name: "pulsar_health", meaning: "1 if the cluster can store messages" },
    { name: "pulsar_producers_count", meaning: "connected producers" },
  ],
  start: (logger) => LabCluster.start({ logger, bookies: 4 }),
  async prepare(cluster) {
    const create = (topic: string): Promise<Producer> => cluster.client.createProducer({ topic, sendTimeoutMs: 0 });
    return { cluster, producers: await Promise.all(TOPICS.map(create)), full: [], waiting: [] };
  },
  steps: [
    {
      text: "The disk of one of four bookies is full. Ledgers that used it continue on the others.",
      async run(state, watch) {
        await watch.pass(3, 10_000);
        state.full.push(await state.cluster.faults.bookie(0).fill());
        const sending = new Sending(state.producers);
        await watch.passUntil(sending.ended);
        await watch.pass(3, 10_000);
        return [expecting("all three topics accept messages", sending.confirmed, TOPICS.length)];
      },
    },
    {
      text: "The disk of a second bookie is full. Now only two bookies are writable.",
      async run(state, watch) {
        state.full.push(await state.cluster.faults.bookie(1).fill());
        // A topic can still store a first message if both writable bookies confirm it before the third one rejects it.
        const first = new Sending(state.producers);
        await watch.pass(3, 10_000);
        const second = new Sending(state.producers);
        state.waiting = [first, second];
        await watch.pass(3, 10_000);
        const creating = state.cluster.client.createProducer({ topic: "new" }).then(
          () => "created",
          (error: Error) => error.message,
        );
        return [
          expecting("no topic accepts messages", second.confirmed, 0),
          containing("new topics cannot be created", await watch.passUntil(creating), "bookies"),
        ];
      },
    },
    {
      text: "The first bookie has space again.",
      async run(state, watch) {
        await state.full[0]?.[Symbol.asyncDispose]();
        await watch.passUntil(Promise.all(state.waiting.map(({ ended }) => ended)));
        await watch.pass(3, 10_000);
        const confirmed = state.waiting.map((sending) => sending.confirmed);
        return [expecting("all waiting messages are stored", confirmed, [TOPICS.length, TOPICS.length])];
      },
    },
  ],
});
