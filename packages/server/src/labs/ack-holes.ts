import type { Consumer, Message, Producer } from "@pulsewire/client";
import { formatCount } from "@pulsewire/runtime/units";
import { expecting } from "./lab.ts";
import { LabCluster } from "./lab-cluster.ts";
import { createLab, type Lab } from "./run-lab.ts";
import { numberOf, receiveMany } from "./traffic.ts";

const TOPIC = "persistent://public/default/orders";
/** Pulsar 4's default of `managedLedgerMaxUnackedRangesToPersist`. */
const STORED_RANGES = 10_000;
const BEYOND = 100;
const MESSAGES = 2 * (STORED_RANGES + BEYOND);

interface State {
  readonly cluster: LabCluster;
  readonly producer: Producer;
  readonly consumer: Consumer;
  waiting: readonly Message[];
}

const isOdd = (message: Message): boolean => numberOf(message) % 2 === 1;

async function acknowledge({ consumer }: State, messages: readonly Message[]): Promise<void> {
  await Promise.all(messages.map((message) => consumer.acknowledge(message)));
}

async function subscriptionOf({ cluster }: State): Promise<Record<string, unknown>> {
  return { ...(await cluster.admin.topics.stats(TOPIC)).subscriptions.billing };
}

/** Acknowledgements between unacknowledged messages are stored only up to a limit. */
export const ackHoles: Lab = createLab<LabCluster, State>({
  name: "ack-holes",
  title: "Acknowledgements lost in a crash",
  summary: "A consumer acknowledges far out of order. The broker stores only 10,000 ranges of such acknowledgements.",
  metrics: [
    { name: "pulsar_subscription_back_log", meaning: "unacknowledged messages" },
    { name: "pulsar_out_messages_total", meaning: "messages delivered since the broker loaded the topic" },
  ],
  start: (logger) => LabCluster.start({ logger, settings: { managedLedgerMaxUnackedRangesToPersist: STORED_RANGES } }),
  async prepare(cluster) {
    const options = { topic: TOPIC, subscription: "billing", type: "Shared", acknowledgmentGroupTimeMs: 0 } as const;
    const consumer = await cluster.client.subscribe(options);
    const producer = await cluster.client.createProducer({
      ...{ topic: TOPIC, batchingEnabled: false, maxPendingMessages: MESSAGES },
    });
    // Time only moves in this lab's steps, so that nothing times out on a busy computer.
    cluster.stopTime(true);
    return { cluster, producer, consumer, waiting: [] };
  },
  steps: [
    {
      text: `A consumer receives ${formatCount(MESSAGES)} messages. It acknowledges every second one, because the others wait for a slow service.`,
      async run(state, watch) {
        const sending = Array.from({ length: MESSAGES }, (_, i) => state.producer.send(`${i}`));
        const [messages] = await Promise.all([receiveMany(state.consumer, MESSAGES), Promise.all(sending)]);
        await acknowledge(state, messages.filter(isOdd));
        state.waiting = messages.filter((message) => !isOdd(message));
        await watch.pass(5, 10_000);
        const { msgBacklog, nonContiguousDeletedMessagesRanges } = await subscriptionOf(state);
        return [
          expecting("half of the messages are unacknowledged", msgBacklog, MESSAGES / 2),
          expecting("there are 10,100 ranges", nonContiguousDeletedMessagesRanges, STORED_RANGES + BEYOND),
        ];
      },
    },
    {
      text: "The broker crashes and starts again.",
      async run(state, watch) {
        await state.cluster.faults.broker(0).restart();
        const first = await watch.passUntil(state.consumer.receive());
        const { msgBacklog } = await subscriptionOf(state);
        const messages = [first, ...(await receiveMany(state.consumer, Number(msgBacklog) - 1))];
        await watch.pass(5, 10_000);
        state.waiting = messages;
        const again = messages.filter(isOdd).length;
        return [expecting("100 messages are delivered again, although they were acknowledged", again, BEYOND)];
      },
    },
    {
      text: "The slow service answers, and the consumer acknowledges everything. The broker crashes once more.",
      async run(state, watch) {
        await acknowledge(state, state.waiting);
        await watch.pass(3, 10_000);
        await state.cluster.faults.broker(0).restart();
        await watch.pass(3, 10_000);
        const { msgBacklog } = await subscriptionOf(state);
        return [expecting("nothing is delivered again", msgBacklog, 0)];
      },
    },
  ],
});
