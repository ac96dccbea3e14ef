import { isDate } from "@pulsewire/runtime";
import type { AvroType } from "../avro-type.ts";
import { collectionData, differences, Edit, isCopy, type Path, partAt } from "../json/differences.ts";
import { JsonConversion } from "../json/json-conversion.ts";
import { inLayoutOf } from "../json/json-dialect.ts";
import { valueText } from "../json/json-values.ts";
import { type PlainJson, plainJson } from "../json/plain-json.ts";
import { checkValueDepth } from "../limits.ts";
import { type Misfit, misfitError } from "../misfit.ts";
import { isObject } from "../plain-data.ts";
import { alternativesOf, isEmpty, shapesIn, shapesUnder } from "./alternatives.ts";
import type { PayloadOrigin } from "./payload.ts";
import { type Choice, INPUT, nameOf, type Pass, type PayloadValue, payloadValue, placeOf } from "./payload-value.ts";
import { type SameInput, sameInput } from "./same-input.ts";
import type { Shape } from "./shape.ts";
import { type ShapedText, shapedText } from "./shaped-text.ts";
import { issuesError, pathOf, validate } from "./standard-validator.ts";
import type { ValidatedReader } from "./validated-reader.ts";

/** The kinds of shapes whose values a transform can change in place. */
const MUTABLE = /date|bytes|any|hidden|object|array|set|map/;

/** Writes the values of a validator as JSON, which lacks dates, bigints, bytes, sets, maps and `undefined`. */
export class ValidatedWriter {
  readonly #reader: ValidatedReader;
  readonly #origin: PayloadOrigin;
  readonly #isDerived: boolean;
  /** Whether a reader could take plain JSON for the date, bigint or bytes of another member of a union. */
  readonly #isAmbiguous: boolean;
  readonly #hasCollections: boolean;
  readonly #canChangeInput: boolean;
  readonly #toPlain: PlainJson | undefined;
  readonly #toText: ShapedText | undefined;
  /** Only set if the validator has a marked part. */
  readonly #isSame: SameInput | undefined;
  readonly #toValue: PayloadValue;

