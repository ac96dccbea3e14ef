import type { ListShape, ObjectShape, ScalarShape, Shape, ShapeField } from "../shape.ts";
import { HIDDEN, object, union } from "./reading.ts";

/** Two recursive shapes can produce new pairs without end. */
const DEPTH_MAX = 24;
const NUMBERS = ["int", "long", "double"];
/** The validators of one side do not describe the intersection. */
const UNCHECKED = { before: undefined, validator: undefined };

/** Returns the shape of the values that fit all parts. */
export function intersection(parts: readonly Shape[]): Shape {
  const pairs = new Map<Shape, Map<Shape, Shape>>();
  const both = (a: Shape, b: Shape, depth: number): Shape => {
    if (a === b || b.kind === "any") return a;
    if (a.kind === "any") return b;
    if (depth === DEPTH_MAX) return HIDDEN;
    return pairs
      .getOrInsert(a, new Map())
      .getOrInsertComputed(b, () => later(() => merged(a, b, (x, y) => both(x, y, depth + 1))));
  };
  return parts.reduce((a, b) => both(a, b, 0));
}

/** Returns a reference that is resolved on first use, when the references in a recursive validator are complete. */
function later(resolve: () => Shape): Shape {
  let members: Shape[] | undefined;
  return {
    kind: "union",
    get members() {
      if (members === undefined) {
        members = [HIDDEN];
        members = [resolve()];
      }
      return members;
    },
  };
}

function merged(a: Shape, b: Shape, both: (a: Shape, b: Shape) => Shape): Shape {
  const either = (x: Shape | undefined, y: Shape | undefined): Shape | undefined => (x && y ? both(x, y) : (x ?? y));
  if (a.kind === "union") return { ...a, ...UNCHECKED, members: a.members.map((member) => both(member, b)) };
  if (b.kind === "union") return { ...b, ...UNCHECKED, members: b.members.map((member) => both(a, member)) };
  if (a.kind === "hidden" || b.kind === "hidden") return { kind: "hidden", declared: a.kind === "hidden" ? b : a };
  if (a.kind !== b.kind && !(NUMBERS.includes(a.kind) && NUMBERS.includes(b.kind))) return union();
  if (a.kind === "object") {
    const other = b as ObjectShape;
    const fields = new Map<string, ShapeField>();
    for (const field of a.fields ?? []) fields.set(field.name, { ...field, shape: either(field.shape, other.items)! });
    for (const { name, shape, presence } of other.fields ?? []) {
      const own = a.fields?.find((field) => field.name === name);
      const stricter = own && (own.presence === "required" || presence === "optional") ? own.presence : presence;
      fields.set(name, { name, shape: either(own?.shape ?? a.items, shape)!, presence: stricter });
    }
    return object((a.fields ?? other.fields) && [...fields.values()], either(a.items, other.items));
  }
  if (a.kind === "array" || a.kind === "set") {
    const { first, items } = b as ListShape;
    return a.first || first ? HIDDEN : { kind: a.kind, items: either(a.items, items) };
  }
  if (a.kind === "map") return HIDDEN;
  const own = (a as ScalarShape).values;
  const { values } = b as ScalarShape;
  if (own === undefined) return values || NUMBERS.indexOf(b.kind) < NUMBERS.indexOf(a.kind) ? b : a;
  const common = own.filter((value) => values?.includes(value) ?? true);
  return common.length === 0 ? union() : { ...(a as ScalarShape), values: common };
}
