// The definition of a union has only optional fields, and no tags. A property of the schema therefore records each event
// as a plain object, so that `apply` and `schema check` can compare it. Pulsar stores properties, but does not compare them.
import { alternativesOf, isRecord, shapesUnder } from "./alternatives.ts";
import { avroDefinition } from "./avro-definition.ts";
import type { ObjectShape, Shape } from "./shape.ts";

export const EVENTS_PROPERTY = "pulsewire.events";
/** Maximum length of the property. A schema must fit into a frame and into an entry of a ledger. */
const PROPERTY_LENGTH_MAX = 250_000;

/** The values that select an event, and the events around it, by the paths of their fields. */
export type Tags = Readonly<Record<string, readonly unknown[]>>;

/** An object that tags tell from the other objects at its path. */
export interface UnionEvent {
  /** Such as `.lines[]`. Empty for the whole value. */
  readonly path: string;
  readonly tags: Tags;
  readonly shape: ObjectShape;
  /** Whether no other object has the path. A union that has lost its other events leaves such an object. */
  readonly isAlone: boolean;
}

/** An item of the property. */
export interface RecordedEvent extends Pick<UnionEvent, "path" | "tags"> {
  /** The Avro definition of the event as a plain object. */
  readonly definition: object;
}

/** Returns the events in a shape, each at the first path that has it. */
export function eventsIn(root: Shape): UnionEvent[] {
  const events: UnionEvent[] = [];
  const seen = new Set<Shape>();
  const places: [Shape, string, Tags][] = [[root, "", {}]];
  for (const [place, path, outer] of places) {
    const members = alternativesOf(place);
    if (members.every((member) => seen.has(member))) continue;
    const objects = members.filter(isRecord);
    const literals = objects.map((object) => literalsOf(object, path));
    for (const shape of members) {
      seen.add(shape);
      if (!isRecord(shape)) {
        for (const part of shapesUnder(shape)) places.push([part, `${path}[]`, outer]);
        continue;
      }
      const own = literals[objects.indexOf(shape)] as Tags;
      const others = literals.filter((other) => other !== own);
      // A literal can tell the event from a later one. Other enums would only make the property long.
      const telling = Object.entries(own).filter(
        ([key, values]) => values.length === 1 || others.some((other) => areApart({ [key]: values }, other)),
      );
      const tags = { ...outer, ...Object.fromEntries(telling) };
      if (others.every((other) => areApart(own, other)))
        events.push({ path, tags, shape, isAlone: others.length === 0 });
      for (const field of shape.fields) places.push([field.shape, `${path}.${field.name}`, tags]);
    }
  }
  return events;
}

/** Returns whether no message can have the tags of both events. */
export function areApart(a: Tags, b: Tags): boolean {
  return Object.entries(a).some(([key, values]) => b[key]?.every((value) => !values.includes(value)));
}

export function recordedEvent({ path, tags, shape }: UnionEvent): RecordedEvent {
  return { path, tags, definition: avroDefinition(shape, "Event") };
}

/** Returns the properties that record events. They are empty if there are no events, or too many. */
export function eventProperties<T>(events: readonly T[], record: (event: T) => RecordedEvent): Record<string, string> {
  let text = "";
  // Each event of a recursive union contains all others, so this stops at the limit.
  for (const event of events) {
    text += `,${JSON.stringify(record(event))}`;
    if (text.length >= PROPERTY_LENGTH_MAX) return {};
  }
  return text === "" ? {} : { [EVENTS_PROPERTY]: `[${text.slice(1)}]` };
}

/** Returns the values of the fields that are literals or enums. */
function literalsOf({ fields = [] }: ObjectShape, path: string): Tags {
  const entries = fields.map(({ name, shape }): [string, unknown[]] => [
    `${path}.${name}`,
    alternativesOf(shape).flatMap(
      (own) => ("values" in own && own.values) || (own.kind === "undefined" || own.kind === "null" ? null : undefined),
    ),
  ]);
  const isLiteral = (value: unknown): boolean => value === null || /string|number|boolean/.test(typeof value);
  return Object.fromEntries(entries.filter(([, values]) => values.length > 0 && values.every(isLiteral)));
}
