// Measures our client with the same workload and the same JSON output as its peers. See `peers.ts`.
// pulsewire-client.ts URL MESSAGES BYTES [produce,consume | produce | consume | single]
// `produce` and `consume` alone work with a server that only receives or only sends.
import { createInterface } from "node:readline";
import { setImmediate } from "node:timers/promises";
import { GCProfiler } from "node:v8";
import { type Consumer, type Producer, PulsarClient } from "@pulsewire/client";

const [url = "", messagesText = "", bytesText = "", mode = "produce,consume"] = process.argv.slice(2);
const messages = Number(messagesText);
const payload = new Uint8Array(Number(bytesText));
/** Number of pending sends. */
const WINDOW = 50_000;
/** Number of sends between two checks of the window. */
const STEP = 1000;
/** Whether other clients run this workload too. They spend no time on counting allocations. */
const HAS_PEERS = mode === "single" || mode === "produce,consume";

export interface Phase {
  perSecond: number;
  cpuSecondsPerMillion: number;
  allocatedMbPerMillion: number;
}

/** Returns the bytes allocated on the heap. Buffers cannot be counted like this, because another thread frees them. */
function allocatedBytes(profile: ReturnType<GCProfiler["stop"]>, before: number, after: number): number {
  let left = before;
  let allocated = 0;
  for (const { beforeGC, afterGC } of profile.statistics) {
    allocated += Math.max(0, beforeGC.heapStatistics.usedHeapSize - left);
    left = afterGC.heapStatistics.usedHeapSize;
  }
  return allocated + Math.max(0, after - left);
}

/** Returns a function that stops counting, and returns the allocated bytes. */
function countAllocations(): () => number {
  const profiler = new GCProfiler();
  const before = process.memoryUsage().heapUsed;
  profiler.start();
  return () => allocatedBytes(profiler.stop(), before, process.memoryUsage().heapUsed);
}

async function measured(work: () => Promise<void>): Promise<Phase> {
  const allocations = HAS_PEERS ? undefined : countAllocations();
  const cpu = process.cpuUsage();
  const startMs = performance.now();
  await work();
  const seconds = (performance.now() - startMs) / 1000;
  const { user, system } = process.cpuUsage(cpu);
  const allocated = allocations?.() ?? Number.NaN;
  const millions = messages / 1e6;
  return {
    perSecond: messages / seconds,
    cpuSecondsPerMillion: (user + system) / 1e6 / millions,
    allocatedMbPerMillion: allocated / 1e6 / millions,
  };
}

/** Sends all messages, with at most WINDOW pending. A send that fails ends the program. */
async function produce(producer: Producer): Promise<void> {
  // The last send of each step. Receipts arrive in order.
  const pending: Promise<unknown>[] = [];
  for (let sent = 0; sent < messages; sent += STEP) {
    if (pending.length === WINDOW / STEP) await pending.shift();
    for (let i = Math.min(STEP, messages - sent); i > 1; i--) void producer.send(payload);
    pending.push(producer.send(payload));
    // Lets the client read receipts, which its peers do in other threads.
    await setImmediate();
  }
  await producer.flush();
}

async function consume(consumer: Consumer): Promise<void> {
  for (let i = 0; i < messages; i++) {
    const message = await consumer.receive();
    void consumer.acknowledge(message);
  }
}

const client = new PulsarClient({ serviceUrl: url, memoryLimitBytes: 512 * 1024 * 1024 });

async function measureOnce(): Promise<void> {
  const cpuBefore = process.cpuUsage();
  const topic = `persistent://public/default/bench-pulsewire-${process.pid}-${Date.now()}`;
  const producing = { topic, maxPendingMessages: WINDOW, blockIfQueueFull: true };
  const consuming = { topic, subscription: "s", initialPosition: "Earliest", receiverQueueSize: 10_000 } as const;
  const phases: Record<string, Phase> = {};
  const consumer = mode === "produce" ? undefined : await client.subscribe(consuming);
  if (mode === "single") {
    await using producer = await client.createProducer({ ...producing, batchingEnabled: false });
    phases.single = await measured(async () => {
      for (let i = 0; i < messages; i++) await producer.send(payload);
    });
  } else {
    if (mode.includes("produce")) {
      await using producer = await client.createProducer(producing);
      phases.produced = await measured(() => produce(producer));
    }
    if (consumer !== undefined) {
      phases.consumed = await measured(() => consume(consumer));
    }
  }
  await consumer?.close();
  const { user, system } = process.cpuUsage(cpuBefore);
  const rates = Object.entries(phases).map(([name, { perSecond }]) => [`${name}_per_s`, perSecond]);
  console.log(JSON.stringify({ ...Object.fromEntries(rates), topic, cpu_s: (user + system) / 1e6, phases }));
}

await measureOnce();
for await (const _request of createInterface({ input: process.stdin })) await measureOnce();
await client.close();
