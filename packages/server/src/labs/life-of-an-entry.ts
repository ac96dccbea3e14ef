import { MessageId, type Producer } from "@pulsewire/client";
import { MemoryObjectStore } from "../offload/stores/memory-store.ts";
import { drawLedger, type LedgerCopies } from "./draw-ledger.ts";
import { expecting } from "./lab.ts";
import { LabCluster } from "./lab-cluster.ts";
import type { LabWatch } from "./lab-watch.ts";
import { createLab, type Lab } from "./run-lab.ts";
import { numberOf } from "./traffic.ts";

const TOPIC = "persistent://public/default/orders";
const ENSEMBLE_SIZE = 5;

interface State {
  readonly cluster: LabCluster;
  readonly producer: Producer;
  readonly ledgerId: number;
  /** The bookies with which the ledger has started, in the order of its ensemble. */
  readonly ensemble: readonly string[];
  /** The numbers of the messages whose receipts have arrived, in that order. */
  readonly confirmed: number[];
  /** The numbers of the messages that the consumer has received. */
  readonly received: number[];
  readonly pauses: Disposable[];
  sent: number;
}

const numbersUpTo = (last: number): number[] => Array.from({ length: last + 1 }, (_, number) => number);

/** Sends numbered messages, each as an entry of its own, and lets a second pass. */
async function send(state: State, watch: LabWatch, count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    const number = state.sent++;
    const onReceipt = (): void => void state.confirmed.push(number);
    // The claims of the step report a message that has failed.
    state.producer.send(`${number}`.padEnd(1000)).then(onReceipt, () => undefined);
  }
  await watch.pass(1, 1000);
}

function copiesOf({ cluster, ledgerId, sent }: State): Promise<LedgerCopies> {
  return cluster.copiesOf(TOPIC, ledgerId, sent);
}

/** Returns how many bookies have a copy of each entry. */
function countsOf({ entries }: LedgerCopies): number[] {
  return entries.map((bookies) => bookies.length);
}

async function draw(state: State): Promise<string[]> {
  const spare = state.cluster.bookies.filter((bookie) => !state.ensemble.includes(bookie));
  return drawLedger(await copiesOf(state), [...state.ensemble, ...spare]);
}

