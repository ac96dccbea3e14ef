import { type AvroType, alternativesOf, branchesOf, isAvroName, isOpaque, type Shape } from "@pulsewire/schemas";
import { joined } from "../cluster/field-pairs.ts";

/** Maximum number of fields in a line. */
const LISTED_MAX = 8;

const TEXTS = {
  values: ["Enum values and event types", "Deploy consumers before you send a new one, or give an enum .catch()."],
  members: [
    "Required fields of a union's members",
    "Make a new field optional, or give the union a discriminator and upload it.",
  ],
  required: ["Required here, but optional in the topic", "A message without it fails, unless you add a default."],
  forms: ["Dates, bigints, bytes, tuples and unusual keys", "Use a new field instead of changing such a type or key."],
  opaque: ["Opaque parts", "Every change passes, so deploy consumers that read both forms first."],
  refinements: ["Refinements, such as .max()", "Loosen them in consumers first, and tighten them in producers first."],
} as const;

/** A kind of rule that a validator has and the registry does not check. */
export interface BlindSpot {
  readonly kind: keyof typeof TEXTS;
  /** Paths, of which an empty one is the whole value. A shape does not show which fields have refinements. */
  readonly fields: readonly string[];
  readonly advice: string;
}

/**
 * Returns what a validator demands beyond the topic's definition, whose versions have the given types.
 * @param events The members of unions that are checked as plain objects, with the types that they have there.
 */
export function blindSpots(
  shape: Shape,
  types: readonly AvroType[],
  events: ReadonlyMap<Shape, readonly AvroType[]>,
): BlindSpot[] {
  const found = new Map(Object.keys(TEXTS).map((kind) => [kind as BlindSpot["kind"], new Set<string>()]));
  const seen = new Set<Shape>();
  const places = [{ shapes: [shape], types, path: "" }];
  for (const place of places) {
    const { path } = place;
    const all = alternativesOf({ kind: "union", members: place.shapes });
    const separate = all.length > 1 ? all.filter((member) => events.has(member)) : [];
    places.push(...separate.map((event) => ({ shapes: [event], types: events.get(event) ?? [], path })));
    const members = all.filter((member) => !separate.includes(member));
    const branches = place.types.flatMap(branchesOf);
    if (members.some((member) => "values" in member && member.values !== undefined)) found.get("values")?.add(path);
    if (branches.some(isOpaque) && members.length > 0 && separate.length === 0) found.get("opaque")?.add(path);
    if (members.some((member) => /date|bigint|bytes/.test(member.kind) || ("first" in member && member.first)))
      found.get("forms")?.add(path);
    if (members.every((member) => seen.has(member))) continue;
    for (const member of members) seen.add(member);

    const objects = members.flatMap((member) => (member.kind === "object" && member.fields ? [member.fields] : []));
    const registered = branches.flatMap((branch) => (branch.kind === "record" ? branch.fields : []));
    const fields = objects.flat();
    for (const name of new Set(fields.map((field) => field.name))) {
      if (!isAvroName(name)) found.get("forms")?.add(joined(path, name));
      const own = fields.filter((field) => field.name === name);
      const theirs = registered.filter((field) => field.name === name).map(({ type }) => type);
      const required = own.filter((field) => field.presence === "required" && !takesNothing(field.shape)).length;
      const isOptional = theirs.some((type) => takesNull(type) && !branchesOf(type).some(isOpaque));
      if (required > 0 && objects.length > 1 && (isOptional || required < objects.length))
        found.get("members")?.add(joined(path, name));
      else if (required > 0 && isOptional) found.get("required")?.add(joined(path, name));
      places.push({ shapes: own.map((field) => field.shape), types: theirs, path: joined(path, name) });
    }
    places.push(
      {
        shapes: members
          .flatMap((own) => (own.kind === "array" || own.kind === "set" ? [own.first, own.items, own.last] : []))
          .flatMap((part) => part ?? []),
        types: branches.flatMap((branch) => (branch.kind === "array" ? branch.items : [])),
        path: `${path}[]`,
      },
      {
        shapes: members.flatMap((own) => (own.kind === "object" || own.kind === "map" ? (own.items ?? []) : [])),
        types: branches.flatMap((branch) => (branch.kind === "map" ? branch.values : [])),
        path: `${path}{}`,
      },
    );
  }
  return [...found]
    .filter(([kind, fields]) => fields.size > 0 || kind === "refinements")
    .map(([kind, fields]) => ({ kind, fields: [...fields], advice: TEXTS[kind][1] }));
}

export function blindSpotLine({ kind, fields, advice }: BlindSpot): string {
  const listed = fields.slice(0, LISTED_MAX).map((path) => path || "the whole value");
  if (fields.length > LISTED_MAX) listed.push(`and ${fields.length - LISTED_MAX} more`);
  return `${TEXTS[kind][0]}${listed.length === 0 ? "" : `: ${listed.join(", ")}`}. ${advice}`;
}

const takesNull = (type: AvroType): boolean => branchesOf(type).some(({ kind }) => kind === "null");
const takesNothing = (shape: Shape): boolean =>
  alternativesOf(shape).some(({ kind }) => kind === "null" || kind === "undefined" || kind === "any");
