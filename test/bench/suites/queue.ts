import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { bundle, root } from "../../support/bundle.ts";
import { freePort } from "../../support/real-broker.ts";
import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { output, serve, startDialogue } from "../program.ts";
import type { QueueRound } from "../programs/queue.ts";
import { orderOf, summaryOf } from "../rounds.ts";
import { startDurable } from "../servers.ts";

const BULLMQ = join(root, ".cache/peers/bullmq");
const REDIS = join(root, ".cache/peers/redis");
const ROLES = ["producer", "worker"] as const;
/** The jobs in a round, how many of them share a merge key, and the most of BullMQ's CPU time that a plain job may cost. */
const ROWS = [
  { concurrency: 1, jobs: 4000, target: 0.9 },
  { concurrency: 10, jobs: 10_000, target: 0.6 },
  { concurrency: 100, jobs: 20_000, target: 0.5 },
  { concurrency: 10, jobs: 5000, perKey: 1 },
  { concurrency: 100, jobs: 10_000, perKey: 1 },
  { concurrency: 10, jobs: 10_000, perKey: 10 },
  { concurrency: 100, jobs: 20_000, perKey: 10 },
];
/** The goals for the CPU time of a job with a merge key, beside BullMQ's deduplication. */
const MERGING_TARGETS = { producer: 0.5, worker: 1 };

/** Returns the versions of the latest BullMQ and Redis, and installs them if necessary. */
async function installPeers(): Promise<string> {
  await output(["npm", "install", "--no-save", "--no-audit", "--prefix", BULLMQ, "bullmq@latest", "ioredis@latest"]);
  if (!existsSync(REDIS))
    await output(["micromamba", "create", "-qy", "-p", REDIS, "-c", "conda-forge", "redis-server"]);
  const bullmq = await output([
    process.execPath,
    "-p",
    `require("${BULLMQ}/node_modules/bullmq/package.json").version`,
  ]);
  const redis = await output([join(REDIS, "bin/redis-server"), "--version"]);
  return `BullMQ ${bullmq.lines[0]} on Redis ${/v=(\S+)/.exec(redis.lines[0] ?? "")?.[1]}`;
}

async function compare({ bundles, quick, progress }: Context, syncs: boolean): Promise<Figure[]> {
  await using stack = new AsyncDisposableStack();
  const [program, module] = ["queue", "queue-definition"].map((name) => join(dirname(bundles.cli), `${name}.mjs`));
  await bundle({ entry: "test/bench/programs/queue.ts", outfile: program as string });
  await bundle({ entry: "test/bench/programs/queue-definition.ts", outfile: module as string });
  const server = await startDurable(bundles.cli, ["--bookies", "1", "--set", `journalSyncData=${syncs}`]);
  stack.defer(server.stop);
  await output([process.execPath, bundles.cli, "apply", module as string, "--admin-url", server.adminUrl]);
  const folder = await mkdtemp(join(root, ".cache/bench-redis-"));
  stack.defer(() => rm(folder, { recursive: true }));
  const port = String(await freePort());
  const storage = [
    "--dir",
    folder,
    "--save",
    "",
    "--appendonly",
    "yes",
    "--appendfsync",
    syncs ? "always" : "everysec",
  ];
  stack.defer((await serve(join(REDIS, "bin/redis-server"), ["--bind", "127.0.0.1", "--port", port, ...storage])).stop);

  const sides = Object.entries({ [OURS]: [server.serviceUrl], BullMQ: [port, BULLMQ] }).map(([who, address]) => ({
    who,
    programs: ROLES.map((role) =>
      stack.use(startDialogue<QueueRound>([process.execPath, program as string, role, ...address])),
    ),
  }));
  const section = syncs ? "Both servers sync each write" : "Neither server waits for a sync";
  const figures: Figure[] = [];
  let rounds = 0;
  for (const { concurrency, jobs, target, perKey = 0 } of ROWS) {
    const keys = perKey === 0 ? "" : perKey === 1 ? ", distinct keys" : `, ${perKey} jobs a key`;
    progress(`${section}, concurrency ${concurrency}${keys}`);
    const results = new Map<string, QueueRound[]>();
    // The first two rounds warm the programs up.
    for (let round = -2; round < (quick ? 3 : 7); round++) {
      for (const { who, programs } of orderOf(sides, round + 2)) {
        rounds++;
        for (const [i, dialogue] of programs.entries()) {
          dialogue.say(`${jobs} ${concurrency} ${perKey} ${rounds}`);
          const answer = await dialogue.answer();
          if (round >= 0) results.getOrInsert(`${who} ${ROLES[i]}`, []).push(answer);
        }
      }
    }
    for (const role of ROLES) {
      const of = (who: string, key: keyof QueueRound): number[] =>
        (results.get(`${who} ${role}`) ?? []).map((r) => r[key]);
      const ratio = (key: keyof QueueRound): Pick<Figure, "value" | "range"> =>
        summaryOf(of(OURS, key).map((value, round) => value / (of("BullMQ", key)[round] as number)));
      const what = `${role}, ${concurrency} at a time${keys}`;
      for (const { who } of sides)
        figures.push({ section, what, who, unit: "µs/job", more: false, ...summaryOf(of(who, "cpuUs")) });
      const own = { section, who: OURS, unit: "×" };
      const goal = target === undefined ? { target: MERGING_TARGETS[role], required: false } : { target };
      figures.push({ ...own, what: `${what}: CPU time`, more: false, ...goal, ...ratio("cpuUs") });
      figures.push({
        ...own,
        what: `${what}: rate`,
        ...(role === "worker" && { target: 2, required: false }),
        ...ratio("perSecond"),
      });
    }
  }
  return figures;
}

export const queue: Suite = {
  name: "queue",
  title: "Empty jobs beside BullMQ",
  async run(context): Promise<Findings> {
    const peer = await installPeers().catch((error: Error) => error);
    if (peer instanceof Error) {
      context.skip("BullMQ", peer.message);
      return { figures: [], notes: [] };
    }
    const figures = [...(await compare(context, true)), ...(await compare(context, false))];
    return { figures, notes: [`The peer is ${peer}. A ratio is ours divided by its value in the same round.`] };
  },
};
