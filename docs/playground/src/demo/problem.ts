import type { NodeGroup } from "./node-group.ts";

/** Why an operation keeps failing. An error says nothing about the cluster once a node was killed or restarted. */
export class Problem {
  readonly #groups: readonly NodeGroup[];
  #last: { readonly text: string; readonly changes: number } | undefined;

  constructor(groups: readonly NodeGroup[]) {
    this.#groups = groups;
  }

  /** The error of the last attempt, if the nodes have stayed as they were at its start. */
  get text(): string | undefined {
    return this.#last?.changes === this.#changes ? this.#last.text : undefined;
  }

  /** Runs an attempt, and remembers its error. */
  async watch<T>(attempt: () => Promise<T>): Promise<T> {
    const changes = this.#changes;
    try {
      const result = await attempt();
      this.forget();
      return result;
    } catch (error) {
      this.#last = { text: String(error), changes };
      throw error;
    }
  }

  forget(): void {
    this.#last = undefined;
  }

  get #changes(): number {
    return this.#groups.reduce((sum, { changes }) => sum + changes, 0);
  }
}
