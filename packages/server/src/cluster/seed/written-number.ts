import { SchemaType } from "@pulsewire/protocol";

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
  return String(value) === text ? value : new WrittenNumber(text);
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

  /** Returns the value for a schema of numbers. Throws a `TypeError` if a 64-bit integer would lose digits. */
  valueFor(type: number): number | bigint {
    const value = this.toJSON();
    if (type !== SchemaType.Int64 || !Number.isInteger(value) || Number.isSafeInteger(value)) return value;
    if (/^([-+]?\d+|0[xo]\w+)$/.test(this.#text)) return BigInt(this.#text);
    throw new TypeError(`value must be written with all its digits and without a fraction, not as ${this.#text}`);
  }

  /** Returns the number in JSON. A spelling that JSON lacks, such as a postal code with a leading zero, becomes text. */
  get json(): string {
    const completed = this.#text.replace(/^(-?)\.(?=\d)/, "$10.").replace(/\.(?=$|[eE])/, ".0");
    return JSON_NUMBER.test(completed) ? completed : JSON.stringify(this.#text);
  }
}

/** An object or an array that is stored with all its spaces and digits. */
export class WrittenJson {
  readonly json: string;

  constructor(json: string) {
    this.json = json;
  }
}

/** Returns a value as JSON, with the digits of each `WrittenNumber`. */
export function exactJson(value: unknown): string {
  if (value instanceof WrittenNumber || value instanceof WrittenJson) return value.json;
  // Serialize first, because this rejects a circular value with a clear error.
  const json = JSON.stringify(value);
  if (!hasWrittenNumber(value)) return json;
  if (Array.isArray(value)) return `[${value.map(exactJson).join()}]`;
  const fields = Object.entries(value as object).map(([name, field]) => `${JSON.stringify(name)}:${exactJson(field)}`);
  return `{${fields.join()}}`;
}

export function hasWrittenNumber(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return value instanceof WrittenNumber || Object.values(value).some(hasWrittenNumber);
}
