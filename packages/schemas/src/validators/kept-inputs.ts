// Finds the values that a payload would hold as the input of a transform, in place of its result. They can be secrets.
import { isBytes, isDate } from "@pulsewire/runtime";
import { collectionData, isCopy } from "../json/differences.ts";
import { classOf, isObject } from "../plain-data.ts";
import { itemAt, type Member, membersOf, narrowing, oncePerShape, shapesIn } from "./alternatives.ts";
import { ANY } from "./libraries/reading.ts";
import { hasOwnJson, isPlain, kindOf, resultOf, takes } from "./payload-value.ts";
import type { ListShape, ObjectShape, Shape, UnionShape } from "./shape.ts";
import { keepsInput } from "./url-input.ts";

/** Returns the fields with such a value, such as `cards[].number`. The whole value has an empty name. */
export type KeptInputs = (stored: unknown, validated: unknown) => string[];

/**
 * - `kept`: within the input of a transform whose result is not stored. Every value counts, also one that the result has,
 *   or that an inner transform only converts.
 * - `hidden`: within a part that does not show its transforms. Any value can have a transform of its own.
 */
type Within = "kept" | "hidden" | undefined;

/** What `storeInput` allows at one place of a value. */
interface Allowed {
  readonly isWhole: boolean;
  under(key: string): Allowed;
}

/** The names of fields from the current place on, such as `.cards[].number`. The place itself has an empty name. */
type Found = readonly string[];

const NONE: Found = [];
const NOTHING_ALLOWED: Allowed = { isWhole: false, under: () => NOTHING_ALLOWED };