  /** A definition that `isDerived` from the validator gives fields their order, but rejects no valid value. */
  constructor(reader: ValidatedReader, origin: PayloadOrigin, isDerived: boolean) {
    const { writer: type, dialect } = origin;
    const shapes = shapesIn(reader.shape);
    const converts = shapes.some(({ kind }) => /date|bigint|bytes|set|map/.test(kind));
    const hasChoice = shapes.some((shape) => alternativesOf(shape).filter((part) => !isEmpty(part)).length > 1);
    this.#reader = reader;
    this.#origin = origin;
    this.#isSame = shapes.some((shape) => "mark" in shape) ? sameInput(reader.shape) : undefined;
    // Only arktype passes the application's own objects and arrays to a transform. The others pass copies of them.
    const shared = reader.validator["~standard"].vendor === "arktype" ? MUTABLE : /date|bytes|any|hidden/;
    this.#canChangeInput = shapes.some((shape) =>
      shape.kind === "hidden"
        ? shape.transforms || shapesIn(shape).some((part) => part !== shape && MUTABLE.test(part.kind))
        : "mark" in shape && shapesIn(shape).some(({ kind }) => shared.test(kind)),
    );
    this.#toValue = payloadValue(reader.shape);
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
   * @param remember Returns a function that gives a value back as it is now, because a transform can change its argument.
   */
  write(value: unknown, remember?: (value: unknown, shape: Shape) => () => unknown): string {
    const recall = this.#canChangeInput && remember?.(value, this.#reader.shape);
    const result = validate(this.#reader.validator, value);
    if (result.issues !== undefined) throw issuesError(result.issues);
    const input = recall ? recall() : value;
    const quick = this.#isSame
      ? this.#isSame(input, result.value) && this.#quickText(input)
      : isCopy(input, result.value) && this.#quickText(result.value);
    if (quick) return inLayoutOf(this.#origin.dialect, quick);
    const reversed = new Set<string>();
    let reported: Misfit | undefined;
    for (;;) {
      const pass: Pass = { path: [], choices: [], reversed, settled: [], doubts: 0 };
      const outcome = this.#textOf(this.#toValue(input, result.value, pass), input, result.value, pass);
      if (typeof outcome === "string") return outcome;
      // The structure does not show whether a default is valid, or whether a hidden part accepts its own result.
      const suspects = suspectsOf(outcome, pass);
      const first = suspects.reduce((least, { kind }) => Math.min(least, kind), INPUT);
      if (first === INPUT) reported ??= outcome[0];
      if (suspects.length === 0) throw misfitError(reported as Misfit);
      for (const choice of suspects) if (choice.kind === first) reversed.add(nameOf(choice));
    }
  }

  /** Returns `undefined` unless a value has exactly the keys and types of the shape. */
  #quickText(value: unknown): string | undefined {
    const plain = this.#toPlain?.(value, 0);
    return plain === undefined ? this.#toText?.(value, 0) : JSON.stringify(plain);
  }

  /** Returns the JSON of a value, or the reasons why a consumer would not get the validated value from it. */
  #textOf(value: unknown, input: unknown, validated: unknown, pass: Pass): string | Misfit[] {
    try {
      let text = this.#quickText(value);
      let isSure = pass.doubts === 0 && pass.reversed.size === 0;
      if (text === undefined) {
        const { json, isPlain, misfits } = this.#convert(value, input);
        if (misfits.length > 0) return misfits;
        text = valueText(json);
        isSure &&= isPlain;
      }
      text = inLayoutOf(this.#origin.dialect, text);
      if (isSure) return text;
      pass.wasRead = true;
      const losses = this.#losses(text, validated, value, pass);
      return losses.length === 0 ? text : losses;
    } catch (error) {
      // Another choice can leave out a circular part.
      if (!pass.wasRead && pass.choices.length === 0) throw error;
      return [{ path: [], problem: `cannot be read back: ${error}` }];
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
  #losses(text: string, validated: unknown, written: unknown, pass: Pass): Misfit[] {
    const { given, result } = this.#reader.validate(text, this.#origin);
    if (result.issues !== undefined) {
      return result.issues.map((issue) => ({ path: pathOf(issue), problem: `cannot be read back: ${issue.message}` }));
    }
    // A validator that keeps unknown keys also returns the second name of a field in Java's JSON.
    const lost = (got: unknown, meant: unknown): Path[] =>
      differences(got, meant).filter((path) => this.#origin.dialect !== "java" || partAt(meant, path) !== undefined);
    const altered = lost(given, written);
    const received = new Edit(result.value);
    // A transform can return a new value each time. It is enough that the consumer's transform gets the same input.
    if (altered.length === 0) {
      if (pass.doubts === 0 || (pass.reversed.size > 0 && pass.choices.every(({ kind }) => kind === INPUT))) return [];
      for (const path of pass.settled)
        if (partAt(result.value, path) !== undefined) received.set(path, partAt(validated, path));
    }
    const problem = "would be received as another value; declare its type in the validator, or convert it first";
    const masked = [...new Map(altered.map((path) => [placeOf(path), path])).values()].filter((path) =>
      this.#isMask(partAt(written, path), given, path),
    );
    return [...masked, ...lost(received.value, validated)].map((path) => ({ path, problem }));
  }

  /** Returns whether the application has sent an instance whose `toJSON` gives the same text for another content. */
  #isMask(instance: unknown, given: unknown, path: Path): boolean {
    const text = partAt(given, path);
    if (typeof text !== "string" || !isObject(instance)) return false;
    const other = new Edit(given);
    other.set(path, `1${text}`);
    try {
      return (
        differences(partAt(validate(this.#reader.validator, other.value), ["value", ...path]), instance).length === 0
      );
    } catch {
      return false;
    }
  }
}

/** Returns the choices that can have caused some misfits: those around or inside their places, or else all doubtful ones. */
function suspectsOf(misfits: readonly Misfit[], { choices, wasRead }: Pass): Choice[] {
  const places = [...new Set(misfits.map(({ path }) => placeOf(path)))];
  const near = choices.filter(({ path }) => {
    const own = placeOf(path);
    return places.some((place) => place.startsWith(own) || own.startsWith(place));
  });
  // A transform can move a value, so the cause of a misfit in its result can be anywhere.
  const mayHaveMoved = near.every(({ kind }) => kind === INPUT) && (near.length === 0 || wasRead);
  return mayHaveMoved ? choices.filter(({ kind }) => kind !== INPUT).concat(near) : near;
}

function isChanged(input: unknown, value: unknown, path: Misfit["path"]): boolean {
  const given = partAt(input, path);
  return given !== undefined && differences(given, partAt(value, path)).length > 0;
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
