// Applies options for the library avsc without importing it. Its classes come with the application's options.
import {
  type AvroType,
  avroDecoder,
  avroEncoder,
  type Convert,
  fail,
  isNamed,
  jsonText,
  type Meaning,
  type Notation,
  type ProgramOptions,
  reject,
} from "@pulsewire/schemas";
import { InvalidConfigurationError } from "../errors/errors.ts";

/** The options of avsc's `Type.forSchema` that have an effect. */
export interface AvscOptions {
  readonly namespace?: string;
  readonly wrapUnions?: boolean | string;
  readonly assertLogicalTypes?: boolean;
  readonly noAnonymousTypes?: boolean;
  readonly logicalTypes?: Readonly<Record<string, new (definition: unknown, options: object) => LogicalType>>;
  readonly typeHook?: (definition: unknown, options: object) => AvscType | undefined;
}

interface AvscType {
  readonly typeName: string;
  isValid(value: unknown): boolean;
  toBuffer(value: unknown): Uint8Array;
  fromBuffer(data: Uint8Array): unknown;
}

/** The methods that avsc asks an application to write for its logical type. */
interface LogicalType extends AvscType {
  _fromValue(raw: unknown): unknown;
  _toValue(value: unknown): unknown;
  _resolve(writer: AvscType): Convert | undefined;
}

export function fromAvscOptions(options: AvscOptions): Pick<ProgramOptions, "wrapsUnions" | "custom"> {
  const wrap = String(options.wrapUnions ?? "auto").toLowerCase();
  if (!/^(true|always|false|never|auto)$/.test(wrap)) {
    throw new InvalidConfigurationError(
      `avsc.wrapUnions must be true, false, "always", "never" or "auto", not ${wrap}`,
    );
  }
  const types = new ApplicationTypes(options);
  return {
    wrapsUnions: wrap === "auto" ? undefined : /true|always/.test(wrap),
    custom: (type, notation) => types.meaningOf(type, notation),
  };
}

/** The types that the application's `typeHook` and `logicalTypes` provide. */
class ApplicationTypes {
  readonly #options: AvscOptions;
  /** Has no instance for a copy of a type that stands for its raw values. */
  readonly #instances = new WeakMap<AvroType, AvscType | undefined>();

  constructor(options: AvscOptions) {
    this.#options = options;
  }

