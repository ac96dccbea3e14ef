import type { Schema, SchemaFormat } from "@pulsewire/client";
import { LogicalValue, SECOND_NANOS } from "@pulsewire/schemas";

/** The client's code for Protobuf. It is large, so pages and commands load it on demand. */
export interface ProtobufLibrary {
  /** Returns a schema that encodes parsed JSON, in Protobuf's standard form or in ours. */
  protobufNativeSchema(definition: string): Schema<unknown>;
  protobufFormat(): SchemaFormat;
}

export async function loadProtobuf(): Promise<ProtobufLibrary> {
  const { protobufFormat, protobufJsonSchema } = await import("@pulsewire/client/protobuf-codecs");
  return { protobufFormat, protobufNativeSchema: protobufJsonSchema };
}

/** Throws a `TypeError` if the caller has not loaded the library. */
export function requireProtobuf(library: ProtobufLibrary | undefined): ProtobufLibrary {
  if (library !== undefined) return library;
  throw new TypeError("The code for Protobuf schemas is not loaded");
}

/**
 * Lets the client decode PROTOBUF_NATIVE. Bytes become base64, as in Protobuf's JSON, which the encoder accepts. A
 * `Timestamp` becomes a `LogicalValue`, unless `rawTimes` is set.
 */
export function protobufFormat(
  library: ProtobufLibrary | undefined,
  { rawTimes = false }: { readonly rawTimes?: boolean } = {},
): SchemaFormat {
  return {
    types: ["PROTOBUF_NATIVE"],
    reader(info) {
      const { protobufFormat, protobufNativeSchema } = requireProtobuf(library);
      const reader = protobufFormat().reader(info);
      const json = rawTimes ? undefined : protobufNativeSchema(new TextDecoder().decode(info.schema));
      const decode = (data: Uint8Array): unknown => {
        let standard: unknown;
        return shown(reader.decode(data), () => (standard ??= json?.decode(data)));
      };
      return { decode };
    },
  };
}

/** @param standard Returns the same part in Protobuf's JSON, which tells a `Timestamp` from a `Duration`. */
function shown(value: unknown, standard: () => unknown): unknown {
  if (value instanceof Uint8Array) return value.toBase64();
  if (typeof value !== "object" || value === null) return value;
  const part = (item: unknown, key: string | number): unknown =>
    shown(item, () => (standard() as Record<string, unknown> | undefined)?.[key]);
  if (Array.isArray(value)) return value.map(part);
  const text = "seconds" in value && "nanos" in value ? standard() : undefined;
  if (typeof text === "string") {
    const time = value as { seconds: bigint; nanos: number };
    const nanos = time.seconds * SECOND_NANOS + BigInt(time.nanos);
    return new LogicalValue({ kind: "timestamp", text, json: text, raw: value, nanos, branch: undefined });
  }
  const fields = value instanceof Map ? [...value] : Object.entries(value);
  return Object.fromEntries(fields.map(([name, item]) => [name, part(item, name)]));
}
