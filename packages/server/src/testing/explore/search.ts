import { createSeededRandom, type Random } from "@pulsewire/runtime";
import { BEHAVIOUR_NAMES, BEHAVIOURS, type Behaviour } from "./behaviours.ts";
import { behaviourOf, type Point } from "./decisions.ts";
import type { RunResult } from "./judge.ts";
import type { ResolvedExploreOptions } from "./options.ts";

/** The share of the runs that single events can take, if there are more of them than runs. */
const SINGLES_SHARE = 0.8;
const COMBINED_MAX = 4;
/** Number of combinations in a row that have all been tried before, after which the search ends. */
const REPEATS_MAX = 200;

/** Chooses the plans of the runs: first each single event of the undisturbed run, then combinations. */
export class Search {
  /** Whether two undisturbed runs had the same names and messages. */
  readonly isDeterministic: boolean;
  /** The behaviours that the test gives a chance. */
  readonly possible: Set<Behaviour> = new Set();
  readonly #options: ResolvedExploreOptions;
  readonly #random: Random;
  readonly #baseline: RunResult;
  /** The ids that both undisturbed runs had. */
  readonly #stable: ReadonlySet<string>;
  /** The single events that have not been tried. */
  readonly #singles: string[];
  /** All known events, also those that only follow a disturbance. */
  readonly #known = new Set<string>();
  /** The events that hit only the calls of the test itself. */
  readonly #useless = new Set<string>();
  readonly #tried = new Set<string>();
  /** Pairs of an event and another that it has made possible. */
  readonly #sequels: string[][] = [];

  constructor(options: ResolvedExploreOptions, baseline: RunResult, repetition: RunResult) {
    const repeated = new Set(repetition.points.map(({ id }) => id));
    this.#options = options;
    this.#random = createSeededRandom(options.seed);
    this.#baseline = baseline;
    this.#stable = new Set(baseline.points.map(({ id }) => id).filter((id) => repeated.has(id)));
    this.isDeterministic = this.#stable.size === baseline.points.length && this.#stable.size === repeated.size;
    this.#singles = this.#inTurns(baseline.points.filter((point) => this.#isAllowed(point)));
    this.learn([], baseline);
  }

  get untried(): number {
    return this.#singles.length;
  }

  /** Returns the plan of the next run, or undefined if all have been tried. */
  next(run: number): readonly string[] | undefined {
    const mayBeSingle = run <= this.#options.runs * SINGLES_SHARE || this.#known.size < 2;
    if (mayBeSingle && this.#singles.length > 0) return this.#singles.splice(0, 1);
    const known = [...this.#known.difference(this.#useless)];
    for (let repeats = 0; repeats < REPEATS_MAX && known.length > 1; repeats++) {
      const sequel = this.#random.integer(2) === 0 ? this.#takeOne(this.#sequels) : undefined;
      const count = Math.min(known.length, 2 + this.#random.integer(COMBINED_MAX - 1));
      const pool = [...known];
      const plan = (sequel ?? Array.from({ length: count }, () => this.#takeOne(pool) as string)).sort();
      if (this.#tried.has(`${plan}`)) continue;
      this.#tried.add(`${plan}`);
      return plan;
    }
    return this.#singles.length > 0 ? this.#singles.splice(0, 1) : undefined;
  }

  /** Adds the points of a run to those that combinations can use. */
  learn(plan: readonly string[], { points, verdict }: RunResult): void {
    const [first = ""] = plan;
    // Every combination with such an event would be inconclusive too.
    const isOfTest = verdict === "late" || (verdict === "impatient" && behaviourOf(first) === "timeout");
    if (plan.length === 1 && isOfTest) {
      this.#useless.add(first);
      return;
    }
    for (const point of points.filter((one) => this.#isAllowed(one))) {
      const id = this.idOf(point);
      this.possible.add(point.behaviour);
      if (!this.#known.has(id) && plan.length === 1) this.#sequels.push([...plan, id]);
      if (plan.length === 0) this.#known.add(id);
    }
  }

  /** Returns the id with which a plan finds a point again. */
  idOf({ id, orderId }: Point): string {
    return this.isDeterministic || this.#stable.has(id) ? id : orderId;
  }

  /** A transaction cannot acknowledge while its consumer is disconnected, so that only happens if calls may fail. */
  #isAllowed({ behaviour, subject }: Point): boolean {
    const { behaviours } = this.#options;
    const transactional = this.#baseline.transactional.get(subject.topic);
    const isAffected = behaviour === "topic-move" ? transactional : transactional?.has(subject.subscription ?? "");
    const failsCalls = BEHAVIOURS[behaviour].disconnectsConsumers && isAffected;
    return behaviours.has(behaviour) && (!failsCalls || behaviours.has("abort"));
  }

  /** Returns the ids of points so that each behaviour and subscription gets its turn before any gets a second one. */
  #inTurns(points: readonly Point[]): string[] {
    const groups = new Map<string, string[]>();
    for (const behaviour of BEHAVIOUR_NAMES) {
      for (const point of points.filter((one) => one.behaviour === behaviour)) {
        // Each event of a behaviour that the user has asked for is a group of its own, so it comes in the first turn.
        const own = BEHAVIOURS[behaviour].isOptional ? point.orderId : "";
        const key = `${behaviour} ${point.subject.topic} ${point.subject.subscription} ${own}`;
        groups.getOrInsert(key, []).push(this.idOf(point));
      }
    }
    const ids: string[] = [];
    while (groups.size > 0) {
      for (const [key, group] of groups) {
        ids.push(this.#takeOne(group) as string);
        if (group.length === 0) groups.delete(key);
      }
    }
    return ids;
  }

  #takeOne<T>(items: T[]): T | undefined {
    return items.length === 0 ? undefined : items.splice(this.#random.integer(items.length), 1)[0];
  }
}