/** Follows the entries of one ledger from the producer to tiered storage. */
export const lifeOfAnEntry: Lab = createLab<LabCluster, State>({
  name: "life-of-an-entry",
  title: "The life of an entry",
  summary:
    "A ledger spreads its entries over five bookies, confirms them in order, replaces a bookie, and is offloaded.",
  metrics: [
    { name: "pulsar_storage_size", meaning: "bytes of confirmed entries with their copies, even after an offload" },
    { name: "pulsar_storage_offloaded_size", meaning: "bytes in tiered storage" },
  ],
  start(logger) {
    const store = new MemoryObjectStore();
    return LabCluster.start({
      ...{ logger, bookies: ENSEMBLE_SIZE + 1, ensembleSize: ENSEMBLE_SIZE, writeQuorum: 3, ackQuorum: 2 },
      settings: {
        defaultRetentionTimeInMinutes: -1,
        defaultRetentionSizeInMB: -1,
        managedLedgerOffloadDriver: "filesystem",
        fileSystemURI: "file:///lab",
      },
      // The offloaded ledger stays in memory, so the lab leaves no files.
      offloadStoreFor: async () => store,
    });
  },
  async prepare(cluster) {
    const received: number[] = [];
    await cluster.client.subscribe({
      topic: TOPIC,
      subscription: "billing",
      async messageListener(message, consumer) {
        received.push(numberOf(message));
        await consumer.acknowledge(message);
      },
    });
    const producer = await cluster.client.createProducer({ topic: TOPIC, batchingEnabled: false });
    const ledgerId = cluster.topicAt(0, TOPIC).ledger.lastConfirmed.ledgerId;
    const ensemble = await cluster.bookiesOf(0, TOPIC);
    cluster.stopTime(true);
    return { cluster, producer, ledgerId, ensemble, confirmed: [], received, pauses: [], sent: 0 };
  },
  steps: [
    {
      text: "Striping: the ledger has an ensemble of five bookies (E), and writes each entry to three of them (Qw).",
      async run(state, watch) {
        await send(state, watch, 5);
        const copies = await copiesOf(state);
        const shares = state.ensemble.map((bookie) => copies.entries.filter((of) => of.includes(bookie)).length);
        return [
          expecting("each of five entries has three copies", countsOf(copies), [3, 3, 3, 3, 3]),
          expecting("each bookie of the ensemble stores three of the five", shares, [3, 3, 3, 3, 3]),
        ];
      },
      draw,
    },
    {
      text: "Two bookies pause. An entry needs two copies (Qa): entry 5 gets only one, and entry 6 gets two.",
      async run(state, watch) {
        for (const bookie of state.ensemble.slice(0, 2)) state.pauses.push(state.cluster.faults.bookie(bookie).pause());
        await send(state, watch, 2);
        const copies = await copiesOf(state);
        return [
          expecting("entry 6 has enough copies, and entry 5 has not", countsOf(copies).slice(5), [1, 2]),
          expecting("the last add confirmed (LAC) stays at entry 4", copies.lastConfirmed, 4),
          expecting("the producer gets no receipt for either entry", state.confirmed, numbersUpTo(4)),
          expecting("the consumer receives neither entry", state.received, numbersUpTo(4)),
        ];
      },
      draw,
    },
    {
      text: "The two bookies continue.",
      async run(state, watch) {
        for (const pause of state.pauses) pause[Symbol.dispose]();
        await watch.pass(1, 1000);
        return [
          expecting("the LAC moves to entry 6", (await copiesOf(state)).lastConfirmed, 6),
          expecting("the producer gets both receipts in order", state.confirmed, numbersUpTo(6)),
          expecting("the consumer receives both entries in order", state.received, numbersUpTo(6)),
        ];
      },
      draw,
    },
    {
      text: "Ensemble change: the third bookie dies. The broker puts the spare bookie in its place, and starts a new fragment.",
      async run(state, watch) {
        const dead = state.ensemble[2] as string;
        state.cluster.faults.bookie(dead).kill();
        await send(state, watch, 1);
        await watch.pass(10, 1000);
        await send(state, watch, 4);
        const copies = await copiesOf(state);
        const kept = copies.fragments.at(-1)?.bookies.filter((bookie) => state.ensemble.includes(bookie));
        return [
          expecting("two copies confirm entry 7, and its third write times out", countsOf(copies)[7], 2),
          expecting("a second fragment starts at entry 8", copies.fragments.at(-1)?.firstEntryId, 8),
          expecting("only the dead bookie is replaced", kept, state.ensemble.toSpliced(2, 1)),
          expecting("new entries have three copies again", countsOf(copies).slice(8), [3, 3, 3, 3]),
          expecting("all twelve entries are confirmed in order", state.confirmed, numbersUpTo(11)),
        ];
      },
      draw,
    },
    {
      text: "Offload: the bookie returns. The ledger is closed and copied to tiered storage, and the bookies delete it four hours later.",
      async run(state, watch) {
        const { admin, client, faults } = state.cluster;
        await watch.passUntil(faults.bookie(state.ensemble[2] as string).restart());
        await watch.passUntil(admin.topics.unload(TOPIC));
        const next = await watch.passUntil(state.producer.send("in the next ledger"));
        await watch.passUntil(admin.topics.offload(TOPIC, next));
        await watch.pass(5, 3_600_000);
        const reader = await watch.passUntil(client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest }));
        const read: number[] = [];
        while (read.length < state.sent) read.push(numberOf(await watch.passUntil(reader.readNext())));
        return [
          expecting("no bookie has a copy", (await copiesOf(state)).entries.flat(), []),
          expecting("a reader gets all twelve entries from tiered storage", read, numbersUpTo(11)),
        ];
      },
    },
  ],
});
