import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { PulsarClient } from "@pulsewire/client";
import { root } from "../../support/bundle.ts";
import type { Context, Suite } from "../context.ts";
import { type Findings, OURS } from "../figures.ts";
import { startDialogue } from "../program.ts";
import { orderOf, summaryOf } from "../rounds.ts";
import { flagsOf, subscribe } from "../servers.ts";
import { shippedFile, startShipped } from "../shipped.ts";

const MESSAGES = 10_000;
const RATIO = 1.5;
const TOPIC = "persistent://public/default/orders";
/** Both commands get these settings, because a start that lowers the retention examines all topics. */
const RETENTION = flagsOf(["defaultRetentionTimeInMinutes=-1", "defaultRetentionSizeInMB=256"]);

async function store(caches: string, flags: readonly string[]): Promise<void> {
  const server = await startShipped(caches, flags);
  try {
    await subscribe(server, TOPIC, "billing");
    await using client = new PulsarClient({ serviceUrl: server.serviceUrl });
    const producer = await client.createProducer({ topic: TOPIC, batchingEnabled: false });
    for (let sent = 0; sent < MESSAGES; sent += 100) {
      await Promise.all(Array.from({ length: 100 }, () => producer.send(new Uint8Array(1024))));
    }
  } finally {
    await server.stop();
  }
}

async function serveMs(caches: string, flags: readonly string[]): Promise<number> {
  const { readyMs, stop } = await startShipped(caches, flags);
  await stop();
  return readyMs;
}

/** Returns the time until the command of `dev` prints its first line. */
async function devMs(caches: string, flags: readonly string[]): Promise<number> {
  const node = ["env", `NODE_COMPILE_CACHE=${caches}`, process.execPath];
  const args = ["dev", "--port", "0", "--http-port", "0", ...flags, "--", "echo", "{}"];
  const startMs = performance.now();
  await using program = startDialogue("dev", [...node, shippedFile("server", "cli.cjs"), ...args]);
  await program.answer();
  return performance.now() - startMs;
}

async function run({ quick, progress, buildPackages }: Context): Promise<Findings> {
  buildPackages(["server"]);
  const folder = mkdtempSync(join(root, ".cache", "bench-dev-"));
  try {
    const caches = join(folder, "caches");
    const flags = ["--data-dir", join(folder, "data"), "--log-level", "warn", ...RETENTION];
    progress("storing messages");
    await store(caches, flags);
    progress("starts");
    const serve = { measure: serveMs, times: [] as number[] };
    const dev = { measure: devMs, times: [] as number[] };
    for (let round = 0; round < (quick ? 4 : 14); round++) {
      for (const { measure, times } of orderOf([serve, dev], round)) times.push(await measure(caches, flags));
    }
    const ratios = dev.times.map((ms, round) => ms / (serve.times[round] as number));
    const common = { who: OURS, more: false };
    return {
      figures: [
        { ...common, what: "serve --data-dir, until ready", unit: "ms", ...summaryOf(serve.times) },
        { ...common, what: "dev, until its command runs", unit: "ms", ...summaryOf(dev.times) },
        { ...common, what: "dev over serve", unit: "×", target: RATIO, ...summaryOf(ratios) },
      ],
      notes: [`Both commands take turns on one data directory with ${MESSAGES} messages of 1 KiB, without batches.`],
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export const dev: Suite = { name: "dev", title: "pulsewire dev", needsNoBundles: true, run };
