import { ProtobufReader } from "@pulsewire/protocol";
import type { WorkLimit } from "@pulsewire/schemas";

const decoder = new TextDecoder();

/** A message of Protobuf's `descriptor.proto`, whose fields are read by their numbers. */
export class Descriptor {
  readonly #fields = new Map<number, (Uint8Array | number)[]>();
  readonly #work: WorkLimit;

  /** Throws an error if the bytes are not a Protobuf message. */
  constructor(bytes: Uint8Array, work: WorkLimit) {
    this.#work = work;
    const reader = new ProtobufReader(bytes);
    while (reader.pos < reader.len) {
      work.count(1);
      const tag = reader.uint32();
      const [field, wireType] = [tag >>> 3, tag & 7];
      if (field === 0) throw new TypeError("the descriptor has a field with the number 0");
      const values = this.#fields.getOrInsertComputed(field, () => []);
      if (wireType === 0) values.push(reader.int32());
      else if (wireType === 2) values.push(reader.bytes());
      else reader.skipType(wireType);
    }
  }

  /** The first field, which is the name in all descriptors that have one. */
  get name(): string {
    return this.text(1) ?? "";
  }

  number(field: number): number | undefined {
    return this.numbers(field).at(-1);
  }

  numbers(field: number): number[] {
    return (this.#fields.get(field) ?? []).filter((value) => typeof value === "number");
  }

  text(field: number): string | undefined {
    return this.texts(field).at(-1);
  }

  texts(field: number): string[] {
    return this.#bytes(field).map((bytes) => decoder.decode(bytes));
  }

  children(field: number): Descriptor[] {
    return this.#bytes(field).map((bytes) => new Descriptor(bytes, this.#work));
  }

  #bytes(field: number): Uint8Array[] {
    return (this.#fields.get(field) ?? []).filter((value) => typeof value !== "number");
  }
}

// The numbers of the fields in `descriptor.proto`.
export const FILE = {
  package: 2,
  imports: 3,
  messages: 4,
  enums: 5,
  services: 6,
  extensions: 7,
  publicImports: 10,
} as const;
export const MESSAGE = { fields: 2, messages: 3, enums: 4, extensionRanges: 5, extensions: 6, oneofs: 8 } as const;
export const FIELD = {
  extendee: 2,
  number: 3,
  label: 4,
  type: 5,
  typeName: 6,
  default: 7,
  options: 8,
  oneof: 9,
  proto3Optional: 17,
} as const;
export const FIELD_OPTIONS = { packed: 2 } as const;
export const RANGE = { start: 1, end: 2 } as const;
export const ENUM = { values: 2 } as const;
export const SERVICE = { methods: 2 } as const;
export const METHOD = { input: 2, output: 3 } as const;
