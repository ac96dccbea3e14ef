// What a client with a JSON schema offers to a topic. The broker then applies the topic's strategy to the offer.
import { type AvroType, branchesOf, typeUnder } from "../avro-type.ts";
import { fieldLike } from "../json/java-json.ts";
import { type JsonDialect, jsonTypeOf } from "../json/json-dialect.ts";
import { type Misfit, misfitError } from "../misfit.ts";
import { eventsOf } from "./avro-definition.ts";
import { fieldFor, NOT_WRITTEN, oncePerPair } from "./correspondence.ts";
import type { Shape } from "./shape.ts";
import { unreadablePart } from "./topic-reading.ts";
import { extendedDefinition, type TopicDefinition } from "./topic-writing.ts";

/** A schema of a topic or of a client. */
export interface Version {
  /** Pulsar's type, such as `JSON`. */
  readonly kind: string;
  readonly text: string;
  /** Only set for a JSON schema with an Avro definition. */
  readonly type: AvroType | undefined;
  readonly dialect: JsonDialect | undefined;
  /** Whether Java has derived it from a class, whose annotations can rename fields. */
  readonly isClass: boolean;
  /** The same record with its required fields, if this client has made them nullable for a dialect. */
  readonly strict: this | undefined;
}

/** `fallback` is a producer whose first offer the broker has refused. */
export type Role = "producer" | "fallback" | "consumer";

export interface Verdict<V> {
  /** Not set if the client offers no schema. */
  readonly offer?: V | undefined;
  /** The definition to offer with the properties and the dialect of `offer`. */
  readonly extended?: string;
  /** What does not fit, and the remedy. Without an `offer`, the client itself refuses the topic. */
  readonly problem?: string | undefined;
  /**
   * What earlier readers would lack, although the broker accepts the producer. It is no refusal, because some strategies
   * allow that, and the protocol does not show the strategy.
   */
  readonly forReaders?: string | undefined;
  /** Whether earlier versions can change the verdict, although it has no problem. */
  readonly isProvisional?: boolean;
}

const AFRESH =
  "in development, start afresh: stop the topic's old consumers, and run `pulsewire topics delete TOPIC --force`, which also deletes its messages";
const TO_READ = `correct the validator, or make the field optional; ${AFRESH}; only if the validator fits the messages, pass { definition: false } to jsonSchema`;
const TO_WRITE = `keep the topic's required fields and types, and make new fields optional; ${AFRESH}; to remove a field or make it optional or nullable, set the topic's compatibility strategy to BACKWARD and deploy consumers first; if the JSON is right, pass the output of \`pulsewire schema get TOPIC --definition\` to jsonSchema as { definition }`;

/**
 * Returns an offer, or a refusal with its reason. `shape` is that of the validator from which `own` is derived, if it is.
 * `versions` start with the latest. An earlier one can fit if another producer has since registered fewer fields.
 */
export function negotiate<V extends Version>(
  role: Role,
  own: V,
  shape: Shape | undefined,
  versions: readonly V[],
): Verdict<V> {
  const [latest] = versions;
  const reads = role === "consumer";
  if (latest === undefined) return reads && shape ? {} : { offer: own };
  if (shape === undefined) {
    const fits = (other: V | undefined): boolean =>
      other !== undefined && !gap(own, other, true) && (reads || !gap(other, own, true));
    if (role === "producer" || !latest.dialect || fits(latest)) return { offer: own };
    const same = versions.find(({ strict }) => fits(strict));
    return { offer: same ?? own, isProvisional: !same };
  }
  if (role === "producer") return firstOffer(own, shape, latest, versions);
  let first: Verdict<V> | undefined;
  for (const version of versions) {
    const verdict = reads ? reading(own, shape, version) : extension(shape, version, false);
    if (!verdict.problem) return first ? { offer: version, ...verdict } : verdict;
    first ??= verdict;
  }
  return first as Verdict<V>;
}

