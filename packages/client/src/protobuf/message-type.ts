// The one model of a message that the codecs use. It comes from a registered definition or from a type of protobufjs.

/** Maximum number of messages that contain each other. Java's parser has the same limit. */
export const DEPTH_MAX = 100;

export type ScalarType =
  `${"int" | "uint" | "sint" | "fixed" | "sfixed"}${32 | 64}` | "float" | "double" | "bool" | "string" | "bytes";

export type ValueType = ScalarType | EnumType | MessageType;

/** A message or a map as an object. */
export type Plain = Record<string, unknown>;

export interface MessageField {
  /** The name in values. That of an extension is its full name, with a leading dot. */
  readonly name: string;
  /** The name in the .proto file. */
  readonly protoName: string;
  readonly number: number;
  /** For a list or a map, the type of its values. */
  readonly type: ValueType;
  /** An `implicit` field is not written if it has its default. */
  readonly label: "implicit" | "optional" | "required" | "repeated" | "packed" | "map";
  /** The type of the keys of a map. */
  readonly key: ScalarType | undefined;
  /** An `optional` field of proto3 has a oneof of its own. */
  readonly oneof: string | undefined;
  /** Set for a scalar or an enum that tracks presence outside proto3. A received value lacks it unless it was sent. */
  readonly staysUnset: boolean;
  readonly isGroup: boolean;
  readonly checksUtf8: boolean;
  /** The default as a descriptor spells it. */
  readonly defaultText: string | undefined;
}

export class EnumType {
  readonly fullName: string;
  readonly numbers: ReadonlyMap<string, number>;
  /** The first name of each number. */
  readonly names: ReadonlyMap<number, string>;
  /** An open enum keeps numbers that only a newer version has a name for. */
  readonly isOpen: boolean;

  constructor(fullName: string, values: readonly (readonly [string, number])[], isOpen: boolean) {
    this.fullName = fullName;
    this.numbers = new Map(values);
    this.names = new Map(values.toReversed().map(([name, number]) => [number, name]));
    this.isOpen = isOpen;
  }
}

export class MessageType {
  readonly fullName: string;
  /** The fields by name, in the order of their declarations. Filled later, because a message can contain itself. */
  readonly fields: Map<string, MessageField> = new Map();
  /** Finds the message that an Any names. */
  readonly lookUp: (name: string) => MessageType | undefined;
  #aliases: ReadonlyMap<string, MessageField> | undefined;
  #sorted: readonly MessageField[] | undefined;

  constructor(fullName: string, lookUp: (name: string) => MessageType | undefined) {
    this.fullName = fullName;
    this.lookUp = lookUp;
  }

  /** The fields in the order of their numbers. */
  get sorted(): readonly MessageField[] {
    this.#sorted ??= [...this.fields.values()].sort((a, b) => a.number - b.number);
    return this.#sorted;
  }

  /** Finds a field by its name in values, in the .proto file, or in Protobuf's standard JSON. */
  fieldInJson(name: string): MessageField | undefined {
    this.#aliases ??= new Map([
      ...this.sorted.map((field) => [jsonName(field.protoName), field] as const),
      ...this.sorted.map((field) => [field.protoName, field] as const),
    ]);
    return this.fields.get(name) ?? this.#aliases.get(name);
  }
}

function jsonName(name: string): string {
  return name.startsWith(".") ? `[${name.slice(1)}]` : name.replace(/_+(.?)/g, (_, next: string) => next.toUpperCase());
}

export const shortName = (fullName: string): string => fullName.slice(fullName.lastIndexOf(".") + 1);

export const isList = ({ label }: MessageField): boolean => label === "repeated" || label === "packed";

export const WIRE = { varint: 0, bits64: 1, delimited: 2, startGroup: 3, endGroup: 4, bits32: 5 } as const;

/** Returns the wire type of a single value that is not a group. */
export function wireTypeOf(type: ValueType): number {
  if (typeof type !== "string") return type instanceof EnumType ? WIRE.varint : WIRE.delimited;
  if (type === "string" || type === "bytes") return WIRE.delimited;
  if (type === "double" || type === "fixed64" || type === "sfixed64") return WIRE.bits64;
  return type === "float" || type === "fixed32" || type === "sfixed32" ? WIRE.bits32 : WIRE.varint;
}
