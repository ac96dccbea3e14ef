// The JSON encoding of Avro's specification. It wraps every value of a union in the name of its branch, and has one
// character for each byte. A text such as "cafe" is valid there and as our hexadecimal, so a value is read in one of
// the two notations as a whole.
import { type AvroType, type AvroUnion, branchName, hasType, typeUnder } from "./avro-type.ts";
import { parseWrittenJson } from "./json/json.ts";
import { isDecimalText, logicalTextOf } from "./logical-types.ts";
import { FoundMisfit, within } from "./misfit.ts";
import { fromLatin1, isObject } from "./plain-data.ts";
import { fitOf, namedBranch, selectBranch } from "./written-fit.ts";
import { encodeAvro, writtenError } from "./written-notation.ts";

/**
 * Encodes JSON text in the written notation, or in Avro's standard one if it is invalid in the first and has a form that
 * only the second has. Throws a `SyntaxError`, or a `TypeError` with the path of the field that does not fit.
 */
export function encodeAvroJson(type: AvroType, text: string): Uint8Array {
  const json = parseWrittenJson(text);
  try {
    return encodeAvro(type, json);
  } catch (error) {
    const written = new Translation(false);
    const unwrapped = written.of(type, json);
    // The standard names every branch, so the bytes beside a bare one are hexadecimal.
    if (written.hasBareUnion) return encodeAvro(type, unwrapped);
    const standard = new Translation(true);
    const value = standard.of(type, json);
    if (!standard.isEvident) throw error;
    if (standard.doubt !== undefined) throw writtenError(standard.doubt);
    return encodeAvro(type, value);
  }
}

/** Turns standard JSON into a written value. What is not standard passes unchanged, so that the encoder judges it. */
class Translation {
  /** Whether the value has a form that only the standard has. */
  isEvident = false;
  hasBareUnion = false;
  /** A decimal that can be read as bytes and as a number. */
  doubt: FoundMisfit | undefined;
  readonly #readsBytes: boolean;

  constructor(readsBytes: boolean) {
    this.#readsBytes = readsBytes;
  }

  of(type: AvroType | undefined, json: unknown): unknown {
    switch (type?.kind) {
      case "union":
        return json === null ? json : this.#union(type, json);
      case "array":
        return Array.isArray(json) ? json.map((item, index) => this.#at(index, type.items, item)) : json;
      case "record":
      case "map":
        if (!isObject(json)) return json;
        return Object.fromEntries(
          Object.keys(json).map((key) => [key, this.#at(key, typeUnder(type, key), json[key])]),
        );
      case "bytes":
      case "fixed":
        return this.#readsBytes && typeof json === "string" ? this.#bytes(type, json) : json;
      default:
        return json;
    }
  }

  #at(key: PropertyKey, type: AvroType | undefined, json: unknown): unknown {
    const { doubt } = this;
    const value = this.of(type, json);
    if (this.doubt !== doubt) within(key, this.doubt);
    return value;
  }

  #union(union: AvroUnion, json: unknown): unknown {
    const branch = isObject(json) ? namedBranch(union, json) : undefined;
    const inner = branch && (json as Record<string, unknown>)[branchName(branch)];
    // A field or a key can have the name of its record or of `map`.
    if (branch === undefined || (/record|map/.test(branch.kind) && !isObject(inner))) {
      this.hasBareUnion = true;
      const { candidates } = selectBranch(union, json);
      return candidates.length === 1 ? this.of(candidates[0], json) : json;
    }
    const value = this.of(branch, inner);
    if (union.branches.some((other) => other !== branch && other.kind !== "null"))
      return { [branchName(branch)]: value };
    this.isEvident = true;
    return value;
  }

  #bytes(type: AvroType, text: string): unknown {
    const bytes = fromLatin1(text);
    if (bytes === undefined || !hasType(type, bytes)) return text;
    const logical = logicalTextOf(type);
    const isSlip = logical?.kind === "decimal" && isMistypedNumber(text);
    this.isEvident ||= logical === undefined ? !fitOf(type, text) && !isMistypedHex(text) : isBinary(text) && !isSlip;
    if (logical?.kind !== "decimal" || !(isSlip || isDecimalText(text))) return bytes;
    const meaning = logical.format(bytes);
    if (meaning === undefined || logical.parse(meaning) === undefined) return text;
    this.doubt ??= new FoundMisfit(
      `is ${JSON.stringify(text)}, which Avro's standard JSON reads as the bytes of ${meaning}. ` +
        `Write ${isDecimalText(text) ? text : "your number"} or ${meaning} without quotation marks`,
    );
    return bytes;
  }
}

/** Returns whether a text cannot be a mistyped number or UUID, as `12,50`, `abc` and `£12` can. */
function isBinary(text: string): boolean {
  return /\p{Cc}/u.test(text) || (/[^ -~]/.test(text) && !/\d/.test(text));
}

/** Returns whether a text such as `00f` or `0xcafe` is more likely a slip than bytes in the standard's notation. */
function isMistypedHex(text: string): boolean {
  return /^(0x)?[\da-f ]+$/i.test(text) && /\d/.test(text);
}

/** Returns whether a text is a number with spaces, a line break, a comma or a currency, or an empty cell of a table. */
function isMistypedNumber(text: string): boolean {
  return /^(\u00a0|#?n\/a|nan|null|none)$/i.test(text) || (/^[\d\s\p{Sc}.,'%+-]{3,}$/u.test(text) && /\d/.test(text));
}
