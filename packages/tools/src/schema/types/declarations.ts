import { docComment, propertyName, WIDTH } from "./source-text.ts";

/** A type in generated code. A string is the code itself. */
export type TsType =
  | string
  | { readonly declared: Declaration }
  | { readonly array: TsType }
  | { readonly map: TsType }
  | { readonly union: readonly TsType[] }
  | { readonly fields: readonly TsField[]; readonly isOpen?: boolean }
  | { readonly pair: readonly [key: TsType, value: TsType] };

export interface TsField {
  readonly name: string;
  readonly type: TsType;
  readonly isOptional?: boolean;
  readonly doc?: string | undefined;
}

/** A named type. */
export interface Declaration {
  /** The parts of its namespace, and last its own name. */
  readonly path: readonly string[];
  readonly doc: string | undefined;
  /** For the type of values to send, the type of received values. */
  readonly received: Declaration | undefined;
  /** Set after the declaration exists, because it can refer to itself. */
  body: TsType;
}

/** The types of a schema's values. */
export interface ValueTypes {
  readonly sent: TsType;
  readonly received: TsType;
}

const OTHER_KEYS = "[key: string]: unknown";

export type NameOf = (declaration: Declaration) => string;

/** Returns the declarations that a type refers to directly, in the order of its code. */
export function referencesOf(type: TsType): Declaration[] {
  const found: Declaration[] = [];
  typeCode(type, (declaration) => {
    found.push(declaration);
    return `T${found.length}`;
  });
  return found;
}

/** Returns the declarations that a type needs, without the known ones and what only they need. */
export function declarationsOf(type: TsType, known: ReadonlyMap<Declaration, unknown>): Declaration[] {
  const unknownIn = (own: TsType): Declaration[] => referencesOf(own).filter((reference) => !known.has(reference));
  const all = new Set(unknownIn(type));
  for (const { body } of all) for (const reference of unknownIn(body)) all.add(reference);
  return [...all];
}

/** Returns the code of a type in one line. */
export function typeCode(type: TsType, nameOf: NameOf): string {
  return branchesOf(type, nameOf).join(" | ");
}

function branchesOf(type: TsType, nameOf: NameOf): string[] {
  if (typeof type === "string") return [type];
  if ("declared" in type) return [nameOf(type.declared)];
  if ("map" in type) return [`Record<string, ${typeCode(type.map, nameOf)}>`];
  if ("pair" in type) return [`KeyValue<${type.pair.map((part) => typeCode(part, nameOf)).join(", ")}>`];
  if ("union" in type) {
    const all = [...new Set(type.union.flatMap((branch) => branchesOf(branch, nameOf)))];
    const rank = (code: string): number => ["null", "undefined"].indexOf(code);
    return all.length === 0 ? ["never"] : all.sort((a, b) => rank(a) - rank(b));
  }
  if ("array" in type) {
    const items = branchesOf(type.array, nameOf);
    return [items.length > 1 ? `(${items.join(" | ")})[]` : `${items[0]}[]`];
  }
  if (type.fields.length === 0) return [`Record<string, ${type.isOpen ? "unknown" : "never"}>`];
  const fields = type.fields.map((field) => `${labelOf(field)} ${typeCode(field.type, nameOf)}`);
  return [`{ ${[...fields, ...(type.isOpen ? [OTHER_KEYS] : [])].join("; ")} }`];
}

function labelOf({ name, isOptional }: TsField): string {
  return `${propertyName(name)}${isOptional ? "?" : ""}:`;
}

/** Returns the code that exports a declaration. */
export function declarationCode(declaration: Declaration, nameOf: NameOf): string {
  const { body, received } = declaration;
  const doc = docComment(
    received === undefined ? declaration.doc : `\`${nameOf(received)}\` as a producer accepts it.`,
  );
  if (typeof body === "string" || !("fields" in body) || body.fields.length === 0) {
    return doc + statement("", `export type ${nameOf(declaration)} =`, body, nameOf);
  }
  const fields = body.fields.map(
    (field) => docComment(field.doc, "  ") + statement("  ", labelOf(field), field.type, nameOf),
  );
  if (body.isOpen) fields.push(`  ${OTHER_KEYS};`);
  return `${doc}export interface ${nameOf(declaration)} {\n${fields.join("\n")}\n}`;
}

/** Returns a label and a type, with a line for each branch of a long union. */
function statement(indent: string, label: string, type: TsType, nameOf: NameOf): string {
  const branches = branchesOf(type, nameOf);
  const line = `${indent}${label} ${branches.join(" | ")};`;
  if (line.length <= WIDTH) return line;
  const lines = (all: readonly string[]): string => all.map((branch) => `\n${indent}  | ${branch}`).join("");
  if (branches.length > 1) return `${indent}${label}${lines(branches)};`;
  const items = typeof type === "object" && "array" in type ? branchesOf(type.array, nameOf) : [];
  return items.length > 1 ? `${indent}${label} (${lines(items)}\n${indent})[];` : line;
}