/** The fields of a dialect are nullable, so the broker alone would accept any record. */
function firstOffer<V extends Version>(own: V, shape: Shape, latest: V, versions: readonly V[]): Verdict<V> {
  if (!latest.dialect || (own.dialect && latest.text === own.text)) return { offer: own };
  const adopted = extension(shape, latest, true);
  const usual = adopted.problem ? { offer: own } : adopted;
  const { strict } = own;
  if (!strict || versions.some(({ text }) => text === own.text)) return usual;
  const promises = versions.flatMap((version) => version.strict ?? []);
  const addsField = adopted.problem && versions.every((version) => gap(strict, version));
  if (addsField && (promises.length > 0 || !mayRename(own, latest))) return { offer: strict, problem: adopted.problem };
  // A topic of several events, or one whose latest version has given up a field, no longer promises it.
  const isPromising = latest.type?.kind === "record" && latest.type.properties.union !== true;
  const path =
    isPromising && everywhere(promises.map((promise) => (gap(promise, latest) ? undefined : gap(promise, own))));
  if (!path) return { ...usual, isProvisional: !latest.strict };
  return {
    ...usual,
    isProvisional: true,
    forReaders: textOf({ path, problem: NOT_WRITTEN }, "consumers that require it will fail"),
  };
}

function extension<V extends Version>(shape: Shape, version: V, converts: boolean): Verdict<V> {
  if (!version.type)
    return { problem: `the topic has a schema of the type ${version.kind} without a definition of JSON` };
  try {
    // Check with conversion first, so that the error names a real mismatch.
    if (version.dialect && !converts) extendedDefinition(shape, version as TopicDefinition, true);
    return { offer: version, extended: extendedDefinition(shape, version as TopicDefinition, converts) };
  } catch (error) {
    return { problem: `${(error as Error).message}; ${TO_WRITE}` };
  }
}

function reading<V extends Version>(own: V, shape: Shape, version: V): Verdict<V> {
  const { kind, type, dialect, strict } = version;
  if (!/^(JSON|BYTES|NONE)$/.test(kind)) return { offer: own };
  const misfit = type && unreadablePart(shape, jsonTypeOf(type, dialect), dialect, !strict);
  if (misfit === undefined) return {};
  const problem = `the validator cannot read this topic: ${textOf(misfit, TO_READ)}`;
  // The definition of a union has only optional fields, so the broker would accept it.
  return eventsOf(shape) ? { problem } : { offer: mayRename(own, version) ? own : (own.strict ?? own), problem };
}

/** Returns whether annotations of a related class can explain fields that its definition lacks. */
function mayRename({ type: own }: Version, { type, isClass }: Version): boolean {
  return isClass && own?.kind === "record" && own.fields.some(({ name }) => type && fieldLike(name, type));
}

/** Returns the path of a required field of a reader that a writer lacks. With `isExact`, another type counts too. */
function gap(reader: Version, writer: Version, isExact?: boolean): string[] | undefined {
  const compare = oncePerPair(undefined, (wanted: AvroType, written): string[] | undefined => {
    if (wanted.kind === "union" || written.kind === "union") {
      const gaps = branchesOf(written).map((branch) => {
        const found = branchesOf(wanted).flatMap((own) => (own.kind === branch.kind ? [compare(own, branch)] : []));
        return found.length > 0 ? everywhere(found) : isExact ? [] : undefined;
      });
      // A definition has no tags, so a changed member of a union looks like a new one.
      return isExact || branchesOf(written).filter(({ kind }) => kind === "record").length < 2
        ? gaps.find(Boolean)
        : undefined;
    }
    if (wanted.kind !== written.kind || wanted.logicalType !== written.logicalType) return isExact ? [] : undefined;
    if (wanted.kind !== "record") return typeUnder(wanted) && compare(typeUnder(wanted)!, typeUnder(written)!);
    for (const { name, type, default: otherwise } of wanted.fields) {
      const field = fieldFor(name, written as typeof wanted, writer.dialect ?? reader.dialect);
      const path = field ? compare(type, field.type) : otherwise === undefined && [];
      if (path) return [name, ...path];
    }
    return undefined;
  });
  return reader.type && writer.type ? compare(jsonTypeOf(reader.type, "plain"), jsonTypeOf(writer.type, "plain")) : [];
}

/** Returns the first gap, unless one candidate has none. */
function everywhere(gaps: readonly (string[] | undefined)[]): string[] | undefined {
  return gaps.every(Boolean) ? gaps[0] : undefined;
}

function textOf(misfit: Misfit, remedy: string): string {
  return `${misfitError(misfit).message}; ${remedy}`;
}
