import type { Input } from "./binary.ts";
import { within } from "./misfit.ts";
import { setOwn } from "./plain-data.ts";

export type Read = (input: Input) => unknown;

/** Provides the value of the field with the index `slot`. Without a slot, it skips a field of the writer. */
export interface Step {
  readonly name: string;
  readonly slot?: number;
  readonly read: Read;
}

/** Number of fields up to which engines optimize a generated function. */
const GENERATED_STEPS_MAX = 500;

/** Returns a function that runs the steps, and returns an object with the given names. */
export function recordReader(names: readonly string[], steps: readonly Step[]): Read {
  return (input) => {
    const values = new Array<unknown>(names.length);
    for (const { name, slot, read } of steps) {
      const value = readAt(name, read, input);
      if (slot !== undefined) values[slot] = value;
    }
    const record = {};
    for (let slot = 0; slot < names.length; slot++) setOwn(record, names[slot]!, values[slot]);
    return record;
  };
}

/** Returns the same as `recordReader`, but faster. Throws where the platform forbids generated code. */
export function generatedRecordReader(names: readonly string[], steps: readonly Step[]): Read {
  if (steps.length > GENERATED_STEPS_MAX) return recordReader(names, steps);
  // A name appears only as a string literal. Without brackets, `__proto__` would set the prototype.
  const keys = names.map((name) => (name === "__proto__" ? '["__proto__"]' : JSON.stringify(name)));
  const reads = steps.map(({ slot }, i) => `at = ${i}; ${slot === undefined ? "" : `const v${slot} = `}r${i}(input);`);
  const code = `${steps.map((_, i) => `const r${i} = steps[${i}].read;`).join("")}
    return (input) => {
      let at = 0;
      try {
        ${reads.join("")}
        return { ${keys.map((key, slot) => `${key}: v${slot}`).join()} };
      } catch (error) { throw within(steps[at].name, error); }
    };`;
  return new Function("steps", "within", code)(steps, within) as Read;
}

export function readAt(key: PropertyKey, read: Read, input: Input): unknown {
  try {
    return read(input);
  } catch (error) {
    throw within(key, error);
  }
}
