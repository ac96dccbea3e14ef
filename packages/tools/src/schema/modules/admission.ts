import type { SchemaInfo, SchemaTypeName } from "@pulsewire/client";
import type { Shape } from "@pulsewire/schemas";
import type { Definition } from "@pulsewire/workbench/schemas/definition";
import { topicOf } from "../../admin/row.ts";
import { printedCommand } from "../../target/printed-command.ts";
import { ROUNDS } from "../cluster/avro-breaks.ts";
import { blockage, knownVersion, requireFittingDefaults } from "../cluster/change.ts";
import { type Change, conflictLines, reportOf, wrongValueLines, wrongValues } from "../cluster/report.ts";
import type { Finding } from "../schema-rules.ts";
import { eventChanges } from "./event-changes.ts";
import type { Offer, Offers, Question } from "./module-host.ts";
import { revisionOf, textBeforeRevision } from "./revisions.ts";

/** A topic with its versions. */
export type Subject = Omit<Change, "definition">;

/** Whether the broker accepts a client, and whether the strategy allows the events of a producer. */
export interface Admission {
  readonly isAccepted: boolean;
  /** A summary, which can be empty, and then the details. */
  readonly lines: readonly string[];
  /** The schema that producers use, or would use after an upload. */
  readonly definition?: Definition;
  /** Whether it is a KEY_VALUE schema with spaces. The REST API removes them, and Pulsar compares the bytes. */
  readonly hasSpaces?: boolean;
  /** The version that `definition` already is. */
  readonly version?: number;
  /** Whether only its events keep a producer from being accepted. The broker does not check them. */
  readonly connectsAnyway?: boolean;
  /** Where readers would get wrong values from a producer's schema. The lines name them, and the broker does not mind. */
  readonly wrongValues?: readonly Finding[];
}

const accepted = (...lines: string[]): Admission => ({ isAccepted: true, lines });
const rejected = (...lines: string[]): Admission => ({ isAccepted: false, lines });

/** Why a schema with `hasSpaces` cannot be uploaded. */
export const SPACES_REMOVED: string =
  "the admin API removes the spaces from a KEY_VALUE schema. Pass the definitions of its key and value as objects";

function uploadCommand({ registry }: Subject): string {
  return printedCommand(registry.target, "schema upload", ["MODULE"]);
}

function noUpdates(subject: Subject): string {
  return `The schema is not registered, and automatic updates are off. Run \`${uploadCommand(subject)}\` first.`;
}

/** Returns what happens to a producer, which makes a second offer if the broker rejects its first. */
export async function admitProducer(
  subject: Subject,
  { producer, fallback, shape }: Pick<Offers, "producer" | "fallback"> & Partial<Pick<Offers, "shape">>,
): Promise<Admission> {
  const offered = await admitOffers(subject, producer, fallback);
  const used = offered.definition ?? changeOf(subject, producer.info)?.definition;
  const misread = used === undefined ? [] : await wrongValues({ ...subject, definition: used });
  // A validator's whole numbers are doubles already, although its definition calls them longs.
  const wrong = misread.filter(({ message }) => shape === undefined || !message.endsWith(ROUNDS));
  const admission = { ...offered, lines: [...offered.lines, ...wrongValueLines(wrong)], wrongValues: wrong };
  const { definition, version } = admission;
  if (shape !== undefined) return definition ? withEvents({ ...subject, definition }, admission, shape) : admission;
  return fallback === undefined && version === undefined ? withOriginal(subject, producer, admission) : admission;
}

/**
 * A letter topic follows the latest version of its source. If that is a revision, most letters have the version that it
 * has copied, so the topic gets that version first.
 */
async function withOriginal(subject: Subject, { info }: Offer, admission: Admission): Promise<Admission> {
  const change = changeOf(subject, info);
  const text = change && textBeforeRevision(change.definition);
  if (info === undefined || text === undefined) return admission;
  const original = await admitWriter(subject, { info: { ...info, schema: Buffer.from(text) } });
  const isDone = original.definition === undefined || original.version !== undefined;
  return isDone && admission.definition !== undefined ? admission : original;
}

/** Adds the check of a union's events, and the property that records them for the next check. */
async function withEvents(change: Change, admission: Admission, shape: Shape): Promise<Admission> {
  const { registry, topic, definition, versions } = change;
  const { isCompatible, lines: details, properties, isRecorded } = await eventChanges(change, shape);
  if (!isCompatible) {
    return {
      ...rejected("The strategy rejects an event.", ...details),
      connectsAnyway: admission.isAccepted,
    };
  }
  const lines = [...admission.lines, ...details];
  const latest = versions.at(-1);
  if (admission.version === undefined || latest === undefined) {
    const recording = { ...definition, properties: { ...definition.properties, ...properties } };
    return { ...admission, lines, definition: recording };
  }
  const revision = isRecorded ? undefined : revisionOf(latest, properties);
  if (revision === undefined || !(await registry.test(topic, revision)).isCompatible) return { ...admission, lines };
  const purpose = "`apply` and `schema upload` record the events of the union in a copy of the latest version.";
  const { version: _, ...unregistered } = admission;
  return { ...unregistered, lines: [...lines, purpose], definition: revision };
}

