// Whether a validator can read anything that a topic's definition describes.

import { type AvroRecord, type AvroType, branchesOf, typeUnder } from "../avro-type.ts";
import { fieldLike } from "../json/java-json.ts";
import { isOpaque, type JsonDialect } from "../json/json-dialect.ts";
import type { Misfit } from "../misfit.ts";
import { alternativesOf, isEmpty, isRecord, unionOf } from "./alternatives.ts";
import { eventsOf, isAvroName, itemsOf } from "./avro-definition.ts";
import {
  canBeMissing,
  deepest,
  fieldFor,
  isEventOf,
  isFormOf,
  mismatch,
  NOT_DEFINED,
  oncePerPair,
  sharesField,
  under,
} from "./correspondence.ts";
import type { ObjectShape, Shape, ShapeField } from "./shape.ts";

/** Returns the field that prevents a validator from reading a type, if there is one. */
export function unreadablePart(
  root: Shape,
  rootType: AvroType,
  dialect: JsonDialect | undefined,
  mayBeAnnotated: boolean,
): Misfit | undefined {
  const compare = oncePerPair<Misfit | undefined>(undefined, (shape, type) => {
    if (isOpaque(type) || shape.kind === "any" || shape.kind === "hidden") return undefined;
    if (isRecord(shape) && type.kind === "record") return record(shape, type, false);
    const isObject = shape.kind === "object" || shape.kind === "map";
    const isList = shape.kind === "array" || shape.kind === "set";
    if (isObject && type.kind === "record") return undefined;
    if (type.kind === (isObject ? "map" : isList && "array"))
      return either(unionOf(itemsOf(shape)), typeUnder(type) as AvroType);
    const coerces = "coerces" in shape && shape.coerces && shape.kind !== "date";
    return coerces || isFormOf(shape, type, dialect ?? "plain") ? undefined : mismatch(shape, type);
  });

  function either(shape: Shape, type: AvroType): Misfit | undefined {
    const shapes = alternativesOf(shape).filter((alternative) => !isEmpty(alternative));
    const types = branchesOf(type).filter(({ kind }) => kind !== "null");
    const misfits = shapes.flatMap((alternative) =>
      types.map((branch) => {
        // Java registers only the base class of a union.
        const isSubclass =
          dialect === "java" && branch.kind === "record" && isRecord(alternative) && eventsOf(unionOf(shapes));
        return isSubclass && sharesField(alternative, branch)
          ? record(alternative, branch, true)
          : compare(alternative, branch);
      }),
    );
    return misfits.includes(undefined) ? undefined : deepest(misfits as Misfit[]);
  }

  function record(shape: ObjectShape, type: AvroRecord, isSubclass: boolean): Misfit | undefined {
    const { fields = [] } = shape;
    const found = fields.map((field) => fieldFor(field.name, type, dialect));
    const spare = dialect === "java" && mayBeAnnotated ? type.fields.filter((field) => !found.includes(field)) : [];
    // `@JsonUnwrapped` lifts the fields of a nested class.
    const isLifted = ({ name }: ShapeField): boolean =>
      spare.flatMap(({ type }) => branchesOf(type)).some((inner) => fieldLike(name, inner));
    // If a validator mirrors a whole class but for some names, `@JsonProperty` has probably changed those.
    const isMirror = sharesField(shape, type) && spare.length <= found.filter((field) => field === undefined).length;
    const isRenamed = (field: ShapeField): boolean =>
      spare.some(
        ({ name, type }) =>
          (isMirror || abbreviates(name, field.name) || abbreviates(field.name, name)) &&
          either(field.shape, type) === undefined,
      );
    for (const [i, field] of fields.entries()) {
      const { name } = field;
      const defined = found[i];
      const misfit = defined && either(field.shape, defined.type);
      // The field can belong to another event, and this event can be new to the topic.
      if (misfit !== undefined && !(isEventOf(shape, type) && canBeMissing(field))) return under(name, misfit);
      const isUnlisted =
        isSubclass || isEventOf(shape, type) || (!isAvroName(name) && type.properties.otherKeys === true);
      if (defined !== undefined || canBeMissing(field) || isUnlisted) continue;
      if (!isLifted(field) && !isRenamed(field)) return { path: [name], problem: NOT_DEFINED };
    }
    return undefined;
  }

  return either(root, rootType);
}

/** `@JsonProperty` often shortens a name or spells it out, as `qty` for `quantity`. */
function abbreviates(short: string, long: string): boolean {
  const letters = short.toLowerCase().replaceAll(/[^a-z0-9]/g, "");
  const words = long
    .replaceAll(/[A-Z]/g, " $&")
    .toLowerCase()
    .split(/[^a-z0-9]/);
  const start = words.findIndex((word) => word[0] === letters[0]);
  let found = 0;
  for (const letter of start < 0 ? "" : words.slice(start).join("")) if (letter === letters[found]) found++;
  return found > 1 && found === letters.length;
}
