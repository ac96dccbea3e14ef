// Decodes straight to plain values. `fromBinary` of @bufbuild/protobuf ignores wire types and the ends of nested
// messages, so it would misread a field whose type has changed, which Pulsar's registry allows.
import { BinaryReader } from "@bufbuild/protobuf/wire";
import {
  DEPTH_MAX,
  EnumType,
  isList,
  type MessageField,
  MessageType,
  type Plain,
  type ValueType,
  WIRE,
  wireTypeOf,
} from "./message-type.ts";
import { defaultOf } from "./protobuf-defaults.ts";

/** A position in a payload. */
interface Input {
  readonly data: Uint8Array;
  readonly reader: BinaryReader;
  depth: number;
}

/** Returns `undefined` for a number that a closed enum lacks. A message is merged into an `earlier` one. */
type ReadValue = (input: Input, earlier?: unknown) => unknown;
type ReadField = (input: Input, message: Plain) => void;

/** Returns a function that decodes a payload to an object with all fields: 64-bit numbers as `bigint`, and enums by name. */
export function plainDecoder(type: MessageType): (data: Uint8Array) => Plain {
  const decoder = new MessageDecoder(type.sorted, new Map());
  return (data) => decoder.read({ data, reader: new BinaryReader(data), depth: 0 }, data.length);
}

const tagOf = (number: number, wireType: number): number => number * 8 + wireType;

class MessageDecoder {
  readonly #decoders: Map<MessageType, MessageDecoder>;
  /** The readers by tag. A field with another wire type counts as unknown. */
  readonly #readers = new Map<number, ReadField>();
  readonly #defaults: (readonly [string, () => unknown])[];
  readonly #required: readonly string[];
  readonly #oneofs = new Map<string, string[]>();

