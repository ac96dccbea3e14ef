import { type Attributes, definedType, parseDefinition } from "../schema/defined-type.ts";
import { misfitError, mustBe } from "../schema/misfit.ts";
import { type AvscType, forSchema, toBuffer } from "./avsc.ts";
import { avscDefinition, unescaped } from "./avsc-definition.ts";
import * as containers from "./container-types.ts";
import * as scalars from "./scalar-types.ts";

/** The type of 64-bit numbers: `bigint` is always exact, and `number` rejects those beyond 2^53. */
export type AvroLongs = "bigint" | "number";

interface AvscOptions {
  readonly namespace?: string | undefined;
  readonly wrapUnions?: boolean | string | undefined;
  readonly logicalTypes?: Readonly<Record<string, unknown>> | undefined;
  readonly typeHook?: ((definition: unknown, options: object) => unknown) | undefined;
}

const CLASSES = new Map<unknown, typeof AvscType>([
  ["int", scalars.IntType],
  ["float", scalars.FloatType],
  ["string", scalars.StringType],
  ["bytes", scalars.BytesType],
  ["fixed", scalars.FixedType],
  ["enum", scalars.EnumType],
  ["array", containers.ArrayType],
  ["map", containers.MapType],
  ["record", containers.RecordType],
  ["error", containers.RecordType],
]);

/**
 * Returns avsc's type for any definition that Pulsar accepts. Its parts extend avsc's, so that no value changes on the
 * way. A type that only decodes needs no defaults. Throws if the definition is invalid.
 */
export function avroType(
  text: string | Uint8Array,
  use: { longs: AvroLongs | undefined; defaults: boolean },
  options: AvscOptions = {},
): AvscType {
  const { longs } = use;
  /** The definitions of the application's logical types. avsc asks for each one again, for its underlying type. */
  const logical = new Set<unknown>();

  function typeHook(definition: string | unknown[] | Attributes, inner: AvscOptions): unknown {
    const own = options.typeHook?.(definition, inner);
    if (own) return own;
    if (Array.isArray(definition)) return unionOf(definition, inner);
    const { type, logicalType } = typeof definition === "string" ? ({} as Attributes) : (definition as Attributes);
    if (Object.hasOwn(options.logicalTypes ?? {}, String(logicalType)) && !logical.has(definition)) {
      logical.add(definition);
      return undefined;
    }
    // Programs pass a long with attributes, such as a timestamp, to `new Date`, and so do their logical types.
    const Attributed =
      longs === "bigint" && !logical.has(definition) ? Long : longs === "number" ? Long : scalars.SafeLongType;
    const Class = type === "long" ? Attributed : CLASSES.get(type);
    return Class && new Class(definition, inner);
  }

  const Long = longs === "number" ? scalars.NumberLongType : scalars.BigintLongType;
  const root = definedType(parseDefinition(text), options.namespace);
  const definition = avscDefinition(root, use.defaults && (longs ?? "bigint"));
  return forSchema(definition, { ...options, namespace: undefined, typeHook, registry: { long: new Long() } });
}

/** The kinds of types that have the same JavaScript type, so that a union must name the branch. */
const ALIKE = [/^(int|long|float|double)$/, /^(string|enum)$/, /^(bytes|fixed)$/, /^(record|error|map)$/];

function unionOf(branches: unknown[], options: AvscOptions): AvscType {
  const types = branches.map((branch) => forSchema(branch, options));
  if (types.length === 0) return new containers.EmptyUnionType();
  const wrap = String(options.wrapUnions).toLowerCase();
  const isAmbiguous = ALIKE.some((kinds) => types.filter(({ typeName }) => kinds.test(typeName)).length > 1);
  const isWrapped = /^(true|always)$/.test(wrap) || (isAmbiguous && !/^(false|never)$/.test(wrap));
  return new (isWrapped ? containers.WrappedUnionType : containers.UnwrappedUnionType)(types, options);
}

/** The class of the error does not help, because the stack can end in another realm, or while a pattern is compiled. */
const STACK_OVERFLOW = /^(Invalid regular expression: .*)?(Maximum call stack|Stack overflow|too much recursion)/;

/** Returns the bytes of a value. Throws an error with the path of the first part that does not fit. */
export function encode(type: AvscType, value: unknown): Uint8Array {
  try {
    return encodeOrExplain(type, value);
  } catch (error) {
    if (!STACK_OVERFLOW.test(String((error as Error | undefined)?.message))) throw error;
    throw new TypeError("the value is circular or nested too deeply", { cause: error });
  }
}

function encodeOrExplain(type: AvscType, value: unknown): Uint8Array {
  try {
    return toBuffer(type, value);
  } catch (error) {
    // For a circular value, this check exhausts the stack too.
    type.isValid(value, {
      errorHook(keys, part, expected) {
        const path = keys.map(unescaped);
        if (!(part instanceof containers.UnknownField)) throw misfitError({ path, problem: problemOf(expected, part) });
        throw misfitError({ path: [...path, part.name], problem: "is not a field of the schema" });
      },
    });
    throw error;
  }
}

function problemOf(type: AvscType, value: unknown): string {
  if (value === undefined) return "is missing";
  if (type.typeName === "map" && mustBe("", value).endsWith("an object")) return "has a key with a lone surrogate";
  const names = (type.types ?? [type]).map(({ branchName }) => `"${branchName}"`).join(" or ");
  return mustBe(
    type.typeName === "union:wrapped" ? `an object whose only key names the branch (${names})` : names,
    value,
  );
}
