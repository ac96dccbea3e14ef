// Everything that runs the application's copy of protobufjs. It only describes types, and encodes no value.
import protobuf, { type Enum, type Field, type MapField, type NamespaceBase, type Type } from "protobufjs";
import descriptor from "protobufjs/ext/descriptor/index.js";
import {
  EnumType,
  type MessageField,
  MessageType,
  type Plain,
  type ScalarType,
  type ValueType,
  WIRE,
  wireTypeOf,
} from "./message-type.ts";
import { nativeDefinition } from "./native-definition.ts";
import { defaultText } from "./protobuf-defaults.ts";
import { protobufBytes } from "./protobuf-value.ts";
import type { Naming, ProtobufNativeDefinition } from "./registered-type.ts";
import { correctTypeNames, isType, staysUnset } from "./type-names.ts";

/** protobufjs has no public member for these features, and its older versions lack them. */
interface Featured {
  readonly _features?: { readonly enum_type?: string; readonly utf8_validation?: string };
}

/** Returns the model of a type. Throws if the type of a field is missing. */
export function protobufjsType(main: Type, known: Map<Type | Enum, ValueType> = new Map()): MessageType {
  if (known.size === 0) correctTypeNames(main.root);
  try {
    // This first applies the syntax of each file to its fields.
    main.root.resolveAll();
  } catch {
    // Only the types that this message uses must exist. Their fields are resolved below.
  }
  const unfilled: [Type, MessageType][] = [];
  const lookUp = (name: string): MessageType | undefined => {
    const found = main.root.lookup(name);
    return isType(found) ? ((known.get(found) as MessageType | undefined) ?? protobufjsType(found, known)) : undefined;
  };
  const modelOf = (type: Type | Enum): ValueType => {
    return known.getOrInsertComputed(type, () => declare(type, type.fullName.replace(/^\./, "")));
  };
  const declare = (type: Type | Enum, name: string): ValueType => {
    if (!isType(type))
      return new EnumType(name, Object.entries(type.values), (type as Featured)._features?.enum_type !== "CLOSED");
    const model = new MessageType(name, lookUp);
    unfilled.push([type, model]);
    return model;
  };
  const result = modelOf(main) as MessageType;
  for (const [type, { fields }] of unfilled) {
    for (const field of type.fieldsArray) {
      const { name, resolvedType } = field.resolve();
      fields.set(name, fieldOf(field, resolvedType === null ? (field.type as ScalarType) : modelOf(resolvedType)));
    }
  }
  return result;
}

function fieldOf(field: Field, type: ValueType): MessageField {
  return {
    name: field.name,
    protoName: field.protoName ?? field.name,
    number: field.id,
    type,
    label: labelOf(field, type),
    key: field.map ? ((field as unknown as MapField).keyType as ScalarType) : undefined,
    oneof: field.partOf?.name,
    staysUnset: staysUnset(field),
    isGroup: !field.map && Boolean(field.delimited ?? (field.resolvedType as { group?: boolean } | null)?.group),
    checksUtf8: (field as Featured)._features?.utf8_validation === "VERIFY",
    defaultText: field.options?.default === undefined ? undefined : defaultText(field),
  };
}

function labelOf(field: Field, type: ValueType): MessageField["label"] {
  if (field.map) return "map";
  if (field.repeated) return field.packed && wireTypeOf(type) !== WIRE.delimited ? "packed" : "repeated";
  if (field.required) return "required";
  // The versions without JSON names write every field that is given, and can take proto2 for proto3.
  return field.hasPresence || field.jsonName === undefined || field.options?.default !== undefined
    ? "optional"
    : "implicit";
}

/** Returns how the installed version names the fields of a definition. Older ones ignore `json_name`. */
export function protobufjsNaming(): Naming {
  const fields = protobuf.Field as unknown as { fromDescriptor(proto: object): { name: Naming } };
  return fields.fromDescriptor({ name: "name", jsonName: "jsonName", number: 1, label: 1, type: 1 }).name;
}

/** Returns the definition of a type, also where generated code is forbidden. */
export function protobufjsDefinition(type: Type): ProtobufNativeDefinition {
  try {
    return nativeDefinition(type);
  } catch (error) {
    if ((error as Error).name !== "EvalError") throw error;
    interpret(descriptor as unknown as NamespaceBase);
    return nativeDefinition(type);
  }
}

/** Replaces the three generated methods with which protobufjs builds descriptors. They can only throw on this platform. */
function interpret(type: NamespaceBase): void {
  for (const nested of type.nestedArray.filter(isType)) interpret(nested);
  if (!isType(type)) return;
  const create = (fields: Plain = {}): Plain => {
    const lists = type.fieldsArray.filter(({ repeated }) => repeated).map(({ name }) => [name, []]);
    return Object.assign(Object.create({ $type: type }), Object.fromEntries(lists), fields);
  };
  const encode = (value: Plain): object => ({ finish: () => protobufBytes(protobufjsType(type), value) });
  Object.assign(type, { create, fromObject: create, encode });
}
