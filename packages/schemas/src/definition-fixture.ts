import type { AvroType } from "./avro-type.ts";
import { type ParseOptions, parseAvro } from "./parse.ts";

export function parse(definition: unknown, options?: ParseOptions): AvroType {
  return parseAvro(JSON.stringify(definition), options);
}

export function record(name: string, ...fields: object[]): object {
  return { type: "record", name, fields };
}

export function field(name: string, type: unknown, more?: object): object {
  return { name, type, ...more };
}

export function choice(name: string, ...symbols: string[]): object {
  return { type: "enum", name, symbols };
}

/** Returns a record with the records `r0`, `r1` and so on. Each but the first has fields whose type is the one before. */
export function chain(length: number, fieldsOf: (previous: string) => object[]): object {
  const records = Array.from({ length }, (_, i) => record(`r${i}`, ...(i === 0 ? [] : fieldsOf(`r${i - 1}`))));
  return record("Chain", ...records.map((type, i) => field(`f${i}`, type)).reverse());
}
