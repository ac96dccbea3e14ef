import { type AvroField, type AvroType, branchName, partsOf } from "./avro-type.ts";
import { sameJson } from "./json/json.ts";
import { WorkLimit } from "./limits.ts";

/**
 * Returns whether Pulsar treats two definitions as one version. Documentation, aliases and the default of an enum do not
 * matter. All other properties do. Throws a `RangeError` above the limit of work.
 */
export function sameType(a: AvroType, b: AvroType, work: WorkLimit = new WorkLimit()): boolean {
  return matchEverywhere(a, b, work, (x, y) => {
    if (branchName(x) !== branchName(y)) return false;
    if (x.kind !== "union" && y.kind !== "union" && !sameJson(x.properties, y.properties)) return false;
    return x.kind !== "record" || y.kind !== "record" || x.fields.every((field, i) => sameField(field, y.fields[i]));
  });
}

/** Returns whether two types have the same encoding and the same names, apart from namespaces. */
export function sameLayout(a: AvroType, b: AvroType, work: WorkLimit): boolean {
  return matchEverywhere(a, b, work, (x, y) => {
    if ("name" in x && "name" in y && x.name !== y.name) return false;
    return x.kind !== "record" || y.kind !== "record" || x.fields.every(({ name }, i) => name === y.fields[i]?.name);
  });
}

function sameField(a: AvroField, b: AvroField | undefined): boolean {
  return (
    a.name === b?.name && a.order === b.order && sameJson(a.default, b.default) && sameJson(a.properties, b.properties)
  );
}

/** Walks two types side by side. Returns whether they have the same structure, and all pairs of their parts match. */
function matchEverywhere(
  a: AvroType,
  b: AvroType,
  work: WorkLimit,
  matches: (a: AvroType, b: AvroType) => boolean,
): boolean {
  const seen = new Map<AvroType, Set<AvroType>>();
  const waiting: [AvroType, AvroType][] = [[a, b]];
  for (let pair = waiting.pop(); pair !== undefined; pair = waiting.pop()) {
    const [x, y] = pair;
    if (x.kind !== y.kind) return false;
    if ("fullName" in x) {
      const partners = seen.get(x) ?? new Set();
      if (partners.has(y)) continue;
      seen.set(x, partners.add(y));
    }
    const [ours, theirs] = [partsOf(x), partsOf(y)];
    work.count(1 + ours.length + theirs.length + (x.kind === "enum" ? x.symbols.length : 0));
    if (ours.length !== theirs.length || !matches(x, y)) return false;
    if (x.kind === "fixed" && y.kind === "fixed" && x.size !== y.size) return false;
    if (x.kind === "enum" && y.kind === "enum" && !sameJson(x.symbols, y.symbols)) return false;
    for (const [i, part] of ours.entries()) waiting.push([part, theirs[i] as AvroType]);
  }
  return true;
}
