// Checks written JSON against the events that a schema records, because its definition has only optional fields.
import type { AvroType } from "../avro-type.ts";
import { JsonConversion } from "../json/json-conversion.ts";
import { dialectOfDefinition, jsonTypeOf } from "../json/json-dialect.ts";
import { parseValue } from "../json/json-values.ts";
import { misfitError } from "../misfit.ts";
import { parseAvro } from "../parse.ts";
import { isObject } from "../plain-data.ts";
import { EVENTS_PROPERTY, type RecordedEvent } from "./events.ts";

type Properties = Readonly<Record<string, string>>;

interface Event {
  readonly path: string;
  readonly tags: readonly (readonly [path: string, values: readonly unknown[]])[];
  readonly type: AvroType;
}

/** A part of a value. */
interface Place {
  /** The path as events have it, such as `.lines[]`. */
  readonly path: string;
  /** The path for an error message. */
  readonly keys: readonly string[];
  /** The fields of the objects around the part, by their paths. */
  readonly fields: Readonly<Record<string, unknown>>;
}

/**
 * Returns the function that throws a `TypeError` if a JSON text has an event that does not fit its record, or an event
 * without its tags. Events with unknown tags pass, because producers add events without a new version. Returns `undefined`
 * if the schema records no events.
 */
export function eventChecker(definition: string, properties: Properties): ((source: string) => void) | undefined {
  const events = eventsOf(properties);
  // Events are recorded in the plain forms, and not in those of Java or Python.
  if (events.length === 0 || (dialectOfDefinition(definition, properties) ?? "plain") !== "plain") return undefined;
  const visit = (value: unknown, place: Place): void => {
    const { path, keys } = place;
    if (typeof value !== "object" || value === null || !events.some((event) => event.path.startsWith(path))) return;
    const entries = Object.entries(value);
    const fields = { ...place.fields, ...Object.fromEntries(entries.map(([key, part]) => [`${path}.${key}`, part])) };
    // An object can be a record or a map. Inner events come first, because only their tags tell what they lack.
    for (const [key, part] of entries)
      for (const step of [`.${key}`, "[]"]) visit(part, { path: path + step, keys: [...keys, key], fields });
    if (isObject(value)) check(events, value, { path, keys, fields });
  };
  return (source) => visit(parseValue(source), { path: "", keys: [], fields: {} });
}

function check(events: readonly Event[], value: object, { path, keys, fields }: Place): void {
  const isOwn = ([tag]: Event["tags"][number]): boolean => tag.startsWith(`${path}.`);
  const fits = ([tag, values]: Event["tags"][number]): boolean => values.includes(fields[tag] ?? null);
  const possible = events.filter((event) => event.path === path && event.tags.every((tag) => isOwn(tag) || fits(tag)));
  const event = possible.find(({ tags }) => tags.every(fits));
  if (event !== undefined) {
    const conversion = new JsonConversion("relay");
    conversion.convert(event.type, value);
    const [misfit] = conversion.misfits;
    if (misfit !== undefined) throw misfitError({ ...misfit, path: [...keys, ...misfit.path] });
    return;
  }
  const tags = possible.flatMap((other) => other.tags.filter(isOwn).map(([tag]) => tag));
  const [first] = tags;
  if (first !== undefined && tags.every((tag) => (fields[tag] ?? null) === null))
    throw misfitError({ path: [...keys, first.slice(path.length + 1)], problem: "is missing" });
}

/** Returns no events for a property that it cannot read, because any client can register one. */
function eventsOf(properties: Properties): Event[] {
  try {
    const events: RecordedEvent[] = JSON.parse(properties[EVENTS_PROPERTY] ?? "[]");
    return events.map(({ path, tags, definition }) => ({
      path: String(path),
      tags: Object.entries(tags).map(([tag, values]) => [tag, [...values]]),
      type: jsonTypeOf(parseAvro(JSON.stringify(definition), { lenient: true }), undefined),
    }));
  } catch {
    return [];
  }
}
