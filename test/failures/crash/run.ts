// Kills a server with a data directory at random moments and checks that no confirmed message is lost.
// The rounds alternate between our client and the official Python client. In every fifth round (--damage: every Nth, 0
// for none), files of a bookie are damaged after the kill, and those of another bookie once all copies are restored.
// For every ten rounds, a further one kills the server while it frees the space of a deleted topic.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createSeededRandom } from "@pulsewire/runtime";
import { python, pythonCommand } from "../../interop/programs.ts";
import { chosenArgument, exitCodeOf, readArguments, wholeArgument } from "../../support/run-arguments.ts";
import { check } from "./check.ts";
import { killDuringCleanUp } from "./clean-up.ts";
import { completeCopies, entriesCopied } from "./copies.ts";
import { damageBookie } from "./damage.ts";
import { PythonWorkload } from "./python-workload.ts";
import { bundleServer, startAndKill, startServer } from "./server.ts";
import { type TopicHistory, Workload } from "./workload.ts";

/** Number of rounds that use the same data directory. */
const ROUNDS_PER_FOLDER = 5;

const ROUNDS_PER_CLEAN_UP = 10;

const USAGE = `npm run suites -- crash [options]

  --rounds N      how many (default 10)
  --seed N        default: from the time of day
  --client WHICH  both, ours or python (default both)
  --keep          keep the folder of a round that failed
  --damage N      damage files of one bookie in every Nth round, 0 for none (default 5)
`;

const { values } = readArguments(USAGE, {
  options: {
    rounds: { type: "string", default: "10" },
    seed: { type: "string" },
    client: { type: "string", default: "both" },
    keep: { type: "boolean" },
    damage: { type: "string", default: "5" },
  },
});
const rounds = wholeArgument("--rounds", values.rounds, USAGE, 1);
const seed = wholeArgument("--seed", values.seed ?? `${Date.now() % 1_000_000}`, USAGE);
const chosen = chosenArgument("--client", values.client, ["both", "ours", "python"], USAGE);
const random = createSeededRandom(seed);
const damageRandom = random.fork("damage");
const damageEvery = wholeArgument("--damage", values.damage, USAGE);
/** Default number of bookies of a cluster. */
const BOOKIES = 3;
const damages = { done: 0, copied: 0 };
/** Number of stored and acknowledged messages by client. */
const done = new Map<string, { stored: number; acknowledged: number }>();
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Runs a workload and kills the server, sometimes again during recovery. Then checks the topics of this round and
 * earlier ones.
 */
async function playRound(program: string, dataDir: string, round: number, earlier: TopicHistory[]): Promise<string[]> {
  const plan = planOf(round);
  const server = await startServer(program, dataDir, { slowBookie: plan?.second });
  const byPython = chosen === "python" || (chosen === "both" && round % 2 === 0);
  const workload = byPython
    ? new PythonWorkload(pythonCommand, server.serviceUrl, round)
    : new Workload(server.serviceUrl, round);
  await workload.start();
  const workMs = 50 + random.integer(1500);
  await sleep(workMs);
  const orderly = random.integer(8) === 0;
  workload.expectEnd();
  await (orderly ? server.interrupt() : server.kill());
  await workload.close();
  const again = random.integer(3);
  const killAgain = async (): Promise<void> => {
    for (let i = 0; i < again; i++) await startAndKill(program, dataDir, random.integer(600));
  };
  const wrong = [...workload.wrong];
  const compare = async (serviceUrl: string): Promise<void> => {
    wrong.push(...(await check(serviceUrl, workload.histories, earlier)));
  };
  if (plan !== undefined) wrong.push(...(await damageTwo(program, dataDir, plan, killAgain, compare)));
  else {
    await killAgain();
    const restarted = await startServer(program, dataDir);
    await compare(restarted.serviceUrl);
    await restarted.kill();
  }
  earlier.push(...workload.histories);
  const sum = (pick: (history: TopicHistory) => number): number => workload.histories.reduce((n, h) => n + pick(h), 0);
  const client = byPython ? "Python" : "ours";
  const stored = sum((h) => h.stored.size);
  const acknowledged = sum((h) => h.acknowledging.size);
  const before = done.get(client) ?? { stored: 0, acknowledged: 0 };
  done.set(client, { stored: before.stored + stored, acknowledged: before.acknowledged + acknowledged });
  const how = `${orderly ? "ended" : "killed"} after ${workMs} ms, ${again} more in recovery`;
  const what = `${stored} stored, ${acknowledged} acknowledged, ${sum((h) => h.acknowledged.size)} of them confirmed`;
  console.log(`round ${round}, ${client}: ${how}; ${what}: ${wrong.length === 0 ? "ok" : "FAILED"}`);
  for (const line of wrong.slice(0, 10)) console.log(`  ${line}`);
  return wrong;
}

