/** Maximum nesting of JSON, which is also Pulsar's, and of types that contain each other by name. */
export const DEPTH_MAX = 1000;

/** Maximum length of a name with its namespace. Tables of much longer names are slow. */
export const NAME_LENGTH_MAX = 1000;

/** Maximum number of types, fields and symbols that comparisons visit. This takes less than a second. */
const STEPS_MAX = 1_000_000;

/** Thrown if a definition, or the work on it, exceeds a limit. */
export class LimitError extends RangeError {}

/** Limits the work on definitions, because a broker serves no client in the meantime. Several calls can share a limit. */
export class WorkLimit {
  #steps = 0;
  #depth = 0;

  /** Counts steps. Throws a `LimitError` above the limit. */
  count(steps: number): void {
    this.#steps += steps;
    if (this.#steps > STEPS_MAX) throw new LimitError(`the schemas take more than ${STEPS_MAX} steps to check`);
  }

  /** Counts a step and runs it one level deeper. Throws a `LimitError` above the limits. */
  nested<T>(step: () => T): T {
    this.count(1);
    if (this.#depth >= DEPTH_MAX) throw new LimitError(`the types are nested more than ${DEPTH_MAX} levels deep`);
    this.#depth++;
    try {
      return step();
    } finally {
      this.#depth--;
    }
  }
}

/** Shortens a user's text for an error message. */
export function shortened(text: string): string {
  return text.length > 200 ? `${text.slice(0, 200)}…` : text;
}

/** Throws a `TypeError` for a value that is nested too deeply for JSON. */
export function checkValueDepth(depth: number): void {
  if (depth > DEPTH_MAX) throw new TypeError(`the value is circular or over ${DEPTH_MAX} levels deep`);
}
