import {
  type AvroArray,
  type AvroEnum,
  type AvroField,
  type AvroMap,
  type AvroRecord,
  type AvroType,
  branchesOf,
  branchName,
} from "./avro-type.ts";
import { Input } from "./binary.ts";
import { defaultIn } from "./default-value.ts";
import { bestReader, sourceOf } from "./matching.ts";
import { fail } from "./misfit.ts";
import { type Convert, explained, type Notation } from "./notation.ts";
import { setOwn } from "./plain-data.ts";
import { generatedRecordReader, type Read, readAt, recordReader, type Step } from "./record-reader.ts";

/**
 * Returns a function that decodes Avro's binary format. It converts the values of another type of the writer by Avro's
 * rules, and a branch or a symbol that the reader lacks fails only the payloads that contain it. It throws a `TypeError`
 * if a payload does not match, or is too deep, or describes far more values than it has bytes.
 */
export function avroDecoder(
  type: AvroType,
  notation: Notation,
  writer: AvroType = type,
): (data: Uint8Array) => unknown {
  const read = new Readers(notation, false).of(type, writer);
  return (data) => {
    const input = new Input(data, notation.emptyValuesMax);
    try {
      const value = read(input);
      const rest = data.length - input.at;
      return rest === 0 ? value : fail(`has ${rest} more bytes than the schema describes`);
    } catch (error) {
      throw explained(error, input.depth, notation);
    }
  };
}

/** Prepares a function for each pair of a reader's and a writer's type. */
class Readers {
  readonly #notation: Notation;
  /** Whether the values are dropped, so that nothing may fail for their content. */
  readonly #skips: boolean;
  readonly #prepared = new Map<AvroType, Map<AvroType, Read>>();
  #generatesCode: boolean;
  #skipping: Readers | undefined;

  constructor(notation: Notation, skips: boolean) {
    this.#notation = notation;
    this.#skips = skips;
    this.#generatesCode = notation.generatesCode && !skips;
  }

  /** `union` has the branches among which the writer has chosen its type. */
  of(reader: AvroType, writer: AvroType, union: readonly AvroType[] = []): Read {
    const conversion = this.#skips ? undefined : this.#notation.conversion(reader);
    const fromWriter = reader === writer || writer.kind === "union" ? undefined : conversion?.fromWriter?.(writer);
    if (fromWriter !== undefined) return converting(this.of(writer, writer), fromWriter);
    if (writer.kind === "union") return this.#union(reader, writer.branches);
    const readers = branchesOf(reader);
    const best =
      (readers.includes(writer) ? writer : bestReader(readers, writer, union)) ??
      // A logical type can read other types, such as a date that was once a string.
      readers.find((branch) => this.#notation.conversion(branch)?.fromWriter?.(writer));
    if (best === undefined) return () => fail(`was written as "${branchName(writer)}", which the schema cannot read`);
    if (reader.kind === "union") {
      return converting(converting(this.of(best, writer), this.#notation.wrapper(reader, best)), conversion?.fromRaw);
    }
    const raw = this.#prepared
      .getOrInsert(reader, new Map())
      .getOrInsertComputed(writer, () => this.#raw(reader, writer));
    return converting(raw, conversion?.fromRaw);
  }

  /** An int has the encoding of a long, and a string that of bytes. */
  #raw(reader: Exclude<AvroType, { kind: "union" }>, writer: AvroType): Read {
    const { allocate } = this.#notation;
    switch (reader.kind) {
      case "null":
        return () => null;
      case "boolean":
        return (input) => option(input.byte(), 2) === 1;
      case "int":
        return (input) => input.int();
      case "long":
        return this.#notation.hasBigints(reader) ? (input) => input.bigint() : (input) => input.long();
      case "float":
      case "double":
        if (writer.kind === "double") return (input) => input.double();
        return writer.kind === "float" ? (input) => input.float() : (input) => input.roundedLong();
      case "string":
      case "bytes":
        if (this.#skips) return (input) => input.skip(input.roundedLong());
        if (reader.kind === "string") return (input) => input.string();
        return (input) => input.bytes(input.roundedLong(), allocate);
      case "fixed":
        return (input) => input.bytes(reader.size, allocate);
      case "enum":
        return enumReader(reader, writer as AvroEnum);
      case "array":
        return this.#array(this.of(reader.items, (writer as AvroArray).items));
      case "map":
        return this.#map(this.of(reader.values, (writer as AvroMap).values));
      case "record":
        return this.#record(reader, writer as AvroRecord);
    }
  }

  #union(reader: AvroType, branches: readonly AvroType[]): Read {
    const reads = branches.map((): Read | undefined => undefined);
    // A notation may compare the value with the other branches, which is work too.
    const work = Math.floor(branches.length / 100);
    return (input) => {
      const index = option(input.roundedLong(), branches.length);
      input.countValues(work);
      reads[index] ??= this.of(reader, branches[index]!, branches);
      return reads[index](input);
    };
  }

  #array(read: Read): Read {
    return (input) => {
      this.#enter(input);
      const items: unknown[] = [];
      for (let left = input.blockLength(); left > 0; left = left - 1 || input.blockLength()) {
        items.push(readAt(items.length, read, input));
      }
      input.depth--;
      return items;
    };
  }

  #map(read: Read): Read {
    return (input) => {
      this.#enter(input);
      const map = {};
      for (let left = input.blockLength(); left > 0; left = left - 1 || input.blockLength()) {
        const key = input.string();
        setOwn(map, key, readAt(key, read, input));
      }
      input.depth--;
      return map;
    };
  }

  #record(reader: AvroRecord, writer: AvroRecord): Read {
    const count = writer.fields.length;
    let read: Read | undefined;
    return (input) => {
      // Prepared at the first use, because a record can contain itself.
      read ??= this.#fields(reader, writer);
      this.#enter(input);
      input.countValues(count);
      const record = read(input);
      input.depth--;
      return record;
    };
  }

