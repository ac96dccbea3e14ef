import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { PulsarClient } from "@pulsewire/client";
import { root } from "../../support/bundle.ts";
import { runSync, startProgram } from "../../support/program.ts";
import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, median, OURS } from "../figures.ts";
import { importTime } from "../import-time.ts";
import { output, serve } from "../program.ts";
import { type BenchServer, hasReal, REAL, startOurs, startReal } from "../servers.ts";
import { shippedFile, startShipped } from "../shipped.ts";

const WARM_MS = 50;
const CLONE_MS = 5;
const CLI_MS = 400;
const RATIO = 20;
/** The target for a start that finds the compile cache. */
const CACHED_RATIO = 50;
const STANDALONE_RATIO = 15;
const IMPORT_MS = 60;
const IMPORT_RATIO = 0.9;
const CLONE_RATIO = 2;
/** Number of starts before a process counts as warm. */
const COLD_ROUNDS = 5;
/** Time after which a server has stored its compile cache. */
const CACHING_MS = 1500;

/** Measures the time until a warm client's first message is acknowledged. */
async function firstMessageMs({ serviceUrl }: BenchServer): Promise<number> {
  const startMs = performance.now();
  const client = new PulsarClient({ serviceUrl });
  const producer = await client.createProducer({ topic: "first" });
  await producer.send("hello");
  const tookMs = performance.now() - startMs;
  await client.close();
  return tookMs;
}

interface Start {
  readyMs: number;
  firstMs: number;
}

async function timed(start: () => Promise<BenchServer>, times: number): Promise<Start> {
  const starts: Start[] = [];
  for (let i = 0; i < times; i++) {
    const server = await start();
    try {
      starts.push({ readyMs: server.readyMs, firstMs: server.readyMs + (await firstMessageMs(server)) });
    } finally {
      await server.stop();
    }
  }
  return { readyMs: median(starts.map((s) => s.readyMs)), firstMs: median(starts.map((s) => s.firstMs)) };
}

/** Measures the first start after an installation, and later starts, which find the compile cache. */
async function shippedStarts(rounds: number): Promise<{ first: Start; later: Start }> {
  const caches = mkdtempSync(join(root, ".cache", "bench-caches-"));
  try {
    const first = await timed(() => startShipped(mkdtempSync(join(caches, "empty-"))), rounds);
    const caching = await startShipped(caches);
    await Promise.all([firstMessageMs(caching), setTimeout(CACHING_MS)]).finally(caching.stop);
    return { first, later: await timed(() => startShipped(caches), rounds) };
  } finally {
    rmSync(caches, { recursive: true });
  }
}

/** Returns the time that a new process needs to import the shipped packages, start a cluster and send a message. */
function coldClusterMs(rounds: number): number {
  const urlOf = (name: string): string => JSON.stringify(pathToFileURL(shippedFile(name, "index.js")).href);
  const program = `const startMs = performance.now();
    const { startCluster } = await import(${urlOf("server")});
    const { PulsarClient } = await import(${urlOf("client")});
    const client = new PulsarClient({ serviceUrl: (await startCluster()).serviceUrl });
    await (await client.createProducer({ topic: "first" })).send("hello");
    console.log(String(performance.now() - startMs));
    process.exit();`;
  const once = (): string => runSync(process.execPath, ["--input-type=module", "-e", program]);
  return median(Array.from({ length: rounds }, () => Number(once())));
}

/** Writes the files of the image, and returns the time until its server is ready, each time without data or caches. */
async function standaloneMs(rounds: number): Promise<number> {
  const tree = mkdtempSync(join(root, ".cache", "bench-image-"));
  try {
    await startProgram("npm", ["run", "--silent", "image", "--", tree], { cwd: root }).result();
    const times: number[] = [];
    for (let i = 0; i < rounds; i++) {
      const flags = ["-nfw", "--host=127.0.0.1", "--port=0", "--http-port=0", `--bookkeeper-dir=data/${i}`];
      const env = [`NODE_COMPILE_CACHE=${mkdtempSync(join(tree, "caches-"))}`];
      const { readyMs, stop } = await serve("env", [...env, join(tree, "bin", "pulsar"), "standalone", ...flags], tree);
      times.push(readyMs);
      await stop();
    }
    return median(times);
  } finally {
    rmSync(tree, { recursive: true });
  }
}

