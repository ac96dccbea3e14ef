// Plays random walks of an application on our server and on a real Apache Pulsar broker, and compares them step by step.

import { generateKeyPairSync } from "node:crypto";
import { type CryptoKeyReader, fixedKeys } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startCluster } from "@pulsewire/server";
import { startRealBroker, VERSIONS } from "../../support/real-broker.ts";
import { chosenArgument, exitCodeOf, readArguments, wholeArgument } from "../../support/run-arguments.ts";
import { limitsOf } from "../client/broker-limits.ts";
import type { PairOptions, Server } from "./pair.ts";
import { playQuirk, playSeed, type WalkResult } from "./play-walk.ts";
import { QUIRKS } from "./quirks.ts";
import { shrink } from "./shrink.ts";
import type { Step } from "./step.ts";
import { describeWalk, type Rules } from "./walk.ts";

const USAGE = `npm run suites -- differential [options]

  --seed N       the first walk (default: from the time of day)
  --steps N      steps in all; a walk that was begun is played to its end (default 1000)
  --jobs N       walks at a time (default 4)
  --real URL,URL service URL and admin URL of a running Pulsar broker (default: starts one)
  --version V    compares the profile of a version with its real broker: ${VERSIONS.join(", ")}
  --transactions with --version, turns on transactions, which are off by default
  --stop         stop at the first walk that fails
  --shrink       look for the fewest steps of a walk that fail
  --verbose      print every walk
`;

const { values } = readArguments(USAGE, {
  options: {
    seed: { type: "string" },
    steps: { type: "string", default: "1000" },
    jobs: { type: "string", default: "4" },
    real: { type: "string" },
    version: { type: "string" },
    transactions: { type: "boolean", default: false },
    stop: { type: "boolean", default: false },
    shrink: { type: "boolean", default: false },
    verbose: { type: "boolean", default: false },
  },
});
const firstSeed = values.seed === undefined ? Date.now() % 1_000_000_000 : wholeArgument("--seed", values.seed, USAGE);
const stepsMin = wholeArgument("--steps", values.steps, USAGE, 1);
const jobs = wholeArgument("--jobs", values.jobs, USAGE, 1);
const version = values.version === undefined ? undefined : chosenArgument("--version", values.version, VERSIONS, USAGE);
const { keepsBatchIndexes, drainsKeys } = limitsOf(version, false);
const hasTransactions = version === undefined || values.transactions;
const rules: Rules = {
  version,
  repeatsBatches: version !== undefined && version !== "5.0.1",
  keepsBatchIndexes,
  drainsKeys,
  hasTransactions,
};

/** Distinguishes the topics of this run on a broker that is used again. */
const run = Date.now().toString(36);
const NAMESPACES = [`public/walks-${run}`, `public/walks-dedup-${run}`] as const;

const SETTINGS = {
  activeConsumerFailoverDelayTimeMillis: 0,
  systemTopicEnabled: true,
  transactionCoordinatorEnabled: hasTransactions,
} as const;

interface Address {
  serviceUrl: string;
  adminUrl: string;
  stop(): Promise<void>;
}

async function realBroker(): Promise<Address> {
  const [serviceUrl, adminUrl] = values.real?.split(",") ?? [];
  if (serviceUrl !== undefined && adminUrl !== undefined) {
    return { serviceUrl, adminUrl, stop: () => Promise.resolve() };
  }
  const settings = Object.entries(SETTINGS).map(([name, value]) => `${name}=${value}`);
  return startRealBroker(settings, version === undefined ? {} : { version, hasDefaults: true });
}

async function ourServer(): Promise<Address> {
  const cluster = await startCluster({ pulsarVersion: version ?? "none", settings: SETTINGS });
  return { serviceUrl: cluster.serviceUrl, adminUrl: cluster.adminUrl, stop: () => cluster.close() };
}

async function prepare(name: string, { serviceUrl, adminUrl }: Address): Promise<Server> {
  const admin = new PulsarAdmin({ serviceUrl: adminUrl });
  for (const namespace of NAMESPACES) await admin.namespaces.create(namespace);
  await admin.namespaces.setPolicy(NAMESPACES[1], "deduplication", true);
  // Keep acknowledged messages, because the random walks seek back to them.
  const retention = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };
  for (const namespace of NAMESPACES) await admin.namespaces.setPolicy(namespace, "retention", retention);
  return { name, serviceUrl, adminUrl, admin };
}

