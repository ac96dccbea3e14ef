// Corrects the results of older versions of protobufjs, so that all versions in the supported range give the same values.
import protobuf, { type MapField, type NamespaceBase, type Type } from "protobufjs";

type Plain = Record<string, unknown>;

/**
 * Returns a function that decodes a message to a plain object with `bigint` values. Older versions ignore
 * `longs: BigInt`, and return the 64-bit keys of a map as eight raw bytes.
 */
export function plainDecoder(type: Type, options: protobuf.IConversionOptions): (data: Uint8Array) => Plain {
  const probe = new protobuf.Type("Probe").add(new protobuf.MapField("map", 1, "int64", "int64"));
  new protobuf.Root().add(probe);
  const { map } = probe.toObject(probe.decode(probe.encode({ map: { 1: 1 } }).finish()), { longs: BigInt });
  const hasRawKeys = map[1] === undefined;
  const isCurrent = map[1] === 1n;
  const all = { ...options, longs: isCurrent ? BigInt : String };
  return (data) => {
    const message = type.toObject(type.decode(data), all);
    return isCurrent ? message : withBigInts(type, message, hasRawKeys);
  };
}

/** Replaces the 64-bit numbers of a plain message, which are given as text. */
function withBigInts(type: Type, message: Plain, hasRawKeys: boolean): Plain {
  for (const field of type.fieldsArray) {
    const value = message[field.name];
    if (value === undefined || value === null) continue;
    const convert = (item: unknown): unknown => {
      if (field.resolvedType instanceof protobuf.Type)
        return withBigInts(field.resolvedType, item as Plain, hasRawKeys);
      return field.type in protobuf.types.long ? BigInt(item as string) : item;
    };
    if (field instanceof protobuf.MapField) {
      const entries = Object.entries(value).map(([key, item]) => [hasRawKeys ? keyOf(field, key) : key, convert(item)]);
      message[field.name] = Object.fromEntries(entries);
    } else message[field.name] = Array.isArray(value) ? value.map(convert) : convert(value);
  }
  return message;
}

function keyOf({ keyType }: MapField, raw: string): string {
  if (!(keyType in protobuf.types.long) || raw.length !== 8) return raw;
  return String(protobuf.util.longFromHash(raw, keyType === "uint64" || keyType === "fixed64"));
}

/** Restores the maps of types from a descriptor. Older versions read a map as a list of its entries. */
export function restoreMaps(namespace: NamespaceBase): void {
  for (const nested of namespace.nestedArray) if (nested instanceof protobuf.Namespace) restoreMaps(nested);
  if (!(namespace instanceof protobuf.Type)) return;
  for (const field of namespace.fieldsArray.filter(({ repeated }) => repeated)) {
    const entry = namespace.lookup(field.type, [protobuf.Type]);
    if (!(entry instanceof protobuf.Type) || !(entry.options?.map_entry ?? entry.options?.mapEntry)) continue;
    const { 1: key, 2: value } = entry.fieldsById;
    if (key === undefined || value === undefined) continue;
    namespace.remove(field).add(new protobuf.MapField(field.name, field.id, key.type, value.type));
  }
}
