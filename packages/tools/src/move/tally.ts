import { counted } from "@pulsewire/runtime/units";

/** Counts differences by their kind, and keeps one example of each. */
export class Tally {
  readonly #noun: string;
  readonly #kinds = new Map<string, { count: number; readonly example: string }>();

  constructor(noun: string) {
    this.#noun = noun;
  }

  /** @param kind The words before the number, such as "the target lacks". */
  add(kind: string, example: string, count = 1): void {
    this.#kinds.getOrInsert(kind, { count: 0, example }).count += count;
  }

  lines(): string[] {
    return [...this.#kinds].map(
      ([kind, { count, example }]) =>
        `${kind} ${counted(count, this.#noun)} (${count === 1 ? "" : "such as "}${example})`,
    );
  }
}
