import { SchemaType } from "@pulsewire/protocol";
import { type AvroRules, type ReadProblem, readProblems, sameJson, WorkLimit } from "@pulsewire/schemas";
import type { SchemaCompatibilityStrategy } from "../settings/policy-settings.ts";
import { protobufRootMessage } from "./protobuf/root-message.ts";
import { avroDefinition, keyValueParts, legacyJsonDefinition } from "./schema-definition.ts";
import { isIdentical, type SchemaInfo, type SchemaVersion, schemaTypeName } from "./schema-info.ts";
import { avroRulesOf, invalidData, PAIR_DEPTH_MAX, type SchemaSettings } from "./schema-validity.ts";

export type EarlierVersion = SchemaInfo & Pick<SchemaVersion, "version" | "unchecked">;

/** A reason why a new schema is incompatible with an earlier version. */
export interface Incompatibility {
  /** The number of the earlier version. */
  readonly version: number;
  /**
   * `backward`: a reader with the new schema cannot read the version's messages. `forward`: a reader with the version
   * cannot read the new messages. Undefined if the reason concerns the whole schema, such as its type.
   */
  readonly direction: "backward" | "forward" | undefined;
  /** The reader's field, which starts with `key` or `value` in a KEY_VALUE schema. Empty for the whole schema. */
  readonly path: string;
  readonly code: ReadProblem["code"] | "schema";
  readonly message: string;
}

type Reason = Omit<Incompatibility, "version">;

/**
 * Returns all reasons why Pulsar finds a schema incompatible with the earlier versions, which are oldest first. The
 * reasons start with the latest version.
 *
 * - `BACKWARD`: the new schema can read data written with the latest version.
 * - `FORWARD`: the latest version can read data written with the new schema.
 * - `FULL`: both `BACKWARD` and `FORWARD`.
 * - `…_TRANSITIVE`: the same for all earlier versions, not only the latest.
 */
export function incompatibilities(
  versions: readonly EarlierVersion[],
  schema: SchemaInfo,
  strategy: SchemaCompatibilityStrategy,
  settings: SchemaSettings = {},
): Incompatibility[] {
  if (strategy === "ALWAYS_COMPATIBLE") return [];
  if (strategy.endsWith("_TRANSITIVE")) return new Comparison(strategy, false, settings).withEach(versions, schema);
  const latest = versions.slice(-1).filter((version) => !isIdentical(version, schema));
  const mayBeLegacy = schema.type === SchemaType.Json && settings.schemaJsonAllowLegacyJacksonFormat === true;
  return new Comparison(strategy, mayBeLegacy, settings).withEach(latest, schema);
}

/**
 * Returns the same for the schema of a consumer. It only has to read the latest version, unless the strategy is
 * `BACKWARD_TRANSITIVE` or `FULL_TRANSITIVE`. `ALWAYS_INCOMPATIBLE` rejects even a registered schema.
 */
export function consumerIncompatibilities(
  versions: readonly EarlierVersion[],
  schema: SchemaInfo,
  strategy: SchemaCompatibilityStrategy,
  settings: SchemaSettings,
): Incompatibility[] {
  if (strategy === "ALWAYS_INCOMPATIBLE") return new Comparison(strategy, false, settings).withEach(versions, schema);
  return incompatibilities(versions, schema, consumerStrategy(strategy), settings);
}

export function consumerStrategy(strategy: SchemaCompatibilityStrategy): SchemaCompatibilityStrategy {
  return /^(FULL|FORWARD|FORWARD_TRANSITIVE)$/.test(strategy) ? "BACKWARD" : strategy;
}

class Comparison {
  readonly #strategy: SchemaCompatibilityStrategy;
  readonly #allowsLegacyJson: boolean;
  readonly #rules: AvroRules;
  readonly #work = new WorkLimit();

  constructor(strategy: SchemaCompatibilityStrategy, allowsLegacyJson: boolean, settings: SchemaSettings) {
    this.#rules = avroRulesOf(settings);
    this.#strategy = strategy;
    this.#allowsLegacyJson = allowsLegacyJson;
  }

  withEach(versions: readonly EarlierVersion[], schema: SchemaInfo): Incompatibility[] {
    if (versions.length === 0) return [];
    const found: Incompatibility[] = [];
    const compare = this.#comparer(schema, 0);
    for (const earlier of versions.toReversed()) {
      const types = `exists schema type ${schemaTypeName(earlier.type)}, new schema type ${schemaTypeName(schema.type)}`;
      const reasons = earlier.type === schema.type ? compare(earlier) : whole(`Incompatible schema: ${types}`);
      for (const reason of reasons) found.push({ version: earlier.version, ...reason });
      if (reasons.some(({ code }) => code === "limit")) break;
    }
    return found;
  }

