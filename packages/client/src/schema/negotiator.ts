import type { Shape } from "@pulsewire/schemas";
import type { Schema, SchemaReader } from "./schema.ts";
import type { SchemaInfo } from "./schema-info.ts";

/** How a schema whose definition is only derived from a validator shares a topic that has another definition. */
export interface Negotiator {
  /** The structure of the validator. Not set for pairs. */
  readonly shape?: Shape;
  /** Returns the schema for a producer. On a topic of Java or Python, it has their definition and forms. */
  writerFor(registered: SchemaInfo | undefined): Schema<unknown>;
  /** Returns what a producer offers if the broker refuses its definition. Throws with the field that does not fit. */
  fallbackFor(registered: SchemaInfo, earlier?: readonly SchemaInfo[]): SchemaInfo;
  /** Throws if the consumer can read nothing, and the broker would not notice. */
  readingOf(registered: SchemaInfo | undefined, earlier?: readonly SchemaInfo[]): Reading;
}

/** How a consumer subscribes. */
export interface Reading {
  readonly offer: SchemaInfo | undefined;
  /** Why the consumer cannot read the topic's latest version. The topic's strategy then decides. */
  readonly problem?: string | undefined;
}

/** Unlike `Schema.readerFor`, it also works if the registry has lost the writer's version. */
export type VersionReader = (writer: SchemaInfo | undefined) => SchemaReader<unknown>;

/** What the schema of a validator can do beyond the public interface. */
interface Abilities {
  readonly negotiator?: Negotiator | undefined;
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

/**
 * Makes a negotiator try the `earlier` versions, the newest first, if the latest does not fit. Another producer can have
 * registered one without the fields of this program. The broker then compares the earlier version with the latest.
 */
export function lookingBack(negotiator: Negotiator): Negotiator {
  const { fallbackFor, readingOf } = negotiator;
  const firstOf = <T>(versions: readonly SchemaInfo[], use: (version: SchemaInfo) => T | undefined): T | undefined => {
    for (const version of versions) {
      try {
        const result = use(version);
        if (result !== undefined) return result;
      } catch {
        // The caller reports why the latest version does not fit.
      }
    }
    return undefined;
  };
  negotiator.fallbackFor = (latest, earlier = []) => firstOf([latest, ...earlier], fallbackFor) ?? fallbackFor(latest);
  negotiator.readingOf = (latest, earlier = []) => {
    const readable = (version: SchemaInfo): Reading | undefined => {
      const reading = readingOf(version);
      if (reading.problem !== undefined) return undefined;
      return version === latest ? reading : { offer: reading.offer ?? version };
    };
    return (latest && firstOf([latest, ...earlier], readable)) ?? readingOf(latest);
  };
  return negotiator;
}

/** Returns the schema with which a producer writes to a topic. */
export function writerFor<S extends Schema<never, unknown> | undefined>(
  schema: S,
  registered: SchemaInfo | undefined,
): S {
  return (negotiatorOf(schema)?.writerFor(registered) ?? schema?.bind?.(registered) ?? schema) as S;
}

/** Returns the reader for the messages of a version. */
export function readerFor<R>(schema: Schema<never, R>, writer: SchemaInfo | undefined): SchemaReader<R> {
  return (
    (abilitiesOf(schema)?.readerFor?.(writer) as SchemaReader<R> | undefined) ?? schema.readerFor?.(writer) ?? schema
  );
}
