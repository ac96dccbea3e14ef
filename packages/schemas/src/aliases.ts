import {
  type AvroField,
  type AvroNamedType,
  type AvroRecord,
  type AvroType,
  branchName,
  namedTypes,
  repeatedName,
} from "./avro-type.ts";
import { whyInvalidDefault } from "./defaults.ts";
import type { WorkLimit } from "./limits.ts";
import { sameType } from "./same-type.ts";

/** Receives a reason why Java cannot rename the types of a writer. */
type Report = (code: "alias" | "name" | "default", path: string, message: string) => void;

/**
 * Returns a writer's type with the names that the reader's aliases give to its types and fields. As in Java, the alias of
 * a field only applies in a record of the same full name.
 */
export function applyAliases(reader: AvroType, writer: AvroType, work: WorkLimit, report: Report): AvroType {
  const typeNames = new Map<string, AvroNamedType>();
  const fieldNames = new Map<string, Map<string, string>>();
  for (const type of namedTypes(reader)) {
    for (const alias of type.aliases) typeNames.set(alias, type);
    const fields = type.kind === "record" ? type.fields : [];
    const renamed = new Map(fields.flatMap(({ name, aliases }) => aliases.map((alias) => [alias, name])));
    work.count(1 + type.aliases.length + fields.length + renamed.size);
    if (renamed.size > 0) for (const name of [type.fullName, ...type.aliases]) fieldNames.set(name, renamed);
  }
  if ((typeNames.size === 0 && fieldNames.size === 0) || sameType(reader, writer, work)) return writer;

  const copies = new Map<AvroType, AvroRecord>();
  const unfinished = new Set<AvroType>();

  // Java builds the renamed types with stricter rules than Pulsar parses them with.
  function checkName(name: string, path: string): void {
    if (name.includes("$")) report("name", path, `a reader with aliases cannot read the name ${name}, which has a $`);
  }

  function rename<T extends AvroNamedType>(type: T, path: string): T {
    const { name, namespace, fullName } = typeNames.get(type.fullName) ?? type;
    checkName(name, path);
    return { ...type, name, namespace, fullName };
  }

  function copyRecord(record: AvroRecord, path: string): AvroRecord {
    const fields: AvroField[] = [];
    const result = { ...rename(record, path), fields };
    copies.set(record, result);
    unfinished.add(result);
    for (const original of record.fields) {
      const name = fieldNames.get(result.fullName)?.get(original.name) ?? original.name;
      const at = fieldPath(path, name);
      const field = { ...original, name, type: copy(original.type, at) };
      checkName(name, at);
      const invalid = whyInvalidDefault(field, unfinished, work);
      if (invalid !== undefined) report("default", at, invalid);
      fields.push(field);
    }
    unfinished.delete(result);
    const twice = repeatedName(fields.map(({ name }) => name));
    if (twice !== undefined) {
      report("alias", fieldPath(path, twice), "two fields of the writer match this field's name and aliases");
    }
    return result;
  }

  function copy(type: AvroType, path: string): AvroType {
    return work.nested(() => {
      switch (type.kind) {
        case "record":
          return copies.get(type) ?? copyRecord(type, path);
        case "enum":
        case "fixed":
          return typeNames.has(type.fullName) ? rename(type, path) : type;
        case "array":
          return { ...type, items: copy(type.items, `${path}[]`) };
        case "map":
          return { ...type, values: copy(type.values, `${path}{}`) };
        case "union": {
          const branches = type.branches.map((branch) => copy(branch, path));
          const twice = repeatedName(branches.map(branchName));
          if (twice !== undefined) report("alias", path, `two branches of the writer match ${twice} and its aliases`);
          return { kind: "union", branches };
        }
        default:
          return type;
      }
    });
  }

  return copy(writer, "");
}

export function fieldPath(record: string, field: string): string {
  return record === "" ? field : `${record}.${field}`;
}