  /** Parses a new schema once. Returns a function that compares it with an earlier one of the same type. */
  #comparer(schema: SchemaInfo, depth: number): (earlier: SchemaInfo) => Reason[] {
    if (schema.type === SchemaType.External) return () => [];
    if (schema.type === SchemaType.KeyValue) return this.#pairComparer(schema, depth);
    if (this.#strategy === "ALWAYS_INCOMPATIBLE" && !this.#allowsLegacyJson) return () => this.#never(schema);
    if (schema.type === SchemaType.Avro || schema.type === SchemaType.Json) return this.#avroComparer(schema);
    if (schema.type === SchemaType.ProtobufNative) return this.#protobufComparer(schema);
    // Pulsar has no check for the other types, not even for PROTOBUF.
    return () => [];
  }

  #never({ type }: SchemaInfo): Reason[] {
    const text = "Schema compatibility strategy is ALWAYS_INCOMPATIBLE";
    if (type !== SchemaType.Avro && type !== SchemaType.Json) return whole(text);
    return whole(`${unreadableSchema(this.#strategy)} ${text}`);
  }

  #avroComparer(schema: SchemaInfo): (earlier: SchemaInfo) => Reason[] {
    const after = avroDefinition(schema, this.#rules);
    return (earlier) => {
      const before = avroDefinition(earlier, { lenient: true });
      if (this.#allowsLegacyJson && (before instanceof Error || after instanceof Error)) {
        const [from, to] = [legacyJsonDefinition(earlier), legacyJsonDefinition(schema)];
        if (before instanceof Error && after instanceof Error && from !== undefined && to !== undefined) {
          const isSame = from.id !== undefined && sameJson(from.id, to.id);
          return isSame ? [] : whole("Incompatible Schema: the JSON schemas have different ids");
        }
        if (!(after instanceof Error) || to !== undefined) return [];
      }
      if (after instanceof Error) return whole(invalidData(schema, after));
      if (this.#strategy === "ALWAYS_INCOMPATIBLE") return this.#never(schema);
      if (before instanceof Error) {
        if (legacyJsonDefinition(earlier) === undefined) return [];
        return whole("Incompatible schema: existing schema is not in valid Avro format for SchemaType.JSON");
      }
      const forward = this.#strategy.startsWith("BACKWARD") ? [] : readProblems(before, after, this.#work, this.#rules);
      const backward = this.#strategy.startsWith("FORWARD") ? [] : readProblems(after, before, this.#work, this.#rules);
      return [
        ...forward.map((problem): Reason => ({ direction: "forward", ...problem })),
        ...backward.map((problem): Reason => ({ direction: "backward", ...problem })),
      ];
    };
  }

  #protobufComparer({ data }: SchemaInfo): (earlier: SchemaInfo) => Reason[] {
    const after = protobufRootMessage(data);
    return (earlier) => {
      if (after instanceof Error) return whole(`deserialize ProtobufNative Schema failed: ${after.message}`);
      const before = protobufRootMessage(earlier.data);
      if (before instanceof Error || before === after) return [];
      const names = `Original message name: '${before}', new message name: '${after}'.`;
      return whole(`Protobuf root message change is not allowed under the '${this.#strategy}' strategy. ${names}`);
    };
  }

  #pairComparer(schema: SchemaInfo, depth: number): (earlier: SchemaInfo) => Reason[] {
    const after = partsOf(schema, depth);
    if (after instanceof Error) return () => whole(invalidData(schema, after));
    const [compareKey, compareValue] = [this.#comparer(after.key, depth + 1), this.#comparer(after.value, depth + 1)];
    return (earlier) => {
      const before = partsOf(earlier, depth);
      if (before instanceof Error) return [];
      if (before.key.type === after.key.type && before.value.type === after.value.type) {
        return [...inPart("key", compareKey(before.key)), ...inPart("value", compareValue(before.value))];
      }
      const [fromKey, toKey, fromValue, toValue] = [before.key, after.key, before.value, after.value].map(({ type }) =>
        schemaTypeName(type),
      );
      const keys = `from key schema type is ${fromKey} and to key schema is ${toKey}`;
      const values = `from value schema is ${fromValue} and to value schema is ${toValue}`;
      return whole(`Key schemas or Value schemas are different schema type, ${keys}, ${values}`);
    };
  }
}

/** Returns the words with which Pulsar starts to report incompatible Avro definitions. */
export function unreadableSchema(strategy: SchemaCompatibilityStrategy): string {
  return `Error during schema compatibility check with strategy ${strategy}: org.apache.avro.SchemaValidationException: Unable to read schema:`;
}

function partsOf(schema: SchemaInfo, depth: number): ReturnType<typeof keyValueParts> | Error {
  if (depth >= PAIR_DEPTH_MAX) return new RangeError(`it is nested more than ${PAIR_DEPTH_MAX} levels deep`);
  try {
    return keyValueParts(schema);
  } catch (error) {
    return error as Error;
  }
}

function inPart(part: "key" | "value", reasons: readonly Reason[]): Reason[] {
  return reasons.map((reason) => ({ ...reason, path: part + reason.path.replace(/^(?=[^[{])/, ".") }));
}

function whole(message: string): Reason[] {
  return [{ direction: undefined, path: "", code: "schema", message }];
}
