import { isDate } from "@pulsewire/runtime";
import type { AvroType } from "../avro-type.ts";
import { collectionData, differences, Edit, partAt } from "../json/differences.ts";
import { JsonConversion } from "../json/json-conversion.ts";
import { inLayoutOf } from "../json/json-dialect.ts";
import { valueText } from "../json/json-values.ts";
import { type PlainJson, plainJson } from "../json/plain-json.ts";
import { DEPTH_MAX } from "../limits.ts";
import { type Misfit, misfitError } from "../misfit.ts";
import { isObject } from "../plain-data.ts";
import { alternativesOf, isEmpty, shapesIn, shapesUnder } from "./alternatives.ts";
import type { PayloadOrigin } from "./payload.ts";
import type { Shape } from "./shape.ts";
import { type ShapedText, shapedText } from "./shaped-text.ts";
import { issuesError, pathOf, validate } from "./standard-validator.ts";
import type { ValidatedReader } from "./validated-reader.ts";

/** The most attempts to find the parts of a value that the validator transforms. */
const ROUNDS_MAX = 128;

/** Writes the values of a validator as JSON, which lacks dates, bigints, bytes, sets, maps and `undefined`. */
export class ValidatedWriter {
  readonly #reader: ValidatedReader;
  readonly #origin: PayloadOrigin;
  readonly #isDerived: boolean;
  /** Whether a reader could take plain JSON for the date, bigint or bytes of another member of a union. */
  readonly #isAmbiguous: boolean;
  readonly #hasCollections: boolean;
  readonly #toPlain: PlainJson | undefined;
  readonly #toText: ShapedText | undefined;

  /** A definition that `isDerived` from the validator gives fields their order, but rejects no valid value. */
  constructor(reader: ValidatedReader, origin: PayloadOrigin, isDerived: boolean) {
    const { writer: type, dialect } = origin;
    const shapes = shapesIn(reader.shape);
    const converts = shapes.some(({ kind }) => /date|bigint|bytes|set|map/.test(kind));
    const hasChoice = shapes.some((shape) => alternativesOf(shape).filter((part) => !isEmpty(part)).length > 1);
    this.#reader = reader;
    this.#origin = origin;
    this.#isDerived = isDerived;
    this.#isAmbiguous = converts && hasChoice;
    this.#hasCollections = shapes.some(needsFlattening);
    this.#toText = isDerived && (dialect ?? "plain") === "plain" ? shapedText(reader.shape) : undefined;
    const isPlain = this.#toText === undefined ? !this.#isAmbiguous : !converts && !hasChoice;
    this.#toPlain = type && isPlain ? plainJson(type, "validated", "number", dialect) : undefined;
  }

