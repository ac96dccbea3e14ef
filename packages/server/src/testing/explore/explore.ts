import { environmentVariable } from "../platform.ts";
import type { Behaviour } from "./behaviours.ts";
import { planOf } from "./decisions.ts";
import { Habits } from "./habits.ts";
import type { RunResult } from "./judge.ts";
import { type ExploreOptions, type ResolvedExploreOptions, resolveExploreOptions } from "./options.ts";
import {
  disturbedFailure,
  type ExploreSummary,
  inconclusiveFailure,
  inconclusiveRuns,
  NOTHING_DISTURBED,
  undisturbedFailure,
  unmetText,
  untriedFailure,
  warningsOf,
  withText,
} from "./report.ts";
import { type ExploredTest, Run } from "./run.ts";
import { Search } from "./search.ts";
import { HangError } from "./watchdog.ts";

/**
 * Runs a test many times, each on a fresh cluster, under what Pulsar is allowed to do: deliver twice, late, in another
 * order or to another consumer. Resolves with a summary if all runs pass.
 *
 * Rejects with:
 * - an `ExploreError` that names the fewest events that make the test fail, and whose `cause` is the test's own error,
 * - an `ExploreError` without events if most runs were inconclusive, if nothing was disturbed, or if an included `crash` or
 *   `failed-call` could never happen,
 * - the reason of `signal`, once the current run has ended,
 * - a `TypeError` for an invalid option, and for a replay whose events no longer occur.
 *
 * @example
 * await explore(async (t) => {
 *   const billing = await startBilling(t.client);
 *   const orders = await t.client.createProducer({ topic: "orders" });
 *   await orders.send("order-1");
 *   await t.settle();
 *   expect(billing.invoices).toHaveLength(1);
 * });
 */
export async function explore(test: ExploredTest, options: ExploreOptions = {}): Promise<ExploreSummary> {
  if (typeof test !== "function") throw new TypeError(`the test must be a function, not ${typeof test}`);
  const resolved = resolveExploreOptions(options, environmentVariable("PULSEWIRE_REPLAY"));
  const explorer = new Explorer(test, resolved);
  return resolved.replay === undefined ? explorer.search() : explorer.replay(planOf(resolved.replay));
}

/** The runs with which each search begins. */
const UNDISTURBED_RUNS = 2;

class Explorer {
  readonly #test: ExploredTest;
  readonly #options: ResolvedExploreOptions;
  readonly #occurred: Partial<Record<Behaviour, number>> = {};
  readonly #habits = new Habits();
  #baseline: RunResult | undefined;
  #runs = 0;
  #isAsync = false;
  /** The numbers of runs with a plan, and of those that prove nothing. */
  readonly #counts = { disturbed: 0, impatient: 0, early: 0, late: 0, unfinished: new Map<string, number>() };
  #inconclusive: RunResult | undefined;

