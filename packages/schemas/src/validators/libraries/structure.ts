import { shapesIn } from "../alternatives.ts";
import type { Shape, Structure } from "../shape.ts";
import type { StandardValidator } from "../standard-validator.ts";
import { readArktype } from "./arktype.ts";
import { readEffect } from "./effect.ts";
import { readJsonSchema } from "./json-schema.ts";
import { type Reader, readAll, showsNothing } from "./reading.ts";
import { readValibot } from "./valibot.ts";
import { readZod } from "./zod.ts";

const READERS: Readonly<Record<string, unknown>> = {
  zod: readZod,
  valibot: readValibot,
  arktype: readArktype,
  effect: readEffect,
};

interface ReadStructure extends Structure {
  /**
   * The shape to derive the topic's definition from. It follows the validator's JSON Schema if that is complete, because
   * existing topics have its names, order and types. It does not tell dates from strings, or bigints from numbers.
   */
  readonly described: Shape;
  /** The shape to compare with the definition of a topic, if that is not `shape`. */
  readonly stored?: Shape | undefined;
  /** Whether a later call can show more, as when the target of a lazy validator is not initialised yet. */
  readonly isPartial: boolean;
}

/** Returns what a validator shows of itself. Never throws: a part that cannot be read is `hidden`. */
export function structureOf(validator: StandardValidator, describes = true): ReadStructure {
  const reader = READERS[validator["~standard"].vendor] as Reader<StandardValidator> | undefined;
  const own = reader && readAll(validator, reader);
  const isPartial = own?.isPartial ?? false;
  // A converter calls the functions that compute defaults, so it runs only if its result is needed.
  if (!describes && own !== undefined && !showsNothing(own.shape))
    return { ...own, described: own.shape, title: undefined };
  // Zod's converter breaks a lazy schema for good if its target is not initialised yet.
  const json = isPartial && "_zod" in validator ? undefined : readJsonSchema(validator);
  // A string or a number in a JSON Schema can stand for a date or a bigint.
  const shape: Shape =
    own && !showsNothing(own.shape) ? own.shape : { ...own?.shape, kind: "hidden", declared: json?.shape };
  // Effect describes bytes and bigints as text. That is true of bytes, but the payload has a number for a bigint.
  const isDescribedByEffect = reader === READERS.effect && validator["~standard"].jsonSchema !== undefined;
  const stored =
    isDescribedByEffect && own?.shape === shape ? readAll(validator, withTextForBytes(reader!)).shape : undefined;
  const isMisleading = isDescribedByEffect && shapesIn(shape).some(({ kind }) => kind === "bigint");
  const described = json && !json.isPartial && !isMisleading ? json.shape : (stored ?? shape);
  return { shape, described, stored, title: json?.title, isPartial };
}

function withTextForBytes<Node>(reader: Reader<Node>): Reader<Node> {
  return (node, read) => {
    const shape = reader(node, read);
    return shape.kind === "bytes" ? { kind: "string" } : shape;
  };
}
