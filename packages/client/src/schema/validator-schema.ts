import {
  avroDefinition,
  eventProperties,
  eventsIn,
  extendedDefinition,
  type JsonDialect,
  jsonTypeOf,
  parseValue,
  recordedEvent,
  type Shape,
  type StandardValidator,
  shapesIn,
  structureOf,
  type TopicDefinition,
  timeTypeOf,
  typesIn,
  ValidatedReader,
  ValidatedWriter,
} from "@pulsewire/schemas";
import { snapshotOf } from "../kit/snapshot.ts";
import { encoder, textDecoder } from "./codec-functions.ts";
import { definitionText, jsonInfo, textOf, typeOf } from "./definition.ts";
import { adapting, dialectOf, withDialect } from "./json-dialect.ts";
import { type VersionReader, withAbilities, withInput } from "./negotiator.ts";
import type { Schema } from "./schema.ts";
import type { SchemaInfo } from "./schema-info.ts";
import { type Codec, negotiatorFor, offersFor, STRICT_DEFINITION } from "./validator-negotiator.ts";

interface ValidatorOptions {
  readonly definition?: object | false;
  readonly name?: string;
  readonly validateReceived?: boolean;
  readonly parse?: (text: string) => unknown;
  readonly storeInput?: readonly string[];
  readonly dialect: JsonDialect | undefined;
}

const BYTES_IN_STRINGS = "pulsewire.bytes";

/** Returns the JSON schema of a validator. */
export function validatorSchema(validator: StandardValidator, options: ValidatorOptions): Schema<unknown> {
  const { definition, validateReceived = true, parse = parseValue, dialect, storeInput } = options;
  const isDerived = definition === undefined;
  const { shape: early, described, stored, title, isPartial } = structureOf(validator, isDerived);
  // A lazy validator can refer to one that its module defines later.
  const reader = once(
    () => new ValidatedReader(validator, isPartial ? structureOf(validator, false).shape : early, parse),
  );
  const codec: Codec = (origin, isDerived) => {
    const writer = once(() => new ValidatedWriter(reader(), origin, isDerived, storeInput));
    return {
      encode: withInput(
        encoder((value, stored) => writer().write(value, snapshotOf, stored)),
        { shape: () => reader().shape, restore: (text) => reader().validate(text, origin).given },
      ),
      decode: textDecoder((text) => (validateReceived ? reader().read(text, origin) : parse(text))),
    };
  };
  const name = options.name ?? title ?? "Value";
  const takesBytes = hasBytesIn(early);
  const events = isDerived ? eventsIn(stored ?? early).filter(({ isAlone }) => !isAlone) : [];
  const recorded = eventProperties(events, recordedEvent);
  // Effect describes bytes as a string. Without the property, other validators would take their base64 for text.
  const properties =
    takesBytes && stored !== undefined && !hasBytesIn(described)
      ? { ...recorded, [BYTES_IN_STRINGS]: "base64" }
      : recorded;
  const plain =
    definition === false
      ? undefined
      : jsonInfo(definitionText(definition ?? avroDefinition(described, name)), properties);
  const isShared = isDerived && (dialect === "java" || dialect === "python");
  const shared = (isStrict: boolean): string => definitionText(avroDefinition(early, name, dialect, isStrict));
  const info = isShared ? jsonInfo(shared(false), { ...recorded, [STRICT_DEFINITION]: shared(true) }) : plain;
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
  return withAbilities(schema, { negotiator, offers: schema.info && offersFor(schema.info), readerFor });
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

function once<T>(make: () => T): () => T {
  let made: T | undefined;
  return () => (made ??= make());
}
