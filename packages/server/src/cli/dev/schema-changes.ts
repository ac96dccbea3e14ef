import { type AvroField, type AvroType, branchesOf, branchName, isNamed } from "@pulsewire/schemas";
import { avroDefinition, hasAvroDefinition } from "../../broker/schemas/schema-definition.ts";
import { type SchemaInfo, schemaTypeName } from "../../broker/schemas/schema-info.ts";

/** Maximum number of types to compare. A definition can use one record in many places. */
const PAIRS_MAX = 10_000;

/** Returns a line for each difference between two schemas. Knows the fields of definitions in Avro's notation only. */
export function schemaChanges(earlier: SchemaInfo, later: SchemaInfo): string[] {
  if (earlier.type !== later.type)
    return [`~ the type: ${schemaTypeName(earlier.type)}, now ${schemaTypeName(later.type)}`];
  if (!hasAvroDefinition(later.type)) return [];
  const before = avroDefinition(earlier, { lenient: true });
  const after = avroDefinition(later, { lenient: true });
  if (before instanceof Error || after instanceof Error) return [];
  const changes: string[] = [];
  const compared = new Set<AvroType>();
  const pairs = [{ before, after, path: "" }];
  for (const { before, after, path } of pairs) {
    if (pairs.length > PAIRS_MAX) break;
    if (typeText(before) !== typeText(after))
      changes.push(`~ ${path || "the value"}: ${typeText(before)}, now ${typeText(after)}`);
    for (const now of branchesOf(after)) {
      const old = counterpart(now, before);
      if (old?.kind === "array" && now.kind === "array")
        pairs.push({ before: old.items, after: now.items, path: `${path}[]` });
      if (old?.kind === "map" && now.kind === "map")
        pairs.push({ before: old.values, after: now.values, path: `${path}{}` });
      if (old?.kind === "enum" && now.kind === "enum" && String(old.symbols) !== String(now.symbols)) {
        changes.push(`~ ${path || "the value"}: ${old.symbols.join(" | ")}, now ${now.symbols.join(" | ")}`);
      }
      if (old?.kind !== "record" || now.kind !== "record" || compared.has(now)) continue;
      compared.add(now);
      const pathOf = ({ name }: AvroField): string => (path === "" ? name : `${path}.${name}`);
      const left = new Map(old.fields.map((field) => [field.name, field]));
      for (const field of now.fields) {
        const [same] = [field.name, ...field.aliases].flatMap((name) => left.get(name) ?? []);
        if (same === undefined) changes.push(`+ ${pathOf(field)}: ${fieldText(field)}`);
        else pairs.push({ before: same.type, after: field.type, path: pathOf(field) });
        left.delete(same?.name ?? "");
      }
      for (const field of left.values()) changes.push(`- ${pathOf(field)}: ${fieldText(field)}`);
    }
  }
  return changes;
}

/** Returns the branch of an earlier type with the same name, or else the only one of the same kind. */
function counterpart(branch: AvroType, earlier: AvroType): AvroType | undefined {
  const alike = branchesOf(earlier).filter(({ kind }) => kind === branch.kind);
  return alike.length === 1 ? alike[0] : alike.find((other) => branchName(other) === branchName(branch));
}

function fieldText(field: AvroField): string {
  return `${typeText(field.type)}, ${field.default === undefined ? "required" : "optional"}`;
}

function typeText(type: AvroType): string {
  if (type.kind === "union") return type.branches.map(typeText).join(" or ");
  return isNamed(type) ? `${type.kind} ${type.name}` : (type.logicalType ?? type.kind);
}
