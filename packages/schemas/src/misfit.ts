import { type AvroType, branchesOf, branchName } from "./avro-type.ts";
import { shortened } from "./limits.ts";
import { classOf, isObject, isUnicode } from "./plain-data.ts";

/** A part of a value that does not fit a schema. */
export interface Misfit {
  readonly path: readonly PropertyKey[];
  /** The rest of a sentence that starts with the path. */
  readonly problem: string;
}

/** Thrown inside a codec. Each enclosing value adds its key to the path. */
export class FoundMisfit extends Error implements Misfit {
  readonly path: PropertyKey[];
  readonly problem: string;

  constructor(problem: string, ...path: PropertyKey[]) {
    super(problem);
    this.problem = problem;
    this.path = path;
  }
}

export function fail(problem: string, ...path: PropertyKey[]): never {
  throw new FoundMisfit(problem, ...path);
}

/** Returns an error with a key at the start of its path. */
export function within(key: PropertyKey, error: unknown): unknown {
  if (error instanceof FoundMisfit) error.path.unshift(key);
  return error;
}

export function misfitError({ path, problem }: Misfit): TypeError {
  return new TypeError(`${shortened(path.map(String).join(".")) || "the value"} ${problem}`);
}

/** Returns the name of a type or those of its branches, for an error message. */
export function namesOf(type: AvroType): string {
  const names = branchesOf(type).map((branch) => `"${branchName(branch)}"`);
  return shortened(names.join(" or "));
}

/** Returns the problem of a value that is not what a type expects. */
export function mustBe(expected: string, value: unknown): string {
  const needsBigint = expected.includes('"long"') && Number.isInteger(value) && !Number.isSafeInteger(value);
  return `must be ${expected}, not ${described(value)}${needsBigint ? "; use a bigint beyond 2^53" : ""}`;
}

function described(value: unknown): string {
  if (typeof value === "string") {
    return `string ${JSON.stringify(value).slice(0, 80)}${isUnicode(value) ? "" : " with a lone surrogate"}`;
  }
  if (typeof value === "number" || typeof value === "bigint") return `${typeof value} ${String(value).slice(0, 80)}`;
  if (typeof value !== "object" || value === null) return String(value).slice(0, 80);
  if (Array.isArray(value)) return "an array";
  return isObject(value) ? "an object" : `an instance of ${classOf(value)}`;
}
