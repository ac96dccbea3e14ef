// Which part of a reader's type reads which part of a writer's, as Java decides it. A union prefers the same type to a
// promotion, and names matter only where they select a branch.
import { type AvroField, type AvroRecord, type AvroType, branchName, fieldNamed, isNamed } from "./avro-type.ts";

/** The types that each type of a writer can be read as, besides itself. */
const PROMOTIONS: Readonly<Record<string, readonly string[]>> = {
  int: ["long", "float", "double"],
  long: ["float", "double"],
  float: ["double"],
  string: ["bytes"],
  bytes: ["string"],
};

export function isPromotion(reader: AvroType, writer: AvroType): boolean {
  return PROMOTIONS[writer.kind]?.includes(reader.kind) === true;
}

/** Returns the field of a writer's record that has the value for a reader's field. */
export function sourceOf({ name, aliases }: AvroField, writer: AvroRecord): AvroField | undefined {
  return [name, ...aliases].map((known) => fieldNamed(writer, known)).find((field) => field !== undefined);
}

/** Returns the type that reads a writer's type best. `union` has the branches among which the writer has chosen it. */
export function bestReader(
  readers: readonly AvroType[],
  writer: AvroType,
  union: readonly AvroType[],
): AvroType | undefined {
  const rivals = union.filter((other) => other !== writer && other.kind === writer.kind);
  const alike = readers.filter((reader) => reader.kind === writer.kind && sizeOf(reader) === sizeOf(writer));
  const isFree = (reader: AvroType): boolean => !rivals.some((rival) => isCalled(reader, rival));
  return (
    alike.find((reader) => branchName(reader) === branchName(writer)) ??
    alike.find((reader) => fullNames(reader).includes(branchName(writer))) ??
    alike.find((reader) => isCalled(reader, writer)) ??
    (alike.length === 1 && rivals.length === 0 ? alike[0] : undefined) ??
    (writer.kind === "record" ? renamed(alike.filter(isFree) as AvroRecord[], writer) : undefined) ??
    readers.find((reader) => isPromotion(reader, writer))
  );
}

/**
 * Returns the only record that shares fields with a writer's record and has defaults for its others. The registry accepts
 * such a new name. Java takes the first record that it can fill, even with defaults alone.
 */
function renamed(records: readonly AvroRecord[], writer: AvroRecord): AvroRecord | undefined {
  const isWritten = (field: AvroField): boolean => sourceOf(field, writer) !== undefined;
  const fitting = records.filter(({ fields }) => {
    const shares = fields.some(isWritten) || fields.length + writer.fields.length === 0;
    return shares && fields.every((field) => isWritten(field) || field.default !== undefined);
  });
  return fitting.length === 1 ? fitting[0] : undefined;
}

function isCalled(reader: AvroType, writer: AvroType): boolean {
  return isNamed(writer) && fullNames(reader).some((name) => name.split(".").at(-1) === writer.name);
}

function fullNames(type: AvroType): string[] {
  return isNamed(type) ? [type.fullName, ...type.aliases] : [];
}

function sizeOf(type: AvroType): number | undefined {
  return type.kind === "fixed" ? type.size : undefined;
}
