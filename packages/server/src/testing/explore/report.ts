import { escapeControls } from "@pulsewire/runtime";
import { type Pitfall, pitfallText } from "../../pitfalls/pitfall.ts";
import { environmentVariable } from "../platform.ts";
import { BEHAVIOURS, type Behaviour } from "./behaviours.ts";
import type { RunResult } from "./judge.ts";
import { quoted } from "./subject.ts";
import { HangError } from "./watchdog.ts";

const CAUSE_LENGTH_MAX = 400;
/** Assertion libraries colour their messages. */
const COLOURS = /\p{Cc}\[[\d;]*m/gu;

/** What `explore` has tried. `String(summary)` gives it as text. */
export interface ExploreSummary {
  /** Number of runs. It is below the option `runs` if everything has been tried. */
  readonly runs: number;
  /** For each behaviour that has occurred, the number of runs with it. Inconclusive runs do not count. */
  readonly occurred: Readonly<Partial<Record<Behaviour, number>>>;
  /** The behaviours that the test never gave a chance, such as `takeover` with one consumer. */
  readonly withoutChance: readonly Behaviour[];
  /** Number of single events for which no run was left. */
  readonly untried: number;
  /**
   * Number of runs that prove nothing: the test ended before the application could notice the disturbance, the test
   * itself gave up on something that the disturbance had delayed or failed, or the application did not finish in time.
   */
  readonly inconclusive: number;
  /** Whether two undisturbed runs had the same topics, subscriptions and messages. */
  readonly isDeterministic: boolean;
  /** What the undisturbed run did that hurts in production. See `TestCluster.pitfalls`. */
  readonly pitfalls: readonly Pitfall[];
}

/** Rejects `explore` if a run has failed, or if the search proves nothing. `cause` is the test's own error. */
export class ExploreError extends Error {
  /** Always `ExploreError`. */
  override readonly name = "ExploreError";
  /** What has happened in the failed run, one sentence or two for each event. Empty if it failed undisturbed. */
  readonly events: readonly string[];
  /** The behaviour of each event. */
  readonly behaviours: readonly Behaviour[];
  /** The value for the option `replay`. Undefined if the test failed undisturbed, or in no run. */
  readonly replay: string | undefined;

  /** @internal */
  constructor(message: string, { error, occurrences }: Pick<RunResult, "error" | "occurrences">, replay?: string) {
    super(message, { cause: error });
    this.events = occurrences.map((occurrence) => occurrence.describe());
    this.behaviours = occurrences.map(({ point }) => point.behaviour);
    this.replay = replay;
  }
}

/** The number of runs with a disturbance, and of those with each verdict that proves nothing. */
export interface RunCounts {
  readonly disturbed: number;
  readonly impatient: number;
  readonly early: number;
  readonly late: number;
  /** For each reason why the application did not finish, the number of runs. */
  readonly unfinished: ReadonlyMap<string, number>;
}

export function withText(summary: ExploreSummary, unmatched: readonly string[], verdicts: RunCounts): ExploreSummary {
  const { runs, occurred, withoutChance, untried, isDeterministic } = summary;
  const counts = Object.entries(occurred).map(([name, count]) => `${name} ${count}`);
  const lines = [
    `No failure in ${runs} ${runs === 1 ? "run" : "runs"}. Runs with each behaviour: ${counts.join(", ") || "none"}.`,
    withoutChance.length > 0 && `The test gave no chance to: ${withoutChance.join(", ")}.`,
    unmatchedText(unmatched),
    untried > 0 && `${untried} single events were not tried. Raise the option runs to try them.`,
    ...inconclusiveLines(verdicts),
    !isDeterministic && VARYING,
    ...summary.pitfalls.map(pitfallText),
  ];
  return Object.defineProperty(summary, "toString", { value: () => lines.filter(Boolean).join("\n") });
}

export function inconclusiveRuns({ early, late, impatient, unfinished }: RunCounts): number {
  return [...unfinished.values()].reduce((sum, runs) => sum + runs, early + late + impatient);
}

/** Returns the lines of a summary that a passing test must not discard with it. */
export function warningsOf(unmatched: readonly string[], { unfinished }: RunCounts): string[] {
  return [unmatchedText(unmatched), ...unfinishedLines(unfinished)].filter((line) => line !== false);
}

function unfinishedLines(unfinished: RunCounts["unfinished"]): string[] {
  return [...unfinished].map(([reason, runs]) => `In ${runs} runs, ${reason}`);
}

function inconclusiveLines({ early, late, impatient, unfinished }: RunCounts): (string | false)[] {
  return [
    ...unfinishedLines(unfinished),
    early > 0 &&
      `In ${early} runs, the test ended before the application had handled the disturbance. Call await t.settle() before the assertions, also after polling.`,
    late > 0 &&
      `In ${late} runs, the disturbance came after the last t.settle(). To test those messages too, settle and assert after them.`,
    impatient > 0 &&
      `In ${impatient} runs, the test itself gave up on something that was delayed or had failed. Let it wait with t.settle() or try again, or name its own topics in the option ignore.`,
  ];
}

/** Returns the error for a search in which most runs prove nothing. */
export function inconclusiveFailure(counts: RunCounts, { error }: RunResult): ExploreError {
  const text = `The search is inconclusive: ${inconclusiveRuns(counts)} of ${counts.disturbed} disturbed runs prove nothing.`;
  return new ExploreError([text, ...inconclusiveLines(counts)].filter(Boolean).join("\n"), { error, occurrences: [] });
}

export const NOTHING_DISTURBED =
  "The search has disturbed nothing, so it proves nothing. Start the application inside the function that explore calls, with t.client or t.serviceUrl. Send a message to a persistent topic, and await t.settle(). Check the options ignore and exclude too.";

/** What a test must do for the behaviours that need its help. */
const NEEDS: Partial<Record<Behaviour, string>> = {
  crash:
    "Start the application with launch. Let it send or acknowledge with its own client, or pass its database through durable",
  "failed-call": "Start the application with launch, and pass its database through durable",
};

/** Says which of these behaviours, which could never happen, the test has asked for. Empty if there is none. */
export function unmetText(withoutChance: readonly Behaviour[]): string {
  return withoutChance
    .filter((name) => name in NEEDS)
    .map((name) => `The option include asks for ${name}, which could never happen. ${NEEDS[name]}. Or remove ${name}.`)
    .join("\n");
}

/** Returns the error for a search that has not tried what it should. */
export function untriedFailure(text: string): ExploreError {
  return new ExploreError(text, { error: undefined, occurrences: [] });
}

function unmatchedText(names: readonly string[]): string | false {
  return names.length > 0 && `The option ignore names no topic or subscription with ${names.map(quoted).join(", ")}.`;
}

const VARYING =
  "The test is not deterministic: its names or messages differ between runs, so events are tied to their order.";

/** Returns the error for a test that has failed without a disturbance. */
export function undisturbedFailure(result: RunResult, run: number): ExploreError {
  const text =
    run === 1
      ? "The test is simply red: it fails in the first run, without any disturbance."
      : "The test passed once and then failed, without any disturbance. It keeps state between runs, or it is not " +
        "deterministic. Create all that the test changes inside the function that explore calls.";
  return new ExploreError(
    [text, causeOf(result), hintOf(result), droppedText(result)].filter(Boolean).join("\n"),
    result,
  );
}

/** Says what an undisturbed test has not waited for. */
function hintOf(result: RunResult): string | false {
  if (result.error instanceof HangError) return result.error.advice ?? false;
  if (result.wasWorking) return STILL_WORKING;
  if (result.unfinished.length > 0) return `When the test ended, ${result.unfinished[0]}.`;
  const names = new Set(result.leftovers.at(-1)?.flatMap(({ subscription }) => subscription ?? []));
  const waiting = [...names].map(quoted).join(", ");
  return (
    names.size > 0 && `Messages of ${waiting} were not acknowledged yet. If they wait for a retry, call t.time.advance.`
  );
}

function droppedText({ dropped, error }: RunResult): string | false {
  return (
    dropped.length > 0 &&
    !(error instanceof HangError) &&
    `The test stopped waiting for ${dropped.join(" and ")} to ask for its next message. If that is a loop, raise timeoutMs: a loop gets half of it.`
  );
}

const STILL_WORKING =
  "The application was still working when the test ended. Call await t.settle() before the assertions.";

/** Returns the advice for the events of a failed run. A hang has another cause than a wrong result. */
function remediesOf({ error, occurrences, wasWorking }: RunResult): (string | false)[] {
  if (error instanceof HangError)
    return [error.advice ?? false, ...new Set(occurrences.flatMap(({ remedy }) => remedy ?? []))];
  const remedies = occurrences.map(({ point, remedy }) => remedy ?? BEHAVIOURS[point.behaviour].remedy);
  return [...new Set(remedies), wasWorking && STILL_WORKING];
}

export interface Failure {
  /** The run with the fewest events. */
  readonly result: RunResult;
  readonly replay: string;
  /** Such as `in run 7 of 100`. */
  readonly when: string;
  /** Whether the same events made the test fail again. */
  readonly repeats: boolean;
  readonly isDeterministic: boolean;
}

export function disturbedFailure({ result, replay, when, repeats, isDeterministic }: Failure): ExploreError {
  const { occurrences } = result;
  const events = occurrences.length === 1 ? "One event is" : `These ${occurrences.length} events together are`;
  const lines = [
    `Failed ${when}. ${repeats ? `${events} enough to cause it:` : "This has happened in it:"}`,
    ...occurrences.map((occurrence) => `  ${occurrence.describe()}`),
    ...remediesOf(result),
    droppedText(result),
    causeOf(result),
    !repeats && "The application is not deterministic: the test passed with the same events, and so may a replay.",
    repeats && !isDeterministic && VARYING,
    unmatchedText(result.unmatched),
    `Replay: PULSEWIRE_REPLAY=${replay} ${testCommand()}`,
  ];
  return new ExploreError(lines.filter(Boolean).join("\n"), result, replay);
}

function causeOf({ error, thrown }: RunResult): string {
  const ofHandlers = [...thrown]
    .slice(0, 3)
    .map(([name, one]) => `The last error of ${quoted(name)}: ${errorText(one.error)}`);
  return [`The test's error: ${errorText(error)}`, ...ofHandlers].join("\n");
}

function errorText(error: unknown): string {
  const { message = error } = Object(error) as { message?: unknown };
  const text = String(message).replaceAll(COLOURS, "").replaceAll(/\s+/g, " ").trim();
  return escapeControls(text.length > CAUSE_LENGTH_MAX ? `${text.slice(0, CAUSE_LENGTH_MAX)}…` : text);
}

/** Returns the command that runs the current test alone, as far as its framework reveals it. */
function testCommand(): string {
  const globals = globalThis as {
    __vitest_worker__?: { current?: { name?: string } };
    expect?: { getState?(): { currentTestName?: string } };
  };
  const filter = (name: string | undefined): string => (name ? ` -t ${shellWord(name)}` : "");
  if (environmentVariable("VITEST")) return `npx vitest run${filter(globals.__vitest_worker__?.current?.name)}`;
  if (environmentVariable("JEST_WORKER_ID")) return `npx jest${filter(globals.expect?.getState?.().currentTestName)}`;
  return environmentVariable("NODE_TEST_CONTEXT") ? "node --test --test-name-pattern=NAME FILE" : "YOUR_TEST_COMMAND";
}

/** Returns a pattern that matches a name, in quotes. Every character that a shell or a pattern could act on becomes a dot. */
function shellWord(name: string): string {
  return `"${name.replaceAll(/[^\p{L}\p{N} ,:;_/=#@<>'-]/gu, (character) => ".".repeat(character.length))}"`;
}
