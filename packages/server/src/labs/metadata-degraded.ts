import type { Producer } from "@pulsewire/client";
import { between, expecting } from "./lab.ts";
import { LabCluster } from "./lab-cluster.ts";
import { createLab, type Lab } from "./run-lab.ts";
import { Sending, sendNumbers } from "./traffic.ts";

const PREFIX = "persistent://public/default";
const PER_INTERVAL = 100;
const INTERVAL_MS = 10_000;

interface State {
  readonly cluster: LabCluster;
  /** A topic of the first broker. */
  readonly topic: string;
  readonly producer: Producer;
  /** Sends to a topic of the second broker. */
  readonly other: Producer;
  sent: number;
  fault: Disposable | undefined;
  /** The message to a topic without an owner. */
  waiting: Sending | undefined;
}

/** Creates a producer for a topic of the given broker. */
async function producerAt(cluster: LabCluster, broker: number, name: string): Promise<Producer> {
  for (let i = 0; ; i++) {
    const topic = `${PREFIX}/${name}-${i}`;
    const producer = await cluster.client.createProducer({ topic, batchingEnabled: false, sendTimeoutMs: 0 });
    if (cluster.holdersOf(topic).includes(broker)) return producer;
    await producer.close();
  }
}

async function send(state: State): Promise<void> {
  await sendNumbers(state.producer, state.sent, PER_INTERVAL);
  state.sent += PER_INTERVAL;
}

const ledgersOf = ({ cluster, topic }: State): number => cluster.topicAt(0, topic).ledger.ledgers.length;

/** The metadata store is slow, and then unavailable. */
export const metadataDegraded: Lab = createLab<LabCluster, State>({
  name: "metadata-degraded",
  title: "Metadata store degraded",
  summary: "The metadata store fails. Messages flow as before, which hides that nothing else works.",
  metrics: [
    {
      name: "pulsar_metadata_store_ops_latency_ms",
      meaning: "average latency of metadata requests in ms",
      as: "average",
    },
    {
      name: "pulsar_metadata_store_ops_latency_ms_count",
      labels: { status: "fail" },
      meaning: "failed metadata requests",
      as: "increase",
    },
    { name: "pulsar_in_messages_total", meaning: "messages since the start" },
  ],
  start: (logger) =>
    LabCluster.start({
      logger,
      brokers: 2,
      settings: {
        ...{ managedLedgerMaxEntriesPerLedger: PER_INTERVAL, managedLedgerMinLedgerRolloverTimeMinutes: 0 },
        ...{ defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 },
      },
    }),
  async prepare(cluster) {
    const producer = await producerAt(cluster, 0, "orders");
    const other = await producerAt(cluster, 1, "payments");
    const state = { cluster, topic: producer.topic, producer, other, sent: 0 };
    return { ...state, fault: undefined, waiting: undefined };
  },
  steps: [
    {
      text: "The cluster is healthy. After every 100 messages, the topic continues in a new ledger.",
      async run(state, watch) {
        await watch.pass(6, INTERVAL_MS, () => send(state));
        return [between("600 messages are in several ledgers", ledgersOf(state), 5)];
      },
    },
    {
      text: "The metadata store needs a second for each request.",
      async run(state, watch) {
        state.fault = state.cluster.faults.metadata.slow(1000);
        const { sent } = state;
        await watch.pass(6, INTERVAL_MS, () => send(state));
        return [expecting("the producer does not notice", state.sent - sent, 6 * PER_INTERVAL)];
      },
    },
    {
      text: "The metadata store is unavailable.",
      async run(state, watch) {
        state.fault?.[Symbol.dispose]();
        await watch.pass(1, INTERVAL_MS);
        state.fault = state.cluster.faults.metadata.unavailable();
        const before = ledgersOf(state);
        await watch.pass(6, INTERVAL_MS, () => send(state));
        const creating = state.cluster.client.createProducer({ topic: "new" }).then(
          () => "created",
          () => "failed",
        );
        return [
          between("the topic stays in its ledger, far beyond 100 messages", ledgersOf(state) - before, 0, 1),
          expecting("new topics cannot be created", await watch.passUntil(creating), "failed"),
        ];
      },
    },
    {
      text: "The second broker crashes. No other broker can take over its topics.",
      async run(state, watch) {
        await state.cluster.faults.broker(1).kill();
        state.waiting = new Sending([state.other]);
        await watch.pass(6, INTERVAL_MS, () => send(state));
        return [expecting("its topics accept no message for a minute", state.waiting.confirmed, 0)];
      },
    },
    {
      text: "The metadata store is available again.",
      async run(state, watch) {
        const before = ledgersOf(state);
        state.fault?.[Symbol.dispose]();
        await watch.pass(6, INTERVAL_MS, () => send(state));
        await watch.passUntil(state.waiting?.ended ?? Promise.resolve());
        return [
          expecting(
            "the first broker has taken over the topics",
            state.cluster.holdersOf(state.other.topic).includes(0),
            true,
          ),
          between("new ledgers are created", ledgersOf(state) - before, 3),
        ];
      },
    },
  ],
});
