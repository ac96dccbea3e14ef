// What a shape can be, and which of its alternatives a value selects.
import type { ListShape, ObjectShape, Shape, ShapeField, UnionShape } from "./shape.ts";

export type Alternative = Exclude<Shape, UnionShape>;

export interface Member {
  readonly shape: Alternative;
  readonly accepts: ((value: unknown) => boolean) | undefined;
  /** The mark of the unions around the member. A transform takes precedence. */
  readonly mark?: UnionShape["mark"];
  /** Whether the member is hidden, or only declared by a hidden shape. */
  readonly isHidden?: boolean | undefined;
  /** The innermost transform around the member, unless a hidden part precedes it. */
  readonly transform?: UnionShape | undefined;
  /** The outermost of these transforms. */
  readonly outermost?: UnionShape | undefined;
}

/** Returns the members of nested unions in their order. With `reveals`, a hidden shape counts as what it declares. */
export function membersOf(root: Shape, reveals: boolean): Member[] {
  const seen = new Set<Shape>();
  const visit = (shape: Shape, around: Omit<Member, "shape">): Member[] => {
    if (shape.kind === "hidden") {
      around = { ...around, mark: around.mark ?? "hidden", isHidden: true };
      if (reveals && shape.declared !== undefined) return visit(shape.declared, around);
    }
    if (shape.kind !== "union") return [{ shape, ...around }];
    if (seen.has(shape)) return [];
    seen.add(shape);
    const mark = around.mark === "transform" ? around.mark : (shape.mark ?? around.mark);
    const transform = shape.mark === "transform" && !around.isHidden ? shape : around.transform;
    const outermost = around.outermost ?? transform;
    return shape.members.flatMap((member, i) =>
      visit(member, { ...around, mark, transform, outermost, accepts: shape.accepts?.[i] ?? around.accepts }),
    );
  };
  return visit(root, { accepts: undefined });
}

/** Returns what a validator declares that a value can be. */
export function alternativesOf(shape: Shape): Alternative[] {
  return [...new Set(membersOf(shape, true).map((member) => member.shape))];
}

export function unionOf(members: readonly Shape[]): Shape {
  return members.length === 1 ? (members[0] as Shape) : { kind: "union", members };
}

export function isEmpty({ kind }: Shape): boolean {
  return kind === "null" || kind === "undefined";
}

export function isRecord(shape: Shape): shape is ObjectShape & { fields: readonly ShapeField[] } {
  return shape.kind === "object" && shape.fields !== undefined;
}

/** Returns the shapes that a shape contains directly. */
export function shapesUnder(shape: Shape): readonly Shape[] {
  if (shape.kind === "union") return shape.members;
  if (shape.kind === "hidden") return shape.declared === undefined ? [] : [shape.declared];
  if (shape.kind === "map") return [shape.keys, shape.items];
  if (shape.kind === "object") return (shape.fields ?? []).map((field) => field.shape).concat(shape.items ?? []);
  if (shape.kind !== "array" && shape.kind !== "set") return [];
  return (shape.first ?? []).concat(shape.items ?? [], shape.last ?? []);
}

/** Returns a shape and all shapes within it, each once. */
export function shapesIn(root: Shape): Shape[] {
  const shapes = new Set([root]);
  for (const shape of shapes) for (const part of shapesUnder(shape)) shapes.add(part);
  return [...shapes];
}

/** Returns the shape of an item, or `undefined` if a tuple has none there. */
export function itemAt({ first, items, last }: ListShape, index: number, length: number): Shape | undefined {
  return first?.[index] ?? last?.[index - length + last.length] ?? items;
}

/** Returns the only values that a required field can have, if JSON holds them as they are. */
export function tagsOf(field: ShapeField | undefined): unknown[] | undefined {
  if (field?.presence !== "required") return undefined;
  const tags = membersOf(field.shape, false).flatMap(({ shape }) => ("values" in shape && shape.values) || [undefined]);
  return tags.every((tag) => /^(string|number|boolean)$/.test(typeof tag)) ? tags : undefined;
}

/** Returns a function that narrows the members of a union by the field that tells them apart best, if there is one. */
export function narrowing(members: readonly Member[]): (value: unknown) => readonly Member[] {
  const fields = members.map(({ shape }) => (isRecord(shape) ? shape.fields : []));
  let best: { name: string; byTag: Map<unknown, Member[]> } | undefined;
  for (const { name } of (members.length > 1 && fields[0]) || []) {
    const tags = fields.map((own) => tagsOf(own.find((field) => field.name === name)));
    if (tags.includes(undefined)) continue;
    const byTag = new Map<unknown, Member[]>();
    for (const [i, member] of members.entries()) {
      for (const tag of tags[i] ?? []) byTag.getOrInsert(tag, []).push(member);
    }
    if (byTag.size > (best?.byTag.size ?? 0)) best = { name, byTag };
  }
  if (best === undefined) return () => members;
  const { name, byTag } = best;
  return (value) => byTag.get((value as Record<string, unknown> | undefined)?.[name]) ?? members;
}

/** Returns a function that prepares each shape, or other key, once. */
export function oncePerShape<T, Key = Shape>(prepare: (shape: Key) => T): (shape: Key) => T {
  const prepared = new Map<Key, T>();
  return (shape) => prepared.getOrInsertComputed(shape, prepare);
}
