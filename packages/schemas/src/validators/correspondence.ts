// Which part of a topic's definition describes which part of a validator.
import { type AvroField, type AvroRecord, type AvroType, branchesOf, fieldNamed } from "../avro-type.ts";
import { fieldLike, isBigNumber, isDecimal } from "../json/java-json.ts";
import { type JsonDialect, javaClassOf } from "../json/json-dialect.ts";
import { timeTypeOf } from "../logical-types.ts";
import { type Misfit, namesOf } from "../misfit.ts";
import { type Alternative, alternativesOf, oncePerShape, tagsOf } from "./alternatives.ts";
import { isAvroName } from "./avro-definition.ts";
import type { ObjectShape, ShapeField } from "./shape.ts";

export const NOT_DEFINED = "is required, but the topic's definition does not have it";
export const NOT_WRITTEN = "is required by the topic's definition, but not by the validator";

export function canBeMissing({ shape, presence }: ShapeField): boolean {
  return presence !== "required" || alternativesOf(shape).some(({ kind }) => /null|undefined|any/.test(kind));
}

/** Returns whether an object has the tag of a union that a record stands for. The record need not list its other fields yet. */
export function isEventOf({ fields = [] }: ObjectShape, type: AvroRecord): boolean {
  const isListed = ({ name }: ShapeField): boolean => fieldNamed(type, name) !== undefined || !isAvroName(name);
  return type.properties.union === true && fields.some((field) => tagsOf(field) !== undefined && isListed(field));
}

export function sharesField({ fields = [] }: ObjectShape, type: AvroRecord): boolean {
  return fields.some(({ name }) => fieldLike(name, type) !== undefined);
}

/** Returns the field of a record that describes a validator's field. Java writes other names than it registers. */
export function fieldFor(name: string, type: AvroRecord, dialect: JsonDialect | undefined): AvroField | undefined {
  return fieldNamed(type, (dialect === "java" && fieldLike(name, type)) || name);
}

/** Returns whether the JSON of a type can stand for a value without parts. Without a dialect, it must be our own form. */
export function isFormOf(shape: Alternative, type: AvroType, dialect: JsonDialect | undefined): boolean {
  const { kind } = shape;
  const isJava = dialect === "java";
  const isTime = dialect !== undefined && timeTypeOf(type) !== undefined;
  // `@JsonValue` writes a class as one of its fields.
  if (isJava && type.kind === "record") {
    const inner = type.fields.length === 1 ? type.fields.flatMap((field) => branchesOf(field.type)) : [];
    return inner.some((branch) => branch.kind !== "record" && isFormOf(shape, branch, dialect));
  }
  switch (kind) {
    case "string":
      return /string|enum|bytes|fixed/.test(type.kind) || (isJava && (isTime || type.kind === "long"));
    case "date":
      return type.kind === "string" || isTime || (dialect !== undefined && type.kind === "long");
    case "bytes":
      return /bytes|fixed/.test(type.kind) || (dialect !== undefined && type.kind === "string");
    case "int":
    case "long":
    case "double":
    case "bigint":
      return (
        /int|long|float|double/.test(type.kind) ||
        isBigNumber(type) ||
        (isJava && isDecimal(type)) ||
        (dialect !== undefined && type.kind === "enum")
      );
    case "array":
      return isTime;
    case "object":
      return isJava && (type.kind === "enum" || (type.kind === "string" && javaClassOf(type) !== ""));
    default:
      return type.kind === (kind === "undefined" ? "null" : kind);
  }
}

export function mismatch({ kind }: Alternative, type: AvroType): Misfit {
  const name = /^(int|long|double)$/.test(kind) ? "number" : kind === "hidden" ? "custom" : kind;
  return { path: [], problem: `has the type ${name} in the validator, but ${namesOf(type)} in the topic's definition` };
}

export function under(key: string, { path, problem }: Misfit): Misfit {
  return { path: [key, ...path], problem };
}

export function deepest(misfits: readonly Misfit[]): Misfit | undefined {
  return misfits.toSorted((a, b) => b.path.length - a.path.length)[0];
}

/** Compares each pair once. A pair that contains itself has the result `inner` there. */
export function oncePerPair<T, Own = Alternative>(
  inner: T,
  compare: (shape: Own, type: AvroType) => T,
): (shape: Own, type: AvroType) => T {
  const resultsOf = oncePerShape((_: Own) => new Map<AvroType, T>());
  return (shape, type) => {
    const results = resultsOf(shape);
    if (!results.has(type)) results.set(type, inner).set(type, compare(shape, type));
    return results.get(type) as T;
  };
}
