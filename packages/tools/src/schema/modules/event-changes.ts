// Checks each event of a union as if it were a plain object on a topic of its own, whose versions are those that record it.
import {
  type AvroType,
  areApart,
  EVENTS_PROPERTY,
  eventProperties,
  eventsIn,
  jsonTypeOf,
  negotiate,
  type Version as Offered,
  type RecordedEvent,
  recordedEvent,
  type Shape,
  type UnionEvent,
} from "@pulsewire/schemas";
import { avroTypeOf, type Definition, type Version } from "@pulsewire/workbench/schemas/definition";
import { type Change, conflictLines } from "../cluster/report.ts";
import type { Finding, SchemaRules } from "../schema-rules.ts";

/** What the events of a validator change on a topic. */
export interface EventChanges {
  readonly isCompatible: boolean;
  /** Which fields of which events break which readers. */
  readonly lines: readonly string[];
  /** The properties that record the events. */
  readonly properties: Definition["properties"];
  /** Whether the topic already records each event as it is. */
  readonly isRecorded: boolean;
}

/** An event as a version records it. */
type Earlier = RecordedEvent & Version;

interface Outcome {
  readonly recorded: RecordedEvent;
  readonly findings: readonly Finding[];
  readonly isCompatible: boolean;
}

/** Compares the events of a validator with those that the versions of a topic record. */
export async function eventChanges(change: Change, shape: Shape): Promise<EventChanges> {
  const { registry, rules, topic, versions } = change;
  const earlier = versions.flatMap(eventsOfVersion);
  const outcomes: Outcome[] = [];
  const known = new Set(earlier.map(textOf));
  let strategy: Promise<string | undefined> | undefined;
  for (const event of eventsIn(shape)) {
    const history = earlier.filter((other) => isSameEvent(event, other));
    if (event.isAlone && history.length === 0) continue;
    const recorded = recordedEvent(event);
    if (history.length === 0 || known.has(textOf(recorded))) {
      outcomes.push({ recorded, findings: [], isCompatible: true });
    } else {
      strategy ??= registry.strategy(topic, versions.at(-1) as Version);
      outcomes.push(outcomeOf(event, history, rules, await strategy));
    }
  }
  const rejected = outcomes.filter(({ isCompatible }) => !isCompatible);
  const properties = eventProperties(outcomes, ({ recorded }) => recorded);
  return {
    isCompatible: rejected.length === 0,
    lines: (rejected.length > 0 ? rejected : outcomes).flatMap(linesOf),
    properties,
    isRecorded: !(EVENTS_PROPERTY in properties) || outcomes.every(({ recorded }) => known.has(textOf(recorded))),
  };
}

/** Returns the events that the check covers on a topic, each with its own type and the newest one that is recorded. */
export function checkedEvents(shape: Shape, versions: readonly Version[]): Map<Shape, AvroType[]> {
  const earlier = versions.flatMap(eventsOfVersion);
  const events = versions.length > 0 && earlier.length === 0 ? [] : eventsIn(shape).filter(({ isAlone }) => !isAlone);
  return new Map(
    events.map((event) => {
      const newest = earlier.findLast((other) => isSameEvent(event, other));
      const definitions = [recordedEvent(event), newest ?? []].flat().map(({ definition }) => definition);
      return [event.shape, definitions.map((own) => jsonTypeOf(avroTypeOf(JSON.stringify(own)), undefined))];
    }),
  );
}

/** Makes the offers of a producer: first the event's own definition, and then an extension of a recorded one. */
function outcomeOf(event: UnionEvent, history: readonly Earlier[], rules: SchemaRules, strategy?: string): Outcome {
  const recorded = recordedEvent(event);
  const own = JSON.stringify(recorded.definition);
  // An event can take the place of several, if its tag has the values of them all.
  const newest = history.filter(({ version }) => version === history.at(-1)?.version);
  const histories = newest.map((last) => [
    ...history.filter((other) => other.version < last.version && isSameEvent(last, other)),
    last,
  ]);
  const objectionsTo = (schema: string, under: string | undefined): Finding[] =>
    histories
      .filter((versions) => versions.every((version) => version.schema !== schema))
      .flatMap((versions) =>
        rules.objectionsTo({ definition: { type: "JSON", schema, properties: {} }, versions }, under),
      );
  const accepted = (schema: string): Outcome => ({
    recorded: { ...recorded, definition: JSON.parse(schema) },
    findings: objectionsTo(schema, "FULL"),
    isCompatible: true,
  });
  const findings = objectionsTo(own, strategy);
  if (findings.length === 0) return accepted(own);
  const latestFirst = history.toReversed().map(({ schema }) => offered(schema));
  const { extended } = negotiate("fallback", offered(own), event.shape, latestFirst);
  if (extended !== undefined && objectionsTo(extended, strategy).length === 0) return accepted(extended);
  return { recorded, findings, isCompatible: false };
}

function offered(text: string): Offered {
  return { kind: "JSON", text, type: avroTypeOf(text), dialect: undefined, isClass: false, strict: undefined };
}

/** Returns whether a message can have the tags of both. If the discriminator has another name now, its values decide. */
function isSameEvent(a: Pick<UnionEvent, "path" | "tags">, b: RecordedEvent): boolean {
  if (a.path !== b.path || areApart(a.tags, b.tags)) return false;
  const innerValues = ({ path, tags }: typeof a): unknown[] =>
    Object.entries(tags).flatMap(([key, values]) => (key.startsWith(`${path}.`) ? values : []));
  const theirs = innerValues(b);
  return innerValues(a).some((value) => theirs.includes(value));
}

function textOf({ path, tags, definition }: RecordedEvent): string {
  return JSON.stringify([path, tags, definition]);
}

/** Returns no events for a property that it cannot read, because any client can register one. */
function eventsOfVersion(version: Version): Earlier[] {
  try {
    const events: RecordedEvent[] = JSON.parse(version.properties[EVENTS_PROPERTY] ?? "[]");
    return events.map(({ path, tags, definition }) => {
      const schema = JSON.stringify(definition);
      if (avroTypeOf(schema).kind !== "record" || !Object.values(tags).every(Array.isArray))
        throw new TypeError(schema);
      return { ...version, path, tags, definition, schema, properties: {} };
    });
  } catch {
    return [];
  }
}

function linesOf({ recorded: { tags }, findings }: Outcome): string[] {
  if (findings.length === 0) return [];
  const names = Object.entries(tags).map(
    ([key, values]) => `${key.replace(/^\./, "")} ${values.map((value) => JSON.stringify(value)).join(" or ")}`,
  );
  const details = conflictLines(findings).filter((line) => line !== "");
  return [`The event with ${names.join(" and ")} has changed.`, ...details.map((line) => `  ${line}`)];
}
