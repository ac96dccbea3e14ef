// Finds the texts that a payload keeps although the validator has turned them into other texts. They can be secrets.
import { isBytes } from "@pulsewire/runtime";
import { collectionData } from "../json/differences.ts";
import { shapesIn } from "./alternatives.ts";
import { isPlain } from "./payload-value.ts";
import type { ObjectShape, Shape } from "./shape.ts";

/** Gets the place of such a text, such as `cards[].number`. It is empty for the whole value. */
export type OnKeptText = (field: string) => void;

export type KeptTexts = (stored: unknown, validated: unknown, onKept: OnKeptText) => void;

/** The places have only the names that the shape declares, because the keys of a dictionary are data. */
export function keptTexts(shape: Shape): KeptTexts {
  const names = new Set(shapesIn(shape).flatMap((part) => (part as ObjectShape).fields?.map(({ name }) => name) ?? []));
  function compare(stored: unknown, validated: unknown, field: string, onKept: OnKeptText): void {
    if (typeof stored === "string" && typeof validated === "string" && stored !== validated) onKept(field);
    if (stored === validated || !hasParts(stored) || !hasParts(validated)) return;
    const given = collectionData(stored) ?? stored;
    const isList = Array.isArray(given);
    if (!isList && !isPlain(given)) return;
    const made = collectionData(validated) ?? validated;
    // A getter of the application's class could throw.
    const hasGetters = !Array.isArray(made) && made.constructor !== Object;
    for (const key in given) {
      const part: unknown = given[key as never];
      const result: unknown = hasGetters ? Object.getOwnPropertyDescriptor(made, key)?.value : made[key as never];
      if (result === part) continue;
      compare(part, result, isList ? `${field}[]` : `${field && `${field}.`}${names.has(key) ? key : "*"}`, onKept);
    }
  }
  return (stored, validated, onKept) => compare(stored, validated, "", onKept);
}

function hasParts(value: unknown): value is object {
  return typeof value === "object" && value !== null && !isBytes(value);
}
