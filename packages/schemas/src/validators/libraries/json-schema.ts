import { isObject } from "../../plain-data.ts";
import type { Shape } from "../shape.ts";
import type { StandardValidator } from "../standard-validator.ts";
import { intersection } from "./intersection.ts";
import {
  ANY,
  fieldsOf,
  HIDDEN,
  literals,
  type NumberRule,
  named,
  numeric,
  object,
  type Reading,
  readAll,
  union,
} from "./reading.ts";

interface Json
  extends NumberRule,
    Partial<Record<"anyOf" | "oneOf" | "allOf" | "prefixItems", Json[]>>,
    Partial<Record<"properties" | "patternProperties", Record<string, Json>>> {
  $ref?: string;
  title?: unknown;
  const?: unknown;
  default?: unknown;
  enum?: unknown[];
  items?: Json | Json[] | boolean;
  additionalProperties?: Json | boolean;
  required?: string[];
}

/** Reads the Standard JSON Schema of a validator. Returns `undefined` if the validator cannot produce one. */
export function readJsonSchema(validator: StandardValidator): (Reading & { title: string | undefined }) | undefined {
  try {
    const { jsonSchema, vendor } = validator["~standard"];
    const root: Json | undefined = jsonSchema?.input({ target: "draft-2020-12", libraryOptions: optionsFor(vendor) });
    if (root === undefined) return undefined;
    const names = new Map<Json, string | undefined>();
    const reading = readAll(root, (node, read) => {
      // The name of a reference passes through unions, arrays and dictionaries to the next object.
      const name = node.$ref?.match(/\/([^/]+)$/)?.[1] ?? names.get(node);
      const readNamed = (part: Json): Shape => {
        names.set(part, name);
        return read(part);
      };
      if (node.$ref !== undefined) return readNamed(resolve(root, node.$ref));
      return shapeOf(node, readNamed, () => recordOf(node, read, name));
    });
    return { ...reading, title: typeof root.title === "string" ? root.title : undefined };
  } catch {
    return undefined;
  }
}

function shapeOf(node: Json, read: (part: Json) => Shape, record: () => Shape): Shape {
  const { type, items, allOf, additionalProperties } = node;
  const choices =
    node.anyOf ?? node.oneOf ?? (Array.isArray(type) ? type.map((type) => ({ ...node, type })) : undefined);
  if (choices !== undefined) return union(...choices.map(read));
  if (allOf && (type === undefined || type === "object" || allOf.length === 1)) return intersection(allOf.map(read));
  if (type === "integer") return numeric([node, ...(allOf ?? [])]);
  if (type === "bytes" || type === "Uint8Array") return { kind: "bytes" };
  if (type === "object") {
    return !node.properties && isObject(additionalProperties)
      ? object(undefined, read(additionalProperties))
      : record();
  }
  if (type === "array") {
    const first = (Array.isArray(items) ? items : node.prefixItems)?.map(read);
    return { kind: "array", first, items: isObject(items) ? read(items) : items === false ? undefined : ANY };
  }
  const constants = literals(node.const === undefined ? (node.enum ?? []) : [node.const]);
  if (type === undefined) return constants.kind === "union" ? ANY : constants;
  const shape = named(String(type).toLowerCase());
  if (shape === HIDDEN) throw new TypeError(`the type ${type} is unknown`);
  return constants.kind === shape.kind ? constants : shape;
}

function recordOf(node: Json, read: (part: Json) => Shape, name: string | undefined): Shape {
  const fields = fieldsOf(node.properties ?? {}, read, (part, key) =>
    node.required?.includes(key) ? "required" : part.default === undefined ? "optional" : "defaulted",
  );
  const rest = [...Object.values(node.patternProperties ?? {}), node.additionalProperties].filter(isObject).map(read);
  const items = rest.length > 0 ? union(...rest) : node.additionalProperties === false ? undefined : ANY;
  return { kind: "object", fields, items, name };
}

function resolve(root: Json, reference: string): Json {
  const keys = reference
    .replace(/^#/, "")
    .split("/")
    .filter((key) => key !== "");
  return keys.reduce((at, key) => (at as Record<string, Json>)[key.replaceAll("~1", "/").replaceAll("~0", "~")]!, root);
}

/** Returns the options with which a library describes dates, bigints and bytes, which JSON Schema lacks. */
function optionsFor(vendor: string): Record<string, unknown> | undefined {
  const forms: Record<string, object> = { date: { type: "string" }, bigint: { type: "integer" } };
  const instanceOf = (type: unknown): object | undefined => (type === Uint8Array ? { type: "bytes" } : undefined);
  if (vendor === "zod") {
    type Context = { zodSchema: { _zod: { def: { type: string }; bag: { Class?: unknown } } }; jsonSchema: object };
    const override = ({ zodSchema: { _zod }, jsonSchema }: Context): object => {
      const { type } = _zod.def;
      const unsupported = /^(map|set|symbol|function|nan|custom|undefined|void)$/.test(type)
        ? { type: "other" }
        : undefined;
      return Object.assign(jsonSchema, forms[type] ?? instanceOf(_zod.bag.Class) ?? unsupported);
    };
    return { unrepresentable: "any", override };
  }
  if (vendor === "valibot") {
    type Context = { valibotSchema: { type: string; class?: unknown } };
    return {
      overrideSchema: ({ valibotSchema }: Context) => forms[valibotSchema.type] ?? instanceOf(valibotSchema.class),
    };
  }
  const domain = ({ domain }: { domain: string }): object => forms[domain] ?? { type: domain };
  const proto = ({ proto }: { proto: { name: string } }): object => instanceOf(proto) ?? { type: "other" };
  return vendor === "arktype" ? { fallback: { date: () => forms.date, domain, proto } } : undefined;
}
