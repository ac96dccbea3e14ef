// The messages that protoc-gen-es generates. Their values keep the form that @bufbuild/protobuf gives them.
import {
  create,
  type DescField,
  type DescFile,
  type DescMessage,
  type DescOneof,
  fromBinary,
  ScalarType as Scalars,
  toBinary,
} from "@bufbuild/protobuf";
import { FileDescriptorSetSchema, isWrapperDesc } from "@bufbuild/protobuf/wkt";
import { isBytes } from "@pulsewire/runtime";
import type { SchemaReader } from "../schema/schema.ts";
import { DEPTH_MAX, type Plain, type ScalarType } from "./message-type.ts";
import { checkDepth, unknownField } from "./protobuf-value.ts";
import type { ProtobufNativeDefinition } from "./registered-type.ts";
import { kindOf, mapKey, misfit, scalar } from "./scalar-value.ts";

/** A message descriptor of `@bufbuild/protobuf` 2, such as the generated `OrderSchema` of a message `Order`. */
export interface GeneratedMessage<T> {
  /** Distinguishes a message from other descriptors. */
  readonly kind: "message";
  /** The full name of the message. */
  readonly typeName: string;
  /** Carries the type of the values in generated code. */
  readonly $codegenv2?: Record<"a", T>;
}

/** A generated message, or an object with some of its fields. */
export type GeneratedInit<T> =
  T extends Record<"$typeName", string>
    ? { [Name in keyof T]?: GeneratedInit<T[Name]> }
    : T extends Uint8Array
      ? T
      : T extends (infer Item)[]
        ? GeneratedInit<Item>[]
        : { [Name in keyof T]: GeneratedInit<T[Name]> };

export function isGenerated(type: unknown): type is GeneratedMessage<unknown> {
  return (type as Partial<DescMessage> | undefined)?.kind === "message";
}

/** Returns the definition of a message: its file, after all that it imports. */
export function generatedDefinition(type: GeneratedMessage<unknown>): ProtobufNativeDefinition {
  const { file, typeName } = type as DescMessage;
  const files = new Map<string, DescFile["proto"]>();
  const add = ({ proto, dependencies }: DescFile): void => {
    if (files.has(proto.name)) return;
    for (const dependency of dependencies) add(dependency);
    files.set(proto.name, proto);
  };
  add(file);
  const set = create(FileDescriptorSetSchema, { file: [...files.values()] });
  return {
    fileDescriptorSet: toBinary(FileDescriptorSetSchema, set).toBase64(),
    rootMessageTypeName: typeName,
    rootFileDescriptorName: file.proto.name,
  };
}

export function generatedCodec(
  type: GeneratedMessage<unknown>,
): SchemaReader<unknown> & { encode(value: unknown): Uint8Array } {
  const desc = type as DescMessage;
  return {
    encode(value) {
      checkMessage(desc, value, "", 0);
      return toBinary(desc, create(desc, value as Plain));
    },
    // The library counts the outermost message too.
    decode: (data) => fromBinary(desc, data, { recursionLimit: DEPTH_MAX + 1 }),
  };
}

/** Rejects what the library would drop or convert. */
function checkMessage(desc: DescMessage, value: unknown, path: string, depth: number): void {
  checkDepth(depth);
  if (kindOf(value) !== "Object") throw misfit(path, "an object", value);
  const fields = value as Plain;
  if ((fields.$typeName ?? desc.typeName) !== desc.typeName) {
    throw new TypeError(`${path || "the value"} must be a ${desc.typeName}, not a ${String(fields.$typeName)}`);
  }
  for (const name of Object.keys(fields)) {
    const item = fields[name];
    if (item === undefined || name === "$typeName" || name === "$unknown") continue;
    const at = path === "" ? name : `${path}.${name}`;
    const member = memberNamed(desc, desc.members, name, at);
    if (item === null) continue;
    if (member.kind === "field") checkField(member, item, at, depth);
    else if (kindOf(item) !== "Object" || !("case" in (item as Plain))) throw misfit(at, "{ case, value }", item);
    else {
      const { case: chosen, value: inner } = item as { case?: string; value?: unknown };
      if (chosen !== undefined)
        checkItem(memberNamed(desc, member.fields, chosen, `${at}.${chosen}`), inner, `${at}.value`, depth);
    }
  }
}

function memberNamed<T extends DescField | DescOneof>(desc: DescMessage, members: T[], name: string, path: string): T {
  const member = members.find(({ localName }) => localName === name);
  if (member !== undefined) return member;
  throw unknownField(
    path,
    desc.name,
    members.map(({ localName }) => localName),
  );
}

const scalarName = (type: Scalars): ScalarType => Scalars[type].toLowerCase() as ScalarType;

function checkField(field: DescField, value: unknown, path: string, depth: number): void {
  if (field.fieldKind === "list") {
    if (!Array.isArray(value)) throw misfit(path, "an array", value);
    for (const [index, item] of value.entries()) checkItem(field, item, `${path}.${index}`, depth);
  } else if (field.fieldKind === "map") {
    if (kindOf(value) !== "Object") throw misfit(path, "an object", value);
    for (const [key, item] of Object.entries(value as Plain)) {
      checkItem(field, item, `${path}.${mapKey(scalarName(field.mapKey), key, `a key of ${path}`)}`, depth);
    }
  } else {
    // A single wrapper is represented by its value.
    checkItem(
      field.message !== undefined && isWrapperDesc(field.message) ? field.message.fields[0] : field,
      value,
      path,
      depth,
    );
  }
}

function checkItem(field: DescField, value: unknown, path: string, depth: number): void {
  if (field.message === undefined) {
    if (field.scalar === Scalars.BYTES && !isBytes(value)) throw misfit(path, "a Uint8Array", value);
    scalar(scalarName(field.scalar ?? Scalars.INT32), value, path);
    if (field.enum?.open === false && !field.enum.values.some(({ number }) => number === value)) {
      throw misfit(path, `a value of ${field.enum.name}`, value);
    }
  } else if (field.message.typeName !== "google.protobuf.Struct" || field.parent.typeName === "google.protobuf.Value") {
    checkMessage(field.message, value, path, depth + 1);
  } else if (kindOf(value) === "Object") checkJson(value, path, depth + 1);
  else throw misfit(path, "an object", value);
}

/** Checks the JSON that represents a Struct. Each of its levels takes two messages. */
function checkJson(value: unknown, path: string, depth: number): void {
  const kind = kindOf(value);
  if (/^(Null|Number|String|Boolean)$/.test(kind)) return;
  if (kind !== "Object" && kind !== "Array") throw misfit(path, "JSON", value);
  checkDepth(depth + 1);
  for (const [key, item] of Object.entries(value as Plain)) checkJson(item, `${path}.${key}`, depth + 2);
}