  constructor(test: ExploredTest, options: ResolvedExploreOptions) {
    this.#test = (t, exploration) => {
      const result = test(t, exploration);
      this.#isAsync = typeof Object(result).then === "function";
      return result;
    };
    this.#options = options;
  }

  async search(): Promise<ExploreSummary> {
    const { runs, behaviours } = this.#options;
    const baseline = await this.#undisturbed();
    const search = new Search(this.#options, baseline, runs > 1 ? await this.#undisturbed() : baseline);
    const { isDeterministic } = search;
    while (this.#runs < runs) {
      const plan = search.next(this.#runs + 1);
      if (plan === undefined) break;
      const result = await this.#counted(plan);
      if (result.verdict === "failed") {
        if (result.occurrences.length === 0) throw undisturbedFailure(result, this.#runs);
        const shrunk = await this.#shrink(plan, result);
        throw disturbedFailure({ ...shrunk, when: `in run ${this.#runs} of ${runs}`, isDeterministic });
      }
      search.learn(plan, result);
    }
    const withoutChance = [...behaviours].filter((name) => !search.possible.has(name));
    const summary = this.#summary({ withoutChance, untried: search.untried, isDeterministic });
    if (runs > UNDISTURBED_RUNS && Object.keys(summary.occurred).length === 0) {
      // The options can spare everything on purpose, and a synchronous function cannot have asserted a delivery.
      const isIntended = !this.#isAsync || (search.possible.size === 0 && baseline.hasSent);
      if (!isIntended) throw untriedFailure(NOTHING_DISTURBED);
      console.warn(`pulsewire: ${NOTHING_DISTURBED}`);
    }
    const unmet = unmetText(withoutChance);
    if (unmet !== "") throw untriedFailure(unmet);
    return summary;
  }

  async replay(plan: readonly string[]): Promise<ExploreSummary> {
    await this.#undisturbed();
    const result = await this.#counted(plan);
    const replay = plan.join("-");
    if (result.verdict === "failed") {
      if (result.occurrences.length === 0) throw undisturbedFailure(result, this.#runs);
      throw disturbedFailure({ result, replay, when: "in the replay", repeats: true, isDeterministic: true });
    }
    if (result.occurrences.length < plan.length) {
      const reasons = "It belongs to another test, or its messages or names have changed";
      throw new TypeError(`The events of the replay ${replay} did not occur. ${reasons}. Run the test without it`);
    }
    return this.#summary({ withoutChance: [], untried: 0, isDeterministic: true });
  }

  async #undisturbed(): Promise<RunResult> {
    const result = await this.#counted([]);
    if (result.verdict !== "passed") throw undisturbedFailure(result, this.#runs);
    this.#baseline ??= result;
    return result;
  }

  async #counted(plan: readonly string[]): Promise<RunResult> {
    const result = await this.#run(plan);
    this.#runs++;
    if (plan.length > 0) this.#counts.disturbed++;
    const { verdict, doubt = "" } = result;
    if (verdict !== "passed" && verdict !== "failed") {
      const { unfinished } = this.#counts;
      if (verdict === "unfinished") unfinished.set(doubt, (unfinished.get(doubt) ?? 0) + 1);
      else this.#counts[verdict]++;
      this.#inconclusive ??= result;
      return result;
    }
    for (const name of new Set(result.occurrences.map(({ point }) => point.behaviour))) {
      this.#occurred[name] = (this.#occurred[name] ?? 0) + 1;
    }
    return result;
  }

  #run(plan: readonly string[]): Promise<RunResult> {
    this.#options.signal?.throwIfAborted();
    return new Run(this.#options, plan, { baseline: this.#baseline, habits: this.#habits }).perform(this.#test);
  }

  /** Leaves out each event without which the test still fails, and checks that the failure repeats. */
  async #shrink(
    planned: readonly string[],
    failed: RunResult,
  ): Promise<{ result: RunResult; replay: string; repeats: boolean }> {
    const occurredIn = (ids: readonly string[], { occurrences }: RunResult): readonly string[] =>
      ids.filter((id) => occurrences.some(({ point }) => point.id === id || point.orderId === id));
    let [plan, result] = [occurredIn(planned, failed), failed];
    for (let at = 0; at < plan.length && plan.length > 1;) {
      const shorter = plan.filter((_, i) => i !== at);
      const tried = await this.#run(shorter);
      if (tried.verdict !== "failed" || tried.occurrences.length === 0) at++;
      else [plan, result, at] = [occurredIn(shorter, tried), tried, 0];
    }
    // Do not make the user wait for the same hang again.
    const repeats = result.error instanceof HangError || (await this.#run(plan)).verdict === "failed";
    if (repeats && !(result.error instanceof HangError)) {
      // A test that now fails anyway has kept state from an earlier run, and the events are innocent.
      const undisturbed = await this.#run([]);
      if (undisturbed.verdict !== "passed") throw undisturbedFailure(undisturbed, this.#runs);
    }
    return { result, replay: plan.join("-"), repeats };
  }

  #summary(found: Pick<ExploreSummary, "withoutChance" | "untried" | "isDeterministic">): ExploreSummary {
    const counts = this.#counts;
    const inconclusive = inconclusiveRuns(counts);
    const isEmpty = inconclusive > 0 && inconclusive === counts.disturbed;
    if (isEmpty || 2 * (inconclusive - counts.late) > counts.disturbed - counts.late)
      throw inconclusiveFailure(counts, this.#inconclusive as RunResult);
    const pitfalls = this.#baseline?.pitfalls ?? [];
    const summary = { runs: this.#runs, occurred: this.#occurred, inconclusive, pitfalls, ...found };
    const unmatched = this.#baseline?.unmatched ?? [];
    for (const warning of warningsOf(unmatched, counts)) console.warn(`pulsewire: ${warning}`);
    return withText(summary, unmatched, counts);
  }
}
