import { type Definition, rootNameOf } from "@pulsewire/workbench/schemas/definition";
import { loadProtobuf } from "../files/load-protobuf.ts";
import type { ProtoEnum, ProtoField, ProtoMessage } from "../files/proto-model.ts";
import { type Break, broken, eachPair, joined, misread } from "./field-pairs.ts";

/** The scalar types that Protobuf's guide calls compatible with each other. */
const ALIKE = [/^(u?int\d+|bool|enum)$/, /^sint/, /fixed32$/, /fixed64$/, /^(string|bytes)$/, /^(message|bytes)$/];

/** Returns what breaks between two PROTOBUF_NATIVE schemas. Pulsar compares only the names of their messages. */
export async function protobufBreaks(reader: Definition, writer: Definition): Promise<Break[]> {
  const [expected, actual] = [rootNameOf(reader), rootNameOf(writer)];
  const models = new (await loadProtobuf()).ProtoModels();
  const breaks = expected === actual ? [] : [broken("", `the message is ${actual}, but the reader has ${expected}`)];
  eachPair<ProtoMessage>(models.of(reader.schema), models.of(writer.schema), (read, written, within, add) => {
    const byNumber = new Map(written.fields.map((field) => [field.number, field]));
    const byName = new Map(written.fields.map((field) => [plainName(field), field]));
    for (const field of read.fields) {
      const path = joined(within, field.name);
      const own = byNumber.get(field.number);
      const isSame = own !== undefined && plainName(own) === plainName(field);
      const isRequired = field.label === "required";
      const namesake = isSame ? own : byName.get(plainName(field));
      const message = misreading(field, own, namesake) ?? displacement(field, read, byNumber);
      // A reader skips a field that it does not expect, and fails only if it then lacks a required one.
      if (message !== undefined && (own !== undefined || !isRequired)) breaks.push(misread(path, message));
      else if (isRequired && own?.label !== "required") {
        breaks.push(broken(path, "the reader requires this field, but the writer does not"));
      }
      if (own !== undefined && isMessage(field.type) && isMessage(own.type)) add(field.type, own.type, path);
    }
  });
  return breaks;
}

/** Returns a name that is equal for `order_id` and `orderId`, because only some definitions have JSON names. */
function plainName({ name }: ProtoField): string {
  return name.replaceAll("_", "").toLowerCase();
}

/** Returns why a field gets wrong values, given the writer's fields with its number and with its name. */
function misreading(
  field: ProtoField,
  own: ProtoField | undefined,
  namesake: ProtoField | undefined,
): string | undefined {
  if (namesake !== undefined && namesake !== own) {
    return `the field has the number ${namesake.number}, but the reader expects ${field.number}`;
  }
  if (own === undefined) return undefined;
  if (!isReadable(field, own)) return `${described(own)} cannot be read as ${described(field)}`;
  if (namesake === undefined) return `the number ${field.number} is the writer's field ${own.name}`;
  if (isNarrower(kindOf(field), kindOf(own)) || isNarrower(field.key ?? "", own.key ?? "")) {
    return `${described(own)} is read as ${described(field)}, which changes values that do not fit`;
  }
  if (own.label !== "required" && field.default !== own.default) {
    return `an unset field means ${own.default ?? "zero or empty"}, but the reader has ${field.default ?? "zero or empty"}`;
  }
  return isEnum(field.type) && isEnum(own.type) ? renumbered(field.type, own.type) : undefined;
}

/** Returns which field of the reader's oneof clears this one, if the writer can set both. */
function displacement(
  field: ProtoField,
  reader: ProtoMessage,
  written: ReadonlyMap<number, ProtoField>,
): string | undefined {
  const own = written.get(field.number);
  if (field.oneof === undefined || own === undefined) return undefined;
  const rival = reader.fields.find(({ number, oneof }) => {
    const other = oneof === field.oneof && number !== field.number ? written.get(number) : undefined;
    return other !== undefined && (own.oneof === undefined || other.oneof !== own.oneof);
  });
  return rival && `the writer can also set ${rival.name}, but the reader's oneof keeps only one of them`;
}

/** Returns the writer's enum values that the reader takes for others. A value that is only new arrives as its number. */
function renumbered(reader: ProtoEnum, writer: ProtoEnum): string | undefined {
  const names = new Map(Object.entries(reader.values).map(([name, number]) => [number, name]));
  const written = Object.entries(writer.values);
  // Several names can have one number.
  const agreed = new Set(
    written.filter(([name, number]) => reader.values[name] === number).map(([, number]) => number),
  );
  const wrong = written
    .filter(([name, number]) => !agreed.has(number) && (names.has(number) || Object.hasOwn(reader.values, name)))
    .map(([name, number]) => `${name} is read as ${names.get(number) ?? number}`);
  return wrong.join(", ") || undefined;
}

function isMessage(type: ProtoField["type"]): type is ProtoMessage {
  return typeof type !== "string" && "fields" in type;
}

function isEnum(type: ProtoField["type"]): type is ProtoEnum {
  return typeof type !== "string" && "values" in type;
}

function kindOf({ type }: ProtoField): string {
  return typeof type === "string" ? type : isMessage(type) ? "message" : "enum";
}

function isReadable(reader: ProtoField, writer: ProtoField): boolean {
  const isList = ({ label }: ProtoField): boolean => label === "repeated" || label === "map";
  if ((isList(writer) || reader.label === "map") && reader.label !== writer.label) return false;
  const isAlike = (read = "", written = ""): boolean =>
    read === written || ALIKE.some((group) => group.test(read) && group.test(written));
  return isAlike(kindOf(reader), kindOf(writer)) && isAlike(reader.key, writer.key);
}

/** Returns whether a reader's type lacks values of a compatible type. */
function isNarrower(read: string, written: string): boolean {
  if (read === "string") return written === "bytes";
  const [own, other] = [rangeOf(read), rangeOf(written)];
  return own.bits < other.bits || (other.isSigned && !own.isSigned);
}

/** Returns the bits of the largest value of an integer type, and whether it has negative values. */
function rangeOf(kind: string): { bits: number; isSigned: boolean } {
  if (kind === "bool") return { bits: 1, isSigned: false };
  const isSigned = !/^(uint|fixed)/.test(kind);
  return { bits: (kind.endsWith("64") ? 64 : 32) - Number(isSigned), isSigned };
}

function described({ label, type, key }: ProtoField): string {
  const name = typeof type === "string" ? type : type.names.join(".");
  return label === "map" ? `map<${key}, ${name}>` : label === "repeated" ? `repeated ${name}` : name;
}
