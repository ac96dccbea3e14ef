import type { LayoutChange } from "../../resources/scalable-topics.ts";

/** A change of a layout, for statistics. */
export interface LayoutOperation {
  readonly operation: LayoutChange["operation"] | "prune";
  readonly trigger: "manual" | "auto";
  readonly segmentIds: readonly number[];
  readonly atMs: number;
  /** Why the change failed, if it did. */
  readonly error?: string | undefined;
}

export interface OperationTotal extends Pick<LayoutOperation, "operation" | "trigger"> {
  readonly status: "success" | "failure";
  total: number;
}

/** Counts the changes of layouts. */
export class LayoutOperations {
  readonly #totals = new Map<string, OperationTotal>();

  get totals(): OperationTotal[] {
    return [...this.#totals.values()];
  }

  add({ operation, trigger, error }: LayoutOperation): void {
    const status = error === undefined ? "success" : "failure";
    const key = [operation, trigger, status].join();
    this.#totals.getOrInsert(key, { operation, trigger, status, total: 0 }).total++;
  }
}