  meaningOf(type: AvroType, notation: Notation): Meaning | undefined {
    const { typeHook, noAnonymousTypes } = this.#options;
    if (noAnonymousTypes && isNamed(type) && type.name === "") throw new TypeError(`a ${type.kind} has no name`);
    if (this.#instances.has(type) || (typeHook === undefined && this.#classOf(type) === undefined)) return undefined;
    // A hook can also add a logical type to the definition.
    const definition = definitionOf(type, new Set());
    const hooked = typeHook?.(definition, this.#fresh());
    const instance = hooked || this.#logical(definition);
    if (instance === undefined) return undefined;
    const raw = { ...type };
    this.#instances.set(raw, undefined).set(type, instance);
    const isLogical = instance.typeName.startsWith("logical:");
    const fromWriter = (writer: AvroType): Convert | undefined => {
      notation.conversion(writer);
      return isLogical ? this.#resolver(instance as LogicalType, writer) : undefined;
    };
    const meaning = isLogical
      ? logicalMeaning(instance as LogicalType, raw, notation)
      : otherMeaning(instance, raw, notation);
    return { ...meaning, fromWriter };
  }

  /** As in avsc, a logical type that rejects its definition is ignored. */
  #logical(definition: unknown): LogicalType | undefined {
    const Class = this.#classOf(definition);
    try {
      return Class && new Class(definition, { ...this.#fresh(), typeHook: undefined });
    } catch (error) {
      if (this.#options.assertLogicalTypes) throw error;
      return undefined;
    }
  }

  #classOf(definition: unknown): NonNullable<AvscOptions["logicalTypes"]>[string] | undefined {
    const { logicalTypes = {} } = this.#options;
    const { logicalType = "" } = definition as { logicalType?: string };
    return Object.hasOwn(logicalTypes, logicalType) ? logicalTypes[logicalType] : undefined;
  }

  /** Lets the logical type decide. If it declines, it can still read the raw values, unless they mean something else. */
  #resolver(reader: LogicalType, writer: AvroType): Convert | undefined {
    const known = this.#instances.get(writer);
    const convert = attempt(() =>
      reader._resolve(known ?? typeLike(reader, definitionOf(writer, new Set()), this.#fresh())),
    );
    if (convert) return convert;
    const isOther = known?.typeName.startsWith("logical:") && known.typeName !== reader.typeName;
    return isOther ? () => fail(`was written as "${known?.typeName}", which the schema cannot read`) : undefined;
  }

  #fresh(): object {
    return { ...this.#options, namespace: undefined, registry: {} };
  }
}

function logicalMeaning(logical: LogicalType, raw: AvroType, notation: Notation): Meaning {
  const encode = avroEncoder(raw, notation);
  return {
    looksLike: undefined,
    accepts: (value) => attempt(() => encode(logical._toValue(value))) !== undefined,
    fromRaw: (value) => logical._fromValue(value),
    toRaw(value) {
      const converted = attempt(() => logical._toValue(value));
      return converted === undefined ? reject(raw, value) : converted;
    },
  };
}

/** Any other type, such as the application's own long, tells its values only through their bytes. */
function otherMeaning(type: AvscType, raw: AvroType, notation: Notation): Meaning {
  const encode = avroEncoder(raw, notation);
  const decode = avroDecoder(raw, notation);
  return {
    looksLike: type.typeName === raw.kind ? raw.kind : undefined,
    accepts: (value) => type.isValid(value),
    fromRaw: (value) => type.fromBuffer(encode(value)),
    toRaw: (value) => (type.isValid(value) ? decode(type.toBuffer(value)) : reject(raw, value)),
  };
}

/** Returns undefined for an error, because avsc's logical types decline a value or a type in either way. */
function attempt<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

/** Calls `Type.forSchema` of the library that an instance comes from. */
function typeLike(instance: object, definition: unknown, options: object): AvscType {
  const Class = instance.constructor as { forSchema?(definition: unknown, options: object): AvscType };
  return Class.forSchema?.(definition, options) ?? typeLike(Object.getPrototypeOf(instance), definition, options);
}

/** Returns a complete definition of a type. It has no defaults, because avsc rejects some that Pulsar accepts. */
function definitionOf(type: AvroType, defined: Set<string>): unknown {
  if (type.kind === "union") return type.branches.map((branch) => definitionOf(branch, defined));
  const head = { type: type.kind, ...JSON.parse(jsonText(type.properties)) };
  if (type.kind === "array") return { ...head, items: definitionOf(type.items, defined) };
  if (type.kind === "map") return { ...head, values: definitionOf(type.values, defined) };
  if (!isNamed(type)) return type.isBare ? type.kind : head;
  const name = acceptedName(type.fullName);
  if (defined.has(name)) return name;
  if (name !== "") defined.add(name);
  const named = {
    ...head,
    name: name || undefined,
    namespace: "",
    doc: type.doc,
    aliases: type.aliases.map(acceptedName),
  };
  if (type.kind === "fixed") return { ...named, size: type.size };
  if (type.kind === "enum") return { ...named, symbols: type.symbols.map(acceptedName) };
  const fields = type.fields.map((field) => ({
    ...JSON.parse(jsonText(field.properties)),
    name: acceptedName(field.name),
    type: definitionOf(field.type, defined),
  }));
  return { ...named, fields };
}

/** Replaces `$` and the letters of other languages, which Pulsar accepts and avsc does not. */
function acceptedName(name: string): string {
  return name.replace(/[^\w.]/g, (unit) => `_${unit.charCodeAt(0).toString(16)}`);
}
