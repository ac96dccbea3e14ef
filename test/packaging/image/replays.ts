import { OWN_CHECKS } from "./own-checks.ts";
import { type Replay, SET_UPS } from "./set-ups.ts";

/** All containers that the test runs, by their names. */
export const REPLAYS: ReadonlyMap<string, Replay> = new Map([
  ...Object.entries(SET_UPS).flatMap(([setUp, containers]) =>
    Object.entries(containers).map(([name, replay]) => [`${setUp}: ${name}`, replay] as const),
  ),
  ...Object.entries(OWN_CHECKS),
]);
