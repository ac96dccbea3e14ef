import { type AvroRecord, type AvroType, branchesOf, fieldNamed, hasType, typesIn, typeUnder } from "../avro-type.ts";
import { DEPTH_MAX } from "../limits.ts";
import { timeTypeOf } from "../logical-types.ts";
import { misfitError, mustBe, namesOf } from "../misfit.ts";
import { isObject, setOwn } from "../plain-data.ts";
import { differences, partAt } from "./differences.ts";
import { jsonTimeOf, unformatted } from "./jackson-forms.ts";
import { fieldLike, isBigNumber, isDecimal } from "./java-json.ts";
import { timeFromJava } from "./java-times.ts";
import { NumberText } from "./json.ts";
import { bytesOfBase64 } from "./json-conversion.ts";
import { hasOtherKeys, inLayoutOf, isOpaque, type JsonDialect, PYTHON_START } from "./json-dialect.ts";
import { parseValue } from "./json-values.ts";

/** What to translate. */
export interface Translation {
  /** Whether times, large numbers and bytes get the forms that the definition describes. */
  readonly values: boolean;
  /** Whether a field that Java has renamed is found under both names, or only under the defined one. */
  readonly names: "both" | "defined";
}

const utf8 = new TextEncoder();
const strictUtf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const isBinary = ({ kind }: AvroType): boolean => kind === "bytes" || kind === "fixed";

/** Translates the JSON of another client, or of another version, into the JSON that a definition describes. */
export class ForeignJson {
  readonly #type: AvroType;
  readonly #writer: AvroType;
  readonly #dialect: JsonDialect | undefined;
  /** Whether a value can have more digits than a double. */
  readonly #needsDigits: boolean;
  /** Whether a string can have been written as bytes. */
  readonly #readsBytes: boolean;

