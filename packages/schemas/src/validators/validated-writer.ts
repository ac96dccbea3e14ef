import { isDate } from "@pulsewire/runtime";
import type { AvroType } from "../avro-type.ts";
import { collectionData, differences, Edit, partAt } from "../json/differences.ts";
import { JsonConversion } from "../json/json-conversion.ts";
import { inLayoutOf } from "../json/json-dialect.ts";
import { valueText } from "../json/json-values.ts";
import { type PlainJson, plainJson } from "../json/plain-json.ts";
import { checkValueDepth, DEPTH_MAX } from "../limits.ts";
import { type Misfit, misfitError } from "../misfit.ts";
import { classOf, isObject, setOwn } from "../plain-data.ts";
import { alternativesOf, isEmpty, membersOf, narrowing, shapesIn, shapesUnder, unionOf } from "./alternatives.ts";
import type { PayloadOrigin } from "./payload.ts";
import type { ObjectShape, Shape } from "./shape.ts";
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
    const first = this.#attempt(result.value, input, result.value, changes.length === 0);
    return typeof first === "string" ? first : this.#writeTransformed(input, result.value, first);
  }

  /** Replaces the parts that a consumer would not get back with their input, until it does. */
  #writeTransformed(raw: unknown, validated: unknown, first: Misfit[]): string {
    const { validator, shape } = this.#reader;
    const declared = declaredPart(raw, [shape], undefined, 0);
    // An option of the library can keep keys that the shape does not show.
    const trial = validate(validator, declared);
    const isEnough =
      trial.issues === undefined &&
      differences(trial.value, validated).every((path) => partAt(trial.value, path) !== undefined);
    const input = isEnough ? declared : raw;
    let value = validated;
    let outcome: string | Misfit[] = first;
    for (let round = 1; round < ROUNDS_MAX; round++) {
      const edit: Edit = new Edit(value);
      for (const { path } of outcome) {
        // Take the smallest part around the misfit that the validator has changed or added.
        const part = [...path];
        const isAdded = (): boolean =>
          partAt(input, part) === undefined &&
          partAt(value, part) !== undefined &&
          isObject(partAt(input, part.slice(0, -1)));
        while (part.length > 0 && !isChanged(input, value, part) && !isAdded()) part.pop();
        edit.set(part, partAt(input, part));
      }
      value = edit.value;
      if (Object.is(value, input)) break;
      outcome = this.#attempt(value, input, validated, false);
      if (typeof outcome === "string") return outcome;
    }
    // Keep the defaults that have passed through a transform, because a consumer could compute other ones.
    outcome = this.#attempt(declaredPart(input, [shape], validated, 0), input, validated, false);
    if (typeof outcome !== "string") outcome = this.#attempt(input, input, validated, false);
    if (typeof outcome === "string") return outcome;
    throw misfitError(outcome[0] as Misfit);
  }

  /** Returns the JSON of a value, or the reasons why a consumer would not get the validated value from it. */
  #attempt(value: unknown, input: unknown, validated: unknown, isUntouched: boolean): string | Misfit[] {
    const { json, isPlain, misfits } = this.#convert(value, input);
    if (misfits.length > 0) return misfits;
    const text = inLayoutOf(this.#origin.dialect, valueText(json));
    const losses = isUntouched && isPlain ? [] : this.#losses(text, validated, value, input);
    return losses.length === 0 ? text : losses;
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

/** Returns an input without the keys that its validator strips, and with the defaults that `validated` has for it. */
function declaredPart(input: unknown, shapes: readonly Shape[], validated: unknown, depth: number): unknown {
  const own = Array.isArray(input) ? "array" : classOf(input).toLowerCase();
  if (depth >= DEPTH_MAX || !["array", "object", "set", "map"].includes(own)) return input;
  const members = [...new Set(membersOf(unionOf(shapes), false).map(({ shape }) => shape))];
  const alike = members.filter(({ kind }) => kind === own);
  if (alike.length === 0 || members.some(({ kind }) => kind === "any" || kind === "hidden")) return input;
  const under = (key: PropertyKey, inner: readonly Shape[]): unknown =>
    declaredPart(partAt(input, [key]), inner, partAt(validated, [key]), depth + 1);
  if (Array.isArray(input)) return input.map((_, i) => under(i, alike.flatMap(shapesUnder)));
  const item = (part: unknown): unknown => declaredPart(part, alike.flatMap(shapesUnder), undefined, depth + 1);
  if (own === "set") return new Set(Array.from(input as Set<unknown>, item));
  if (own === "map")
    return new Map(Array.from(input as Map<unknown, unknown>, ([key, part]) => [item(key), item(part)]));
  const objects = narrowing(alike.map((shape) => ({ shape, accepts: undefined })))(input).map(
    ({ shape }) => shape as ObjectShape,
  );
  const result = {};
  for (const key of Object.keys(input as object)) {
    const inner = objects.flatMap(
      ({ fields, items }) => fields?.find(({ name }) => name === key)?.shape ?? items ?? [],
    );
    if (inner.length > 0) setOwn(result, key, under(key, inner));
  }
  for (const { name, presence } of objects.flatMap(({ fields }) => fields ?? [])) {
    const part =
      presence === "defaulted" && partAt(result, [name]) === undefined ? partAt(validated, [name]) : undefined;
    if (part !== undefined) setOwn(result, name, part);
  }
  return result;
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
  checkValueDepth(depth);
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
