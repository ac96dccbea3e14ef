import { ignoreFailure, isThenable } from "@pulsewire/runtime";
/**
 * A validator with the interface of Standard Schema (https://standardschema.dev), as in zod, valibot and arktype. If it
 * also supports Standard JSON Schema, the topic's schema is derived from it.
 */
export interface StandardValidator<Input = unknown, Output = Input> {
  /** The interface defined by Standard Schema. */
  readonly "~standard": {
    /** The version of the interface. */
    readonly version: 1;
    /** The name of the validation library. */
    readonly vendor: string;
    /** The types of values before and after validation. */
    readonly types?:
      | {
          /** The type before validation. */
          readonly input: Input;
          /** The type after validation. */
          readonly output: Output;
        }
      | undefined;
    /** Validates a value. */
    validate(value: unknown): StandardResult<Output> | Promise<StandardResult<Output>>;
    /** Describes the validated values as a JSON Schema. */
    readonly jsonSchema?:
      | {
          /** Returns the JSON Schema of values before validation, in the version `target`. */
          input(options: JsonSchemaTarget): Record<string, unknown>;
        }
      | undefined;
  };
}

/** The version of JSON Schema to return. */
export interface JsonSchemaTarget {
  /** The version, such as `draft-2020-12`. */
  readonly target: string;
  /** Options that only one validation library understands. */
  readonly libraryOptions?: Record<string, unknown> | undefined;
}

/** The result of a validation: the value, or the issues found. */
export type StandardResult<Output> =
  | {
      /** The validated value. */
      readonly value: Output;
      /** Not set if the value is valid. */
      readonly issues?: undefined;
    }
  | {
      /** The reasons why the value is invalid. */
      readonly issues: readonly StandardIssue[];
    };

/** A reason why a value is invalid. */
export interface StandardIssue {
  /** A description for humans. */
  readonly message: string;
  /** The path to the invalid part of the value. */
  readonly path?: readonly (PropertyKey | StandardPathSegment)[] | undefined;
}

/** A step of the path to an issue. */
export interface StandardPathSegment {
  /** The name or index of the property. */
  readonly key: PropertyKey;
}

interface Zod {
  safeParse?(value: unknown, options: object): { data?: unknown; error?: { issues: StandardIssue[] } };
}

/** Validates a value. Throws what the validator throws, and a `TypeError` if it is asynchronous. */
export function validate(validator: StandardValidator, value: unknown): StandardResult<unknown> {
  // After an exception, zod's standard interface returns a promise, and zod 3 can leave further rejections unhandled.
  if (!("~validate" in validator && "safeParse" in validator)) {
    const result = validator["~standard"].validate(value);
    // Copy the issues, because arktype returns them in a subclass of Array.
    if (!isThenable(result)) return result.issues === undefined ? result : { issues: [...result.issues] };
    // Ignore a rejection of the validator, because `validate` throws its own error.
    result.then(undefined, ignoreFailure);
  }
  try {
    // The compiled parser of zod 4 does not notice a promise.
    const parsed = validator["~standard"].vendor === "zod" && (validator as Zod).safeParse?.(value, { jitless: true });
    if (parsed) return parsed.error ?? { value: parsed.data };
  } catch (error) {
    if (!/synchronous parse/i.test(String(error))) throw error;
  }
  throw new TypeError("the validator is asynchronous; use a synchronous validator for a schema");
}

/** Returns an error that lists every issue. */
export function issuesError(issues: readonly StandardIssue[]): TypeError {
  const text = (issue: StandardIssue): string => {
    const path = pathOf(issue);
    return path.length === 0 ? issue.message : `${path.map(String).join(".")}: ${issue.message}`;
  };
  return new TypeError(issues.map(text).join("; "));
}

export function pathOf({ path = [] }: StandardIssue): PropertyKey[] {
  return Array.from(path, (part) => (typeof part === "object" && part !== null ? part.key : part));
}
