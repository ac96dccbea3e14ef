import {
  type AvroField,
  type AvroNamedType,
  type AvroPrimitive,
  type AvroRecord,
  type AvroType,
  branchName,
  repeatedName,
} from "./avro-type.ts";
import { whyInvalidDefault } from "./defaults.ts";
import { isJsonArray, isJsonObject, type Json, type JsonObject, jsonText, parseJson, sameJson } from "./json/json.ts";
import { LimitError, NAME_LENGTH_MAX, shortened, WorkLimit } from "./limits.ts";

/** The rules in which Avro's Java library before 1.12 differs. Pulsar has such a library up to 4.0. */
export interface AvroRules {
  /** Whether the default of a union must fit its first branch instead of any. Default: false. */
  readonly defaultsToFirstBranch?: boolean;
  /** Whether a namespace can contain any character. Default: false. */
  readonly allowsAnyNamespace?: boolean;
}

export interface ParseOptions extends AvroRules {
  /** Rejects a default that does not fit its field. Default: false, as for the first schema of a topic in Pulsar. */
  readonly checkDefaults?: boolean;
  /** Accepts any name, repeated types and `{"type": {…}}`, for definitions that are stored already. Default: false. */
  readonly lenient?: boolean;
  /** Whether the types have no `logicalType`, so that their values are raw. Default: false. */
  readonly ignoresLogicalTypes?: boolean;
  /** The namespace that encloses the definition. Default: none. */
  readonly namespace?: string;
}

const PRIMITIVES = new Set(["null", "boolean", "int", "long", "float", "double", "bytes", "string"]);
const TYPE_KEYS = ["type", "name", "namespace", "doc", "aliases", "fields", "items", "values", "size", "symbols"];
const ENUM_KEYS = [...TYPE_KEYS, "default"];
const FIELD_KEYS = ["type", "name", "doc", "aliases", "default", "order"];
const ORDERS = ["ascending", "descending", "ignore"] as const;
const FIXED_SIZE_MAX = 2n ** 31n - 9n;
const NO_PROPERTIES: JsonObject = Object.freeze(Object.create(null));

/** Java checks each UTF-16 unit, so it accepts no letter that takes two. */
const NAME = /^(?!.*[\u{10000}-\u{10ffff}])[\p{L}_$][\p{L}\p{Nd}_$]*$/u;
const JAVA_DOUBLE = /^[+-]?(?:NaN|Infinity|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?[fFdD]?)$/;

/**
 * Parses an Avro definition by the rules of Pulsar 4.2, which allow comments, `$` in names, and references to types that
 * are defined later. Throws a `SyntaxError` for invalid JSON, a `TypeError` for an invalid definition, and a `RangeError`
 * above a limit.
 */
export function parseAvro(text: string, options: ParseOptions = {}): AvroType {
  return new Parser(options, new Checks(options)).definition(parseJson(text));
}

/**
 * Parses leniently, and leaves to the broker the flaws that do not prevent the encoding of values: a missing name, a
 * repeated branch, and an invalid order, alias or default. Throws as `parseAvro` does.
 */
export function parseUnchecked(text: string, namespace: string): AvroType {
  return new Parser({ lenient: true, namespace }).definition(parseJson(text));
}

/** The rules that a broker applies, and that a client does not need. Each throws a `TypeError`. */
class Checks {
  readonly #options: ParseOptions;
  readonly #unfinished = new Set<AvroType>();
  readonly #fields: AvroField[] = [];

  constructor(options: ParseOptions) {
    this.#options = options;
  }

