// Makes the same calls on the official client with its native addon and on `@pulsewire/pulsar-client` as it ships. Each
// client runs in processes of its own, against a cluster of its own.
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createCertificate } from "../../../packages/server/src/cli/cli-fixture.ts";
import { bundle, root } from "../../support/bundle.ts";
import { run } from "../../support/process.ts";
import { forSuite, runsAll, wholeNumberIn } from "../../support/suite-options.ts";
import { pack } from "../../support/tarballs.ts";
import { type InstalledClient, installAddon, unpackDropIn } from "./clients.ts";
import { DIFFERENCES } from "./differences.ts";
import { ENDINGS } from "./endings.ts";
import { PROBES } from "./probes.ts";
import type { Task } from "./program.ts";
import type { Address } from "./scene.ts";
import type { Step } from "./sequence.ts";

const STEPS = 100;
const SEEDS = Array.from({ length: runsAll ? 50 : 4 }, (_, i) => wholeNumberIn("TEST_SEED", 1) + i);

const folder = mkdtempSync(join(tmpdir(), "pulsewire-addon-"));
const program = join(folder, "program.mjs");
const officialCluster = forSuite(() => startCluster());
const ourCluster = forSuite(() => startCluster());
let addon: InstalledClient;
let dropIn: InstalledClient;
let runs = 0;

beforeAll(async () => {
  [addon] = await Promise.all([
    installAddon("quickly"),
    pack(),
    bundle({ entry: "test/interop/addon/program.ts", outfile: program }),
  ]);
  dropIn = await unpackDropIn(join(folder, "pulsar-client"));
});
afterAll(() => rmSync(folder, { recursive: true }));

async function resultOf<T>({ path, env }: InstalledClient, cluster: Address, task: Task): Promise<T> {
  const file = join(folder, `${runs++}.json`);
  const { serviceUrl, adminUrl } = cluster;
  const args = [program, path, JSON.stringify({ serviceUrl, adminUrl }), JSON.stringify(task), file];
  const code = await run(process.execPath, args, { env });
  if (!existsSync(file)) throw new Error(`${path} ended with ${code} and without a result`);
  return JSON.parse(readFileSync(file, "utf8")) as T;
}

async function onBoth<T>(task: Task): Promise<{ official: T; ours: T }> {
  const [official, ours] = await Promise.all([
    resultOf<T>(addon, officialCluster(), task),
    resultOf<T>(dropIn, ourCluster(), task),
  ]);
  return { official, ours };
}

describe("probes", () => {
  let results: Awaited<ReturnType<typeof onBoth<Record<string, unknown>>>>;
  beforeAll(async () => {
    results = await onBoth({ kind: "probes" });
  });

  for (const name of Object.keys(PROBES)) {
    const difference = DIFFERENCES[name];
    it(`${name}: ${difference === undefined ? "same result" : "differs as the manual says"}`, () => {
      const official = results.official[name];
      const ours = results.ours[name];
      expect(JSON.stringify(official)).not.toMatch(/^"fails:/);
      if (difference === undefined) return expect(ours).toEqual(official);
      expect({ row: difference.row, official, ours }).toEqual(difference);
      const page = readFileSync(join(root, "docs", "guides", "migrating-from-pulsar-client.md"), "utf8");
      expect(page).toContain(`\n| ${difference.row} |`);
    });
  }
});

describe("a process", () => {
  for (const [name, { exits }] of Object.entries(ENDINGS)) {
    const expected = exits ? "exits" : "stays";
    it.concurrent(`${expected} with ${name}`, async () => {
      expect(await onBoth({ kind: "ending", name })).toEqual({ official: expected, ours: expected });
    });
  }
});

it.each(["options", "authentication"])(
  "both go on after a renewal of all certificates, given as %s",
  async (identity) => {
    const renewedOn = async (installed) => {
      const files = mkdtempSync(join(folder, "certificates-"));
      const { certificate } = createCertificate(files);
      await using cluster = await startCluster({
        tls: {
          certFile: certificate,
          keyFile: join(files, "key.pem"),
          caFile: certificate,
          requireClientCertificate: true,
        },
        settings: { tlsCertRefreshCheckDurationSec: 0 },
      });
      await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
      const requests = await client.subscribe({ topic: "requests", subscription: "s" });
      const address = { serviceUrl: cluster.serviceUrlTls, adminUrl: cluster.adminUrl };
      const result = resultOf(installed, address, { kind: "renewal", folder: files, identity });
      await requests.receive({ timeoutMs: 60_000 });
      createCertificate(files);
      await cluster.faults.broker(0).disconnectClients();
      await client.send("answers", "renewed");
      return await result;
    };
    const expected = ["renewed", "object", "object", "object"];
    expect({ official: await renewedOn(addon), ours: await renewedOn(dropIn) }).toEqual({
      official: expected,
      ours: expected,
    });
  },
);

describe("random calls", () => {
  let results: Awaited<ReturnType<typeof onBoth<Record<number, Step[]>>>>;
  beforeAll(async () => {
    results = await onBoth({ kind: "sequences", seeds: SEEDS, steps: STEPS });
  });

  it.each(SEEDS)(`have the same results in ${STEPS} steps with the seed %i`, (seed) => {
    const official = results.official[seed] ?? [];
    expect(official).toHaveLength(STEPS);
    // Later steps depend on the first difference, so only that one is shown.
    for (const [i, step] of official.entries()) expect(results.ours[seed]?.[i], `step ${i}: ${step[0]}`).toEqual(step);
  });
});
