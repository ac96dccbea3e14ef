import {
  type AvroType,
  avroDefinition,
  eventsOf,
  extendedDefinition,
  type JsonDialect,
  jsonTypeOf,
  misfitError,
  type PayloadOrigin,
  parseValue,
  type Shape,
  type StandardValidator,
  shapesIn,
  structureOf,
  type TopicDefinition,
  timeTypeOf,
  typesIn,
  unreadablePart,
  ValidatedReader,
  ValidatedWriter,
} from "@pulsewire/schemas";
import { reasonOf } from "../errors/errors.ts";
import { textDecoder, textEncoder } from "../kit/text-codec.ts";
import { definitionText, jsonInfo, typeOf } from "./definition.ts";
import { adapting, dialectOf, withDialect } from "./json-dialect.ts";
import { lookingBack, type Negotiator, type VersionReader, withAbilities } from "./negotiator.ts";
import type { Schema } from "./schema.ts";
import type { SchemaInfo } from "./schema-info.ts";

interface ValidatorOptions {
  readonly definition?: object | false;
  readonly name?: string;
  readonly validateReceived?: boolean;
  readonly parse?: (text: string) => unknown;
  readonly dialect: JsonDialect | undefined;
}

/** The validator's codec for payloads of one origin. */
type Codec = (origin: PayloadOrigin, isDerived: boolean) => Pick<Schema<unknown>, "encode" | "decode">;

const BYTES_IN_STRINGS = "pulsewire.bytes";
const TO_READ =
  "correct the validator, or make the field optional; to subscribe without this check, pass { definition: false } to jsonSchema";
const TO_WRITE = "keep the topic's required fields and types, and make new fields optional";
const TO_SHARE =
  "if the JSON is right, pass the output of `pulsewire schema get TOPIC --definition` to jsonSchema as { definition }";

/** Returns the JSON schema of a validator. */
export function validatorSchema(validator: StandardValidator, options: ValidatorOptions): Schema<unknown> {
  const { definition, validateReceived = true, parse = parseValue, dialect } = options;
  const isDerived = definition === undefined;
  const { shape: early, described, stored, title, isPartial } = structureOf(validator, isDerived);
  // A lazy validator can refer to one that its module defines later.
  const reader = once(
    () => new ValidatedReader(validator, isPartial ? structureOf(validator, false).shape : early, parse),
  );
  const codec: Codec = (origin, isDerived) => {
    const writer = once(() => new ValidatedWriter(reader(), origin, isDerived));
    return {
      encode: textEncoder((value) => writer().write(value)),
      decode: textDecoder((text) => (validateReceived ? reader().read(text, origin) : parse(text))),
    };
  };
  const name = options.name ?? title ?? "Value";
  const takesBytes = hasBytesIn(early);
  // Effect describes bytes as a string. Without the property, other validators would take their base64 for text.
  const properties =
    takesBytes && stored !== undefined && !hasBytesIn(described) ? { [BYTES_IN_STRINGS]: "base64" } : {};
  const plain =
    definition === false
      ? undefined
      : jsonInfo(definitionText(definition ?? avroDefinition(described, name)), properties);
  const isShared = isDerived && (dialect === "java" || dialect === "python");
  const info = isShared ? jsonInfo(definitionText(avroDefinition(early, name, dialect)), {}) : plain;
  const defined = plain && typeOf(plain);
  const make = (dialect: JsonDialect | undefined, version?: SchemaInfo): Schema<unknown> => {
    const own = defined && jsonTypeOf(defined, dialect);
    const written = version?.type === "JSON" ? typeOf(version) : undefined;
    const writer = written === undefined ? own : jsonTypeOf(written, dialect);
    const isForeign = dialect === "java" || (writer !== undefined && typesIn(writer).some(timeTypeOf));
    const type = definition ? own : isForeign ? writer : undefined;
    return {
      info: info && withDialect(info, dialect),
      ...codec({ type, writer, own: version?.properties[BYTES_IN_STRINGS] ? writer : own, dialect }, isDerived),
    };
  };
  const hasBytes = defined !== undefined && typesIn(defined).some(({ kind }) => kind === "bytes");
  // A validator that departs from its definition can describe an annotated Java class.
  const departs =
    !isDerived &&
    defined !== undefined &&
    !isWritable(early, { text: textOf(plain), type: defined, dialect: undefined });
  // A derived definition has the validator's own names and forms, so only its bytes depend on the dialect.
  const schema = adapting(make, dialect, isDerived && !hasBytes ? undefined : defined, departs);
  // Bytes cannot be read without the writer's version. Other values stay readable without the registry.
  if (hasBytes && takesBytes) schema.readerFor = (writer) => make(dialect, writer);
  const { decode } = schema;
  const readerFor: VersionReader = (writer) => {
    // An application can replace a method of the schema, as a spy in a test does.
    if (schema.decode !== decode) return schema.readerFor?.(writer) ?? schema;
    // Without a definition, bytes are base64 in every version.
    if (definition === false && takesBytes) return schema;
    // Other clients can share the version that Python has registered, so its payloads are told by their layout.
    return make(dialect ?? (dialectOf(writer) === "java" ? "java" : undefined), writer);
  };
  const shape = (): Shape => stored ?? reader().shape;
  const negotiator = isDerived ? negotiatorFor(schema, { shape, codec, dialect }) : undefined;
  return withAbilities(schema, { negotiator, readerFor });
}

interface Derived {
  shape(): Shape;
  readonly codec: Codec;
  readonly dialect: JsonDialect | undefined;
}

function negotiatorFor(schema: Schema<unknown>, { shape, codec, dialect }: Derived): Negotiator {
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
      // Report what no conversion could solve, before what only this producer cannot.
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

function hasBytesIn(shape: Shape): boolean {
  return shapesIn(shape).some(({ kind }) => kind === "bytes");
}

function isWritable(shape: Shape, topic: TopicDefinition): boolean {
  try {
    extendedDefinition(shape, topic, true);
    return true;
  } catch {
    return false;
  }
}

function textOf(info: SchemaInfo | undefined): string {
  return new TextDecoder().decode(info?.schema);
}

function once<T>(make: () => T): () => T {
  let made: T | undefined;
  return () => (made ??= make());
}
