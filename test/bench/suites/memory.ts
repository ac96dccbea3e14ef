import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../support/bundle.ts";
import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { FROM_SOURCES, output, residentMb } from "../program.ts";
import { type BenchServer, hasReal, REAL, startOurs, startReal } from "../servers.ts";
import { startShipped } from "../shipped.ts";

const IDLE_MB = 100;
const RATIO = 4;
const IDLE_MS = 5000;
const LIMITED_MB = 300;
const RESETS_MB = 10;
const MIXES: readonly string[] = [
  "small beside non-persistent",
  "medium beside non-persistent",
  "small beside large",
  "large",
  "many topics",
  "empty with Key_Shared",
];

/** Returns the memory of a server with the lowest limit, directly after a mix of traffic. */
async function limitedMb(caches: string, mix: string): Promise<number> {
  const server = await startShipped(caches, ["--memory", "64"]);
  try {
    await output([
      process.execPath,
      ...FROM_SOURCES,
      join(root, "test/bench/programs/mixed-traffic.ts"),
      server.serviceUrl,
      mix,
    ]);
    return residentMb(server.pid);
  } finally {
    await server.stop();
  }
}

async function idleMb(start: () => Promise<BenchServer>): Promise<number> {
  const server = await start();
  try {
    await new Promise((resolve) => setTimeout(resolve, IDLE_MS));
    return residentMb(server.pid);
  } finally {
    await server.stop();
  }
}

async function run(context: Context): Promise<Findings> {
  const { progress, buildPackages } = context;
  progress("idle servers");
  const what = "resident memory, idle";
  buildPackages();
  const caches = mkdtempSync(join(root, ".cache", "bench-caches-"));
  using _removal = { [Symbol.dispose]: () => rmSync(caches, { recursive: true }) };
  const first = await idleMb(() => startShipped(caches));
  const ours = await idleMb(() => startShipped(caches));
  const sources = await idleMb(() => startOurs(undefined));
  const figures: Figure[] = [
    { what, who: OURS, value: ours, unit: "MB", more: false, target: IDLE_MB },
    { what, who: `${OURS} first start`, value: first, unit: "MB", more: false, target: IDLE_MB },
    { what, who: `${OURS} sources`, value: sources, unit: "MB", more: false },
  ];
  for (const mix of MIXES) {
    progress(mix);
    const value = await limitedMb(caches, mix);
    figures.push({ what: `--memory 64, ${mix}`, who: OURS, value, unit: "MB", more: false, target: LIMITED_MB });
  }
  progress("resets");
  const resets = await output([
    process.execPath,
    "--expose-gc",
    ...FROM_SOURCES,
    join(root, "test/bench/programs/resets.ts"),
    "2000",
  ]);
  figures.push({
    what: "growth of the heap after 2,000 resets",
    who: OURS,
    value: Number(resets.lines[0]),
    unit: "MB",
    more: false,
    target: RESETS_MB,
  });
  if (!hasReal(context)) return { figures, notes: [] };
  const real = await idleMb(startReal);
  figures.push({ what, who: REAL, value: real, unit: "MB", more: false });
  figures.push({
    what: "real broker over ours",
    who: OURS,
    value: real / ours,
    unit: "×",
    target: RATIO,
    isAgainstJvm: true,
  });
  return { figures, notes: [] };
}

export const memory: Suite = { name: "memory", title: "Memory", run };
