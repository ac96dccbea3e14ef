import assert from "node:assert";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { filesBelow } from "../../failures/accidents/files.ts";
import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, median, OURS } from "../figures.ts";
import { FROM_SOURCES, output } from "../program.ts";
import { subscribe } from "../servers.ts";
import { shippedFile, startShipped } from "../shipped.ts";

const TOPIC = "persistent://public/default/checked";
/** Three copies of a message of 1 KiB, each with its metadata and the head of its record. */
const STORED_BYTES = 3 * 1110;
const PRINT_PEAK = 'process.on("exit", () => console.error("peak", process.resourceUsage().maxRSS));';

function timed(command: string, args: readonly string[], cwd: string): { seconds: number; log: string } {
  const startMs = performance.now();
  const { status, stderr } = spawnSync(command, args, { cwd, encoding: "utf8" });
  assert.equal(status, 0, stderr);
  return { seconds: (performance.now() - startMs) / 1000, log: stderr };
}

async function measure(gigabytes: number, folder: string): Promise<Figure[]> {
  const data = join(folder, "data");
  const server = await startShipped(folder, ["--data-dir", data]);
  try {
    await subscribe(server, TOPIC, "s");
    const entries = 1000 * Math.round((gigabytes * 1e6) / STORED_BYTES);
    const program = join(import.meta.dirname, "../programs/catch-up.ts");
    await output([process.execPath, ...FROM_SOURCES, program, server.serviceUrl, TOPIC, `${entries}`, "1024", "write"]);
  } finally {
    await server.stop();
  }
  // This start deletes the journals, which only sha256sum would read.
  await (await startShipped(folder, ["--data-dir", data])).stop();
  writeFileSync(join(folder, "peak.cjs"), PRINT_PEAK);
  const rounds = Array.from({ length: gigabytes > 1 ? 1 : 3 }, () => ({
    hash: timed("sha256sum", filesBelow(data), data),
    check: timed(process.execPath, ["-r", "./peak.cjs", shippedFile("server", "cli.cjs"), "check", data], folder),
  }));
  const figure = (what: string, value: number, unit: string): Figure => ({
    what: `${what}, ${gigabytes} GB`,
    who: OURS,
    value,
    unit,
    more: false,
  });
  const peakMb = Math.max(...rounds.map(({ check }) => Number(/peak (\d+)/.exec(check.log)?.[1]) * 1.024e-3));
  return [
    figure("time", median(rounds.map(({ check }) => check.seconds)), "s"),
    {
      ...figure("time against sha256sum", median(rounds.map(({ check, hash }) => check.seconds / hash.seconds)), "×"),
      target: 3,
    },
    { ...figure("peak memory", peakMb, "MB"), target: 300 },
  ];
}

async function run({ quick, progress, buildPackages }: Context): Promise<Findings> {
  buildPackages();
  const figures: Figure[] = [];
  for (const gigabytes of quick ? [1] : [1, 10]) {
    progress(`${gigabytes} GB`);
    const folder = mkdtempSync(join(tmpdir(), "pulsewire-bench-"));
    figures.push(...(await measure(gigabytes, folder).finally(() => rmSync(folder, { recursive: true }))));
  }
  return {
    figures,
    notes: ["Three bookies, and messages of 1 KiB without batches. The files can be in the page cache."],
  };
}

/** Measures `pulsewire check` against a checksum of the same files. */
export const check: Suite = { name: "check", title: "Checking a data directory", needsNoBundles: true, run };
