import { type AvroType, fieldNamed, typesAt } from "../avro-type.ts";
import { epochDay, floorDivide } from "../calendar.ts";
import { type Path, partAt } from "../json/differences.ts";
import { jsonTimeOf, NUMBER_TEXT, unformatted } from "../json/jackson-forms.ts";
import { fieldLike, isBigNumber, nameLike } from "../json/java-json.ts";
import { timeFromJava } from "../json/java-times.ts";
import { NumberText } from "../json/json.ts";
import { bytesOfBase64, timeUnitOf } from "../json/json-conversion.ts";
import { type JsonDialect, PYTHON_START } from "../json/json-dialect.ts";
import { exactNumber, parseValue } from "../json/json-values.ts";
import { type TimeType, textOfTime, timeTypeOf } from "../logical-types.ts";
import { isObject } from "../plain-data.ts";
import type { ScalarShape } from "./shape.ts";

/** What is known about the program that has written a payload. */
export interface PayloadOrigin {
  /** The definition that gives times their units and fields their names. Not set if the payload has the validator's own. */
  readonly type: AvroType | undefined;
  /** The version that the payload was written with, if it is known. */
  readonly writer: AvroType | undefined;
  /** The definition of this program, if the writer has another. */
  readonly own?: AvroType | undefined;
  readonly dialect: JsonDialect | undefined;
}

