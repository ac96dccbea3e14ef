import { median } from "../figures.ts";
import { type BenchServer, createPartitionedTopic, deleteTopic } from "../servers.ts";
import { CpuMeter } from "./cpu-meter.ts";
import { countOf, type Row, type RowName } from "./rows.ts";
import type { Runner } from "./runners.ts";
import type { Step, StepResult } from "./workload.ts";

/** Whose code a row runs: that of this checkout, of the baseline, or another client. */
export type Side = "now" | "baseline" | "peer";

export interface Entrant {
  readonly name: RowName;
  readonly side: Side;
  readonly row: Row;
  readonly server: BenchServer;
  /** Default: those of the plan. */
  readonly warmUpRounds?: number;
  /** Whether it runs in a JVM, whose compiler works for many rounds. */
  readonly compilesSlowly?: boolean;
  start(): Promise<Runner>;
}

export interface Plan {
  /** Messages in a round. */
  readonly messages: number;
  readonly rounds: number;
  /**
   * Each row first runs rounds that do not count, until it has run this many and for this long. With `untilLevel`, a row
   * that compiles slowly goes on until its CPU time has stopped falling.
   */
  readonly warmUp: { readonly rounds: number; readonly ms: number; readonly untilLevel?: boolean };
  /** Whether a row and its baseline run at the same time, so that both meet the same noise. Default: false. */
  readonly together?: boolean;
}

export interface Phase {
  /** CPU time of the client for a message. */
  readonly cpuUs: number;
  readonly perSecond: number;
  readonly pausesMs: readonly number[];
}

/** The result of a round. */
export interface Sample {
  readonly send: Phase;
  readonly receive: Phase;
  /** CPU time of the server for a message, from the creation of the topic until the producer has closed. */
  readonly serverUs: number;
}

export interface Series {
  readonly name: RowName;
  readonly side: Side;
  readonly samples: Sample[];
}

const STEP_MS_MAX = 300_000;
/** A row is level if the median of its last rounds is at least this share of the median of as many rounds before. */
const LEVEL = { rounds: 6, share: 0.98 };

/** Returns whether the CPU times of a row's rounds have stopped falling. */
export function isLevel(costsUs: readonly number[]): boolean {
  const { rounds, share } = LEVEL;
  if (costsUs.length < 2 * rounds) return false;
  return median(costsUs.slice(-rounds)) >= share * median(costsUs.slice(-2 * rounds, -rounds));
}

export function labelOf({ name, side }: Pick<Series, "name" | "side">): string {
  return side === "baseline" ? `${name} (baseline)` : name;
}

function performInTime(entrant: Entrant, runner: Runner, step: Step): Promise<StepResult> {
  return new Promise((resolve, reject) => {
    const error = new Error(`${labelOf(entrant)}: ${step} did not end within ${STEP_MS_MAX} ms`);
    const timer = setTimeout(reject, STEP_MS_MAX, error);
    runner
      .perform(step)
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });
}

/** Returns a function whose calls resolve together, each time that `count` of them wait. */
function barrierOf(count: number): () => Promise<void> {
  const waiting: (() => void)[] = [];
  return () =>
    new Promise((resolve) => {
      if (waiting.push(resolve) === count) for (const release of waiting.splice(0)) release();
    });
}

interface Running {
  readonly entrant: Entrant;
  readonly runner: Runner;
  readonly samples: Sample[];
}

async function runRound({ entrant, runner }: Running, messages: number, barrier: () => Promise<void>): Promise<Sample> {
  const { row, server } = entrant;
  const count = countOf(row, messages);
  const topic = `persistent://public/default/everyday-${crypto.randomUUID().slice(0, 8)}`;
  const serverMeter = new CpuMeter([server.pid]);
  const serverBeforeMs = await serverMeter.settledMs();
  if (row.partitions !== undefined) await createPartitionedTopic(server, topic, row.partitions);
  await performInTime(entrant, runner, `open ${topic} ${count}`);
  const meter = new CpuMeter(await runner.pids());
  let usedMs = await meter.settledMs();
  const phase = async (step: Step): Promise<Phase> => {
    await barrier();
    const beforeMs = usedMs;
    const { elapsedMs, pausesMs = [] } = await performInTime(entrant, runner, step);
    usedMs = await meter.settledMs();
    return { cpuUs: (1000 * (usedMs - beforeMs)) / count, perSecond: (1000 * count) / elapsedMs, pausesMs };
  };
  const send = await phase("send");
  const receive = await phase("receive");
  await performInTime(entrant, runner, "close");
  const serverUs = (1000 * ((await serverMeter.settledMs()) - serverBeforeMs)) / count;
  await deleteTopic(server, topic, row.partitions !== undefined);
  return { send, receive, serverUs };
}

/** Runs a round of several entrants, which start each phase at the same time. */
function runTogether(group: readonly Running[], messages: number, report: (text: string) => void): Promise<Sample[]> {
  const barrier = barrierOf(group.length);
  const startMs = performance.now();
  return Promise.all(
    group.map(async (running) => {
      const sample = await runRound(running, messages, barrier);
      const [send, receive, server] = [sample.send.cpuUs, sample.receive.cpuUs, sample.serverUs].map((us) =>
        us.toFixed(1),
      );
      const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
      report(`${labelOf(running.entrant)}: send ${send}, receive ${receive}, server ${server} µs, in ${seconds} s`);
      return sample;
    }),
  );
}

/** Warms up each row, and then runs them all in each round. Every other round has the reverse order. */
export async function measure(
  entrants: readonly Entrant[],
  { messages, rounds, warmUp, together }: Plan,
  progress: (text: string) => void,
): Promise<Series[]> {
  const keyOf = (entrant: Entrant): string => (together ? entrant.name : labelOf(entrant));
  const groups: Running[][] = [];
  try {
    for (const key of new Set(entrants.map(keyOf))) {
      const group: Running[] = [];
      groups.push(group);
      for (const entrant of entrants) {
        if (keyOf(entrant) === key) group.push({ entrant, runner: await entrant.start(), samples: [] });
      }
      const endMs = performance.now() + warmUp.ms;
      const warmUpRounds = group[0]?.entrant.warmUpRounds ?? warmUp.rounds;
      const mustLevel = warmUp.untilLevel && group[0]?.entrant.compilesSlowly;
      const costsUs: number[] = [];
      while (costsUs.length < warmUpRounds || performance.now() < endMs || (mustLevel && !isLevel(costsUs))) {
        const [{ send, receive }] = (await runTogether(group, messages, (text) => progress(`warm-up, ${text}`))) as [
          Sample,
        ];
        costsUs.push(send.cpuUs + receive.cpuUs);
      }
    }
    for (let round = 0; round < rounds; round++) {
      for (const group of round % 2 === 0 ? groups : groups.toReversed()) {
        const found = await runTogether(group, messages, (text) =>
          progress(`round ${round + 1} of ${rounds}, ${text}`),
        );
        for (const [i, { samples }] of group.entries()) samples.push(found[i] as Sample);
      }
    }
  } finally {
    await Promise.all(groups.flat().map(({ runner }) => runner[Symbol.asyncDispose]()));
  }
  return groups.flat().map(({ entrant: { name, side }, samples }) => ({ name, side, samples }));
}