  name(name: string): void {
    if (this.#options.lenient || NAME.test(name)) return;
    throw new TypeError(
      `the name ${quoted(name)} must consist of letters, digits, _ and $, and not start with a digit`,
    );
  }

  namespace(fullName: string): void {
    if (!this.#options.allowsAnyNamespace) for (const part of fullName.split(".")) this.name(part);
  }

  union(branches: readonly AvroType[]): void {
    const repeated = repeatedName(branches.map(branchName));
    if (repeated !== undefined) throw new TypeError(`a union contains ${quoted(repeated)} twice`);
  }

  symbol(subject: string, symbols: readonly string[], written: string | undefined): void {
    if (written !== undefined && !symbols.includes(written))
      throw new TypeError(`${subject} has no symbol ${quoted(written)}, which is its default`);
  }

  open(record: AvroRecord): void {
    this.#unfinished.add(record);
  }

  close(record: AvroRecord): void {
    this.#unfinished.delete(record);
    const repeated = repeatedName(record.fields.map(({ name }) => name));
    if (repeated === undefined || this.#options.lenient) return;
    throw new TypeError(`the record ${quoted(record.fullName)} has the field ${quoted(repeated)} twice`);
  }

  /** Java checks a default twice: now, and at the `end`, when it knows all types. */
  field(field: AvroField, work: WorkLimit): void {
    this.#default(field, work);
    this.#fields.push(field);
  }

  end(work: WorkLimit): void {
    for (const field of this.#fields) this.#default(field, work);
  }

  repeated(first: AvroNamedType, again: AvroNamedType): void {
    if (!this.#options.lenient && !this.#mayRepeat(first, again))
      throw new TypeError(`the type ${quoted(again.fullName)} is defined twice`);
  }

  #default(field: AvroField, work: WorkLimit): void {
    const { checkDefaults, defaultsToFirstBranch = false } = this.#options;
    if (!checkDefaults) return;
    const why = whyInvalidDefault(field, this.#unfinished, work, defaultsToFirstBranch);
    if (why !== undefined) throw new TypeError(why);
  }

  /** Java compares a repeated type with the first one before it has read the fields and properties of the repetition. */
  #mayRepeat(first: AvroNamedType, again: AvroNamedType): boolean {
    if (first.kind === "record") return again.kind === "record" && this.#unfinished.has(first);
    if (!sameJson(first.properties, NO_PROPERTIES)) return false;
    if (first.kind === "fixed") return again.kind === "fixed" && first.size === again.size;
    return again.kind === "enum" && sameJson(first.symbols, again.symbols);
  }
}

class Parser {
  readonly #options: ParseOptions;
  readonly #checks: Checks | undefined;
  readonly #defined = new Map<string, AvroNamedType>();
  /** Stand-ins for types that are used before their definition. The definition fills the same object. */
  readonly #expected = new Map<string, AvroRecord>();
  readonly #work = new WorkLimit();

  constructor(options: ParseOptions, checks?: Checks) {
    this.#checks = checks;
    this.#options = options;
  }

  definition(json: Json): AvroType {
    const type = this.#type(json, this.#options.namespace ?? "");
    for (const [name, standIn] of this.#expected) {
      // A name that the enclosing namespace lacks can mean a type without a namespace.
      const meant = this.#checks === undefined ? this.#defined.get(standIn.name.replace(/^\./, "")) : undefined;
      if (meant === undefined) throw new TypeError(`the type ${quoted(name)} is not defined`);
      Object.assign(standIn, meant);
    }
    this.#checks?.end(this.#work);
    return type;
  }

  #type(json: Json, namespace: string): AvroType {
    if (typeof json === "string") return this.#reference(json, namespace);
    if (isJsonArray(json)) {
      const branches = json.map((branch) => this.#type(branch, namespace));
      if (branches.some(({ kind }) => kind === "union")) throw new TypeError("a union must not contain another union");
      this.#checks?.union(branches);
      return { kind: "union", branches };
    }
    if (!isJsonObject(json)) throw new TypeError(`a type must be a name, a list or an object, not ${quoted(json)}`);
    if (this.#options.lenient && typeof json.type === "object") return this.#type(json.type, namespace);
    const kind = requiredText(json, "type");
    if (isPrimitive(kind)) return { kind, ...this.#annotations(json) };
    switch (kind) {
      case "record":
      case "error":
        return this.#record(json, namespace);
      case "enum":
        return this.#enum(json, namespace);
      case "fixed":
        return this.#fixed(json, namespace);
      case "array":
        return { kind, items: this.#type(required(json, "items"), namespace), ...annotations(json) };
      case "map":
        return { kind, values: this.#type(required(json, "values"), namespace), ...annotations(json) };
      default:
        return this.#reference(kind, namespace);
    }
  }

  #reference(name: string, namespace: string): AvroType {
    if (isPrimitive(name)) return { kind: name, properties: NO_PROPERTIES, logicalType: undefined, isBare: true };
    const fullName = fullNameOf(name.includes(".") ? "" : namespace, name);
    this.#countName(fullName);
    const known = this.#defined.get(fullName) ?? this.#defined.get(name) ?? this.#expected.get(fullName);
    if (known !== undefined) return known;
    const names = { name, namespace, fullName, aliases: [], doc: undefined };
    const standIn: AvroRecord = { kind: "record", fields: [], ...names, ...annotations(NO_PROPERTIES) };
    this.#expected.set(fullName, standIn);
    return standIn;
  }

  #record(json: JsonObject, enclosing: string): AvroRecord {
    const fields: AvroField[] = [];
    const record = this.#define({ kind: "record", fields, ...this.#names(json, enclosing), ...annotations(json) });
    this.#checks?.open(record);
    for (const field of requiredList(json, "fields")) fields.push(this.#field(field, record.namespace));
    this.#checks?.close(record);
    return record;
  }

  #field(json: Json, namespace: string): AvroField {
    if (!isJsonObject(json)) throw new TypeError(`a field must be an object, not ${quoted(json)}`);
    const name = this.#checked(requiredText(json, "name"));
    const type = this.#type(required(json, "type"), namespace);
    const field: AvroField = {
      name,
      type,
      default: this.#unlessFlawed(() => defaultOf(json, type)),
      order: this.#unlessFlawed(() => orderOf(json)) ?? "ascending",
      aliases: this.#unlessFlawed(() => aliasesOf(json)) ?? [],
      doc: optionalText(json, "doc"),
      properties: annotations(json, FIELD_KEYS).properties,
    };
    this.#checks?.field(field, this.#work);
    return field;
  }

  #unlessFlawed<T>(read: () => T): T | undefined {
    try {
      return read();
    } catch (error) {
      if (this.#checks === undefined) return undefined;
      throw error;
    }
  }

  #enum(json: JsonObject, enclosing: string): AvroType {
    const names = this.#names(json, enclosing);
    const symbols = texts(json, "symbols").map((symbol) => this.#checked(symbol));
    const repeated = repeatedName(symbols);
    const subject = `the enum ${quoted(names.fullName)}`;
    if (repeated !== undefined) throw new TypeError(`${subject} has the symbol ${quoted(repeated)} twice`);
    const written = optionalText(json, "default");
    const fallback = symbols.find((symbol) => symbol === written);
    this.#checks?.symbol(subject, symbols, written);
    return this.#define({ kind: "enum", symbols, default: fallback, ...names, ...annotations(json, ENUM_KEYS) });
  }

  #fixed(json: JsonObject, enclosing: string): AvroType {
    const size = required(json, "size");
    if (typeof size !== "bigint" || size < 0n || size > FIXED_SIZE_MAX) {
      throw new TypeError(`the size of a fixed type must be a whole number of bytes, not ${quoted(size)}`);
    }
    return this.#define({
      kind: "fixed",
      size: Number(size),
      ...this.#names(json, enclosing),
      ...this.#annotations(json),
    });
  }

  #annotations(json: JsonObject): Omit<AvroPrimitive, "kind"> {
    return this.#options.ignoresLogicalTypes ? { ...annotations(json), logicalType: undefined } : annotations(json);
  }

  #names(json: JsonObject, enclosing: string): Pick<AvroRecord, "name" | "namespace" | "fullName" | "aliases" | "doc"> {
    const name = this.#unlessFlawed(() => requiredText(json, "name"));
    if (name === undefined) return { name: "", namespace: enclosing, fullName: "", aliases: [], doc: undefined };
    const names = this.#qualified(name, optionalText(json, "namespace") ?? enclosing);
    if (isPrimitive(names.fullName)) throw new TypeError(`a type must not have the name ${quoted(names.fullName)}`);
    if (names.namespace !== enclosing) this.#checks?.namespace(names.fullName);
    const aliases = (this.#unlessFlawed(() => aliasesOf(json)) ?? []).map(
      (alias) => this.#qualified(alias, names.namespace).fullName,
    );
    return { ...names, aliases, doc: optionalText(json, "doc") };
  }

  #qualified(written: string, enclosing: string): Pick<AvroRecord, "name" | "namespace" | "fullName"> {
    const dot = written.lastIndexOf(".");
    const name = this.#checked(written.slice(dot + 1));
    const namespace = dot < 0 ? enclosing : written.slice(0, dot);
    const fullName = fullNameOf(namespace, name);
    this.#countName(fullName);
    return { name, namespace, fullName };
  }

