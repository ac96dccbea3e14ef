import type { Context, Suite } from "../context.ts";
import type { Stage } from "../everyday/entrants.ts";
import { addProgram, startInstalled } from "../everyday/installation.ts";
import { columnOf, withStages } from "../everyday/stages.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { type Dialogue, startDialogue } from "../program.ts";
import type { Measurement } from "../programs/reader.ts";
import { orderOf, summaryOf } from "../rounds.ts";

const WARM_UP_ROUNDS = 3;

interface Side {
  readonly who: string;
  readonly dialogue: Dialogue<{ value: number }>;
}

/** Returns the values of each side in alternating rounds. */
async function series(sides: readonly Side[], measurement: Measurement, rounds: number): Promise<number[][]> {
  const runs = sides.map(({ dialogue }) => ({ dialogue, values: [] as number[] }));
  for (let round = 0; round < rounds; round++) {
    for (const { dialogue, values } of orderOf(runs, round)) {
      dialogue.say(measurement);
      values.push((await dialogue.answer()).value);
    }
  }
  return runs.map(({ values }) => values);
}

async function measure(stages: readonly Stage[], { quick, everyday, progress }: Context): Promise<Findings> {
  const { messages = quick ? 50_000 : 400_000, rounds = quick ? 3 : 21 } = everyday;
  const sides: Side[] = [];
  const figures: Figure[] = [];
  const add = (what: string, unit: string, values: number[][], target: number): void => {
    figures.push(...sides.map(({ who }, side) => ({ what, who, unit, more: false, ...summaryOf(values[side] ?? []) })));
    const [now = [], before] = values;
    if (before === undefined) return;
    const ratio = summaryOf(now.map((value, round) => value / (before[round] as number)));
    figures.push({ what: `${what} : baseline`, who: OURS, unit: "×", more: false, target, ...ratio });
  };
  try {
    for (const stage of stages) {
      const program = await addProgram(stage.installation.folder, "programs/reader.ts");
      const who = columnOf(stage);
      sides.push({
        who,
        dialogue: startDialogue(who, [process.execPath, program, stage.server.serviceUrl, `${messages}`]),
      });
    }
    for (const kind of ["in batches", "without batches"] as const) {
      progress(`reading ${kind}`);
      await series(sides, kind, WARM_UP_ROUNDS);
      add(`CPU time for a message, ${kind}`, "ns", await series(sides, kind, rounds), 1.05);
    }
    for (const start of ["latest", "earliest", "an id"] as const) {
      progress(`opening at ${start}`);
      add(`first message from ${start}`, "round trips", await series(sides, start, quick ? 1 : 3), 1);
    }
  } finally {
    for (const { dialogue } of sides) await dialogue[Symbol.asyncDispose]();
  }
  return { figures, notes: ["Medians and ranges of alternating rounds, with messages of 100 bytes."] };
}

export const readers: Suite = {
  name: "readers",
  title: "Readers",
  needsNoBundles: true,
  run: (context) => withStages(context, startInstalled, (stages) => measure(stages, context)),
};
