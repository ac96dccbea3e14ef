import { root } from "../../support/bundle.ts";
import type { Context } from "../context.ts";
import { OURS } from "../figures.ts";
import type { Stage } from "./entrants.ts";
import { type Installation, install } from "./installation.ts";

/** Calls a function with the packages of this checkout and of the baseline, each with its server. */
export async function withStages<T>(
  context: Context,
  serverOf: (installation: Installation) => Promise<Stage["server"]>,
  use: (stages: readonly Stage[]) => Promise<T>,
): Promise<T> {
  const { baseline } = context.everyday;
  using theirs = baseline === undefined ? undefined : await install(baseline);
  context.buildPackages();
  using ours = await install(root);
  const stages: Stage[] = [];
  try {
    stages.push({ side: "now", installation: ours, server: await serverOf(ours) });
    if (theirs !== undefined) stages.push({ side: "baseline", installation: theirs, server: await serverOf(theirs) });
    return await use(stages);
  } finally {
    for (const server of new Set(stages.map((stage) => stage.server))) await server.stop();
  }
}

export function columnOf({ side }: Stage): string {
  return side === "now" ? OURS : `${OURS} baseline`;
}