  constructor(type: AvroType, dialect: JsonDialect | undefined, writer: AvroType = type) {
    this.#type = type;
    this.#writer = writer;
    this.#dialect = dialect;
    this.#needsDigits = typesIn(type).some(
      (part) => isBigNumber(part) || (dialect === "java" && isDecimal(part)) || timeTypeOf(part)?.kind === "timestamp",
    );
    this.#readsBytes = writer !== type && typesIn(writer).some(isBinary);
  }

  /** Returns whether a text needs no translation if it fits the definition as it is. */
  isLiteral(text: string): boolean {
    if (this.dialectOf(text) === "python" && /NaN|Infinity/.test(text)) return false;
    // Java's seconds, such as 1.000000000, look like a whole number once they are parsed.
    return !this.#readsBytes && !(this.#needsDigits && (this.#dialect === "java" || /\.\d{9}/.test(text)));
  }

  dialectOf(text: string): JsonDialect | undefined {
    return this.#dialect ?? (text.startsWith(PYTHON_START) ? "python" : undefined);
  }

  /** Returns the translated JSON, and the paths of the keys that stand for a field with another name. */
  read(text: string, { values, names }: Translation): { json: unknown; renamed: PropertyKey[][] } {
    const dialect = this.dialectOf(text);
    const path: PropertyKey[] = [];
    const renamed: PropertyKey[][] = [];

    const at = (key: PropertyKey, json: unknown, type?: AvroType, writer?: AvroType): unknown => {
      if (path.push(key) > DEPTH_MAX) throw new TypeError(`the value is over ${DEPTH_MAX} levels deep`);
      const part = translate(json, type, writer);
      path.pop();
      return part;
    };

    function translate(json: unknown, types?: AvroType, writers?: AvroType): unknown {
      if (json === null) return json;
      const [type, writer] = [branchFor(types, json), branchFor(writers, json)];
      const value = values && type !== undefined ? scalar(json, type, writer) : undefined;
      if (value !== undefined) return value;
      const isSingleItem = values && dialect === "java" && type?.kind === "array" && !Array.isArray(json);
      if (isSingleItem) return translate([json], type, writer);
      if (json instanceof NumberText) return Number(json.text);
      if (Array.isArray(json)) return json.map((item, i) => at(i, item, typeUnder(type), typeUnder(writer)));
      if (!isObject(json)) return json;
      const object = {};
      for (const key of Object.keys(json)) {
        const twin = type?.kind === "record" && dialect !== "plain" ? twinOf(key, json, type, writer) : undefined;
        const part = at(key, json[key], typeUnder(type, twin ?? key), typeUnder(writer, twin ?? key));
        // Drop the fields of another version. Keep other keys, because they can be Java's names of fields.
        if (
          values &&
          type?.kind === "record" &&
          !isOpaque(type) &&
          !fieldNamed(type, key) &&
          isOfWriter(key, type, writer)
        )
          continue;
        if (twin !== undefined) renamed.push([...path, key]);
        for (const name of twin === undefined ? [key] : names === "both" ? [key, twin] : [twin]) {
          if (part !== null || !Object.hasOwn(object, name)) setOwn(object, name, part);
        }
      }
      return object;
    }

    function scalar(json: unknown, type: AvroType, writer: AvroType | undefined): unknown {
      const time = jsonTimeOf(type);
      const units = time && timeFromJava(time, json, dialect === "java");
      if (units !== undefined) return Number.isSafeInteger(Number(units)) ? Number(units) : units;
      const digits = json instanceof NumberText ? json.text : /^(number|bigint)$/.test(typeof json) && String(json);
      if (digits && isBigNumber(type)) return digits;
      // As a string, the digits could pass for base64.
      if (digits && dialect === "java" && isDecimal(type)) return new NumberText(digits);
      const plain = dialect === "java" ? unformatted(type, json) : undefined;
      if (plain !== undefined || typeof json !== "string") return plain;
      // A symbol of a newer version must not pass for the name that an annotation gives to a known one.
      if (dialect === "java" && type.kind === "enum" && writer?.kind === "enum" && hasType(writer, json)) {
        const symbol = hasType(type, json) ? json : type.default;
        if (symbol === undefined) throw misfitError({ path, problem: mustBe(namesOf(type), json) });
        return symbol;
      }
      if (isBinary(type) && (dialect === "python" || writer?.kind === "string")) return utf8.encode(json).toBase64();
      if (type.kind !== "string" || writer?.kind !== "bytes" || dialect === "python") return undefined;
      try {
        return strictUtf8.decode(bytesOfBase64(json) ?? utf8.encode(json));
      } catch {
        throw misfitError({ path, problem: "was written as bytes that are not UTF-8 text" });
      }
    }

    return {
      json: translate(parseValue(inLayoutOf(dialect, text), values && this.#needsDigits), this.#type, this.#writer),
      renamed,
    };
  }
}

/** Returns the field that a key stands for, if the key is not a field itself. */
function twinOf(key: string, json: object, type: AvroType, writer: AvroType | undefined): string | undefined {
  if (hasOtherKeys(type) || fieldNamed(type, key) || fieldNamed(writer, key)) return undefined;
  const twin = fieldLike(key, type);
  if (twin === undefined) return undefined;
  const own = partAt(json, [twin]) ?? null;
  return own === null || differences(own, partAt(json, [key])).length === 0 ? twin : undefined;
}

/** Returns whether a key is a field that only the writer has. */
function isOfWriter(key: string, type: AvroRecord, writer: AvroType | undefined): boolean {
  const isAlias = type.fields.some(({ aliases }) => aliases.includes(key));
  return !isAlias && fieldNamed(writer, key) !== undefined;
}

/** Returns the branch that describes a part of JSON, or `undefined` if several can. */
function branchFor(type: AvroType | undefined, json: unknown): AvroType | undefined {
  if (type?.kind !== "union") return type;
  const branches = branchesOf(type).filter(({ kind }) => kind !== "null");
  if (branches.length === 1) return branches[0];
  const kinds = Array.isArray(json) ? /array/ : typeof json === "string" ? /string|enum|bytes|fixed/ : /record|map/;
  const isNumber = json instanceof NumberText || /^(number|bigint)$/.test(typeof json);
  let fitting = branches.filter(
    (branch) => (isNumber ? /int|long|float|double/ : kinds).test(branch.kind) && !isOpaque(branch),
  );
  if (fitting.length > 1 && isObject(json)) {
    fitting = fitting.filter(
      (branch) => branch.kind === "map" || Object.keys(json).every((key) => fieldNamed(branch, key)),
    );
  }
  return fitting.length === 1 ? fitting[0] : undefined;
}
