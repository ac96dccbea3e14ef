// Fills a topic, offloads it, and reads it from tiered storage. Does the same with the object store alone. Prints one line
// of JSON. Without the arguments of S3, it only measures the memory of the offload.
// offload.ts SERVICE_URL ADMIN_URL SERVER_PID MEGABYTES [S3_URL S3_PID BUCKET]
import { GetObjectCommand, S3Client } from "@aws-sdk/client-s3";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { openBucket } from "../../../packages/server/src/cluster/tiered-storage/offload-bucket.ts";
import { CREDENTIALS } from "../../interop/object-stores/servers.ts";
import { cpuSeconds, residentMb } from "../program.ts";

const [serviceUrl = "", adminUrl = "", pid = "", megabytes = "", endpoint = "", storePid = "", bucket = ""] =
  process.argv.slice(2);
const TOPIC = "persistent://public/default/bench-offload";
const MESSAGE_BYTES = 10_000;
const MESSAGES = (Number(megabytes) * 1_000_000) / MESSAGE_BYTES;
/** Size of the objects that measure the object store. */
const OBJECT_BYTES = 256 * 1024 * 1024;
const PIECE_BYTES = 1024 * 1024;

/** The speed of an operation, and what it costs. */
export interface Measured {
  mbPerSecond: number;
  /** CPU time of each process in ms for each MB. */
  cpuMsPerMb: { client: number; server: number; store: number };
}

/** Memory of the server before some work, and the highest value during it. */
export interface Memory {
  memoryBeforeMb: number;
  memoryPeakMb: number;
}

/** Its memory is that of the offload and of the reads after it. */
export interface OffloadRun extends Memory {
  offload: Measured;
  read: Measured;
  /** The same reader before the offload. */
  bookies: Measured;
  /** The object store without a server. */
  storeWrite: Measured;
  storeRead: Measured;
}

const client = new PulsarClient({ serviceUrl });
const admin = new PulsarAdmin({ serviceUrl: adminUrl });
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

async function fill(): Promise<void> {
  await (await client.subscribe({ topic: TOPIC, subscription: "retained" })).close();
  const producer = await client.createProducer({ topic: TOPIC, maxPendingMessages: 2000 });
  // Random bytes, so that no storage compresses them.
  const payload = crypto.getRandomValues(new Uint8Array(MESSAGE_BYTES));
  let last: Promise<unknown> = Promise.resolve();
  for (let i = 0; i < MESSAGES; i++) {
    last = producer.send(payload);
    if (i % 1000 === 999) await last;
  }
  await producer.flush();
  // Closes the last ledger.
  await admin.topics.unload(TOPIC);
  await producer.send("in the next ledger");
  await producer.close();
}

function cpuMs(): number[] {
  const { user, system } = process.cpuUsage();
  return [(user + system) / 1000, ...[pid, storePid].map((process) => 1000 * cpuSeconds(Number(process)))];
}

/** Measures how `work` handles `bytes`. */
async function measured(bytes: number, work: () => Promise<unknown>): Promise<Measured> {
  const before = cpuMs();
  const startMs = performance.now();
  await work();
  const elapsedMs = performance.now() - startMs;
  const [client = 0, server = 0, store = 0] = cpuMs().map((ms, i) => (ms - (before[i] ?? 0)) / (bytes / 1e6));
  return { mbPerSecond: bytes / 1000 / elapsedMs, cpuMsPerMb: { client, server, store } };
}

async function offload(): Promise<void> {
  await admin.topics.offload(TOPIC, await admin.topics.lastMessageId(TOPIC));
  for (;;) {
    const { status, lastError } = await admin.topics.offloadStatus(TOPIC);
    if (status === "SUCCESS") return;
    if (status === "ERROR") throw new Error(`the topic cannot be offloaded: ${lastError}`);
    // More frequent requests would take CPU time from the offload.
    await sleep(200);
  }
}

async function readAll(): Promise<void> {
  const reader = await client.createReader({
    topic: TOPIC,
    startMessageId: MessageId.earliest,
    // With fewer, the server often waits until the reader asks for more.
    receiverQueueSize: 4000,
  });
  for (let i = 0; i < MESSAGES; i++) await reader.readNext(30_000);
  await reader.close();
}

async function* pieces(): AsyncGenerator<Uint8Array> {
  const piece = crypto.getRandomValues(new Uint8Array(65_536));
  const joined = Buffer.concat(new Array<Uint8Array>(PIECE_BYTES / piece.length).fill(piece));
  for (let at = 0; at < OBJECT_BYTES; at += PIECE_BYTES) yield joined;
}

/** Measures several times how fast the object store returns an object, and returns the median. */
async function readStore(): Promise<Measured> {
  const s3 = new S3Client({ endpoint, region: "us-east-1", forcePathStyle: true, credentials: CREDENTIALS });
  const readObject = async (): Promise<void> => {
    const { Body } = await s3.send(new GetObjectCommand({ Bucket: bucket, Key: "alone" }));
    for await (const chunk of Body as AsyncIterable<Uint8Array>) void chunk;
  };
  const rounds: Measured[] = [];
  for (let i = 0; i < 5; i++) rounds.push(await measured(OBJECT_BYTES, readObject));
  s3.destroy();
  return rounds.sort((a, b) => a.mbPerSecond - b.mbPerSecond)[2] as Measured;
}

async function withMemory<T>(work: () => Promise<T>): Promise<T & Memory> {
  const memoryBeforeMb = residentMb(Number(pid));
  let memoryPeakMb = memoryBeforeMb;
  const watch = setInterval(() => {
    memoryPeakMb = Math.max(memoryPeakMb, residentMb(Number(pid)));
  }, 50);
  const result = await work();
  clearInterval(watch);
  return { ...result, memoryBeforeMb, memoryPeakMb };
}

async function measureAll(): Promise<OffloadRun> {
  const store = await openBucket({ driver: "S3", bucket, endpoint, credentials: CREDENTIALS });
  const bytes = MESSAGES * MESSAGE_BYTES;
  const bookies = await measured(bytes, readAll);
  const storeWrite = await measured(OBJECT_BYTES, () => store.put("alone", pieces(), {}));
  const tiered = await withMemory(async () => ({
    offload: await measured(bytes, offload),
    storeRead: await readStore(),
    read: await measured(bytes, readAll),
  }));
  await store.delete("alone");
  store.close();
  return { ...tiered, bookies, storeWrite };
}

await fill();
const result = await (endpoint === "" ? withMemory(offload) : measureAll());
await client.close();
console.log(JSON.stringify(result));
