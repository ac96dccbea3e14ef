import {
  type AvroType,
  eventsOf,
  extendedDefinition,
  type JsonDialect,
  jsonTypeOf,
  misfitError,
  type PayloadOrigin,
  type Shape,
  type TopicDefinition,
  unreadablePart,
} from "@pulsewire/schemas";
import { reasonOf } from "../errors/errors.ts";
import { jsonInfo, textOf, typeOf } from "./definition.ts";
import { dialectOf, withDialect } from "./json-dialect.ts";
import { lookingBack, type Negotiator, withAbilities } from "./negotiator.ts";
import type { Schema } from "./schema.ts";
import type { SchemaInfo } from "./schema-info.ts";

/** The validator's codec for payloads of one origin. */
export type Codec = (origin: PayloadOrigin, isDerived: boolean) => Pick<Schema<unknown>, "encode" | "decode">;

const TO_READ =
  "correct the validator, or make the field optional; to subscribe without this check, pass { definition: false } to jsonSchema";
const TO_WRITE = "keep the topic's required fields and types, and make new fields optional";
const TO_SHARE =
  "if the JSON is right, pass the output of `pulsewire schema get TOPIC --definition` to jsonSchema as { definition }";

interface Derived {
  shape(): Shape;
  readonly codec: Codec;
  readonly dialect: JsonDialect | undefined;
}

/** Returns the negotiator of a schema whose definition is derived from its validator. */
export function negotiatorFor(schema: Schema<unknown>, { shape, codec, dialect }: Derived): Negotiator {
  const { encode, info: own } = schema;
  const topicOf = (info: SchemaInfo | undefined): TopicDefinition | undefined => {
    const type = info?.type === "JSON" ? typeOf(info) : undefined;
    return type && { text: textOf(info), type, dialect: dialectOf(info) };
  };
  const extended = (registered: SchemaInfo, converts: boolean): SchemaInfo => {
    const topic = topicOf(registered);
    if (topic === undefined)
      throw new TypeError(`the topic has a schema of the type ${registered.type} without a definition of JSON`);
    try {
      return withDialect(jsonInfo(extendedDefinition(shape(), topic, converts), registered.properties), topic.dialect);
    } catch (error) {
      throw new TypeError(`${reasonOf(error)}; ${TO_WRITE}; ${TO_SHARE}`, { cause: error });
    }
  };
  const adopted = (registered: SchemaInfo): Schema<unknown> | undefined => {
    try {
      const info = extended(registered, true);
      const type = jsonTypeOf(typeOf(info) as AvroType, dialectOf(info));
      return { info, ...codec({ type, writer: type, dialect: dialect ?? dialectOf(info) }, false) };
    } catch {
      // The topic's strategy can still accept the validator's own definition. Otherwise `fallbackFor` gives the reason.
      return undefined;
    }
  };
  const negotiator: Negotiator = {
    get shape() {
      return shape();
    },
    writerFor(registered) {
      if (registered === undefined || dialectOf(registered) === undefined || schema.encode !== encode) return schema;
      if (dialect !== undefined && textOf(registered) === textOf(own)) return schema;
      return adopted(registered) ?? withAbilities({ ...(schema.bind?.(registered) ?? schema) }, { negotiator });
    },
    fallbackFor(registered) {
      // Check with conversion first, so that the error names a real mismatch.
      if (dialectOf(registered) !== undefined) extended(registered, true);
      return extended(registered, false);
    },
    readingOf(registered) {
      if (registered !== undefined && !/^(JSON|BYTES|NONE)$/.test(registered.type)) return { offer: own };
      const topic = topicOf(registered);
      const misfit = topic && unreadablePart(shape(), jsonTypeOf(topic.type, topic.dialect), topic.dialect);
      if (misfit === undefined) return { offer: undefined };
      const problem = `the validator cannot read this topic: ${misfitError(misfit).message}; ${TO_READ}`;
      // The definition of a union has only optional fields, so the broker would accept it.
      if (eventsOf(shape()) !== undefined) throw new TypeError(problem);
      return { offer: own, problem };
    },
  };
  return lookingBack(negotiator);
}