const MILLISECOND = 1_000_000n;
/** The form of `toISOString`, for the days that every year has. JavaScript takes 30 February for a day in March. */
const USUAL_TIME =
  /^\d{4}-(?!02-(?:29|3)|(?:0[469]|11)-31)(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d\.\d{3}Z$/;

/** Says what the parts of one payload stand for. */
export class Payload {
  /** Empty if the application has parsed the payload, which then need not be JSON. */
  readonly #text: string;
  readonly #origin: PayloadOrigin;
  #digits: unknown;

  constructor(text: string, origin: PayloadOrigin) {
    this.#text = text;
    this.#origin = origin;
  }

  /** Whether the JSON has the forms that this client writes. */
  get isOwn(): boolean {
    return this.#origin.type === undefined;
  }

  /** Returns the value of a kind that the JSON at a path stands for, or `undefined` if it stands for none. */
  valueAs(kind: ScalarShape["kind"], json: unknown, path: Path): unknown {
    switch (kind) {
      case "string":
        return typeof json === "string" ? json : this.#string(json, path);
      case "double":
        return typeof json === "number" ? json : this.#number(json, path);
      case "int":
      case "long":
        return this.#number(json, path);
      case "bigint":
        return this.#units(json, path) ?? integerOf(json);
      case "date":
        return this.#date(json, path);
      case "bytes":
        return typeof json === "string" ? this.#bytes(json, path) : undefined;
      case "boolean":
        return typeof json === "boolean" ? json : this.#unformatted(json, path, /boolean/);
      default:
        return undefined;
    }
  }

  /** Returns whether `new Date` would invent a day for JSON that `valueAs` rejects, as 2 March for 30 February. */
  isNoDate(json: unknown, path: Path): boolean {
    if (json === null || typeof json === "boolean" || Array.isArray(json)) return true;
    const [day] = (typeof json === "string" && /^\d{4}-\d\d-\d\d/.exec(json)) || [];
    if (day !== undefined && epochDay(day) === undefined) return true;
    // Only a Java class knows the order and the zone of its pattern, and only Python the unit of its number.
    if (typeof json === "number") return this.#origin.dialect === "java" || this.#text.startsWith(PYTHON_START);
    return day !== json && this.#typesAt(path).some(jsonTimeOf);
  }

  /** Returns the field that a key of the object at a path stands for, as Java's `paid` for `isPaid`. */
  fieldFor(key: string, names: readonly string[], path: Path): string | undefined {
    const { type, writer, dialect } = this.#origin;
    const name = type === undefined || dialect === "plain" ? undefined : nameLike(key, names);
    if (name === undefined || !this.#typesAt(path).some((record) => fieldNamed(record, name))) return undefined;
    const records = [...this.#typesAt(path), ...typesAt(writer, path, fieldLike)];
    return records.some((record) => fieldNamed(record, key)) ? undefined : name;
  }

  #date(json: unknown, path: Path): Date | undefined {
    if (typeof json === "string" && USUAL_TIME.test(json)) return new Date(json);
    const types = this.#typesAt(path);
    const type = types.find(({ kind }) => kind === "long" || kind === "int");
    const kind = (type && timeTypeOf(type)?.kind) ?? kindOfTime(json);
    let ms = this.#time({ kind, unit: MILLISECOND }, json, path);
    if (ms === undefined && (typeof json === "bigint" || Number.isSafeInteger(json))) {
      // A field for fractions does not hold milliseconds, even if one of its values is whole.
      if (type === undefined && typesAt(this.#origin.writer, path).some(({ kind }) => /float|double/.test(kind)))
        return undefined;
      const [factor, per] = timeUnitOf(type);
      ms = floorDivide(BigInt(json as number), per) * factor;
    }
    const date = new Date(Number(ms));
    return Number.isNaN(date.getTime()) ? undefined : date;
  }

  #number(json: unknown, path: Path): number | undefined {
    const number =
      this.#units(json, path) ??
      (typeof json === "string" ? this.#unformatted(json, path, /int|long|float|double/) : json);
    if (typeof number === "number") return number;
    if (typeof number === "bigint") return exactNumber(number);
    if (typeof json !== "string") return undefined;
    // Java writes the numbers that JSON lacks as text, and an annotation does so for a `BigDecimal`.
    const isNumber = (type: AvroType): boolean =>
      isBigNumber(type) ? NUMBER_TEXT.test(json) : /float|double/.test(type.kind) && /^(NaN|-?Infinity)$/.test(json);
    return this.#typesAt(path).some(isNumber) ? Number(json) : undefined;
  }

  #string(json: unknown, path: Path): string | undefined {
    const types = this.#typesAt(path);
    const units = this.#units(json, path);
    if (units !== undefined) return textOfTime(types.map(timeTypeOf).find(Boolean) as TimeType, units);
    const isLong = ({ kind }: AvroType): boolean => kind === "long" && this.#origin.dialect === "java";
    if ((typeof json !== "number" && typeof json !== "bigint") || !(types.some(isBigNumber) || types.some(isLong)))
      return undefined;
    const exact = this.#exact(json, path);
    return exact instanceof NumberText ? exact.text : String(json);
  }

  #unformatted(json: unknown, path: Path, kinds: RegExp): unknown {
    const type = this.#typesAt(path).find(({ kind }) => kinds.test(kind));
    return type && this.#origin.dialect === "java" ? unformatted(type, json) : undefined;
  }

  #bytes(json: string, path: Path): Uint8Array | undefined {
    const { writer, own = writer, dialect } = this.#origin;
    const written = typesAt(writer, path, fieldLike).filter(({ kind }) => kind !== "null");
    const isPython = dialect === undefined ? this.#text.startsWith(PYTHON_START) : dialect === "python";
    const isText =
      (isPython && written.some(({ kind }) => kind === "bytes" || kind === "fixed")) ||
      (written.length === 1 && written[0]?.kind === "string");
    // This program's own definition can have a string that holds base64.
    const isBase64 =
      !written.some(({ kind }) => kind === "bytes") &&
      typesAt(own, path, fieldLike).some(({ kind }) => kind === "string");
    return isText && !isBase64 ? new TextEncoder().encode(json) : bytesOfBase64(json);
  }

  /** Returns a time in the unit of the definition, unless the JSON has it as a whole number. */
  #units(json: unknown, path: Path): bigint | undefined {
    if (this.isOwn) return undefined;
    const time = this.#typesAt(path).map(timeTypeOf).find(Boolean);
    return time && !Number.isInteger(this.#exact(json, path)) ? this.#time(time, json, path) : undefined;
  }

  #time(time: TimeType, json: unknown, path: Path): bigint | undefined {
    return timeFromJava(time, this.#exact(json, path), this.#origin.dialect === "java");
  }

  /** Returns a number with the digits of its fraction. Java's seconds, such as 1.000000000, look whole once parsed. */
  #exact(json: unknown, path: Path): unknown {
    if (typeof json !== "number") return json;
    this.#digits ??= /\d[.eE]/.test(this.#text) && parseValue(this.#text, true);
    const under = (part: unknown, key: PropertyKey): unknown => {
      if (!isObject(part) || Object.hasOwn(part, key)) return partAt(part, [key]);
      // The path can have the name of the field that a key stands for.
      return Object.entries(part).find(([written]) => nameLike(written, [String(key)]))?.[1];
    };
    return path.reduce(under, this.#digits) || json;
  }

  #typesAt(path: Path): readonly AvroType[] {
    return typesAt(this.#origin.type, path, fieldLike);
  }
}

function integerOf(json: unknown): bigint | undefined {
  if (typeof json === "bigint" || Number.isSafeInteger(json)) return BigInt(json as number);
  // Beyond 64 bits, `parseValue` returns digits that a double prints as that double.
  const digits = typeof json === "number" && Math.abs(json) > 2 ** 64 ? String(json) : json;
  return typeof digits === "string" && /^-?(0|[1-9]\d{0,998})$/.test(digits) ? BigInt(digits) : undefined;
}

/** Only Java writes a time as an array. */
function kindOfTime(json: unknown): TimeType["kind"] {
  if (!Array.isArray(json)) return "timestamp";
  return json.length === 3 && json[0] > 23 ? "date" : "local-timestamp";
}