function makeKeys(): CryptoKeyReader {
  const { publicKey, privateKey } = generateKeyPairSync("rsa", {
    modulusLength: 2048,
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });
  return fixedKeys({ publicKeys: { walk: publicKey }, privateKeys: { walk: privateKey } });
}

function report(verdict: "ok  " | "once" | "FAIL", { walk, steps, problems }: WalkResult): void {
  const good = problems.length === 0;
  if (good && !values.verbose) return;
  console.log(`${verdict} walk ${walk.seed}: ${describeWalk(walk)}, ${steps.length} steps`);
  if (good) return;
  for (const step of steps) console.log(`  ${JSON.stringify(step)}`);
  for (const problem of problems) console.log(`  * ${problem}`);
  console.log(`  replay: npm run suites -- differential --seed ${walk.seed} --steps 1 --jobs 1`);
}

/** Returns whether the walks of this run could contain these steps. */
function canPlay(steps: readonly Step[]): boolean {
  if (!hasTransactions) return steps.every((step) => step.do !== "transaction");
  return keepsBatchIndexes || steps.every((step) => step.do !== "produce" || step.packing !== "batch");
}

/** Counts what was played, and prints what differs. */
class Run {
  readonly #options: PairOptions;
  #seed = firstSeed;
  #steps = 0;
  passed = 0;
  failed = 0;
  #unsteady = 0;

  constructor(options: PairOptions) {
    this.#options = options;
  }

  /** Checks that the servers differ in each quirk that the walks avoid, and agree in the others. */
  async playQuirks(): Promise<void> {
    for (const [i, quirk] of QUIRKS.entries()) {
      const differs = quirk.differsWith?.(rules) ?? true;
      if (version !== undefined && (quirk.differsWith === undefined || !canPlay(quirk.reproduction.steps))) continue;
      const { problems } = await playQuirk(quirk, { ...this.#options, run: `${run}-quirk-${i}` });
      const isExpected = problems.length > 0 === differs;
      if (isExpected) this.passed++;
      else this.failed++;
      const verdicts = differs ? ["still exists", "FIXED, remove it"] : ["the same on both", `DIFFERS (${problems})`];
      console.log(`${verdicts[isExpected ? 0 : 1]}: ${quirk.name}`);
    }
  }

  /** Plays walks until there are enough steps. Call it several times to play several walks at a time. */
  async playWalks(): Promise<void> {
    while (this.#steps < stepsMin && !(values.stop && this.failed > 0)) await this.#playWalk(this.#seed++);
  }

  async #playWalk(seed: number): Promise<void> {
    const first = await playSeed(seed, this.#options);
    this.#steps += first.steps.length;
    if (first.problems.length === 0) {
      this.passed++;
      report("ok  ", first);
      return;
    }
    // The order in which messages arrive can make a single run differ. A defect appears again.
    const again = await playSeed(seed, { ...this.#options, run: `${run}-again` });
    if (again.problems.length === 0) {
      this.#unsteady++;
      console.log(`walk ${seed} differed once, and not when it was played again:`);
      report("once", first);
    } else {
      this.failed++;
      report("FAIL", values.shrink ? await shrink(again, this.#options) : again);
    }
  }

  toString(): string {
    const walks = `walks ${firstSeed} to ${this.#seed - 1}`;
    return `${this.#steps} steps on both servers, ${walks}; ${this.#unsteady} differed once only`;
  }
}

async function main(): Promise<void> {
  const [ours, real] = await Promise.all([ourServer(), realBroker()]);
  const servers = [await prepare("ours", ours), await prepare("real", real)] as const;
  const played = new Run({ servers, namespaces: NAMESPACES, run, rules, keys: makeKeys() });
  await played.playQuirks();
  await Promise.all(Array.from({ length: jobs }, () => played.playWalks()));
  await Promise.all([ours.stop(), real.stop()]);
  console.log(String(played));
  console.log(`${played.passed} passed, ${played.failed} failed`);
  process.exitCode = exitCodeOf(played.passed, played.failed);
}

await main();
