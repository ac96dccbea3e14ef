// Finds the dates, bigints and bytes of a validator that shows no structure, by offering them where it rejects a part.
import { isDate } from "@pulsewire/runtime";
import { differences, Edit, type Path, partAt } from "../json/differences.ts";
import { valueText } from "../json/json-values.ts";
import { DEPTH_MAX } from "../limits.ts";
import { isObject } from "../plain-data.ts";
import type { Payload } from "./payload.ts";
import { pathOf, type StandardResult, type StandardValidator, validate } from "./standard-validator.ts";

/** The most validations of one value. Each one tries other forms for all parts that the previous one rejected. */
const ROUNDS_MAX = 128;

export interface Validation {
  /** The input of the validator. */
  readonly given: unknown;
  readonly result: StandardResult<unknown>;
}

export function validation(validator: StandardValidator, given: unknown): Validation {
  return { given, result: validate(validator, given) };
}

/** Continues a validation until the validator accepts the value, and corrects what a coercion has misread. */
export function search(validator: StandardValidator, first: Validation, payload: Payload): Validation {
  const forms = new Map<string, Iterator<unknown>>();
  let last = first;
  for (let round = 1; last.result.issues !== undefined && round < ROUNDS_MAX; round++) {
    const edit = new Edit(last.given);
    for (const [key, path] of new Map(last.result.issues.map(pathOf).map((path) => [valueText(path), path]))) {
      const others = forms.getOrInsertComputed(key, () => formsOf(partAt(last.given, path), path, payload));
      const next = others.next();
      if (next.done !== true) edit.set(path, next.value);
    }
    if (edit.value === last.given) break;
    last = validation(validator, edit.value);
  }
  const { given, result } = last;
  if (result.issues === undefined) {
    const edit = new Edit(given);
    for (const path of differences(given, result.value)) correct(edit, path, partAt(result.value, path), payload);
    const corrected = edit.value === given ? last : validation(validator, edit.value);
    return corrected.result.issues === undefined ? corrected : last;
  }
  // Report the issues of the value as it was received, without those that another form has solved.
  const open = new Set(result.issues.map((issue) => valueText(pathOf(issue))));
  const issues = first.result.issues?.filter((issue) => open.has(valueText(pathOf(issue)))) ?? [];
  return issues.length > 0 ? { given, result: { issues } } : last;
}

/** A coercion turns `null` into 0, false, "null" or 1970, takes Java's seconds for ms, and its arrays for local time. */
function correct(edit: Edit, path: Path, result: unknown, payload: Payload): void {
  const json = partAt(edit.value, path);
  if (json === null && typeof path.at(-1) === "string") {
    if ([0, 0n, false, "null"].includes((isDate(result) ? +result : result) as number)) edit.set(path, undefined);
  } else if (isDate(result) && (typeof json === "number" || Array.isArray(json))) {
    const date = payload.valueAs("date", json, path);
    if (isDate(date) && +date !== +result && +result === +new Date(json as number)) edit.set(path, date);
  }
}

/** Yields the other values that a part of parsed JSON can stand for. */
function* formsOf(json: unknown, path: Path, payload: Payload): Generator<unknown> {
  if (json === null || json === undefined) {
    if (typeof path.at(-1) === "string") yield json === null ? undefined : null;
    return;
  }
  for (const kind of ["long", "string", "bigint", "date", "bytes"] as const) {
    const form: unknown = kind === "bigint" && typeof json === "string" ? undefined : payload.valueAs(kind, json, path);
    if (form !== undefined && form !== json) yield form;
  }
  if (!isObject(json) && !Array.isArray(json)) return;
  // A validator reports a union as a whole. Try the forms of its parts: first by kind, then by field.
  const parts = leavesOf(json, []).flatMap(([at, leaf]) =>
    [...formsOf(leaf, [...path, ...at], payload)].map((form) => ({ at, form })),
  );
  const kindOf = ({ form }: (typeof parts)[number]): string => `${(form as object | undefined)?.constructor.name}`;
  const fieldOf = (part: (typeof parts)[number]): string =>
    `${part.at.filter((k) => typeof k === "string")} ${kindOf(part)}`;
  const withForms = (isChosen: (part: (typeof parts)[number]) => boolean): unknown => {
    const edit = new Edit(json);
    for (const part of parts.filter(isChosen)) edit.set(part.at, part.form);
    return edit.value;
  };
  for (const kinds of subsetsOf(new Set(parts.map(kindOf)))) yield withForms((part) => kinds.includes(kindOf(part)));
  for (const fields of subsetsOf(new Set(parts.map(fieldOf)))) {
    yield withForms((part) => fields.includes(fieldOf(part)));
    // Most nulls stand for a missing field, so also try the choice the other way round for them.
    yield withForms((part) => fields.includes(fieldOf(part)) !== (part.form === undefined));
  }
}

function leavesOf(value: unknown, path: Path): [Path, unknown][] {
  if (!isObject(value) && !Array.isArray(value)) return [[path, value]];
  if (path.length >= DEPTH_MAX) return [];
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return entries.flatMap(([key, part]) => leavesOf(part, [...path, key]));
}

/** Yields the subsets of a set that are not empty, the smallest first. */
function* subsetsOf<T>(set: ReadonlySet<T>): Generator<T[]> {
  const items = [...set];
  const queue: [T[], number][] = [[[], 0]];
  for (const [subset, from] of queue) {
    for (let i = from; i < items.length; i++) {
      const larger = [...subset, items[i] as T];
      queue.push([larger, i + 1]);
      yield larger;
    }
  }
}