/** The two bookies that are damaged one after the other. */
interface DamagePlan {
  first: number;
  /**
   * This bookie is slow during the workload, so that the last entries are confirmed only by the other two, of which one
   * is damaged.
   */
  second: number;
}

/** Returns `undefined` for a round without damage. */
function planOf(round: number): DamagePlan | undefined {
  if (damageEvery === 0 || (round + Math.floor(damageEvery / 2)) % damageEvery !== 0) return undefined;
  const first = damageRandom.integer(BOOKIES);
  return { first, second: (first + 1 + damageRandom.integer(BOOKIES - 1)) % BOOKIES };
}

/**
 * Damages one bookie and checks that no message is lost. Once all copies are restored, damages another one, because two
 * bookies are enough to confirm an entry. Returns a description of each error.
 */
async function damageTwo(
  program: string,
  dataDir: string,
  { first, second }: DamagePlan,
  killAgain: () => Promise<void>,
  compare: (serviceUrl: string) => Promise<void>,
): Promise<string[]> {
  const wrong: string[] = [];
  for (const bookie of [first, second]) {
    const what = damageBookie(dataDir, bookie, damageRandom);
    damages.done++;
    if (bookie === first) await killAgain();
    const server = await startServer(program, dataDir, { damaged: true });
    await compare(server.serviceUrl);
    const startedMs = performance.now();
    const incomplete = await completeCopies(server.adminUrl);
    const copied = await entriesCopied(server.adminUrl);
    const tookMs = Math.round(performance.now() - startedMs);
    damages.copied += copied;
    console.log(`  ${what}: ${copied} entries copied again, complete after ${tookMs} ms`);
    wrong.push(...incomplete);
    await server.kill();
    if (incomplete.length > 0) break;
  }
  return wrong;
}

console.log(`seed ${seed}`);
if (chosen !== "ours") await python.prepare();
const program = await bundleServer();
let [passed, failed] = [0, 0];
for (let round = 1; round <= rounds;) {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-crash-"));
  const earlier: TopicHistory[] = [];
  let good = true;
  for (let i = 0; i < ROUNDS_PER_FOLDER && round <= rounds; i++, round++) {
    const wrong = await playRound(program, join(folder, "data"), round, earlier).catch((error: unknown) => {
      console.log(`round ${round}: FAILED`);
      console.log(`  ${String(error)}`);
      return [String(error)];
    });
    if (wrong.length === 0) passed++;
    else failed++;
    good &&= wrong.length === 0;
  }
  if (good || !values.keep) rmSync(folder, { recursive: true, force: true });
  else console.log(`  the folder is ${folder}`);
}
for (let round = 0; round < rounds; round += ROUNDS_PER_CLEAN_UP) {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-crash-"));
  const wrong = await killDuringCleanUp(program, join(folder, "data"), random).catch((error: unknown) => [
    `clean-up: FAILED: ${String(error)}`,
  ]);
  for (const line of wrong.slice(0, 10)) console.log(`  ${line}`);
  if (wrong.length === 0) passed++;
  else failed++;
  if (wrong.length === 0 || !values.keep) rmSync(folder, { recursive: true, force: true });
  else console.log(`  the folder is ${folder}`);
}
// Fail if a client never stored and acknowledged a message. A single round can be too short for this.
for (const [client, { stored, acknowledged }] of done) {
  if (stored > 0 && acknowledged > 0) continue;
  console.log(`FAILED ${client}: ${stored} stored and ${acknowledged} acknowledged in all rounds`);
  failed++;
}
// Damage without a copied entry had no effect.
if (damages.done > 0) console.log(`${damages.done} bookies damaged, ${damages.copied} entries restored`);
if (damages.done >= 10 && damages.copied === 0) failed++;
console.log(`${passed} passed, ${failed} failed`);
process.exit(exitCodeOf(passed, failed));