  /** Every name repeats its namespace, so a long namespace could multiply the size of a definition. */
  #countName(fullName: string): void {
    this.#work.count(fullName.length / 20);
  }

  #checked(name: string): string {
    this.#checks?.name(name);
    return fullNameOf("", name);
  }

  #define<T extends AvroNamedType>(type: T): T {
    const { fullName } = type;
    const earlier = this.#defined.get(fullName);
    if (earlier !== undefined) {
      this.#checks?.repeated(earlier, type);
      return type;
    }
    const defined = Object.assign(this.#expected.get(fullName) ?? {}, type);
    if (type.kind !== "record") Reflect.deleteProperty(defined, "fields");
    this.#expected.delete(fullName);
    this.#defined.set(fullName, defined);
    return defined;
  }
}

function fullNameOf(namespace: string, name: string): string {
  const fullName = namespace === "" ? name : `${namespace}.${name}`;
  if (fullName.length <= NAME_LENGTH_MAX) return fullName;
  throw new LimitError(`the name ${quoted(fullName)} has more than ${NAME_LENGTH_MAX} characters`);
}

function isPrimitive(name: string): name is AvroPrimitive["kind"] {
  return PRIMITIVES.has(name);
}

function annotations(json: JsonObject, known: readonly string[] = TYPE_KEYS): Omit<AvroPrimitive, "kind"> {
  const others = Object.entries(json).filter(([key]) => !known.includes(key));
  const properties = others.length === 0 ? NO_PROPERTIES : Object.setPrototypeOf(Object.fromEntries(others), null);
  return { properties, logicalType: optionalText(json, "logicalType") };
}

