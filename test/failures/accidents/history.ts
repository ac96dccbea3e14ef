// Fills a data directory, and remembers what was confirmed.
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import type { Random } from "@pulsewire/runtime";
import { createNodeRuntime, createReadOnlyDisk } from "@pulsewire/runtime/node";
import { startCluster } from "@pulsewire/server";
import { JOURNAL_HEADER_BYTES } from "../../../packages/server/src/bookkeeper/bookie/journal/journal-file.ts";
import { EndMark } from "../../../packages/server/src/cluster/data-folder/end-mark.ts";
import { readJournalEnd } from "../../../packages/server/src/cluster/data-folder/journal-ends.ts";
import { previewMetadata } from "../../../packages/server/src/cluster/data-folder/metadata-preview.ts";
import { copyFile, filesBelow } from "./files.ts";

export const TOPICS = ["orders", "audit", "idle"].map((name) => `persistent://public/default/${name}`);
export const { clock } = createNodeRuntime();

export interface Confirmed {
  topic: string;
  ledgerId: number;
  entryId: number;
  text: string;
}

/** Returns the options of a cluster. Small limits give a few hundred messages many ledgers, logs and journals. */
export function shapeOf(random: Random) {
  const either = (settings) => (random.integer(2) === 0 ? settings : {});
  const settings = {
    diskReserveMb: 0,
    journalPreAllocSizeMB: 0.01,
    ...either({ managedLedgerMaxEntriesPerLedger: 25, managedLedgerMinLedgerRolloverTimeMinutes: 0 }),
    ...either({ dbStorage_writeCacheMaxSizeMb: 1, logSizeLimit: 200_000 }),
    ...either({ journalMaxSizeMB: 1 }),
    ...either({ brokerDeduplicationEnabled: true }),
  };
  return { bookies: random.integer(2) === 0 ? 1 : 3, settings };
}

/** Starts a cluster with a client. */
export async function serve(dataDir: string, shape) {
  const ignore = () => undefined;
  const cluster = await startCluster({ ...shape, dataDir, onError: ignore });
  const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl, logger });
  return { cluster, client, [Symbol.asyncDispose]: () => client.close().finally(() => cluster.close()) };
}

export class History {
  readonly confirmed: Confirmed[] = [];
  /** The texts that the subscription `work` has acknowledged. The subscription `keep` acknowledges nothing. */
  readonly acknowledged = new Set<string>();
  readonly #name: string;
  readonly #random: Random;
  #sent = 0;

  constructor(name: string, random: Random) {
    this.#name = name;
    this.#random = random;
  }

  async begin(client: PulsarClient) {
    for (const topic of TOPICS) {
      for (const subscription of ["keep", "work"]) await (await client.subscribe({ topic, subscription })).close();
      await this.send(client, topic);
    }
  }

  async work(client: PulsarClient) {
    for (let bursts = 3 + this.#random.integer(25); bursts > 0; bursts--) {
      await this.send(client, TOPICS[this.#random.integer(2)]);
    }
    await this.send(client, TOPICS[0]);
    await using consumer = await client.subscribe({
      topic: TOPICS[0],
      subscription: "work",
      ackReceiptEnabled: true,
      acknowledgmentGroupTimeMs: 0,
    });
    const message = await consumer.receive();
    this.acknowledged.add(message.text());
    await consumer.acknowledge(message);
  }

  /** Sends a few messages at once. */
  async send(client: PulsarClient, topic: string) {
    await using producer = await client.createProducer({ topic, batchingEnabled: this.#random.integer(4) === 0 });
    const texts = Array.from({ length: 1 + this.#random.integer(8) }, () =>
      `${this.#name}-${this.#sent++};`.padEnd(this.#random.integer(this.#random.integer(6) === 0 ? 100_000 : 900), "x"),
    );
    const ids = await Promise.all(texts.map((text) => producer.send(text)));
    for (const [i, { ledgerId, entryId }] of ids.entries()) {
      this.confirmed.push({ topic, ledgerId: Number(ledgerId), entryId: Number(entryId), text: texts[i] });
    }
  }
}

/**
 * Writes the files that a kill of the running cluster would leave. Waits for the end marks first, because only they
 * tell damage at the end of a file from an interrupted write.
 */
export async function copyAsCrashed(from: string, to: string) {
  for (;;) {
    rmSync(to, { recursive: true, force: true });
    const names = filesBelow(from);
    const isComplete = names.every((name) => copyFile(name, from, to)) && names.join() === filesBelow(from).join();
    if (isComplete && (await hasCurrentMarks(to))) return;
    await sleep(20);
  }
}

async function hasCurrentMarks(folder: string) {
  const disk = createReadOnlyDisk(folder);
  for (const name of filesBelow(folder)) {
    const [, place, fileId] = (/^bookies\/(\d+)\/journal\/(\d+)\.journal$/.exec(name) ?? []).map(Number);
    if (place === undefined) continue;
    const end = (await readJournalEnd(disk, place)) ?? { fileId: 0, offset: 0 };
    const offset = Math.max(fileId === end.fileId ? end.offset : 0, JOURNAL_HEADER_BYTES);
    if (fileId >= end.fileId && readFileSync(join(folder, name))[offset] > 0) return false;
  }
  const { revision } = await previewMetadata(join(folder, "metadata"), clock);
  return (await EndMark.read(disk, "metadata.end"))[0] === revision;
}
