// Reads the value of a line in the notation that it was written in. Earlier versions exported decimals as hexadecimal
// bytes, so "1250" in one of their lines means 46.88, and in any other line 1250.00.
import { isUnedited, type MessageLine } from "./line-parser.ts";
import type { Encoded, ValueCodec } from "./value-codec.ts";

/** Returns whether the value of a line is still the one that its payload has. Throws as `isUnedited` does. */
export function isValueOfPayload(codec: ValueCodec, value: string, line: MessageLine, key?: Uint8Array): boolean {
  return [codec, line.notation === "logical" ? undefined : codec.raw].some((reader) => {
    const decoded = line.data && decodedBy(reader, line.data, key);
    return decoded !== undefined && isUnedited(value, decoded);
  });
}

/** Encodes the value of a line. Throws a `TypeError` if it does not fit, or if it can mean two values. */
export function encodeValue(codec: ValueCodec, value: string, notation: MessageLine["notation"]): Encoded {
  const { raw } = codec;
  if (raw === undefined || notation === "logical") return codec.fromJson(value);
  const asRaw = attempt(() => raw.fromJson(value));
  if (asRaw instanceof Error) {
    if (notation === "unknown") return codec.fromJson(value);
    const hint = "An earlier version exported this line, so write decimals in hexadecimal and times as numbers";
    throw new TypeError(`${asRaw.message}. ${hint}`, { cause: asRaw });
  }
  const asLogical = notation === "raw" ? asRaw : attempt(() => codec.fromJson(value));
  if (asLogical instanceof Error || bytesOf(asLogical) === bytesOf(asRaw)) return asRaw;
  throw new TypeError(
    "A decimal can be a number, or hexadecimal bytes that an earlier version exported. " +
      'Keep the member schema of the line, or add "logicalTypes":true if it is a number',
  );
}

/** Encodes the value of a payload in another schema. Throws a `TypeError` if it does not fit. */
export function convertPayload(source: ValueCodec, target: ValueCodec, data: Uint8Array, key?: Uint8Array): Encoded {
  const writer = target.strict ?? target;
  const converted = attempt(() => writer.fromJson(source.toJson(data, key)));
  if (!(converted instanceof Error)) return converted;
  // A schema without logical types takes the raw values, such as the number of a timestamp.
  if (source.raw === undefined || target.raw !== undefined) throw converted;
  return writer.fromJson(source.raw.toJson(data, key));
}

/** Returns the value of a payload as JSON, or undefined if it cannot be decoded. */
export function decodedBy(codec: ValueCodec | undefined, data: Uint8Array, key?: Uint8Array): string | undefined {
  const json = attempt(() => codec?.toJson(data, key));
  return json instanceof Error ? undefined : json;
}

function attempt<T>(action: () => T): T | Error {
  try {
    return action();
  } catch (error) {
    return error as Error;
  }
}

function bytesOf({ data, key }: Encoded): string {
  return [data, key].map((part) => part?.toBase64()).join();
}