/** Returns the default of a field. That of a `float` or `double` may be a string, such as `"NaN"`. */
function defaultOf(field: JsonObject, { kind }: AvroType): Json | undefined {
  const value = field.default;
  if (typeof value !== "string" || (kind !== "float" && kind !== "double")) return value;
  if (!JAVA_DOUBLE.test(value.trim())) throw new TypeError(`the default ${quoted(value)} is not a ${kind}`);
  return Number.parseFloat(value);
}

function orderOf(field: JsonObject): AvroField["order"] {
  if (field.order === undefined) return "ascending";
  const order = ORDERS.find((known) => known === optionalText(field, "order")?.toLowerCase());
  if (order === undefined) throw new TypeError(`the order ${quoted(field.order)} is none of ${ORDERS.join(", ")}`);
  return order;
}

function aliasesOf(json: JsonObject): readonly string[] {
  return json.aliases === undefined ? [] : texts(json, "aliases");
}

function texts(json: JsonObject, key: string): readonly string[] {
  const list = requiredList(json, key);
  if (list.every((item) => typeof item === "string")) return list;
  throw new TypeError(`"${key}" must be a list of strings in ${quoted(json)}`);
}

function requiredList(json: JsonObject, key: string): readonly Json[] {
  const value = required(json, key);
  if (!isJsonArray(value)) throw new TypeError(`"${key}" must be a list in ${quoted(json)}`);
  return value;
}

function requiredText(json: JsonObject, key: string): string {
  const value = required(json, key);
  if (typeof value !== "string") throw new TypeError(`"${key}" must be a string in ${quoted(json)}`);
  return value;
}

function required(json: JsonObject, key: string): Json {
  const value = json[key];
  if (value === undefined) throw new TypeError(`"${key}" is missing in ${quoted(json)}`);
  return value;
}

function optionalText(json: JsonObject, key: string): string | undefined {
  const value = json[key];
  return typeof value === "string" ? value : undefined;
}

function quoted(value: Json): string {
  return shortened(jsonText(value));
}
