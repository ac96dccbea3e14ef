import {
  type AvroType,
  defaultValue,
  inBranch,
  type Json,
  jsonForm,
  LimitError,
  logicalTextOf,
  parseJson,
  WorkLimit,
} from "@pulsewire/schemas";

const SIMPLE = { null: null, boolean: false, int: 0, long: 0, float: 0, double: 0, string: "", bytes: "" } as const;
const NIL_UUID = "00000000-0000-0000-0000-000000000000";

/** Maximum number of values, and of bytes in fixed types, in a new form. A short definition can describe billions. */
const VALUES_MAX = 10_000;

/** Returns the value with which a form for a type starts. */
export function firstValue(root: AvroType): Json {
  const work = new WorkLimit();
  const enclosing = new Set<AvroType>();
  let left = VALUES_MAX;
  const first = (type: AvroType): unknown => {
    left -= type.kind === "fixed" ? type.size : 1;
    if (left < 0) return null;
    const logical = logicalTextOf(type);
    if (logical?.kind === "uuid") return NIL_UUID;
    if (logical !== undefined) return logical.format(logical.kind === "decimal" ? Uint8Array.of(0) : 0);
    switch (type.kind) {
      case "union": {
        const branch = type.branches.find(({ kind }) => kind === "null") ?? type.branches[0];
        return branch === undefined ? null : inBranch(type, branch, first(branch));
      }
      case "record": {
        // A record that contains itself has no end.
        if (enclosing.has(type)) return null;
        enclosing.add(type);
        const fields = work.nested(() => type.fields.map((f) => [f.name, defaultValue(f, work) ?? first(f.type)]));
        enclosing.delete(type);
        return Object.fromEntries(fields);
      }
      case "enum":
        return type.symbols[0] ?? "";
      case "array":
        return [];
      case "map":
        return {};
      case "fixed":
        return "00".repeat(type.size);
      default:
        return SIMPLE[type.kind];
    }
  };
  try {
    return asJson(first(root));
  } catch (error) {
    if (error instanceof LimitError) return null;
    throw error;
  }
}

/** Returns a value as the form holds it, where whole numbers are `bigint`. */
function asJson(value: unknown): Json {
  if (typeof value === "bigint") return value;
  if (Array.isArray(value)) return value.map(asJson);
  const form = jsonForm(value);
  if (typeof form !== "object" || form === null) return parseJson(JSON.stringify(form));
  return Object.fromEntries(Object.entries(form).map(([key, part]) => [key, asJson(part)]));
}