  /**
   * Returns the JSON of the validated value. Consumers validate it again, so a part that the validator transforms keeps
   * the form in which it was given. Throws unless a consumer gets the validated value back.
   */
  write(input: unknown): string {
    const result = validate(this.#reader.validator, input);
    if (result.issues !== undefined) throw issuesError(result.issues);
    const changes = differences(input, result.value);
    if (changes.length === 0) {
      const plain = this.#toPlain?.(result.value, 0);
      const text = plain === undefined ? this.#toText?.(result.value, 0) : JSON.stringify(plain);
      if (text !== undefined) return inLayoutOf(this.#origin.dialect, text);
    }
    const dropped = changes.find((path) => path.at(-1) === "__proto__" && partAt(result.value, path) === undefined);
    if (dropped !== undefined) throw misfitError({ path: dropped, problem: "is a key that the validator drops" });
    let value = result.value;
    for (let round = 1; ; round++) {
      const { json, isPlain, misfits: found } = this.#convert(value, input);
      const text = found.length > 0 ? "" : inLayoutOf(this.#origin.dialect, valueText(json));
      const isUntouched = round === 1 && isPlain && changes.length === 0;
      const misfits = found.length > 0 || isUntouched ? found : this.#losses(text, result.value, value, input);
      if (misfits[0] === undefined) return text;
      if (Object.is(value, input)) throw misfitError(misfits[0]);
      const edit = new Edit(value);
      for (const { path } of misfits) {
        // Take the smallest part around the misfit that the validator has changed.
        const part = [...path];
        while (part.length > 0 && !isChanged(input, value, part)) part.pop();
        edit.set(part, partAt(input, part));
      }
      value = round < ROUNDS_MAX ? edit.value : input;
    }
  }

  #convert(value: unknown, input: unknown): { json: unknown; isPlain: boolean; misfits: Misfit[] } {
    // The conversion would write a date as a number if another member of its union has one there.
    const spellsDates = this.#isDerived && this.#isAmbiguous;
    const data = this.#hasCollections || spellsDates ? flattened(value, spellsDates, 0) : value;
    const by = (type: AvroType | undefined): { json: unknown; isPlain: boolean; misfits: Misfit[] } => {
      const conversion = new JsonConversion("validated", "bigint", this.#origin.dialect);
      const json = conversion.convert(type, data);
      return { json, isPlain: conversion.isPlain && data === value && !this.#isAmbiguous, misfits: conversion.misfits };
    };
    const typed = by(this.#origin.writer);
    if (typed.misfits.length === 0 || !this.#isDerived || /java|python/.test(this.#origin.dialect ?? "")) return typed;
    const misfits = typed.misfits.filter(({ path }) => isChanged(input, value, path) && !isObject(partAt(value, path)));
    return misfits.length > 0 ? { ...typed, misfits } : by(undefined);
  }

  /** Returns the parts of the validated value that a consumer of a text would not get back. */
  #losses(text: string, validated: unknown, written: unknown, input: unknown): Misfit[] {
    const { given, result } = this.#reader.validate(text, this.#origin);
    if (result.issues !== undefined) {
      return result.issues.map((issue) => ({ path: pathOf(issue), problem: `cannot be read back: ${issue.message}` }));
    }
    // A transform can return a new value each time. It is enough that the consumer's validator gets the same input.
    if (written === input && differences(given, input).length === 0) return [];
    const problem = "would be received as another value; declare its type in the validator, or convert it first";
    // A validator that keeps unknown keys also returns the second name of a field in Java's JSON.
    return differences(result.value, validated)
      .filter((path) => this.#origin.dialect !== "java" || partAt(validated, path) !== undefined)
      .map((path) => ({ path, problem }));
  }
}

function isChanged(input: unknown, value: unknown, path: Misfit["path"]): boolean {
  const given = partAt(input, path);
  return given !== undefined && !Object.is(given, partAt(value, path));
}

/** Returns whether a shape is a `Set`, a `Map`, or an array that can contain `undefined`. */
function needsFlattening(shape: Shape): boolean {
  if (shape.kind !== "array") return shape.kind === "set" || shape.kind === "map";
  return shapesUnder(shape)
    .flatMap(alternativesOf)
    .some(({ kind }) => kind === "undefined");
}

/** Returns a value with arrays and objects for its sets and maps, and `null` for `undefined` in them. */
function flattened(value: unknown, spellsDates: boolean, depth: number): unknown {
  if (depth > DEPTH_MAX) throw new TypeError(`the value is circular or over ${DEPTH_MAX} levels deep`);
  if (spellsDates && isDate(value)) return value.toJSON() ?? value;
  const collection = collectionData(value);
  const data = collection ?? value;
  if (Array.isArray(data)) return Array.from(data, (item) => flattened(item ?? null, spellsDates, depth + 1));
  if (!isObject(data) || typeof data.toJSON === "function") return data;
  const entries = Object.entries(data);
  return Object.fromEntries(
    entries.map(([key, part]) => [key, flattened(collection ? (part ?? null) : part, spellsDates, depth + 1)]),
  );
}
