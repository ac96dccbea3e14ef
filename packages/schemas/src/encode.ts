import { type AvroField, type AvroRecord, type AvroType, type AvroUnion, hasType } from "./avro-type.ts";
import { Output } from "./binary.ts";
import { defaultIn } from "./default-value.ts";
import { WorkLimit } from "./limits.ts";
import { fail, mustBe, namesOf, within } from "./misfit.ts";
import { explained, type Notation } from "./notation.ts";
import { fieldOf, isFloat, isInt, isLong, isObject } from "./plain-data.ts";

type Write = (output: Output, value: unknown) => void;

/**
 * Returns a function that encodes values in Avro's binary format. It throws a `TypeError` with the path of the first part
 * that does not fit.
 */
export function avroEncoder(type: AvroType, notation: Notation): (value: unknown) => Uint8Array {
  const write = new Writers(notation).of(type);
  let idle: Output | undefined;
  return (value) => {
    // A getter of the value can encode another value in the meantime.
    const output = idle ?? new Output();
    idle = undefined;
    try {
      write(output, value);
    } catch (error) {
      throw explained(error, output.depth, notation);
    }
    if (output.isSmall) idle = output;
    return output.finish(notation.allocate);
  };
}

/** Prepares a function for each type of one definition. */
class Writers {
  readonly #notation: Notation;
  readonly #prepared = new Map<AvroType, Write>();
  readonly #defaults = new Map<AvroField, unknown>();
  /** Limits the defaults, because those of records can contain each other. */
  readonly #work = new WorkLimit();

  constructor(notation: Notation) {
    this.#notation = notation;
  }

  of(type: AvroType): Write {
    const raw = this.#prepared.getOrInsertComputed(type, () => this.#raw(type));
    const toRaw = this.#notation.conversion(type)?.toRaw;
    return toRaw === undefined ? raw : (output, value) => raw(output, toRaw(value));
  }

  #raw(type: AvroType): Write {
    switch (type.kind) {
      case "null":
        return (_, value) => value === null || reject(type, value);
      case "boolean":
        return (output, value) => output.byte(typeof value === "boolean" ? Number(value) : reject(type, value));
      case "int":
        return (output, value) => output.int(isInt(value) ? value : reject(type, value));
      case "long":
        return (output, value) => output.long(isLong(value) ? value : reject(type, value));
      case "float":
        return (output, value) => output.float(isFloat(value) ? value : reject(type, value));
      case "double":
        return (output, value) => output.double(typeof value === "number" ? value : reject(type, value));
      case "string":
        return (output, value) => (typeof value === "string" && output.string(value)) || reject(type, value);
      case "bytes":
      case "fixed":
        return (output, value) => {
          const bytes = hasType(type, value) ? (value as Uint8Array) : reject(type, value);
          if (type.kind === "bytes") output.long(bytes.length);
          output.bytes(bytes);
        };
      case "enum": {
        const indexes = new Map<unknown, number>(type.symbols.map((symbol, index) => [symbol, index]));
        return (output, value) => output.int(indexes.get(value) ?? reject(type, value));
      }
      case "array":
        return this.#array(type, this.of(type.items));
      case "map":
        return this.#map(type, this.of(type.values));
      case "record":
        return this.#record(type);
      case "union":
        return this.#union(type);
    }
  }

  #array(type: AvroType, write: Write): Write {
    return (output, value) => {
      if (!Array.isArray(value)) reject(type, value);
      this.#enter(output);
      const { length } = value;
      if (length > 0) output.long(length);
      for (let i = 0; i < length; i++) writeAt(i, write, output, value[i]);
      output.byte(0);
      output.depth--;
    };
  }

  #map(type: AvroType, write: Write): Write {
    return (output, value) => {
      if (!isObject(value)) reject(type, value);
      this.#enter(output);
      const keys = Object.keys(value);
      if (keys.length > 0) output.int(keys.length);
      for (const key of keys) {
        if (!output.string(key)) fail("has a key with a lone surrogate");
        writeAt(key, write, output, value[key]);
      }
      output.byte(0);
      output.depth--;
    };
  }

  #record(type: AvroRecord): Write {
    const { fields } = type;
    const names = fields.map(({ name }) => name);
    const known = new Set(names);
    let writes: Write[] | undefined;
    return (output, value) => {
      if (!isObject(value)) reject(type, value);
      // Prepared at the first use, because a record can contain itself.
      writes ??= fields.map((field) => this.of(field.type));
      this.#enter(output);
      let next = 0;
      let unknown: string | undefined;
      // Write the properties that come in the order of the fields at once. A lookup by name takes much longer.
      for (const key in value) {
        const part = value[key];
        if (part === undefined) continue;
        if (key === names[next]) writeAt(key, writes[next++]!, output, part);
        else if (!known.has(key) && Object.hasOwn(value, key)) unknown ??= key;
      }
      for (; next < fields.length; next++) {
        const field = fields[next]!;
        const part = fieldOf(value, field.name);
        writeAt(field.name, writes[next]!, output, part === undefined ? this.#missing(field) : part);
      }
      if (unknown !== undefined) fail("is not a field of the schema", unknown);
      output.depth--;
    };
  }

  #missing(field: AvroField): unknown {
    if (field.default === undefined && this.#notation.fillsNull && hasType(field.type, null)) return null;
    const value = this.#defaults.getOrInsertComputed(field, () => defaultIn(this.#notation, field, this.#work));
    return value === undefined ? fail("is missing", field.name) : value;
  }

  #union(type: AvroUnion): Write {
    const select = this.#notation.selector(type);
    const writes = type.branches.map((branch) => this.of(branch));
    return (output, value) => {
      const { index, key } = select(value);
      output.int(index);
      if (key === undefined) writes[index]!(output, value);
      else writeAt(key, writes[index]!, output, (value as Record<string, unknown>)[key]);
    };
  }

  #enter(output: Output): void {
    const { depthMax } = this.#notation;
    if (++output.depth > depthMax) fail(`is circular or nested more than ${depthMax} levels deep`);
  }
}

function writeAt(key: PropertyKey, write: Write, output: Output, value: unknown): void {
  try {
    write(output, value);
  } catch (error) {
    throw within(key, error);
  }
}

/** Throws the `FoundMisfit` for a value that does not have a type. */
export function reject(type: AvroType, value: unknown): never {
  return fail(value === undefined ? "is missing" : mustBe(namesOf(type), value));
}
