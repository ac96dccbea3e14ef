import type { PairOptions } from "./pair.ts";
import { playSteps, type WalkResult } from "./play-walk.ts";
import type { Step } from "./step.ts";

/** Removes steps from a failed walk as long as it fails in the same way, so that a few remain to read. */
export async function shrink(failed: WalkResult, options: PairOptions): Promise<WalkResult> {
  let smallest = failed;
  let tries = 0;
  for (let size = failed.steps.length >> 1; size >= 1; size >>= 1) {
    for (let from = 0; from < smallest.steps.length;) {
      const steps = smallest.steps.filter((_, i) => i < from || i >= from + size);
      const result = await playSteps(failed.walk, steps, { ...options, run: `${options.run}-${++tries}` });
      if (kindOf(result) === kindOf(failed) && result.steps.length === steps.length) smallest = result;
      else from += size;
    }
  }
  return smallest;
}

/** What went wrong, without its numbers. A step that is no longer possible fails in a way of its own. */
function kindOf({ problems, steps }: WalkResult): string {
  const last: Step | undefined = steps.at(-1);
  return `${last?.do} ${problems.map((problem) => problem.replaceAll(/[\d,]+/g, "").replaceAll(/ +/g, " ")).sort()[0]}`;
}
