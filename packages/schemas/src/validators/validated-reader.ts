import { isDate } from "@pulsewire/runtime";
import { type AvroType, branchesOf } from "../avro-type.ts";
import { partAt } from "../json/differences.ts";
import { ForeignJson } from "../json/foreign-json.ts";
import { inLayoutOf, isOpaque, javaClassOf } from "../json/json-dialect.ts";
import { parseValue } from "../json/json-values.ts";
import { DEPTH_MAX } from "../limits.ts";
import { timeTypeOf } from "../logical-types.ts";
import { mustBe } from "../misfit.ts";
import { fieldOf, isObject } from "../plain-data.ts";
import { alternativesOf, shapesIn, shapesUnder } from "./alternatives.ts";
import { Payload, type PayloadOrigin } from "./payload.ts";
import { type Restore, restorer } from "./restore.ts";
import { search, type Validation, validation } from "./search.ts";
import type { Shape } from "./shape.ts";
import { issuesError, pathOf, type StandardValidator, validate } from "./standard-validator.ts";

/** Reads the values of a validator from JSON. */
export class ValidatedReader {
  readonly validator: StandardValidator;
  readonly shape: Shape;
  readonly #parse: (text: string) => unknown;
  readonly #restore: Restore;
  /** Whether JSON that the validator accepts as it is needs neither a conversion nor a limit of depth. */
  readonly #isLiteral: boolean;
  /** Only set if the validator hides a part of its structure. */
  readonly #restoreDeclared: Restore | undefined;

  constructor(validator: StandardValidator, shape: Shape, parse: (text: string) => unknown = parseValue) {
    this.validator = validator;
    this.shape = shape;
    this.#parse = parse;
    this.#restore = restorer(shape, false);
    this.#isLiteral = isLiteral(shape, new Map());
    this.#restoreDeclared = shapesIn(shape).some(({ kind }) => kind === "hidden") ? restorer(shape, true) : undefined;
  }

  /**
   * Returns the validated value of a text. Throws if it is invalid. The error has `mayBeNewer` if the JSON fits the
   * writer's definition, so that another version of the validator can accept it.
   */
  read(payload: string, origin: PayloadOrigin): unknown {
    const text = this.#parse === parseValue ? inLayoutOf(origin.dialect, payload) : payload;
    // A fallback of the validator would hide a null that stands for a missing key.
    const quick =
      this.#isLiteral && origin.type === undefined && !text.includes("null") ? this.#parse(text) : undefined;
    const accepted = quick === undefined ? undefined : validate(this.validator, quick);
    if (accepted !== undefined && accepted.issues === undefined) return accepted.value;
    const { given, result } = this.validate(text, origin);
    if (result.issues === undefined) return result.value;
    const { writer, dialect } = origin;
    const json = this.#parse(text);
    // Annotations can give the fields of a Java class any name and form.
    const mayBeNewer = writer === undefined || (dialect === "java" && isObject(json)) || resembles(writer, json, 0);
    // The validator has seen an invalid date in place of the JSON, so its own text would not help.
    const issues = result.issues.map((issue) => {
      const [path, part] = [pathOf(issue), partAt(given, pathOf(issue))];
      return isDate(part) && Number.isNaN(+part)
        ? { path, message: mustBe("a date that exists, in ISO 8601", partAt(json, path)) }
        : issue;
    });
    throw Object.assign(issuesError(issues), { mayBeNewer });
  }

  /** Throws only if the text is no JSON, or exceeds a limit. */
  validate(text: string, origin: PayloadOrigin): Validation {
    const { type, dialect, writer } = origin;
    const isJson = this.#parse === parseValue;
    const payload = new Payload(isJson ? text : "", origin);
    const written = this.#validate(this.#parse(text), payload);
    if (this.#restoreDeclared === undefined || type === undefined || !isJson) return written;
    // If a hidden object drops a key that stands for a field, offer it under the field's name.
    const foreign = new ForeignJson(type, dialect, writer);
    const { result } = written;
    for (const names of ["both", "defined"] as const) {
      const { json, renamed } = foreign.read(text, { values: false, names });
      if (renamed.every((path) => result.issues === undefined && partAt(result.value, path) !== undefined)) break;
      const named = this.#validate(json, payload);
      if (named.result.issues === undefined) return named;
    }
    return written;
  }

  #validate(json: unknown, payload: Payload): Validation {
    const first = validation(this.validator, this.#restore(json, payload));
    if (this.#restoreDeclared === undefined) return first;
    const declared = first.result.issues === undefined ? json : this.#restoreDeclared(json, payload);
    const second = declared === json ? first : validation(this.validator, declared);
    return search(this.validator, second.result.issues === undefined ? second : first, payload);
  }
}

function isLiteral(shape: Shape, known: Map<Shape, boolean>): boolean {
  if (known.has(shape)) return known.get(shape) as boolean;
  known.set(shape, false);
  const converts = /date|bigint|bytes|set|map|hidden/.test(shape.kind) || ("coerces" in shape && shape.coerces);
  // Another member of a union can accept an object whose own member rejects a null, and then drop its fields.
  const hasChoice = alternativesOf(shape).filter(({ kind }) => kind === "object" || kind === "array").length > 1;
  return known
    .set(shape, !converts && !hasChoice && shapesUnder(shape).every((part) => isLiteral(part, known)))
    .get(shape) as boolean;
}

/** Returns whether JSON has the required fields and the kinds of a type. Later versions can add symbols, members and digits. */
function resembles(type: AvroType, json: unknown, depth: number): boolean {
  if (depth > DEPTH_MAX) return false;
  const branches = branchesOf(type);
  if (isObject(json) && branches.filter(({ kind }) => kind === "record" || kind === "map").length > 1) return true;
  return branches.some((branch) => {
    if (isOpaque(branch) || json === null) return isOpaque(branch) || branch.kind === "null";
    if (branch.kind === "array")
      return Array.isArray(json) && json.every((item) => resembles(branch.items, item, depth + 1));
    if (branch.kind === "map")
      return isObject(json) && Object.values(json).every((part) => resembles(branch.values, part, depth + 1));
    if (branch.kind === "record") {
      return (
        isObject(json) &&
        branch.fields.every((field) => {
          const part = fieldOf(json, field.name);
          return (part === undefined && field.default !== undefined) || resembles(field.type, part ?? null, depth + 1);
        })
      );
    }
    if (javaClassOf(branch) !== "" || timeTypeOf(branch) !== undefined) return true;
    if (typeof json === "string") return /string|enum|bytes|fixed/.test(branch.kind);
    return /number|bigint/.test(typeof json)
      ? /int|long|float|double|enum/.test(branch.kind)
      : typeof json === branch.kind;
  });
}
