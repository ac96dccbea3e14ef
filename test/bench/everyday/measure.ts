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
  start(): Promise<Runner>;
}

export interface Plan {
  /** Messages in a round. */
  readonly messages: number;
  readonly rounds: number;
  /** Each row first runs rounds that do not count, until it has run this many and for this long. */
  readonly warmUp: { readonly rounds: number; readonly ms: number };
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

async function runRound(entrant: Entrant, runner: Runner, messages: number): Promise<Sample> {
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

/** Warms up each row, and then runs them all in each round. Every other round has the reverse order. */
export async function measure(
  entrants: readonly Entrant[],
  { messages, rounds, warmUp }: Plan,
  progress: (text: string) => void,
): Promise<Series[]> {
  const running: { entrant: Entrant; runner: Runner; samples: Sample[] }[] = [];
  const reported = async (entrant: Entrant, runner: Runner, title: string): Promise<Sample> => {
    const startMs = performance.now();
    const sample = await runRound(entrant, runner, messages);
    const [send, receive, server] = [sample.send.cpuUs, sample.receive.cpuUs, sample.serverUs].map((us) =>
      us.toFixed(1),
    );
    const seconds = ((performance.now() - startMs) / 1000).toFixed(1);
    progress(`${title}, ${labelOf(entrant)}: send ${send}, receive ${receive}, server ${server} µs, in ${seconds} s`);
    return sample;
  };
  try {
    for (const entrant of entrants) {
      const runner = await entrant.start();
      running.push({ entrant, runner, samples: [] });
      const endMs = performance.now() + warmUp.ms;
      for (let round = 0; round < (entrant.warmUpRounds ?? warmUp.rounds) || performance.now() < endMs; round++) {
        await reported(entrant, runner, "warm-up");
      }
    }
    for (let round = 0; round < rounds; round++) {
      for (const { entrant, runner, samples } of round % 2 === 0 ? running : running.toReversed()) {
        samples.push(await reported(entrant, runner, `round ${round + 1} of ${rounds}`));
      }
    }
  } finally {
    await Promise.all(running.map(({ runner }) => runner[Symbol.asyncDispose]()));
  }
  return running.map(({ entrant: { name, side }, samples }) => ({ name, side, samples }));
}