async function admitOffers(subject: Subject, producer: Offer, fallback: Offer | undefined): Promise<Admission> {
  const first = await admitWriter(subject, producer);
  if (first.isAccepted || producer.error !== undefined || fallback === undefined) return first;
  const second = await admitWriter(subject, fallback);
  return second.isAccepted || first.definition === undefined ? second : first;
}

async function admitWriter(subject: Subject, { info, error }: Offer): Promise<Admission> {
  const { registry, topic, versions } = subject;
  if (error !== undefined) return rejected("", error);
  const change = changeOf(subject, info);
  if (change === undefined) {
    return versions.length > 0 && (await registry.requiresSchema(topic))
      ? rejected("They have no schema, and the topic requires one (schemaValidationEnforced).")
      : accepted(
          versions.length > 0 ? "They have no schema, so nothing checks their messages." : "They have no schema.",
        );
  }
  const { definition } = change;
  await requireFittingDefaults(change);
  const blocked = blockage(change);
  if (blocked !== undefined) throw blocked;
  const hasSpaces = Buffer.compare(subject.rules.bytesOf(definition), (info as SchemaInfo).schema) !== 0;
  const known = await (hasSpaces ? versionWithSpaces : knownVersion)(change);
  if (known !== undefined) return { ...accepted(`They use version ${known}.`), definition, hasSpaces, version: known };
  const tested = await registry.test(topic, definition);
  // Without its spaces, a new schema can pass the test as the latest version.
  const isFrozen = hasSpaces && versions.length > 0 && tested.strategy === "ALWAYS_INCOMPATIBLE";
  const verdict = isFrozen ? { ...tested, isCompatible: false } : tested;
  const details = (await reportOf(change, verdict)).slice(1);
  if (!verdict.isCompatible) return rejected("", ...details);
  const admission = (await registry.allowsUpdates(topic))
    ? accepted(`They register ${versions.length === 0 ? "the first schema" : "a new version"}.`, ...details)
    : rejected(noUpdates(subject), ...details);
  return { ...admission, definition, hasSpaces };
}

/** Returns what happens to a consumer that subscribes now, before a producer of its definition has connected. */
export async function admitConsumer(
  subject: Subject,
  offers: Offers,
  strategy: string | undefined,
): Promise<Admission> {
  const { registry, rules, topic, versions } = subject;
  const { info, error, problem } = offers.consumer;
  if (error !== undefined) return rejected("", error);
  const change = changeOf(subject, info);
  if (change === undefined) return accepted("");
  if (versions.length > 0) {
    const objections = rules.objectionsToConsumer(change, strategy);
    const problems = problem === undefined ? [] : [problem];
    if (objections.length === 0) return accepted("", ...problems);
    return rejected("", ...(problem === undefined ? conflictLines(objections) : problems));
  }
  if (!(await registry.isInUse(topic)))
    return (await registry.allowsUpdates(topic)) ? accepted("") : rejected(noUpdates(subject));
  return strategy === "ALWAYS_COMPATIBLE"
    ? accepted("")
    : rejected(`The topic is in use without a schema. Start a producer or run \`${uploadCommand(subject)}\` first.`);
}

/** Returns the versions of a topic as its clients get them. */
export function registered({
  rules,
  topic,
  versions,
}: Pick<Subject, "rules" | "topic"> & { readonly versions: readonly Definition[] }): Omit<Question, "index"> {
  const name = topicOf(topic).localName;
  const [latest, ...earlier] = versions.toReversed().map((version) => ({
    name,
    type: version.type as SchemaTypeName,
    schema: rules.bytesOf(version),
    properties: version.properties,
  }));
  return { latest, earlier };
}

/** Returns `undefined` for a schema that clients do not register. */
export function changeOf(subject: Subject, info: SchemaInfo | undefined): Change | undefined {
  if (info === undefined || info.type === "BYTES" || info.type === "NONE") return undefined;
  const { type, schema, properties } = info;
  return { ...subject, definition: { type, schema: subject.rules.textOf(type, schema), properties } };
}

/** Returns the version that looks like a definition over the REST API, but has other bytes. */
async function versionWithSpaces({ registry, topic, definition, versions }: Change): Promise<number | undefined> {
  const compact = await registry.versionOf(topic, definition);
  return versions.find(({ version, schema }) => version !== compact && schema === definition.schema)?.version;
}
