import { type Field, type Generator, type Model, partsOf } from "./model.ts";

/** The start of the names of fields that only some versions have. */
export const ADDED = "added";

/** Returns a function that changes a part of a model, or `false` if the edit does not apply to it. */
type Edit = (part: Model, generator: Generator) => false | (() => unknown);

const retyped =
  (from: Model["kind"], kind: Model["kind"]): Edit =>
  (part) =>
    part.kind === from && (() => Object.assign(part, { kind }));

const ofField =
  (applies: (field: Field) => boolean, change: (field: Field, fields: Field[]) => unknown): Edit =>
  (part) =>
    part.kind === "object" && part.fields.some(applies) && (() => change(part.fields.find(applies)!, part.fields));

const ofString = (from: Field["presence"], presence: Field["presence"]): Edit =>
  ofField(
    (field) => field.model.kind === "string" && field.presence === from,
    (field) => Object.assign(field, { presence }),
  );

const HARMLESS: Record<string, Edit> = {
  "change nothing": () => () => undefined,
  "reorder fields": (part) => part.kind === "object" && (() => part.fields.reverse()),
  "reorder members": (part) => (part.kind === "union" || part.kind === "events") && (() => part.parts.reverse()),
  "add an event": (part, generator) =>
    part.kind === "events" && (() => generator.insert(part.parts, generator.event(2))),
  "switch the kind of union": (part) =>
    part.kind === "events" && (() => Object.assign(part, { isDiscriminated: !part.isDiscriminated })),
  "add an enum value": (part, generator) =>
    part.kind === "enum" && part.values.length > 1 && (() => generator.insert(part.values, generator.unique("val"))),
  "add an optional field": (part, generator) =>
    part.kind === "object" &&
    (() =>
      generator.insert(part.fields, {
        name: generator.unique(ADDED),
        model: generator.model(1),
        presence: "optional",
      })),
  "remove an optional field": ofField(
    ({ name }) => name.startsWith(ADDED),
    (field, fields) => fields.splice(fields.indexOf(field), 1),
  ),
  "add a default": ofString("required", "defaulted"),
  "remove a default": ofString("defaulted", "required"),
  "remove a bound": retyped("int", "long"),
  "add a bound": retyped("long", "int"),
  "add a refinement": retyped("string", "checked"),
};

/** The field `subject` before and after each edit that breaks old or new programs. */
export const HARMFUL: Record<string, [Field | undefined, Field | undefined]> = {
  "add a required field": [undefined, subject("string")],
  "remove a required field": [subject("string"), undefined],
  "make a field optional": [subject("string"), subject("string", "optional")],
  "change the type of a field": [subject("string"), subject("boolean")],
  "change the type of an optional field": [subject("boolean", "optional"), subject("string", "optional")],
};

function subject(kind: "string" | "boolean", presence: Field["presence"] = "required"): Field {
  return { name: "subject", model: { kind }, presence };
}

export interface Version {
  readonly edit: string;
  readonly model: Model;
}

/** Returns a model, followed by the results of harmless edits that build on each other. */
export function history(first: Model, edits: number, generator: Generator): Version[] {
  const within = (model: Model): Model[] => [model, ...partsOf(model).flatMap(within)];
  const versions = [{ edit: "first", model: first }];
  while (versions.length <= edits) {
    const model = structuredClone(versions.at(-1)!.model);
    const [edit, changeOf] = generator.pick(Object.entries(HARMLESS));
    const changes = within(model).flatMap((part) => changeOf(part, generator) || []);
    if (changes.length === 0) continue;
    generator.pick(changes)();
    versions.push({ edit, model });
  }
  return versions;
}