/** Skips the fields of `storeInput`, with all that they contain. */
export function keptInputs(root: Shape, storeInput: readonly string[]): KeptInputs {
  const hasMark = oncePerShape((shape) => shapesIn(shape).some((part) => part.kind === "hidden" || "mark" in part));
  const optionsOf = oncePerShape(({ members, accepts }: UnionShape) => {
    const all = members.flatMap((option, i) =>
      membersOf(option, false).map(({ shape }) => ({ shape, option, accepts: accepts?.[i] })),
    );
    return oncePerShape((kind: string) => narrowing(all.filter(({ shape }) => takes(shape, kind))));
  });

  function find(shape: Shape, stored: unknown, made: unknown, allowed: Allowed, within: Within): Found {
    // A missing value hides nothing, and neither does an empty field that stands for one.
    if (allowed.isWhole || stored === undefined || stored === null) return NONE;
    if (stored === "" && (made === undefined || made === null) && shape.kind === "union" && shape.mark) return NONE;
    const isKept = within === "kept";
    if (!isKept && (stored === made || isEqualNumber(stored, made) || (!hasMark(shape) && isCopy(stored, made))))
      return NONE;
    if (shape.kind === "union") return (shape.mark ? inMarked : inUnion)(shape, stored, made, allowed, within);
    if (!isKept && (within === "hidden" || shape.kind === "hidden") && isDateOrUrl(made, stored)) return NONE;
    if (shape.kind === "hidden")
      return find(shape.declared ?? ANY, stored, made, allowed, within ?? (shape.transforms ? undefined : "hidden"));
    if (typeof stored === "object" && !isDate(stored) && !isBytes(stored))
      return inParts(shape, dataOf(stored) as object, dataOf(made), allowed, within);
    // Many validators return a copy of a date or of bytes.
    return !isKept && isPartOf(stored, made) ? NONE : [""];
  }

  function inMarked(shape: UnionShape, stored: unknown, made: unknown, allowed: Allowed, within: Within): Found {
    const inner = shape.members[0]!;
    if (within === "kept") return find(inner, stored, undefined, allowed, within);
    // Effect builds its classes and some of its structs field by field.
    if (shape.fieldTargets || (isObject(made) && "ast" in Object(made.constructor) && !shape.before))
      return find(inner, stored, renamed(made, shape), allowed, within);
    const isExempt = isDateOrUrl(made, stored);
    // This is the usual conversion, such as that of a text to a date.
    if (isExempt && !hasMark(inner)) return NONE;
    if (shape.mark === "hidden" || shape.isDefault)
      return isExempt ? NONE : find(inner, stored, made, allowed, "hidden");
    if (isPartOf(stored, made)) return NONE;
    const given = shape.before && hasMark(inner) ? resultOf(shape.before, stored) : stored;
    return find(inner, stored, given, allowed, isExempt || isPartOf(given, made) ? undefined : "kept");
  }

  function inUnion(shape: UnionShape, stored: unknown, made: unknown, allowed: Allowed, within: Within): Found {
    const members = optionsOf(shape)(kindOf(stored))(stored) as (Member & { option: Shape })[];
    const taker = members.length > 1 && members.find(({ accepts }) => accepts?.(stored));
    let found: Found | undefined;
    // Effect does not show which member has taken a value.
    for (const { option } of taker ? [taker] : members)
      if (found?.length !== 0) found = find(option, stored, made, allowed, within);
    return found ?? find(ANY, stored, made, allowed, within && "kept");
  }

  function inParts(shape: Shape, data: object, results: unknown, allowed: Allowed, within: Within): Found {
    const { fields, items = ANY, keys = ANY, keyValidator } = shape as ObjectShape;
    const found: string[] = [];
    if (Array.isArray(data)) {
      const list: ListShape =
        shape.kind === "map" ? { kind: "array", items: { kind: "array", first: [keys], items } } : (shape as ListShape);
      // If a transform has added or removed items, their indexes no longer match.
      const paired = partOf(results, "length") === data.length ? results : [];
      for (let i = 0; i < data.length; i++) {
        for (const name of find(itemAt(list, i, data.length) ?? ANY, data[i], partOf(paired, i), allowed, within))
          found.push(`[]${name}`);
      }
      return found;
    }
    if (hasOwnJson(data)) return find(ANY, data.toJSON(), undefined, allowed, within);
    for (const key of Object.keys(data)) {
      const target = keyValidator ? resultOf(keyValidator, key) : key;
      const result = partOf(results, target);
      const part: unknown = data[key as never];
      if (part === result && target === key && within !== "kept") continue;
      const own = fields?.find(({ name }) => name === key);
      // The keys of a dictionary are data, so they count too, and no error shows them.
      const place = own ? key : "*";
      const under = allowed.under(place);
      const isData = !own && (within === "kept" ? part !== undefined : !fields && /object|map/.test(shape.kind));
      if (
        isData &&
        find(keys, key, keyValidator || result !== undefined ? target : undefined, under, within).length > 0
      )
        found.push(".*");
      for (const name of find(own?.shape ?? items, part, result, under, within)) found.push(`.${place}${name}`);
    }
    return found;
  }

  const allowed = allowing(storeInput.map((field) => field.replace(/^[^[]/, ".$&").replaceAll("[]", "")));
  return (stored, validated) => {
    // Valibot's `toStandardJsonSchema` hides a transform of the whole value.
    if (!hasMark(root) && isDateOrUrl(validated, stored)) return [];
    return find(root, stored, validated, allowed, undefined).map((name) => name.replace(/^\./, ""));
  };
}

/** The names have the form of `Found`, without brackets. */
function allowing(names: readonly string[]): Allowed {
  if (names.length === 0) return NOTHING_ALLOWED;
  const under = (key: string): Allowed => {
    const start = `.${key.replaceAll("[]", "")}`;
    return allowing(names.flatMap((name) => (`${name}.`.startsWith(`${start}.`) ? name.slice(start.length) : [])));
  };
  return { isWhole: names.includes(""), under: oncePerShape(under) };
}

/** Returns whether a result is a number or a bigint that equals its input, as 3 equals "3.0". */
function isEqualNumber(input: unknown, result: unknown): boolean {
  if (typeof result !== "number" && typeof result !== "bigint") return false;
  if (typeof input !== "string" && typeof input !== "number" && typeof input !== "bigint") return false;
  // A number drops the last digits of a long integer.
  const exact =
    Number.isSafeInteger(Number(input)) || !/^\s*[+-]?\d+\s*$/.test(`${input}`) ? Number(input) : BigInt(input);
  return exact <= result && exact >= result;
}

/** Returns whether a result is a valid `Date` or a `URL` with all of its input. The input is then another form of it. */
function isDateOrUrl(result: unknown, input: unknown): boolean {
  if (isDate(result)) return !Number.isNaN(result.getTime());
  return classOf(result) === "URL" && keepsInput(result as URL, input);
}

/** Returns whether a value is a result as a payload holds it: with text for dates, and without the keys that it adds. */
function isPartOf(value: unknown, result: unknown): boolean {
  if (value === result || value === undefined) return true;
  if (isDate(result)) return result.toJSON() === (isDate(value) ? value.toJSON() : value);
  if (isBytes(result))
    return isBytes(value) && value.length === result.length && value.every((byte, i) => byte === result[i]);
  if (typeof value !== "object" || classOf(value) !== classOf(result)) return false;
  if (classOf(result) === "URL") return keepsInput(result as URL, value);
  const data = dataOf(value) as object;
  const results = dataOf(result);
  const isAlike = isObject(results) ? isPlain(results) : partOf(data, "length") === partOf(results, "length");
  return isAlike && Object.entries(data).every(([key, part]) => isPartOf(part, partOf(results, key)));
}

/** Returns the fields of a result under the names that they have in its input. */
function renamed(made: unknown, { fieldTargets }: UnionShape): unknown {
  const entries = [...(fieldTargets ?? [])].map(([name, target]) => [name, partOf(made, target)]);
  return { ...(made as object), ...Object.fromEntries(entries) };
}

function dataOf(value: unknown): unknown {
  return value?.constructor === Object ? value : (collectionData(value) ?? value);
}

function partOf(value: unknown, key: unknown): unknown {
  try {
    return (value as Record<string, unknown> | undefined)?.[key as string];
  } catch {
    // A transform can return an object with a getter that throws.
    return undefined;
  }
}
