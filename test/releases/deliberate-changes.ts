import { EVENTS } from "./ordinary/days.ts";
import type { Measures } from "./ordinary/measures.ts";
import type { Runs } from "./ordinary/observations.ts";

/** A change from which users gain, although a program of the last release can notice it. */
interface DeliberateChange {
  /** What users must do, in the words of the changelog. */
  readonly upgradeStep: string;
  /** The tests of the release's guides that now fail, by their full names, and its examples that do, by their paths. */
  readonly breaks?: readonly string[];
  /** Returns by how much today's client may exceed the release in each measure of an ordinary day. */
  readonly allows?: (runs: Runs) => Measures;
}

/** The deliberate changes since the last release. Empty this list when you record a release. */
export const DELIBERATE_CHANGES: readonly DeliberateChange[] = [
  {
    upgradeStep: "`send` of `ClientPulsar` needs a `replyTopic` for each calling service.",
    breaks: ["documentation examples docs/guides/nestjs.md runs without a pitfall", "examples/nestjs"],
  },
  {
    upgradeStep: "`tail --subscription` needs `--acknowledge` to write into a pipe, as in scripts and CI.",
    breaks: ["the shell blocks of docs/guides/bad-release.md succeed"],
  },
  {
    upgradeStep: "After a rewind, a key that stays with its worker ends with its newest message.",
    // An acknowledgement that meets an unload waits until its message comes again. Two trades have six orders.
    allows({ plan, baseline }) {
      const keepsOrder = plan.program.parts.some(
        (part) => part.role === "worker" && part.type !== "Shared" && !/receive|listener|compat/.test(part.way),
      );
      const unloads = plan.day.events.reduce((sum, name) => sum + (EVENTS[name].unloads ?? 0), 0);
      const entryBytes = Math.max(0, ...baseline.traffic.entries.map(({ bytes }) => bytes));
      return { "needless dispatched bytes": keepsOrder ? unloads * 6 * entryBytes : 0 };
    },
  },
];
