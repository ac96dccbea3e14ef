import type { Shape } from "@pulsewire/schemas";
import type { Schema, SchemaReader } from "./schema.ts";
import type { SchemaInfo } from "./schema-info.ts";

/** How a schema whose definition is only derived from a validator shares a topic that has another definition. */
export interface Negotiator extends Offers {
  /** The structure of the validator. Not set for pairs. */
  readonly shape?: Shape;
  /** Returns the schema for a producer. On a topic of Java or Python, it has their definition and forms. */
  writerFor(registered: SchemaInfo | undefined): Schema<unknown>;
}

/** The verdicts of `negotiate`. Other copies of this package call these methods too, so their signatures must stay. */
export interface Offers {
  /** Only set if the broker cannot check a producer alone. An `offer` replaces the producer's own. Throws a refusal. */
  readonly writingOf?: ((registered: SchemaInfo | undefined, earlier?: readonly SchemaInfo[]) => Reading) | undefined;
  /** Returns what a producer offers if the broker refuses its definition. Throws with the field that does not fit. */
  fallbackFor(registered: SchemaInfo, earlier?: readonly SchemaInfo[]): SchemaInfo;
  /** Throws if the consumer can read nothing, and the broker would not notice. */
  readingOf(registered: SchemaInfo | undefined, earlier?: readonly SchemaInfo[]): Reading;
}

/** How a client joins a topic. */
export interface Reading {
  readonly offer: SchemaInfo | undefined;
  /** Why the client does not fit the topic's latest version. The topic's strategy then decides. */
  readonly problem?: string | undefined;
  /** Why earlier readers could not read a producer's values, although the broker would accept it. */
  readonly forReaders?: string | undefined;
  /** Whether earlier versions can change the result. */
  readonly isProvisional?: boolean | undefined;
}

/** Unlike `Schema.readerFor`, it also works if the registry has lost the writer's version. */
export type VersionReader = (writer: SchemaInfo | undefined) => SchemaReader<unknown>;

/** What the schema of a validator can do beyond the public interface. */
interface Abilities {
  readonly negotiator?: Negotiator | undefined;
  readonly offers?: Offers | undefined;
  readonly readerFor?: VersionReader;
}

/** Other copies of this package use the same key. */
const KEY = Symbol.for("pulsewire.schema");

/** The property is not enumerable, so that a copy with an application's own `encode` or `decode` does not inherit it. */
export function withAbilities<S extends object>(schema: S, abilities: Abilities): S {
  return Object.defineProperty(schema, KEY, { value: abilities });
}

export function abilitiesOf(schema: object | undefined): Abilities | undefined {
  return schema && Object.hasOwn(schema, KEY) ? (schema as { [KEY]: Abilities })[KEY] : undefined;
}

/** What an `encode` function reads of a value, so that a message that waits need not keep the rest. */
export interface EncoderInput {
  shape(): Shape;
  /** Returns a value that has the given payload. */
  restore?(payload: string): unknown;
}

/** By the function, because an application can replace the `encode` of a schema. */
const inputs = new WeakMap<object, EncoderInput>();

export function withInput<Encode extends object>(encode: Encode, input: EncoderInput): Encode {
  inputs.set(encode, input);
  return encode;
}

export function inputOf(schema: Schema<never, unknown> | undefined): EncoderInput | undefined {
  return typeof schema?.encode === "function" ? inputs.get(schema.encode) : undefined;
}

export function negotiatorOf(schema: object | undefined): Negotiator | undefined {
  return abilitiesOf(schema)?.negotiator;
}

/** Returns what chooses the offers of a schema, which a schema with only a definition has too. */
export function offersOf(schema: object | undefined): Offers | undefined {
  return negotiatorOf(schema) ?? abilitiesOf(schema)?.offers;
}

/** Returns the schema with which a producer writes to a topic. */
export function writerFor<S extends Schema<never, unknown> | undefined>(
  schema: S,
  registered: SchemaInfo | undefined,
): S {
  const { negotiator, offers } = abilitiesOf(schema) ?? {};
  const writer = negotiator?.writerFor(registered) ?? schema?.bind?.(registered) ?? schema;
  return (offers && !negotiator && !abilitiesOf(writer) ? withAbilities(writer as object, { offers }) : writer) as S;
}

/** Returns the reader for the messages of a version. */
export function readerFor<R>(schema: Schema<never, R>, writer: SchemaInfo | undefined): SchemaReader<R> {
  return (
    (abilitiesOf(schema)?.readerFor?.(writer) as SchemaReader<R> | undefined) ?? schema.readerFor?.(writer) ?? schema
  );
}
