import { isJsonArray, isJsonObject, type Json, type JsonObject, jsonText, sameJson } from "@pulsewire/schemas";
import { UsageError } from "../usage-error.ts";
import { shortName } from "./definition.ts";
import type { FileSource } from "./file-source.ts";
import { member, textMember } from "./json.ts";
import { parseJsonFile } from "./json-file.ts";

const BUILT_IN = /^(null|boolean|int|long|float|double|bytes|string)$/;
/** Maximum number of types that contain each other. Pulsar allows only 333 levels of records. */
const DEPTH_MAX = 500;
/** Maximum size of the definitions of one file, each of which repeats the types that it uses. */
const LENGTH_MAX_MB = 8;
const NAMED = /^(record|error|enum|fixed)$/;

/** The definition of a named type, and where it is. */
interface Named {
  readonly json: JsonObject;
  readonly fullName: string;
  readonly path: string;
}

/**
 * Makes the types of .avsc files complete. A registry needs one definition that contains all its named types, but
 * projects keep each type in a file of its own.
 */
export class AvscFiles {
  readonly #files: FileSource;
  readonly #typesByFile = new Map<string, Map<string, Named>>();
  #unreadable: string | undefined;

  constructor(files: FileSource) {
    this.#files = files;
  }

  /**
   * Returns the complete definitions of a file: one, or several if it is a list of named types. Throws a `UsageError`.
   * @param root The full or short name of the only type that is wanted.
   */
  definitionsOf(path: string, json: Json, root: string | undefined): { schema: string; root?: string }[] {
    const isList = isJsonArray(json) && json.length > 0 && json.every((item) => nameOf(item, "") !== undefined);
    const all = (isList ? json : [json]).map((type) => ({ type, name: nameOf(type, "") ?? "" }));
    const chosen = all.filter(({ name }) => root === undefined || root === name || root === shortName(name));
    if (chosen.length === 0) {
      throw new UsageError(`${path} has no type ${root}. It has ${all.map(({ name }) => name).join(", ") || "none"}`);
    }
    let length = 0;
    return chosen.map(({ type, name }) => {
      const schema = jsonText(this.#complete(type, path));
      length += schema.length;
      if (length > LENGTH_MAX_MB * 2 ** 20) {
        throw new UsageError(`${path}: the complete definitions are larger than ${LENGTH_MAX_MB} MB`);
      }
      return isList ? { schema, root: name } : { schema };
    });
  }

  #complete(root: Json, rootPath: string): Json {
    const defined = new Map<string, { type: Json; path: string }>();
    const moved = new Set<string>();
    const visit = (type: Json, namespace: string, path: string, depth: number): Json => {
      if (depth > DEPTH_MAX) {
        throw new UsageError(`${rootPath}: the types are nested more than ${DEPTH_MAX} levels deep`);
      }
      const reference = referenceIn(type);
      if (reference !== undefined) {
        const names =
          reference.includes(".") || namespace === "" ? [reference] : [`${namespace}.${reference}`, reference];
        if (BUILT_IN.test(reference) || defined.has(names[0] as string)) return type;
        const found = this.#find(names, path);
        if (found === undefined) {
          if (defined.has(reference)) return type;
          const advice =
            this.#unreadable === undefined
              ? `Check the name, or ${this.#files.advice.include}`
              : `It could be in ${this.#unreadable}`;
          throw new UsageError(`${path}: the type ${names[0]} is not defined. ${advice}`);
        }
        if (defined.has(found.fullName)) return type;
        moved.add(found.fullName);
        return visit(placed(found), namespace, found.path, depth);
      }
      const fullName = nameOf(type, namespace);
      if (fullName !== undefined) {
        // A type can arrive twice: from two files, or from a reference that precedes its definition.
        const before = defined.get(fullName);
        const isRepeated = before !== undefined && (before.path !== path || moved.has(fullName));
        if (isRepeated && isSame(before.type, type)) return fullName;
        defined.set(fullName, { type, path });
      }
      return withInnerTypes(type, namespace, (inner, within) => visit(inner, within, path, depth + 1));
    };
    return visit(root, "", rootPath, 1);
  }

  /** Returns the type with one of the names, from the first group of files that has it. */
  #find(names: readonly string[], path: string): Named | undefined {
    const groups = [() => [path], ...this.#files.neighbours(path)];
    for (const name of names) {
      for (const group of groups) {
        const [first, ...others] = group().flatMap((file) => this.#typesIn(file).get(name) ?? []);
        if (first === undefined) continue;
        const other = others.find(({ json }) => !isSame(json, first.json));
        if (other === undefined) return first;
        throw new UsageError(`${path}: the type ${name} is ambiguous, because ${first.path} and ${other.path} differ`);
      }
    }
    return undefined;
  }

  #typesIn(path: string): Map<string, Named> {
    const file = this.#files.identify(path);
    if (file === undefined) return new Map();
    const known = this.#typesByFile.get(file);
    if (known !== undefined) return known;
    const types = new Map<string, Named>();
    const collect = (json: Json, namespace: string): Json => {
      const fullName = nameOf(json, namespace);
      if (fullName !== undefined && isJsonObject(json)) types.set(fullName, { json, fullName, path });
      return withInnerTypes(json, namespace, collect);
    };
    try {
      collect(parseJsonFile(path, this.#files.read(path)), "");
    } catch (error) {
      // A broken file in the same folder only matters if a type is missing.
      if (!(error instanceof UsageError)) throw error;
      this.#unreadable ??= error.message;
    }
    this.#typesByFile.set(file, types);
    return types;
  }
}

/** Returns the full name of a type that defines one. */
function nameOf(type: Json, namespace: string): string | undefined {
  const name = textMember(type, "name");
  if (name === undefined || !NAMED.test(textMember(type, "type") ?? "")) return undefined;
  const own = textMember(type, "namespace") ?? namespace;
  return name.includes(".") || own === "" ? name : `${own}.${name}`;
}

/** Returns the name that a type consists of, as in "Order" or {"type": "Order"}. */
function referenceIn(type: Json): string | undefined {
  if (typeof type === "string") return type;
  const kind = textMember(type, "type");
  return kind === undefined || NAMED.test(kind) || kind === "array" || kind === "map" ? undefined : kind;
}

function namespaceOf(fullName: string): string {
  return fullName.slice(0, Math.max(0, fullName.lastIndexOf(".")));
}

/** Returns a definition that keeps its namespace within another type. */
function placed({ json, fullName }: Named): Json {
  return { ...json, namespace: namespaceOf(fullName) };
}

function isSame(a: Json, b: Json): boolean {
  return ["fields", "symbols", "size"].every((name) => sameJson(member(a, name), member(b, name)));
}

/** Returns a copy of a type in which `replace` has replaced the types directly within it. */
function withInnerTypes(type: Json, namespace: string, replace: (inner: Json, namespace: string) => Json): Json {
  if (isJsonArray(type)) return type.map((branch) => replace(branch, namespace));
  if (!isJsonObject(type)) return type;
  const within = namespaceOf(nameOf(type, namespace) ?? `${namespace}.`);
  const withMember = (json: Json, name: string): Json => {
    const inner = member(json, name);
    return isJsonObject(json) && inner !== undefined ? { ...json, [name]: replace(inner, within) } : json;
  };
  const kind = type.type;
  if (kind === "array") return withMember(type, "items");
  if (kind === "map") return withMember(type, "values");
  const fields = type.fields;
  if (!isJsonArray(fields)) return type;
  return { ...type, fields: fields.map((field) => withMember(field, "type")) };
}
