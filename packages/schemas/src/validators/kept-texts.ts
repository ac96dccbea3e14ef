// Finds the texts that a payload keeps although the validator has turned them into other texts. They can be secrets.
import { isBytes } from "@pulsewire/runtime";
import { collectionData } from "../json/differences.ts";
import { shapesIn } from "./alternatives.ts";
import { isPlain, takes } from "./payload-value.ts";
import type { ObjectShape, Shape, ShapeField, UnionShape } from "./shape.ts";

/** Gets the place of such a text, such as `cards[].number`. It is empty for the whole value. */
export type OnKeptText = (field: string) => void;

export type KeptTexts = (stored: unknown, validated: unknown, onKept: OnKeptText) => void;

/**
 * Returns `undefined` if the validator changes no text. The places have only the names that the shape declares, because
 * the keys of a dictionary are data.
 */
export function keptTexts(shape: Shape): KeptTexts | undefined {
  const changing = shapesIn(shape).filter(canChange);
  if (changing.length === 0) return undefined;
  const names = new Set(fieldsIn(shape).map(({ name }) => name));
  // Only the fields that contain such a part, or lie within one, are worth the time.
  const around = fieldsIn(shape).filter((field) => shapesIn(field.shape).some(canChange));
  const suspects = new Set([...around, ...changing.flatMap(fieldsIn)].map(({ name }) => name));

  function compare(stored: unknown, validated: unknown, field: string, onKept: OnKeptText): void {
    if (typeof stored === "string" && typeof validated === "string") onKept(field);
    if (!hasParts(stored) || !hasParts(validated)) return;
    const given = collectionData(stored) ?? stored;
    const made = collectionData(validated) ?? validated;
    const isList = Array.isArray(given);
    // If a transform has added or removed items, their indexes no longer match.
    if (isList ? given.length !== (made as unknown[]).length : !isPlain(given)) return;
    const compareAt = (key: string | number, place: string | undefined): void => {
      const part: unknown = given[key as never];
      if (typeof part !== "string" && typeof part !== "object") return;
      // A transform can return an object with a getter, which may throw.
      const result: unknown = isList ? made[key as never] : Object.getOwnPropertyDescriptor(made, key)?.value;
      if (result === part || typeof result !== typeof part) return;
      compare(part, result, place ?? `${field && `${field}.`}${names.has(key as string) ? key : "*"}`, onKept);
    };
    if (isList) for (let index = 0, place = `${field}[]`; index < given.length; index++) compareAt(index, place);
    else for (const key in given) if (suspects.has(key) || !names.has(key)) compareAt(key, undefined);
  }

  return (stored, validated, onKept) => {
    try {
      if (stored !== validated) compare(stored, validated, "", onKept);
    } catch {
      // A proxy of the application has thrown. Its value is valid, so a warning must not fail the send.
    }
  };
}

/** Returns whether the validator can replace a value that is or contains a text. */
function canChange(shape: Shape): boolean {
  const isMarked = shape.kind === "hidden" || (shape as UnionShape).mark !== undefined;
  return isMarked && shapesIn(shape).some((part) => takes(part, "string"));
}

function fieldsIn(shape: Shape): ShapeField[] {
  return shapesIn(shape).flatMap((part) => (part as ObjectShape).fields ?? []);
}

function hasParts(value: unknown): value is object {
  return typeof value === "object" && value !== null && !isBytes(value);
}
