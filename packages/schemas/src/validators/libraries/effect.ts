import type { Shape, ShapeField } from "../shape.ts";
import {
  ANY,
  checked,
  HIDDEN,
  literals,
  marked,
  type NumberRule,
  named,
  numeric,
  object,
  probed,
  union,
} from "./reading.ts";

/** The properties of all nodes and checks in the syntax trees of Effect 3 and 4. Each has only its own. */
interface Ast extends Record<"types" | "elements" | "rest" | "typeParameters", Ast[]> {
  _tag?: string;
  annotations?: Record<symbol, unknown> & { representation?: { id: string; payload: NumberRule | null } };
  /** The node inside a schema, a refinement or a transformation, and an element of a tuple. */
  ast?: Ast;
  from?: Ast;
  type?: Ast;
  to?: Ast;
  transformation?: { propertySignatureTransformations?: { from: string; to: string }[] };
  encoding?: { to: Ast }[];
  context?: { isOptional: boolean };
  checks?: Ast[];
  literal: unknown;
  enums: [string, unknown][];
  propertySignatures: { name: string; type: Ast; isOptional?: boolean }[];
  indexSignatures: { type: Ast }[];
  thunk?(): Ast;
  f(): Ast;
  run?(parameters: []): Parser;
  decodeUnknown(): Parser;
}

type Parser = (value: unknown, ...context: object[]) => { _tag: string };

/** Reads the encoded side, which is what the validator takes. */
export function readEffect(node: Ast, read: (part: Ast) => Shape): Shape {
  if (node.ast || node._tag === undefined) return read(node.ast ?? node.type!);
  if (node.encoding) {
    const shape = marked(checked(read(encoded(node))));
    const isDefault = encoded(node).context?.isOptional && !node.context?.isOptional;
    return isDefault && shape.kind === "union" ? { ...shape, isDefault } : shape;
  }
  const tag = node._tag.replace("Keyword", "");
  switch (tag) {
    case "Transformation":
      return withFieldTargets(marked(withDefaults(checked(read(node.from!)), node.to!)), node);
    case "Refinement":
    case "Number":
      return isNumber(node) ? numeric(rulesOf(node)) : checked(read(node.from!));
    case "TemplateLiteral":
      return named("string");
    case "Literal":
      return literals([node.literal]);
    case "Enum":
    case "Enums":
      return literals(node.enums.map(([, value]) => value));
    case "Union":
      return union(...node.types.map(read));
    case "Suspend":
      return read(node.thunk?.() ?? node.f());
    case "Object":
      return ANY;
    case "Arrays":
    case "TupleType": {
      const [items, ...last] = node.rest.map(read);
      const first = node.elements.map(read);
      return items && first.length + last.length === 0
        ? { kind: "array", items }
        : { kind: "array", first, items, last };
    }
    case "Objects":
    case "TypeLiteral": {
      const fields = node.propertySignatures.map(({ name, type, isOptional }): ShapeField => {
        const ifMissing = isOptional || type.context?.isOptional ? "optional" : "defaulted";
        return {
          name: String(name),
          shape: read(type),
          presence: isOptional || encoded(type).context?.isOptional ? ifMissing : "required",
        };
      });
      const rest = node.indexSignatures.map(({ type }) => read(type));
      // A struct without fields keeps all keys.
      if (rest.length === 0) return object(fields, fields.length > 0 ? undefined : ANY);
      return object(fields.length > 0 ? fields : undefined, rest.length > 1 ? HIDDEN : rest[0]);
    }
    case "Declaration":
      return declared(node, node.typeParameters.map(read));
    default:
      return node.checks ? checked(named(tag.toLowerCase())) : named(tag.toLowerCase());
  }
}

function encoded(node: Ast): Ast {
  return node.encoding ? encoded(node.encoding.at(-1)!.to) : node;
}

/** In Effect 3, a default is a transformation to a struct that requires the field. */
function withDefaults(shape: Shape, to: Ast): Shape {
  if (shape.kind === "union" && shape.mark) return withDefaults(shape.members[0]!, to);
  if (shape.kind !== "object" || to._tag !== "TypeLiteral") return shape;
  const isDefaulted = ({ name, presence }: ShapeField): boolean =>
    presence === "optional" && to.propertySignatures.some((one) => one.name === name && !one.isOptional);
  return object(
    shape.fields?.map((one) => (isDefaulted(one) ? { ...one, presence: "defaulted" } : one)),
    shape.items,
  );
}

/** In Effect 3, `optionalWith` and `fromKey` turn their struct into a transformation that works field by field. */
function withFieldTargets(shape: Shape, { from, to, transformation }: Ast): Shape {
  const fields = transformation?.propertySignatureTransformations;
  if (!fields || shape.kind !== "union" || from?._tag !== "TypeLiteral" || to?._tag !== "TypeLiteral") return shape;
  return { ...shape, fieldTargets: new Map(fields.map((field) => [field.from, field.to])) };
}

function declared(node: Ast, [first, second]: Shape[]): Shape {
  if (first === undefined) {
    const parse = (value: unknown) => node.run?.([])(value, node, {}) ?? node.decodeUnknown()(value, {}, node);
    return probed((value) => /^(Success|Right)$/.test(parse(value)._tag));
  }
  const name = String(node.annotations?.representation?.id ?? annotation(node, "Description"));
  const type =
    /^(?:effect\/schema\/)?(?:Readonly)?(Set|Map)\b/.exec(name)?.[1] ??
    (annotation(node, "TypeConstructor") as Ast | undefined)?._tag?.replace("Readonly", "");
  if (type === "Map" && second) return { kind: "map", keys: first, items: second };
  return type === "Set" ? { kind: "set", items: first } : HIDDEN;
}

function isNumber(node: Ast): boolean {
  return node._tag === "Refinement" ? isNumber(node.from!) : node._tag!.startsWith("Number");
}

function rulesOf(node: Ast): NumberRule[] {
  const { id, payload } = node.annotations?.representation ?? {};
  const own = id === "effect/schema/isInt" ? { type: "integer" } : (payload ?? annotation(node, "JSONSchema") ?? {});
  return [own, ...(node.from ? [node.from] : (node.checks ?? [])).flatMap(rulesOf)];
}

function annotation(node: Ast, name: string): unknown {
  return node.annotations?.[Symbol.for(`effect/annotation/${name}`)];
}
