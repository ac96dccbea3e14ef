import { classOf, jsonForm, writeJson } from "@pulsewire/schemas";

/** The numbers of YAML 1.2, which include those of JSON. */
const NUMBER =
  /^(?:[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?|0o[0-7]+|0x[\da-fA-F]+|[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))$/;
const JSON_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?$/;

export function isNumberText(text: string): boolean {
  return NUMBER.test(text);
}

/** Returns the number, or a `WrittenNumber` if the type `number` would change its digits. */
export function readNumber(text: string): number | WrittenNumber {
  const value = Number(text);
  return String(value) === text && Math.abs(value) <= Number.MAX_SAFE_INTEGER ? value : new WrittenNumber(text);
}

/** A number of a seed file that keeps its spelling, such as `1234567890123456789`, `19.90` or `007`. */
export class WrittenNumber {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  /** Makes the parser use `toString` for a key. */
  get [Symbol.toStringTag](): string {
    return "WrittenNumber";
  }

  toString(): string {
    return this.#text;
  }

  /** Returns the closest number. */
  toJSON(): number {
    return Number(this.#text.replace(/\.inf/i, "Infinity"));
  }

  /** The number without the spellings that only YAML has. A small whole number has neither a point nor an exponent. */
  get decimal(): string {
    if (/^0[xo]/.test(this.#text)) return String(BigInt(this.#text));
    const value = this.toJSON();
    return Number.isSafeInteger(value) || /inf|nan/i.test(this.#text) ? String(jsonForm(value)) : this.#text;
  }

  /** Returns the number in JSON. A spelling that JSON lacks, such as a postal code with a leading zero, becomes text. */
  get json(): string {
    const completed = this.#text.replace(/^(-?)\.(?=\d)/, "$10.").replace(/\.(?=$|[eE])/, ".0");
    return JSON_NUMBER.test(completed) ? completed : JSON.stringify(this.#text);
  }
}

/** JSON that is stored with all its spaces and digits. */
export class WrittenJson {
  readonly json: string;

  constructor(json: string) {
    this.json = json;
  }
}

/** Returns a value as JSON, with the digits of each `WrittenNumber` and `bigint`. */
export function exactJson(value: unknown): string {
  if (value instanceof WrittenJson) return value.json;
  let isPlain = true;
  // Serialize first, because this rejects a circular value with a clear error.
  const json = JSON.stringify(value, function (this: Record<string, unknown>, key, part: unknown) {
    if (typeof part !== "bigint" && !(this[key] instanceof WrittenNumber)) return part;
    isPlain = false;
    return null;
  });
  return isPlain
    ? json
    : writeJson(value, (part) => (part instanceof WrittenNumber ? part.json : JSON.stringify(part)));
}

/** Returns a value as the JSON that codecs read. Throws a `TypeError` for a part that JSON would lose, such as a `Map`. */
export function typedJson(value: unknown): string {
  if (value instanceof WrittenJson) return value.json;
  // Reject a circular value with a clear error.
  exactJson(value);
  return writeJson(value, (part) => {
    if (part instanceof WrittenNumber) return /^\W*(inf|nan)/i.test(String(part)) ? `"${part.decimal}"` : part.json;
    if (typeof part !== "object" || part === null) return JSON.stringify(jsonForm(part) ?? null);
    if (classOf(part) === "Date") return JSON.stringify((part as Date).toISOString());
    throw new TypeError(`JSON has no ${classOf(part)}; write the value as for pulsewire send`);
  });
}

export function hasWrittenNumber(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return value instanceof WrittenNumber || Object.values(value).some(hasWrittenNumber);
}