  #fields(reader: AvroRecord, writer: AvroRecord): Read {
    const defaults: Step[] = [];
    const uses = new Map<AvroField, Step[]>();
    for (const [slot, field] of reader.fields.entries()) {
      const source = reader === writer ? field : sourceOf(field, writer);
      if (source === undefined) defaults.push({ name: field.name, slot, read: this.#default(field) });
      else {
        const read = this.of(field.type, source.type);
        // Aliases can give several fields the same value.
        const others = uses.get(source) ?? [];
        uses.set(source, [{ name: source.name, slot, read: others.length > 0 ? peeking(read) : read }, ...others]);
      }
    }
    const steps = [...defaults, ...writer.fields.flatMap((field) => uses.get(field) ?? this.#skip(field))];
    const names = reader.fields.map(({ name }) => name);
    try {
      if (this.#generatesCode) return generatedRecordReader(names, steps);
    } catch {
      this.#generatesCode = false;
    }
    return recordReader(names, steps);
  }

  #default(field: AvroField): Read {
    const value = defaultIn(this.#notation, field);
    if (value === undefined) return () => fail("was not written and has no default");
    // The application can change an object, so each value gets its own.
    return typeof value === "object" && value !== null ? () => defaultIn(this.#notation, field) : () => value;
  }

  #skip({ name, type }: AvroField): Step {
    this.#skipping ??= new Readers(this.#notation, true);
    return { name, read: this.#skipping.of(type, type) };
  }

  #enter(input: Input): void {
    const { depthMax } = this.#notation;
    if (++input.depth > depthMax) fail(`is nested more than ${depthMax} levels deep`);
  }
}

function enumReader(reader: AvroEnum, writer: AvroEnum): Read {
  const known = new Set(reader.symbols);
  const symbols = writer.symbols.map((symbol) => (known.has(symbol) ? symbol : reader.default));
  return (input) => {
    const index = option(input.roundedLong(), symbols.length);
    return symbols[index] ?? fail(`is the symbol ${writer.symbols[index]}, which the schema lacks`);
  };
}

function option(index: number, count: number): number {
  return index >= 0 && index < count ? index : fail(`selects option ${index} of ${count}`);
}

function converting(read: Read, convert: Convert | undefined): Read {
  return convert === undefined ? read : (input) => convert(read(input));
}

function peeking(read: Read): Read {
  return (input) => {
    const { at } = input;
    const value = read(input);
    input.at = at;
    return value;
  };
}