async function run(context: Context): Promise<Findings> {
  const { quick, bundles, progress, buildPackages } = context;
  const figures: Figure[] = [];
  const notes: string[] = [
    `The bundled command line has ${Math.round(bundles.cliBytes / 1000)} kB.`,
    "Only the later starts of the shipped command line find a compile cache.",
  ];
  const add = (what: string, who: string, value: number, target?: number): void => {
    figures.push({ what, who, value, unit: "ms", more: false, ...(target === undefined ? {} : { target }) });
  };
  const addRatio = (what: string, value: number, target: number): void => {
    figures.push({ what, who: OURS, value, unit: "×", more: false, target });
  };
  progress("import");
  buildPackages();
  const { importMs, startMs } = importTime(pathToFileURL(shippedFile("client", "index.js")).href, quick ? 5 : 20, root);
  add("import of the client, CPU time", OURS, importMs, IMPORT_MS);
  addRatio("import of the client over the start of Node", importMs / startMs, IMPORT_RATIO);
  progress("startCluster()");
  const { lines } = await output([process.execPath, bundles.startCluster, String(COLD_ROUNDS + (quick ? 5 : 25))]);
  const times = JSON.parse(lines[0] ?? "[]") as number[];
  add("import and startCluster() to first acknowledged message", OURS, coldClusterMs(quick ? 3 : 9));
  add("startCluster() to first acknowledged message, cold", OURS, times[0] ?? Number.NaN);
  add("startCluster() to first acknowledged message, warm", OURS, median(times.slice(COLD_ROUNDS)), WARM_MS);
  const clones = await output([process.execPath, bundles.cloneCluster, String(COLD_ROUNDS + (quick ? 5 : 25))]);
  const { empty, clone } = JSON.parse(clones.lines[0] ?? "") as Record<"empty" | "clone", number[]>;
  const [emptyMs, cloneMs] = [median(empty.slice(COLD_ROUNDS)), median(clone.slice(COLD_ROUNDS))];
  add("startCluster({ from }) with 10,000 messages, warm", OURS, cloneMs, CLONE_MS);
  addRatio("startCluster({ from }) over an empty cluster", cloneMs / emptyMs, CLONE_RATIO);
  progress("command line");
  const { first, later } = await shippedStarts(quick ? 5 : 9);
  const sources = await timed(() => startOurs(undefined), quick ? 2 : 5);
  add("exec to ready", OURS, later.readyMs, CLI_MS);
  add("exec to ready", `${OURS} first start`, first.readyMs, CLI_MS);
  add("exec to ready", `${OURS} sources`, sources.readyMs);
  progress("bin/pulsar standalone");
  const standalone = await standaloneMs(quick ? 3 : 9);
  add("exec to ready", `${OURS} bin/pulsar standalone`, standalone);
  let real: Start | undefined;
  if (hasReal(context)) {
    progress("real broker");
    real = await timed(startReal, quick ? 1 : 5);
    add("exec to ready", REAL, real.readyMs);
  }
  add("exec to first acknowledged message", OURS, later.firstMs);
  add("exec to first acknowledged message", `${OURS} first start`, first.firstMs);
  add("exec to first acknowledged message", `${OURS} sources`, sources.firstMs);
  if (real !== undefined) {
    add("exec to first acknowledged message", REAL, real.firstMs);
    const addLead = (what: string, value: number, target: number): void => {
      figures.push({ what, who: OURS, value, unit: "×", target, isAgainstJvm: true });
    };
    addLead("real broker over ours", real.firstMs / later.firstMs, CACHED_RATIO);
    addLead("real broker over our first start", real.firstMs / first.firstMs, RATIO);
    addLead("real broker over bin/pulsar standalone, until ready", real.readyMs / standalone, STANDALONE_RATIO);
  }
  return { figures, notes };
}

export const start: Suite = { name: "start", title: "Start", run };
