import type { SchemaFormat } from "@pulsewire/client";
import { toBase64 } from "./bytes.ts";

export type ProtobufLibrary = typeof import("@pulsewire/client/protobuf");

/** Resolves with the client's code for Protobuf, or with undefined if protobufjs is not installed. */
export async function loadProtobuf(): Promise<ProtobufLibrary | undefined> {
  try {
    const library = await import("@pulsewire/client/protobuf");
    // The published client loads its peers on first use.
    library.protobufFormat();
    return library;
  } catch (error) {
    if (/MODULE_NOT_FOUND$/.test(String((error as { code?: unknown }).code))) return undefined;
    throw error;
  }
}

/** Throws a `TypeError` with the remedy if the library is missing. */
export function requireProtobuf(library: ProtobufLibrary | undefined): ProtobufLibrary {
  if (library !== undefined) return library;
  throw new TypeError("Protobuf schemas need the package protobufjs. Install it with: npm install protobufjs");
}

/** Lets the client decode PROTOBUF_NATIVE. Bytes become base64, as in Protobuf's JSON, which the encoder accepts. */
export function protobufFormat(library: ProtobufLibrary | undefined): SchemaFormat {
  return {
    types: ["PROTOBUF_NATIVE"],
    reader(info) {
      const reader = requireProtobuf(library).protobufFormat().reader(info);
      return { decode: (data) => withBase64(reader.decode(data)) };
    },
  };
}

function withBase64(value: unknown): unknown {
  if (value instanceof Uint8Array) return toBase64(value);
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(withBase64);
  const fields = value instanceof Map ? [...value] : Object.entries(value);
  return Object.fromEntries(fields.map(([name, part]) => [name, withBase64(part)]));
}
