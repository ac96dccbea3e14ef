import type { AllowanceCounts } from "./allowance-counter.ts";
import { ALLOWANCES, type AllowanceName } from "./allowances.ts";
import { KINDS, type What } from "./run-options.ts";

interface Use {
  readonly times: number;
  readonly seeds: number;
}

/** How often the allowances of each simulation have applied in several seeds. */
export class AllowanceTotals {
  readonly #seeds = new Map<string, number>();
  /** By simulation and name. */
  readonly #uses = new Map<string, Use>();

  /** Adds the counts of one seed. */
  add(what: What, counts: AllowanceCounts): void {
    this.#addSeeds(what, 1);
    for (const [name, times] of Object.entries(counts)) this.#addUse(`${what} ${name}`, { times, seeds: 1 });
  }

  /** The summary, which `addLine` parses. */
  get lines(): string[] {
    return KINDS.filter((what) => this.#seeds.has(what)).flatMap((what) => this.#linesOf(what));
  }

  /** Adds the totals of a line of the summary. Returns false if the line is something else. */
  addLine(line: string): boolean {
    const [, what, played] = /^allowances of (\w+) in (\d+) seeds, unused: /.exec(line) ?? [];
    const [, key, times, seeds] = /^- (\w+ \w+): (\d+) times in (\d+) of \d+ seeds/.exec(line) ?? [];
    if (what !== undefined) this.#addSeeds(what, Number(played));
    if (key !== undefined) this.#addUse(key, { times: Number(times), seeds: Number(seeds) });
    return what !== undefined || key !== undefined;
  }

  #linesOf(what: What): string[] {
    const played = this.#seeds.get(what);
    const used: string[] = [];
    const unused: string[] = [];
    for (const name of Object.keys(ALLOWANCES) as AllowanceName[]) {
      const { of, limitOf } = ALLOWANCES[name];
      const use = this.#uses.get(`${what} ${name}`);
      const mark = limitOf === "Pulsar" ? "" : ` (limit of our ${limitOf})`;
      if (use !== undefined)
        used.push(`- ${what} ${name}: ${use.times} times in ${use.seeds} of ${played} seeds${mark}`);
      else if (of.includes(what)) unused.push(name);
    }
    return [`allowances of ${what} in ${played} seeds, unused: ${unused.join(", ") || "none"}`, ...used];
  }

  #addSeeds(what: string, seeds: number): void {
    this.#seeds.set(what, (this.#seeds.get(what) ?? 0) + seeds);
  }

  #addUse(key: string, { times, seeds }: Use): void {
    const before = this.#uses.get(key) ?? { times: 0, seeds: 0 };
    this.#uses.set(key, { times: before.times + times, seeds: before.seeds + seeds });
  }
}
