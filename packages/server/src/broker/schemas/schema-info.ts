import { type Schema, SchemaType } from "@pulsewire/protocol";
import { sameLongBytes } from "@pulsewire/runtime";

/** A schema. `type` is one of the protocol's `SchemaType`. */
export interface SchemaInfo {
  type: number;
  data: Uint8Array;
  properties: Readonly<Record<string, string>>;
}

/** A version of a topic's schema. */
export interface SchemaVersion extends SchemaInfo {
  version: number;
  timestampMs: number;
  deleted: boolean;
  /** Whether an earlier release stored the version, without Pulsar's checks. Its clients can always connect. */
  unchecked?: boolean;
}

/** The type `BYTES`, which only the REST API and the parts of a KEY_VALUE schema have. It is stored as `NONE`. */
export const BYTES_TYPE = -1;

const TYPE_NAMES: ReadonlyMap<number, string> = new Map([
  ...Object.entries(SchemaType).map(([name, type]): [number, string] => [
    type,
    name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, "_").toUpperCase(),
  ]),
  [SchemaType.Bool, "BOOLEAN"],
  [BYTES_TYPE, "BYTES"],
]);

/** Returns the name of a type in messages and in the REST API, such as `KEY_VALUE` for the protocol's `KeyValue`. */
export function schemaTypeName(type: number): string {
  return TYPE_NAMES.get(type) ?? `SCHEMA_TYPE_${type}`;
}

/** Returns the type with a name, or undefined if there is none. */
export function schemaTypeNamed(name: string): number | undefined {
  return [...TYPE_NAMES].find(([, known]) => known === name)?.[0];
}

/** Returns whether two schemas have the same type and bytes. */
export function isIdentical(a: SchemaInfo, b: SchemaInfo): boolean {
  return a.type === b.type && sameLongBytes(a.data, b.data);
}

export function schemaInfoOf(schema: Schema): SchemaInfo {
  return {
    type: schema.type,
    data: schema.schemaData,
    properties: Object.fromEntries((schema.properties ?? []).map((p) => [p.key, p.value])),
  };
}

/** Encodes a version for the binary protocol: eight bytes, big endian. */
export function encodeSchemaVersion(version: number): Uint8Array {
  const bytes = new Uint8Array(8);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, Math.floor(version / 0x100000000));
  view.setUint32(4, version >>> 0);
  return bytes;
}

/** Decodes a version from the binary protocol. Returns undefined if the bytes are invalid. */
export function decodeSchemaVersion(bytes: Uint8Array): number | undefined {
  if (bytes.length !== 8) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset, 8);
  return view.getUint32(0) * 0x100000000 + view.getUint32(4);
}
