import {
  type AvroType,
  type JsonDialect,
  jsonTypeOf,
  negotiate,
  type PayloadOrigin,
  type Role,
  type Shape,
  type Verdict,
  type Version,
} from "@pulsewire/schemas";
import { jsonInfo, textOf, typeOf } from "./definition.ts";
import { dialectOf, withDialect } from "./json-dialect.ts";
import { type Negotiator, type Offers, type Reading, withAbilities } from "./negotiator.ts";
import type { Schema } from "./schema.ts";
import type { SchemaInfo } from "./schema-info.ts";

/** The validator's codec for payloads of one origin. */
export type Codec = (origin: PayloadOrigin, isDerived: boolean) => Pick<Schema<unknown>, "encode" | "decode">;

/** The property with the definition that a dialect has made nullable. Pulsar stores properties, but does not compare them. */
export const STRICT_DEFINITION = "pulsewire.strict";

interface Parsed extends Version {
  readonly info: SchemaInfo;
}

interface Derived {
  shape(): Shape;
  readonly codec: Codec;
  readonly dialect: JsonDialect | undefined;
}

export function versionOf(info: SchemaInfo): Parsed {
  const { type: kind, properties } = info;
  const { [STRICT_DEFINITION]: strict, ...others } = properties;
  const dialect = dialectOf(info);
  return {
    info,
    kind,
    text: textOf(info),
    type: kind === "JSON" ? typeOf(info) : undefined,
    dialect,
    isClass: "__jsr310ConversionEnabled" in properties,
    strict: strict ? versionOf(withDialect(jsonInfo(strict, others), dialect)) : undefined,
  };
}

/** Returns the schema that a verdict offers. Throws its refusal. */
export function offerIn({ offer, extended, problem }: Verdict<Parsed>): SchemaInfo | undefined {
  if (problem && !offer) throw new TypeError(problem);
  return offer && extended ? withDialect(jsonInfo(extended, offer.info.properties), offer.dialect) : offer?.info;
}

/** Returns the offers of a JSON schema. `shape` is only set if its definition is derived from a validator. */
export function offersFor(own: SchemaInfo, shape?: () => Shape): Offers {
  const as =
    (role: Role) =>
    (latest: SchemaInfo | undefined, earlier: readonly SchemaInfo[] = []): Reading => {
      const verdict = negotiate(role, versionOf(own), shape?.(), latest ? [latest, ...earlier].map(versionOf) : []);
      // A producer that fits has already chosen its definition and its forms, in `writerFor`.
      return { ...verdict, offer: role === "producer" && !verdict.problem ? undefined : offerIn(verdict) };
    };
  return {
    writingOf: STRICT_DEFINITION in own.properties ? as("producer") : undefined,
    fallbackFor: (...versions) => as("fallback")(...versions).offer as SchemaInfo,
    readingOf: as("consumer"),
  };
}

/** Returns the negotiator of a schema whose definition is derived from its validator. */
export function negotiatorFor(schema: Schema<unknown>, { shape, codec, dialect }: Derived): Negotiator {
  const { encode } = schema;
  const own = schema.info as SchemaInfo;
  const negotiator: Negotiator = {
    ...offersFor(own, shape),
    get shape() {
      return shape();
    },
    writerFor(registered) {
      if (registered === undefined || dialectOf(registered) === undefined || schema.encode !== encode) return schema;
      if (dialect !== undefined && textOf(registered) === textOf(own)) return schema;
      const verdict = negotiate("producer", versionOf(own), shape(), [versionOf(registered)]);
      if (!verdict.extended) return withAbilities({ ...(schema.bind?.(registered) ?? schema) }, { negotiator });
      const info = offerIn(verdict) as SchemaInfo;
      const type = jsonTypeOf(typeOf(info) as AvroType, dialectOf(info));
      const adopted = { info, ...codec({ type, writer: type, dialect: dialect ?? dialectOf(info) }, false) };
      return negotiator.writingOf ? withAbilities(adopted, { negotiator }) : adopted;
    },
  };
  return negotiator;
}
