// Consumers validate a payload again, so it must not make them apply a transform twice. The writer first finds a form of
// the value that has the input of every transform (`payloadValue`). It then decides for each transform separately
// (`transformResults`): the result replaces the input if it is plain data or a date, fits the definition, and reads back
// unchanged. After an exception in that check, the input stays.
//
// 1. { card: string.transform(mask), count: string.transform(Number) } gets { card: "4111111111111111", count: "3" }.
//    The mask of "****1111" is "****1111", but 3 is no string. The payload is {"card":"****1111","count":"3"}.
// 2. { price: number.transform((euros) => euros * 100), currency: string.default("EUR") } gets { price: 2, note: "x" }.
//    200 fits, but would read back as 20000. The payload is {"price":2,"currency":"EUR"}, without the stripped key.
// 3. { name: string.transform(trim), query: string.transform(decodeURIComponent) }.transform((data) => new Search(data))
//    gets { name: " Ann", query: "5%25" }. A `Search` is no plain data, so the inner transforms decide. Decoding "5%"
//    throws. The payload is {"name":"Ann","query":"5%25"}.
//
// These rules decide what a stored payload contains, and users must be able to predict that. Do not add any. The writer
// then rejects a payload that has the input of a transform (`keptInputs`), unless the result is a date, the same number or a
// URL with all of that input. So the second example needs `storeInput: ["price"]`, and the third `["name", "query"]`.
import { isBytes, isDate } from "@pulsewire/runtime";
import type { AvroType } from "../avro-type.ts";
import { collectionData, differences, Edit, isCopy, type Path, partAt } from "../json/differences.ts";
import { JsonConversion } from "../json/json-conversion.ts";
import { inLayoutOf } from "../json/json-dialect.ts";
import { parseValue, valueText } from "../json/json-values.ts";
import { isEmptied } from "../json/lossless-json.ts";
import { type PlainJson, plainJson } from "../json/plain-json.ts";
import { checkValueDepth } from "../limits.ts";
import { type Misfit, misfitError } from "../misfit.ts";
import { isObject } from "../plain-data.ts";
import { alternativesOf, isEmpty, oncePerShape, shapesIn, shapesUnder } from "./alternatives.ts";
import { type KeptInputs, keptInputs } from "./kept-inputs.ts";
import type { PayloadOrigin } from "./payload.ts";
import { type Choice, INPUT, nameOf, type Pass, type PayloadValue, payloadValue, placeOf } from "./payload-value.ts";
import { type SameInput, sameInput } from "./same-input.ts";
import type { Validation } from "./search.ts";
import type { Shape } from "./shape.ts";
import { type ShapedText, shapedText } from "./shaped-text.ts";
import { issuesError, pathOf, validate } from "./standard-validator.ts";
import { rejectingStripped } from "./stripped-fields.ts";
import { describes } from "./topic-writing.ts";
import {
  hasTransform,
  type ResultPass,
  type StoredResult,
  transformResults,
  type WithResults,
} from "./transform-results.ts";
import type { ValidatedReader } from "./validated-reader.ts";

/** The kinds of shapes whose values a transform can change in place. */
const MUTABLE = /date|bytes|any|hidden|object|array|set|map/;

/** The JSON of a payload, and the value that it was written from. */
interface Written {
  readonly text: string;
  readonly stored: unknown;
  /** Whether the JSON was written without the definition, so that it can break the definition. */
  readonly isUntyped?: boolean;
  /** Whether the value is sure to have all fields of the input. */
  readonly isWhole?: boolean;
}

/** The results of transforms, and the paths at which a consumer would get something else with them. */
interface Failed {
  readonly results: StoredResult[];
  readonly paths: Path[];
}

