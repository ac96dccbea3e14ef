// Checks that Pulsar reads objects that our offloader has written, and the other way round. Starts a real broker that
// offloads to MinIO. Needs the driver, which `real-pulsar/offload.sh install` downloads.
import { MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { it } from "vitest";
import type { ReadEntry } from "../../../packages/server/src/bookkeeper/client/ledger-reader.ts";
import { openBucket } from "../../../packages/server/src/cluster/tiered-storage/offload-bucket.ts";
import { BlockOffloader } from "../../../packages/server/src/offload/block-offloader.ts";
import type { OffloadedCopy } from "../../../packages/server/src/offload/ledger-offloader.ts";
import { closedLedger } from "../../../packages/server/src/offload/offload-fixture.ts";
import { ReadBuffers } from "../../../packages/server/src/offload/read-buffers.ts";
import { startRealBroker } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";
import { equal, until } from "../client/kit.ts";
import { BUCKET, CREDENTIALS, startObjectStore } from "../object-stores/servers.ts";
import { cache } from "../programs.ts";
import { offloadDriverMissing, realOffloadSettings } from "../real-offloader.ts";

const TOPIC = "persistent://public/default/cold";
/** Together longer than a block of 64 MiB. */
const MESSAGES = 90;
const MESSAGE_BYTES = 1024 * 1024;

const bodyOf = (i: number): Buffer => Buffer.alloc(MESSAGE_BYTES, `message ${i} `);

/** Fills a ledger, closes it, and lets Pulsar offload it. */
async function offload(client: PulsarClient, admin: PulsarAdmin): Promise<void> {
  // Without a subscription, Pulsar deletes the closed ledger at its next check of the retention.
  await admin.topics.create(TOPIC);
  await admin.subscriptions.create(TOPIC, "keeps-the-ledger", "earliest");
  const producer = await client.createProducer({ topic: TOPIC, batchingEnabled: false });
  for (let i = 0; i < MESSAGES; i++) await producer.send(bodyOf(i));
  await admin.topics.unload(TOPIC);
  await producer.send("in the next ledger");
  await producer.close();
  await admin.topics.offload(TOPIC, await admin.topics.lastMessageId(TOPIC));
  await until("offloaded", 60_000, async () => {
    const { status, lastError } = await admin.topics.offloadStatus(TOPIC);
    if (status === "ERROR") throw new Error(`Pulsar cannot offload: ${lastError}`);
    return status === "SUCCESS";
  });
}

/** Reads all entries of an offloaded ledger with our reader, and checks the messages. */
async function readWithOurs(offloader: BlockOffloader, copy: OffloadedCopy): Promise<ReadEntry[]> {
  const reader = await offloader.open(copy, { entries: MESSAGES, sizeBytes: 2 * MESSAGES * MESSAGE_BYTES });
  const entries = [...(await reader.read(0, reader.lastConfirmed))];
  equal(entries.length, MESSAGES, "entries in the object that Pulsar wrote");
  for (const [i, { payload }] of entries.entries()) {
    equal(Buffer.from(payload).subarray(-MESSAGE_BYTES).equals(bodyOf(i)), true, `message ${i}`);
  }
  return entries;
}

/** Replaces the objects of a ledger with new ones of our offloader. */
async function rewrite(offloader: BlockOffloader, copy: OffloadedCopy, entries: readonly ReadEntry[]): Promise<void> {
  const payloads = entries.map(({ payload }) => payload);
  await offloader.delete(copy);
  await offloader.write(closedLedger(payloads, copy.ledgerId), copy);
}

async function readWithPulsar(client: PulsarClient): Promise<void> {
  const reader = await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest, receiverQueueSize: 5 });
  for (let i = 0; i < MESSAGES; i++) {
    const { data } = await reader.readNext(20_000);
    equal(Buffer.from(data).equals(bodyOf(i)), true, `message ${i}, read by Pulsar from our object`);
  }
  await reader.close();
}

/** Checks that Pulsar has read our object instead of the copy that its bookies still have. */
async function isUnreadableWithoutObject(client: PulsarClient, admin: PulsarAdmin): Promise<void> {
  await admin.topics.unload(TOPIC);
  const reader = await client.createReader({ topic: TOPIC, startMessageId: MessageId.earliest });
  const read = await reader.readNext(5000).catch(() => undefined);
  equal(read, undefined, "a message without its object");
}

const storage = forSuite(() => {
  const missing = offloadDriverMissing();
  if (missing !== undefined) throw new Error(missing);
  return startObjectStore("minio", cache);
});
const broker = forSuite(() => startRealBroker(realOffloadSettings(storage().endpoint)));

it("we read a ledger that Pulsar has offloaded, and Pulsar reads our copy of it", async () => {
  const [server, pulsar] = [storage(), broker()];
  await using client = new PulsarClient({ serviceUrl: pulsar.serviceUrl });
  const admin = new PulsarAdmin({ serviceUrl: pulsar.adminUrl });
  await offload(client, admin);
  const target = { driver: "S3", bucket: BUCKET, endpoint: server.endpoint, credentials: CREDENTIALS };
  const store = await openBucket(target);
  const offloader = new BlockOffloader({ store, buffers: new ReadBuffers(16 * MESSAGE_BYTES), clusterName: "ours" });
  const copies = [];
  for await (const { uuid, ledgerId, name } of offloader.list()) {
    if (name.endsWith("-index")) copies.push({ uuid, ledgerId, ledgerName: "public/default/persistent/cold" });
  }
  equal(copies.length, 1, "offloaded ledgers");
  const [copy] = copies as [OffloadedCopy];
  const entries = await readWithOurs(offloader, copy);
  await rewrite(offloader, copy, entries);
  await readWithPulsar(client);
  await offloader.delete(copy);
  await isUnreadableWithoutObject(client, admin);
  offloader.close();
});
