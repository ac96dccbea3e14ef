import { createSeededRandom } from "@pulsewire/runtime";
import { Pair, type PairOptions } from "./pair.ts";
import type { Quirk } from "./quirks.ts";
import type { Step } from "./step.ts";
import { StepChooser } from "./step-chooser.ts";
import type { SubscriptionModel } from "./subscription-model.ts";
import { CONSUMERS, fitted, PLAIN_WALK, planWalk, type Walk } from "./walk.ts";

export interface WalkResult {
  readonly walk: Walk;
  readonly steps: readonly Step[];
  /** Broken promises and differences between the servers. Empty for a walk that went well. */
  readonly problems: readonly string[];
}

/** Plays the walk of a seed. */
export function playSeed(seed: number, options: PairOptions): Promise<WalkResult> {
  const random = createSeededRandom(seed);
  const walk = fitted(planWalk(seed, random.fork("walk")), options.rules);
  const chooser = new StepChooser(walk, random.fork("steps"));
  return playWalk(walk, options, function* (model) {
    const early = CONSUMERS.slice(0, walk.startsWithConsumers ? walk.consumersMax : 0);
    for (const consumer of early) yield { do: "open consumer", consumer };
    for (let step = 0; step < walk.steps; step++) yield chooser.next(model);
    yield* lastSteps(model);
  });
}

/** Plays a quirk's reproduction, which has to end with a difference. */
export function playQuirk({ reproduction }: Quirk, options: PairOptions): Promise<WalkResult> {
  const { walk, steps } = reproduction;
  return playSteps({ ...PLAIN_WALK, ...walk }, steps, options);
}

/** Plays given steps. */
export function playSteps(walk: Walk, steps: readonly Step[], options: PairOptions): Promise<WalkResult> {
  return playWalk(walk, options, () => steps);
}

/** Plays steps on both servers, one by one, and stops at the first problem. */
async function playWalk(
  walk: Walk,
  options: PairOptions,
  stepsOf: (model: SubscriptionModel) => Iterable<Step>,
): Promise<WalkResult> {
  const pair = new Pair(options, walk);
  const steps: Step[] = [];
  try {
    if (await pair.begin()) {
      for (const step of stepsOf(pair.model)) {
        steps.push(step);
        if (!(await pair.perform(step))) break;
      }
    }
    if (pair.problems.length === 0) await pair.staysQuiet();
  } finally {
    await pair.end();
  }
  return { walk, steps, problems: pair.problems };
}

/** Whatever is left in the subscription has to arrive at one last consumer. */
function* lastSteps(model: SubscriptionModel): Iterable<Step> {
  for (const consumer of [...model.consumers]) yield { do: "close consumer", consumer };
  yield { do: "open consumer", consumer: CONSUMERS[0] };
  if (model.heldLabels.length > 0) yield { do: "acknowledge", labels: model.heldLabels, copied: false };
}
