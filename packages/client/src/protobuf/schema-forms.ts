// What the two entries share.

import { InvalidConfigurationError } from "../errors/errors.ts";
import type { SchemaFormat } from "../schema/auto-schemas.ts";
import { encoder } from "../schema/codec-functions.ts";
import type { Schema } from "../schema/schema.ts";
import type { SchemaInfo, SchemaTypeName } from "../schema/schema-info.ts";
import { avroOfProtobuf } from "./avro-of-protobuf.ts";
import { type GeneratedMessage, generatedCodec, generatedDefinition, isGenerated } from "./generated-message.ts";
import type { MessageType } from "./message-type.ts";
import { plainDecoder } from "./plain-decoder.ts";
import { protobufBytes } from "./protobuf-value.ts";
import { type Naming, type ProtobufNativeDefinition, registeredType } from "./registered-type.ts";

/** Options of `protobufSchema`. */
export interface ProtobufSchemaOptions {
  /** The namespace of the registered record. Java clients use the name of the outer class. Default: no namespace. */
  namespace?: string;
  /** The Avro definition to register. Default: derived from the message type. */
  definition?: object;
}

interface Codec {
  encode(value: unknown): Uint8Array;
  decode(data: Uint8Array): unknown;
}

export type Source = GeneratedMessage<unknown> | ProtobufNativeDefinition | string;

export function plainCodec(type: MessageType): Codec {
  return { encode: (value) => protobufBytes(type, value), decode: plainDecoder(type) };
}

/** Returns the text of the PROTOBUF_NATIVE definition. */
export function definitionOf(source: Source): string {
  if (typeof source === "string") return source;
  if (isGenerated(source)) return JSON.stringify(generatedDefinition(source));
  if (source?.fileDescriptorSet !== undefined) return JSON.stringify(source);
  throw new InvalidConfigurationError(
    "a Protobuf schema needs a definition, or a message descriptor of @bufbuild/protobuf 2 such as OrderSchema; " +
      "@pulsewire/client/protobuf also accepts a Type of protobufjs",
  );
}

export function codecOf(source: Source, naming: Naming): Codec {
  return isGenerated(source) ? generatedCodec(source) : plainCodec(registeredType(definitionOf(source), naming));
}

export function nativeSchema(source: Source, codec: Codec): Schema<unknown> {
  return {
    info: infoOf("PROTOBUF_NATIVE", definitionOf(source)),
    encode: encoder(codec.encode),
    decode: codec.decode,
    readerFor(writer) {
      // Only check that the writer's schema is valid. This type can read messages of any version, because Protobuf
      // identifies fields by number.
      if (writer?.type === "PROTOBUF_NATIVE") registeredType(new TextDecoder().decode(writer.schema), "name");
      return codec;
    },
  };
}

export function olderSchema(
  type: MessageType,
  codec: Codec,
  { definition, namespace }: ProtobufSchemaOptions,
): Schema<unknown> {
  const info = infoOf("PROTOBUF", JSON.stringify(definition ?? avroOfProtobuf(type, namespace ?? "")));
  return { info, encode: encoder(codec.encode), decode: codec.decode };
}

export function generatedOlderSchema(type: GeneratedMessage<unknown>, options: ProtobufSchemaOptions): Schema<unknown> {
  // As in Java, the record has the names of the .proto file.
  return olderSchema(registeredType(definitionOf(type), "name"), codecOf(type, "name"), options);
}

export function nativeFormat(naming: Naming): SchemaFormat {
  return { types: ["PROTOBUF_NATIVE"], reader: ({ schema }) => codecOf(new TextDecoder().decode(schema), naming) };
}

function infoOf(type: SchemaTypeName, definition: string): SchemaInfo {
  return { name: "", type, schema: new TextEncoder().encode(definition), properties: {} };
}