  constructor(fields: readonly MessageField[], decoders: Map<MessageType, MessageDecoder>) {
    this.#decoders = decoders;
    this.#required = fields.filter(({ label }) => label === "required").map(({ name }) => name);
    const singles = fields.filter(
      (field) => !isList(field) && field.key === undefined && field.oneof === undefined && !field.staysUnset,
    );
    this.#defaults = [
      ...fields.filter(isList).map(({ name }) => [name, () => []] as const),
      ...fields.filter(({ key }) => key !== undefined).map(({ name }) => [name, () => ({})] as const),
      ...singles.map((field) => [field.name, field.label === "required" ? () => undefined : defaultOf(field)] as const),
    ];
    for (const field of fields) {
      const tag = tagOf(field.number, field.isGroup ? WIRE.startGroup : wireTypeOf(field.type));
      if (field.key !== undefined) this.#addMap(field, field.key);
      else if (isList(field)) this.#addList(field, tag);
      else this.#addSingle(field, tag);
    }
  }

  /** Reads the fields up to the position `end`, or up to the end of the group with the number `group`. */
  read(input: Input, end: number, earlier?: unknown, group?: number): Plain {
    const { reader } = input;
    const message = (earlier as Plain | null | undefined) ?? this.#empty();
    let isOpen = group !== undefined;
    while (reader.pos < end) {
      const tag = readSize(input);
      const read = this.#readers.get(tag);
      if (read !== undefined) read(input, message);
      else if (group !== undefined && tag === tagOf(group, WIRE.endGroup)) {
        isOpen = false;
        break;
      } else skip(input, tag);
    }
    if (isOpen || reader.pos > end) throw truncated();
    for (const name of this.#required) {
      if (message[name] === undefined) throw new TypeError(`the payload lacks the required field ${name}`);
    }
    return message;
  }

  #empty(): Plain {
    const message: Plain = {};
    for (const field of this.#defaults) put(message, field[0], field[1]());
    return message;
  }

  #addSingle(field: MessageField, tag: number): void {
    const { name, oneof, type } = field;
    const read = this.#valueReader(field);
    const members = oneof === undefined ? [] : this.#oneofs.getOrInsert(oneof, []);
    if (oneof !== undefined) members.push(name);
    const merges = type instanceof MessageType;
    this.#readers.set(tag, (input, message) => {
      const value = read(input, merges && Object.hasOwn(message, name) ? message[name] : undefined);
      if (value === undefined) return;
      for (const member of members) if (Object.hasOwn(message, member)) delete message[member];
      put(message, name, value);
    });
  }

  #addList(field: MessageField, tag: number): void {
    const read = this.#valueReader(field);
    const append: ReadField = (input, message) => {
      const value = read(input);
      if (value !== undefined) (message[field.name] as unknown[]).push(value);
    };
    this.#readers.set(tag, append);
    if (wireTypeOf(field.type) === WIRE.delimited) return;
    this.#readers.set(tagOf(field.number, WIRE.delimited), (input, message) => {
      const end = readEnd(input);
      while (input.reader.pos < end) append(input, message);
      if (input.reader.pos > end) throw truncated();
    });
  }

  #addMap(field: MessageField, keyType: ValueType): void {
    const { name, type } = field;
    const isClosed = type instanceof EnumType && !type.isOpen;
    // An entry is read with an open enum, so that an unknown number drops the whole entry.
    const valueType = isClosed ? new EnumType(type.fullName, [...type.numbers], true) : type;
    const part = { ...field, label: "optional", key: undefined } as const;
    const parts = [
      { ...part, name: "key", number: 1, type: keyType },
      { ...part, name: "value", number: 2, type: valueType },
    ];
    const entry = new MessageDecoder(parts, this.#decoders);
    this.#readers.set(tagOf(field.number, WIRE.delimited), (input, message) => {
      const { key, value } = entry.read(input, readEnd(input));
      if (isClosed && typeof value === "number") return;
      put(
        message[name] as Plain,
        String(key),
        value ?? this.#decoderOf(type as MessageType).read(input, input.reader.pos),
      );
    });
  }

  #valueReader({ type, number, isGroup, checksUtf8 }: MessageField): ReadValue {
    if (type === "string" || type === "bytes") {
      return (input) => {
        const { reader } = input;
        const start = reader.pos;
        readEnd(input);
        reader.pos = start;
        return type === "string" ? reader.string(checksUtf8) : reader.bytes();
      };
    }
    if (typeof type === "string") return ({ reader }) => reader[type]();
    if (type instanceof EnumType) {
      return ({ reader }) => {
        const value = reader.int32();
        return type.names.get(value) ?? (type.isOpen ? value : undefined);
      };
    }
    return (input, earlier) => {
      if (++input.depth > DEPTH_MAX) throw new RangeError(`the payload has more than ${DEPTH_MAX} levels of messages`);
      const decoder = this.#decoderOf(type);
      const message = isGroup
        ? decoder.read(input, input.data.length, earlier, number)
        : decoder.read(input, readEnd(input), earlier);
      input.depth--;
      return message;
    };
  }

  /** Prepares a decoder on its first use, because a message can contain itself. */
  #decoderOf(type: MessageType): MessageDecoder {
    return this.#decoders.getOrInsertComputed(type, () => new MessageDecoder(type.sorted, this.#decoders));
  }
}

const truncated = (): RangeError => new RangeError("the payload ends inside a field");

/** Reads a tag or a length. The reader alone would drop the bits beyond 32. */
function readSize({ reader, data }: Input): number {
  const start = reader.pos;
  const size = reader.uint32();
  if (reader.pos - start > 4 && (data[start + 4] as number) > 15) {
    throw new RangeError("the payload has a tag or a length of more than 32 bits");
  }
  return size;
}

/** Reads the length of a value, and returns the position of its end. */
function readEnd(input: Input): number {
  const end = readSize(input) + input.reader.pos;
  if (end > input.data.length) throw truncated();
  return end;
}

function skip(input: Input, tag: number): void {
  const wireType = tag & 7;
  if (tag < 8 || wireType === WIRE.endGroup || wireType > WIRE.bits32)
    throw new RangeError(`the payload has the invalid tag ${tag}`);
  if (wireType === WIRE.delimited) input.reader.pos = readEnd(input);
  else input.reader.skip(wireType, tag >>> 3, DEPTH_MAX - input.depth);
}

function put(object: Plain, name: string, value: unknown): void {
  if (name !== "__proto__") object[name] = value;
  else Object.defineProperty(object, name, { value, enumerable: true, writable: true, configurable: true });
}
