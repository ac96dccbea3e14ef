import { ServerError } from "@pulsewire/protocol";
import { type AvroRules, type AvroType, LimitError, sameType, shortened, WorkLimit } from "@pulsewire/schemas";
import { BrokerError } from "../broker-error.ts";
import type { SchemaCompatibilityStrategy } from "../settings/policy-settings.ts";
import {
  consumerIncompatibilities,
  consumerStrategy,
  type EarlierVersion,
  type Incompatibility,
  incompatibilities,
  unreadableSchema,
} from "./schema-compatibility.ts";
import { avroDefinition, hasAvroDefinition } from "./schema-definition.ts";
import { isIdentical, type SchemaInfo } from "./schema-info.ts";
import { avroRulesOf, type SchemaSettings, whyInvalid } from "./schema-validity.ts";

/** Maximum number of reasons in the text of an error. */
const REASONS_SHOWN_MAX = 5;

/** The rejection of a schema. */
export class SchemaRefusal extends BrokerError {
  /** `failure` means that Pulsar's check ends with an unexpected exception, for which its REST API answers 500. */
  readonly kind: "invalid" | "incompatible" | "failure";

  constructor(kind: SchemaRefusal["kind"], message: string) {
    super(ServerError.IncompatibleSchema, message);
    this.kind = kind;
  }
}

/**
 * Decides about a schema that a producer or the REST API registers. Returns the number of the same version, or undefined
 * if the schema becomes a new version. Throws a `SchemaRefusal`.
 */
export function admitSchema(
  versions: readonly EarlierVersion[],
  schema: SchemaInfo,
  strategy: SchemaCompatibilityStrategy,
  settings: SchemaSettings = {},
): number | undefined {
  const unchecked = uncheckedVersion(versions, schema);
  if (unchecked !== undefined) return unchecked;
  const invalid = whyInvalid(schema, settings);
  if (invalid !== undefined) throw new SchemaRefusal("invalid", invalid);
  const same = sameVersion(versions, schema, settings);
  if (same === undefined) refuse(incompatibilities(versions, schema, strategy, settings), strategy);
  return same;
}

/** Throws a `SchemaRefusal` unless a consumer with a schema may read a topic with these versions. */
export function admitReader(
  versions: readonly EarlierVersion[],
  schema: SchemaInfo,
  strategy: SchemaCompatibilityStrategy,
  settings: SchemaSettings,
): void {
  if (uncheckedVersion(versions, schema) !== undefined) return;
  refuse(consumerIncompatibilities(versions, schema, strategy, settings), consumerStrategy(strategy));
}

/**
 * Returns the number of the first version that is the same as a schema, or undefined if there is none. Throws a
 * `SchemaRefusal` for an invalid default in the schema or in a version before that one. Pulsar checks defaults only here,
 * so it accepts them in the first schema of a topic, but only once.
 */
export function sameVersion(
  versions: readonly EarlierVersion[],
  schema: SchemaInfo,
  settings: SchemaSettings = {},
): number | undefined {
  const known = uncheckedVersion(versions, schema);
  if (known !== undefined || versions.length === 0) return known;
  if (!hasAvroDefinition(schema.type)) return versions.find((version) => isIdentical(version, schema))?.version;
  const rules = avroRulesOf(settings);
  const definition = checkedDefinition(schema, "The schema", rules);
  // The versions before an identical one were compared with it when it was added.
  const identical = versions.find((version) => isIdentical(version, schema));
  if (identical !== undefined) return identical.version;
  const work = new WorkLimit();
  return versions.find((version) => {
    if (version.unchecked || !hasAvroDefinition(version.type)) return false;
    // The version can have been stored with another `pulsarVersion`.
    const earlier = checkedDefinition(version, `Version ${version.version} of the topic's schema`, {
      ...rules,
      allowsAnyNamespace: true,
    });
    return version.type === schema.type && isSame(earlier, definition, work);
  })?.version;
}

/** Returns the number of a version that an earlier release stored and that is the same as a schema, valid or not. */
function uncheckedVersion(versions: readonly EarlierVersion[], schema: SchemaInfo): number | undefined {
  const candidates = versions.filter(({ unchecked, type }) => unchecked && type === schema.type);
  const identical = candidates.find((version) => isIdentical(version, schema));
  if (identical !== undefined || candidates.length === 0 || !hasAvroDefinition(schema.type)) return identical?.version;
  const definition = avroDefinition(schema, { lenient: true });
  if (definition instanceof Error) return undefined;
  const work = new WorkLimit();
  return candidates.find((version) => {
    const earlier = avroDefinition(version, { lenient: true });
    return !(earlier instanceof Error) && isSame(earlier, definition, work);
  })?.version;
}

function checkedDefinition(schema: SchemaInfo, subject: string, rules: AvroRules): AvroType {
  const definition = avroDefinition(schema, { ...rules, checkDefaults: true });
  if (!(definition instanceof Error)) return definition;
  throw new SchemaRefusal("failure", `${subject} cannot be compared with other versions: ${definition.message}`);
}

function isSame(a: AvroType, b: AvroType, work: WorkLimit): boolean {
  try {
    return sameType(a, b, work);
  } catch (error) {
    throw error instanceof LimitError
      ? new SchemaRefusal("incompatible", `Incompatible schema: ${error.message}`)
      : error;
  }
}

/** Throws a `SchemaRefusal` if there are reasons. */
function refuse(reasons: readonly Incompatibility[], strategy: SchemaCompatibilityStrategy): void {
  const [first] = reasons;
  if (first === undefined) return;
  if (first.direction === undefined) throw new SchemaRefusal("incompatible", first.message);
  const texts = reasons.slice(0, REASONS_SHOWN_MAX).map(reasonText);
  if (reasons.length > texts.length) texts.push(`and ${reasons.length - texts.length} more`);
  // Pulsar stops at the first comparison that fails. With a transitive strategy, it catches all but a stack overflow.
  const uncaught = strategy.endsWith("_TRANSITIVE") ? ["endless"] : ["endless", "default", "alias"];
  const fails = reasons.some(
    ({ version, direction, code }) =>
      version === first.version && direction === first.direction && uncaught.includes(code),
  );
  const kind = fails ? "failure" : "incompatible";
  throw new SchemaRefusal(kind, `${unreadableSchema(strategy)} ${texts.join("; ")}`);
}

function reasonText({ version, direction, path, message }: Incompatibility): string {
  if (direction === undefined) return `version ${version}: ${message}`;
  const [reader, writer] =
    direction === "backward" ? ["the new schema", `version ${version}`] : [`version ${version}`, "the new schema"];
  return `${reader} cannot read ${writer}${path === "" ? "" : ` at ${shortened(path)}`}: ${message}`;
}