const isFailed = (outcome: Written | Failed | undefined): outcome is Failed =>
  outcome !== undefined && "paths" in outcome;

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
  /** Only set if the validator has a transform. */
  readonly #withResults: WithResults | undefined;
  readonly #keptInputs: KeptInputs;

  /** A definition that `isDerived` from the validator has no say in the form of a value. It only checks the JSON. */
  constructor(reader: ValidatedReader, origin: PayloadOrigin, isDerived: boolean, storeInput: readonly string[] = []) {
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
    this.#withResults = hasTransform(reader.shape) ? transformResults(reader.shape) : undefined;
    this.#keptInputs = keptInputs(reader.shape, storeInput);
    this.#isDerived = isDerived;
    this.#isAmbiguous = converts && hasChoice;
    this.#hasCollections = shapes.some(needsFlattening);
    // A library's JSON Schema, from which the definition is derived, can allow less than the validator.
    const isDescribed = isDerived && (dialect ?? "plain") === "plain" && (!type || describes(type, reader.shape));
    this.#toText = isDescribed ? shapedText(reader.shape) : undefined;
    const isPlain = this.#toText === undefined ? !this.#isAmbiguous : !converts && !hasChoice;
    this.#toPlain = type && isPlain ? plainJson(type, "validated", "number", dialect) : undefined;
  }

  /**
   * Returns the JSON of the validated value. Throws unless a consumer gets the validated value back, and the JSON fits
   * the definition.
   * @param remember Returns a function that gives a value back as it is now, because a transform can change its argument.
   * @param out Gets the value that the JSON is written from. Reading a stripped field of it throws.
   */
  write(value: unknown, remember?: (value: unknown, shape: Shape) => () => unknown, out?: { value: unknown }): string {
    const recall = this.#canChangeInput && remember?.(value, this.#reader.shape);
    const result = validate(this.#reader.validator, value);
    if (result.issues !== undefined) throw issuesError(result.issues);
    const input = recall ? recall() : value;
    const { text, stored, isUntyped, isWhole } = this.#written(input, result.value);
    const kept = stored === result.value ? undefined : this.#keptInputs(stored, result.value);
    if (kept?.length) throw keptError([...new Set(kept)]);
    // This error shows the value, so the check for secrets comes first.
    if (isUntyped) new JsonConversion("relay").whole(this.#origin.writer, parseValue(text));
    if (out !== undefined) out.value = isWhole ? stored : rejectingStripped(stored, value, result.value);
    return inLayoutOf(this.#origin.dialect, text);
  }

  #written(input: unknown, validated: unknown): Written {
    if (this.#isSame ? this.#isSame(input, validated) : isCopy(input, validated)) {
      const stored = this.#isSame ? input : validated;
      const withResults = this.#isSame && this.#resultText(input, validated, true);
      if (withResults) return withResults;
      const text = this.#quickText(stored);
      if (text) return { text, stored, isWhole: true };
    }
    const reversed = new Set<string>();
    let reported: Misfit | undefined;
    for (;;) {
      const pass: Pass = { path: [], choices: [], reversed, settled: [], doubts: 0 };
      const form = this.#toValue(input, validated, pass);
      const outcome = this.#textOf(form, input, validated, pass);
      if (!Array.isArray(outcome)) return this.#resultText(form, validated, false) ?? outcome;
      // The structure does not show whether a default is valid, or whether a hidden part accepts its own result.
      const suspects = suspectsOf(outcome, pass);
      const first = suspects.reduce((least, { kind }) => Math.min(least, kind), INPUT);
      if (first === INPUT) reported ??= outcome[0];
      if (suspects.length === 0) throw misfitError(reported as Misfit);
      for (const choice of suspects) if (choice.kind === first) reversed.add(nameOf(choice));
    }
  }

  /**
   * Returns the JSON of a value with the results of its transforms, or `undefined` if every transform keeps its input.
   * @param isGiven Whether the validator has changed nothing else, so that a check of each part is enough.
   */
  #resultText(form: unknown, validated: unknown, isGiven: boolean): Written | undefined {
    const withResults = this.#withResults;
    if (withResults === undefined) return undefined;
    let unstable: Set<string> | undefined;
    const attempt = (skips: ResultPass["skips"]): Written | Failed | undefined => {
      const pass: ResultPass = { path: [], results: [], skips, doubts: 0 };
      const value = withResults(form, validated, pass);
      const { results } = pass;
      if (results.length === 0) return undefined;
      const quick = isGiven && pass.doubts === 0 && this.#quickText(value);
      if (quick) return { text: quick, stored: value };
      const { written, paths, got } = this.#readBack(value, form, validated);
      if (written === undefined) return { results, paths };
      if (paths.length === 0) return written;
      // Some parts differ in every reading, such as a function or the current time.
      unstable ??= new Set(this.#readBack(form, form, validated).paths.map(keyOf));
      const isUnchecked = nearness(results.flatMap(({ path, isChecked }) => (isChecked ? [] : [path])));
      // Bytes in a field of any type also differ in every reading, because they arrive as text.
      const isText = (path: Path): boolean => isBytes(partAt(validated, path)) && !isBytes(partAt(got, path));
      const caused = paths.filter((path) => !unstable?.has(keyOf(path)) || isUnchecked(path) || isText(path));
      return caused.length === 0 ? written : { results, paths: caused };
    };
    try {
      let skips: ResultPass["skips"];
      for (;;) {
        const outcome = attempt(skips);
        if (!isFailed(outcome)) return outcome;
        const { results, paths } = outcome;
        const around = new Set(paths.flatMap(keysTo));
        let blamed = results.filter(({ path }) => around.has(keyOf(path)));
        const skipped = skips;
        if (blamed.length === 0) {
          // An exception or a misfit around the results names none of them, so try each transform alone.
          const failsAlone = oncePerShape((own) =>
            isFailed(attempt((shape, path) => shape !== own || !!skipped?.(shape, path))),
          );
          blamed = results.filter(({ shape }) => failsAlone(shape));
        }
        const shapes = new Map((blamed.length > 0 ? blamed : results).map(({ shape, path }) => [keyOf(path), shape]));
        skips = (shape, path) => shapes.get(keyOf(path)) === shape || !!skipped?.(shape, path);
      }
    } catch {
      return undefined;
    }
  }

  /** Returns the paths at which a consumer gets something else, and the JSON and its value if a consumer accepts it. */
  #readBack(value: unknown, form: unknown, validated: unknown): { written?: Written; paths: Path[]; got?: unknown } {
    try {
      const written = this.#convert(value, form);
      if (Array.isArray(written)) return { paths: written.map(({ path }) => path) };
      const { given, result } = this.#read(written.text);
      if (result.issues !== undefined) return { paths: result.issues.map(pathOf) };
      // A transform can have changed its argument.
      const altered = this.#canChangeInput ? [] : this.#lost(given, value);
      return { written, paths: [...altered, ...this.#lost(result.value, validated)], got: result.value };
    } catch {
      return { paths: [] };
    }
  }

  /** Returns `undefined` unless a value has exactly the keys and types of the shape. */
  #quickText(value: unknown): string | undefined {
    const plain = this.#toPlain?.(value, 0);
    return plain === undefined ? this.#toText?.(value, 0) : JSON.stringify(plain);
  }

  /** Returns the JSON of a value, or the reasons why a consumer would not get the validated value from it. */
  #textOf(value: unknown, input: unknown, validated: unknown, pass: Pass): Written | Misfit[] {
    try {
      const written = this.#convert(value, input);
      if (Array.isArray(written) || (written.isPlain && pass.doubts === 0 && pass.reversed.size === 0)) return written;
      pass.wasRead = true;
      const losses = this.#losses(written.text, validated, value, pass);
      return losses.length === 0 ? written : losses;
    } catch (error) {
      // Another choice can leave out a circular part.
      if (!pass.wasRead && pass.choices.length === 0) throw error;
      return [{ path: [], problem: `cannot be read back: ${error}` }];
    }
  }

  /** Returns the JSON of a value, or its parts that JSON cannot hold. JSON that `isPlain` needs no trial reading. */
  #convert(value: unknown, input: unknown): (Written & { isPlain: boolean }) | Misfit[] {
    const quick = this.#quickText(value);
    if (quick !== undefined) return { text: quick, stored: value, isPlain: true };
    // The conversion would write a date as a number if another member of its union has one there.
    const spellsDates = this.#isDerived && this.#isAmbiguous;
    const data = this.#hasCollections || spellsDates ? flattened(value, spellsDates, 0) : value;
    const { writer, dialect } = this.#origin;
    const by = (type: AvroType | undefined): (Written & { isPlain: boolean }) | Misfit[] => {
      const conversion = new JsonConversion("validated", "bigint", dialect);
      const json = conversion.convert(type, data);
      if (conversion.misfits.length > 0) return conversion.misfits;
      const isPlain = conversion.isPlain && data === value && !this.#isAmbiguous;
      return { text: valueText(json), stored: value, isPlain, isUntyped: type !== writer };
    };
    const typed = by(writer);
    if (!Array.isArray(typed) || !this.#isDerived || /java|python/.test(dialect ?? "")) return typed;
    const isRecord = (part: unknown): boolean => isObject(collectionData(part) ?? part);
    const misfits = typed.filter(({ path }) => isChanged(input, value, path) && !isRecord(partAt(value, path)));
    return misfits.length > 0 ? misfits : by(undefined);
  }

  /** Returns the parts of the validated value that a consumer of a text would not get back. */
  #losses(text: string, validated: unknown, written: unknown, pass: Pass): Misfit[] {
    const { given, result } = this.#read(text);
    if (result.issues !== undefined) {
      return result.issues.map((issue) => ({ path: pathOf(issue), problem: `cannot be read back: ${issue.message}` }));
    }
    const altered = this.#lost(given, written);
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
    return [...masked, ...this.#lost(received.value, validated)].map((path) => ({ path, problem }));
  }

  #read(text: string): Validation {
    return this.#reader.validate(inLayoutOf(this.#origin.dialect, text), this.#origin);
  }

  #lost(got: unknown, meant: unknown): Path[] {
    // A validator that keeps unknown keys also returns the second name of a field in Java's JSON.
    return differences(got, meant).filter(
      (path) => this.#origin.dialect !== "java" || partAt(meant, path) !== undefined,
    );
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

function keptError(fields: readonly string[]): TypeError {
  return misfitError({
    path: [fields.join(", ")],
    problem: `would be stored as the input of a transform, in place of its result; transform it before send, or pass { storeInput: ${JSON.stringify(fields)} } to jsonSchema if it is no secret`,
  });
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

function keyOf(path: Path): string {
  return path.map((key) => `${String(key)}.`).join("");
}

/** Returns the keys of a path and of the paths around it. */
function keysTo(path: Path): string[] {
  return ["", ...path.map((_, i) => keyOf(path.slice(0, i + 1)))];
}

/** Returns a test of whether a path is one of some paths, or lies around or inside one. */
function nearness(paths: readonly Path[]): (path: Path) => boolean {
  const own = new Set(paths.map(keyOf));
  const around = new Set(paths.flatMap(keysTo));
  return (path) => around.has(keyOf(path)) || keysTo(path).some((key) => own.has(key));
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
  if (!isObject(data) || typeof data.toJSON === "function" || isEmptied(data)) return data;
  const entries = Object.entries(data);
  return Object.fromEntries(
    entries.map(([key, part]) => [key, flattened(collection ? (part ?? null) : part, spellsDates, depth + 1)]),
  );
}
