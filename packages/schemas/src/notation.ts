import type { AvroType, AvroUnion } from "./avro-type.ts";
import { FoundMisfit, fail, type Misfit } from "./misfit.ts";

/**
 * How values look. The codec itself knows only raw values, as `hasType` describes them. Programs and people each have
 * a notation on top of these.
 */
export interface ValueForms {
  /** Returns how the values of a type differ from raw ones, if they do. */
  conversion(type: AvroType): Conversion | undefined;
  /** Returns whether a decoded long is always a `bigint`. Otherwise it is a number while that keeps every digit. */
  hasBigints(type: AvroType): boolean;
  /** Returns what turns the value of a branch into that of its union, if the two can differ. */
  wrapper(union: AvroUnion, branch: AvroType): Convert | undefined;
  /** Returns a buffer for a payload or a value, which shares its memory with no other. */
  allocate(length: number): Uint8Array;
}

/** The forms of values, and the rules of a codec for them. */
export interface Notation extends ValueForms {
  /** Returns what finds the branch for a value, or throws a `FoundMisfit`. */
  selector(union: AvroUnion): (value: unknown) => Choice;
  errorOf(misfit: Misfit): TypeError;
  /** Whether a value can leave out a field that allows null but has no default. */
  readonly fillsNull: boolean;
  /** Whether to generate code where the platform allows it. */
  readonly generatesCode: boolean;
  /** Maximum nesting of records, arrays and maps. */
  readonly depthMax: number;
  /** Number of values that a payload may contain without any bytes for them, such as `null`. */
  readonly emptyValuesMax: number;
}

/** Throws a `FoundMisfit` for a value that it cannot convert. */
export type Convert = (value: unknown) => unknown;

export interface Conversion {
  readonly fromRaw?: Convert;
  readonly toRaw?: Convert;
  /** Returns what converts the values of a writer's type, or undefined to resolve the raw values. */
  fromWriter?(writer: AvroType): Convert | undefined;
}

/** Rejects a long that a number cannot hold. */
export const SAFE_LONG: Conversion = {
  fromRaw: (raw) => (typeof raw === "bigint" ? fail(`is ${raw}, which needs the option longs: "bigint"`) : raw),
};

export interface Choice {
  readonly index: number;
  /** The property that has the branch's value. Not set if the value is not wrapped. */
  readonly key: string | undefined;
}

/** The class of the error does not help, because the stack can end in another realm, or while a pattern is compiled. */
const STACK_OVERFLOW = /^(Invalid regular expression: .*)?(Maximum call stack|Stack overflow|too much recursion)/;
/** The depth from which any error counts as the end of the stack. V8 can report that with an unrelated message. */
const DEEP_LEVELS = 500;

/** Returns what a codec throws for an error that occurred at a depth. */
export function explained(error: unknown, depth: number, notation: Notation): unknown {
  if (error instanceof FoundMisfit) {
    return notation.errorOf(depth > notation.depthMax ? { path: [], problem: error.problem } : error);
  }
  const isOverflow = depth > DEEP_LEVELS || STACK_OVERFLOW.test(String((error as Error | undefined)?.message));
  return isOverflow ? new TypeError("the value is circular or nested too deeply", { cause: error }) : error;
}
