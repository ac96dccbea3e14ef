import type { Producer } from "@pulsewire/client";
import type { PersistentTopic } from "../broker/topic/persistent-topic.ts";
import { containing, expecting } from "./lab.ts";
import { LabCluster } from "./lab-cluster.ts";
import { createLab, type Lab } from "./run-lab.ts";

const ORDERS = "persistent://public/default/orders";
const PAYMENTS = "persistent://public/default/payments";
const SENT = Array.from({ length: 90 }, (_, i) => `message ${i}`);
const NEXT = "message 90, sent again to broker B";

const PRODUCER = { batchingEnabled: false, sendTimeoutMs: 0 } as const;

interface State {
  readonly cluster: LabCluster;
  readonly producers: readonly Producer[];
  /** The index of broker A, which pauses. */
  readonly a: number;
  /** The topics as broker A knows them. */
  readonly orders: PersistentTopic;
  readonly payments: PersistentTopic;
  pause: Disposable | undefined;
  /** What happens to the entry that broker A appends to `payments`. */
  payment: Promise<string>;
}

/** Creates the topic `payments` on bookies that do not store the ledger of `orders`. */
async function createPayments(cluster: LabCluster, ordersBookies: readonly string[]): Promise<Producer> {
  for (;;) {
    const producer = await cluster.client.createProducer({ ...PRODUCER, topic: PAYMENTS });
    const [owner = 0] = cluster.holdersOf(PAYMENTS);
    const bookies = await cluster.bookiesOf(owner, PAYMENTS);
    if (!bookies.some((bookie) => ordersBookies.includes(bookie))) return producer;
    await producer.close();
    await cluster.admin.topics.delete(PAYMENTS);
  }
}

/** Lets a broker append entry 90, as it does with a message that it has received before. Returns the broker's error. */
function appendTo(topic: PersistentTopic): Promise<string> {
  return new Promise((resolve) => {
    topic.ledger.append(new TextEncoder().encode("entry 90 of broker A"), {
      onAppended: ({ ledgerId, entryId }) => resolve(`stored as ${ledgerId}:${entryId}`),
      onAppendFailed: (error) => resolve(error.message),
    });
  });
}

/** A broker that another one has replaced while it was paused. */
export const zombieBroker: Lab = createLab<LabCluster, State>({
  name: "zombie-broker",
  title: "Zombie broker",
  summary:
    "A broker pauses for so long that another one takes over its topics. Then it continues as if nothing happened.",
  metrics: [
    { name: "pulsar_metadata_store_sessions_expired_total", meaning: "expired metadata sessions" },
    {
      name: "pulsar_metadata_store_ops_latency_ms_count",
      labels: { status: "fail" },
      meaning: "failed requests to the metadata store",
      as: "increase",
    },
    { name: "pulsar_in_messages_total", meaning: "messages that the brokers have received" },
  ],
  // With one bundle, both topics have the same owner.
  start: (logger) =>
    LabCluster.start({ logger, brokers: 2, bookies: 8, settings: { defaultNumberOfNamespaceBundles: 1 } }),
  async prepare(cluster) {
    const orders = await cluster.client.createProducer({ ...PRODUCER, topic: ORDERS });
    const [a = 0] = cluster.holdersOf(ORDERS);
    const payments = await createPayments(cluster, await cluster.bookiesOf(a, ORDERS));
    cluster.observer = 1 - a;
    return {
      ...{ cluster, a, producers: [orders, payments], pause: undefined, payment: Promise.resolve("") },
      ...{ orders: cluster.topicAt(a, ORDERS), payments: cluster.topicAt(a, PAYMENTS) },
    };
  },
  steps: [
    {
      text: "Broker A owns the topics orders and payments. It stores 90 messages in each, as the entries 0 to 89.",
      async run({ producers, orders, payments }, watch) {
        for (const text of SENT) await Promise.all(producers.map((producer) => producer.send(text)));
        await watch.pass(5, 2000);
        const last = [orders, payments].map(({ ledger }) => ledger.lastConfirmed.entryId);
        return [expecting("the last entry of both ledgers is 89", last, [89, 89])];
      },
    },
    {
      text: "Broker A pauses for 40 seconds, as in a long garbage collection. Its metadata session expires after 30 seconds.",
      async run(state, watch) {
        const { cluster, a, producers } = state;
        state.pause = cluster.faults.broker(a).pause();
        const sending = Promise.all(producers.map((producer) => producer.send(NEXT)));
        await watch.pass(20, 2000);
        const ids = await watch.passUntil(sending);
        const known = [state.orders, state.payments].map(({ ledger }) => ledger.ledgers.at(-1)?.ledgerId);
        return [
          expecting("broker B has taken over, and broker A does not know it", cluster.holdersOf(ORDERS), [0, 1]),
          expecting(
            "broker B stores the next message in new ledgers",
            ids.map(({ ledgerId, entryId }) => entryId === 0 && !known.includes(ledgerId)),
            [true, true],
          ),
        ];
      },
    },
    {
      text: "Broker A continues. It still has a message for orders in its queue, and appends it as entry 90.",
      async run(state, watch) {
        const { cluster, a, orders, payments } = state;
        for (const bookie of await cluster.bookiesOf(a, PAYMENTS)) await cluster.faults.bookie(bookie).fill();
        state.pause?.[Symbol.dispose]();
        state.payment = appendTo(payments);
        const order = await appendTo(orders);
        await state.payment;
        await watch.pass(5, 2000);
        return [containing("the fenced bookies reject entry 90", order, "responded with LedgerFenced")];
      },
    },
    {
      text: "The bookies of payments are full, so broker A tries to store entry 90 on others. For that, it must change the ledger's metadata.",
      async run({ payment }, watch) {
        await watch.pass(5, 2000);
        const claim = "the metadata store rejects the change, because broker B has closed the ledger";
        return [containing(claim, await payment, "the ledger is in state CLOSED")];
      },
    },
    {
      text: "Broker A notices that it was replaced, and closes its topics.",
      async run({ cluster, a }, watch) {
        await watch.pass(5, 2000);
        const logs = [await cluster.textsOf(ORDERS), await cluster.textsOf(PAYMENTS)];
        return [
          expecting("only broker B has the topics", cluster.holdersOf(ORDERS), [1 - a]),
          expecting("both topics contain each message once, in order", logs, [
            [...SENT, NEXT],
            [...SENT, NEXT],
          ]),
        ];
      },
    },
  ],
});
