// Links the descriptors of a definition. The registry of @bufbuild/protobuf cannot do this: it needs full names and
// ordered imports, which the definitions from protobufjs lack.
import { fromBinary, isFieldSet, ScalarType as Scalars } from "@bufbuild/protobuf";
import {
  type DescriptorProto,
  type EnumDescriptorProto,
  type FeatureSet,
  FeatureSet_EnumType,
  FeatureSet_FieldPresence,
  FeatureSet_MessageEncoding,
  FeatureSet_RepeatedFieldEncoding,
  FeatureSet_Utf8Validation,
  type FieldDescriptorProto,
  FieldDescriptorProto_Label,
  FieldDescriptorProto_Type,
  FieldDescriptorProtoSchema,
  FieldOptionsSchema,
  type FileDescriptorProto,
  FileDescriptorSetSchema,
} from "@bufbuild/protobuf/wkt";
import {
  DEPTH_MAX,
  EnumType,
  type MessageField,
  MessageType,
  type ScalarType,
  shortName,
  type ValueType,
  WIRE,
  wireTypeOf,
} from "./message-type.ts";

/** The definition of a PROTOBUF_NATIVE schema, which the registry stores as JSON. */
export interface ProtobufNativeDefinition {
  /** A serialized FileDescriptorSet in base64. */
  readonly fileDescriptorSet: string;
  /** The full name of the message. */
  readonly rootMessageTypeName: string;
  /** The name of the file that defines the message. */
  readonly rootFileDescriptorName: string;
}

/** The member of a field's descriptor that names it in values. A field without a `jsonName` has its `name`. */
export type Naming = "jsonName" | "name";

type Features = Pick<
  FeatureSet,
  "fieldPresence" | "enumType" | "repeatedFieldEncoding" | "utf8Validation" | "messageEncoding"
>;

const PROTO2: Features = {
  fieldPresence: FeatureSet_FieldPresence.EXPLICIT,
  enumType: FeatureSet_EnumType.CLOSED,
  repeatedFieldEncoding: FeatureSet_RepeatedFieldEncoding.EXPANDED,
  utf8Validation: FeatureSet_Utf8Validation.NONE,
  messageEncoding: FeatureSet_MessageEncoding.LENGTH_PREFIXED,
};
const EDITIONS: Features = {
  ...PROTO2,
  enumType: FeatureSet_EnumType.OPEN,
  repeatedFieldEncoding: FeatureSet_RepeatedFieldEncoding.PACKED,
  utf8Validation: FeatureSet_Utf8Validation.VERIFY,
};
const PROTO3: Features = { ...EDITIONS, fieldPresence: FeatureSet_FieldPresence.IMPLICIT };

/** The file or message that contains a declaration. */
interface Scope {
  readonly name: string;
  readonly features: Features;
  readonly isProto3: boolean;
  readonly oneofs?: DescriptorProto["oneofDecl"];
}

/** Returns the message of a definition in JSON. Throws if the definition is invalid. */
export function registeredType(definition: string, naming: Naming = "jsonName"): MessageType {
  const { fileDescriptorSet, rootMessageTypeName }: Partial<ProtobufNativeDefinition> = JSON.parse(definition) ?? {};
  if (typeof fileDescriptorSet !== "string" || typeof rootMessageTypeName !== "string") {
    throw new TypeError('a PROTOBUF_NATIVE definition must have "fileDescriptorSet" and "rootMessageTypeName"');
  }
  // The set, a file, and the options of a field are messages too.
  const { file } = fromBinary(FileDescriptorSetSchema, Uint8Array.fromBase64(fileDescriptorSet), {
    recursionLimit: DEPTH_MAX + 5,
  });
  const root = new Linker(naming).link(file).get(rootMessageTypeName.replace(/^\./, ""));
  if (root instanceof MessageType) return root;
  throw new TypeError(`the definition lacks its message ${rootMessageTypeName}`);
}

const within = (scope: string, name: string): string => (scope === "" ? name : `${scope}.${name}`);

function inherited(
  outer: Features,
  { options }: { options?: { features?: FeatureSet | undefined } | undefined },
): Features {
  // Only the features that are set are own properties.
  return options?.features === undefined ? outer : { ...outer, ...options.features };
}

class Linker {
  readonly #naming: Naming;
  readonly #types = new Map<string, MessageType | EnumType>();
  readonly #byShortName = new Map<string, (MessageType | EnumType)[]>();
  readonly #mapEntries = new Map<string, DescriptorProto>();
  readonly #fields: [FieldDescriptorProto, Scope][] = [];

  constructor(naming: Naming) {
    this.#naming = naming;
  }

  /** Returns all types by their full names. */
  link(files: readonly FileDescriptorProto[]): ReadonlyMap<string, MessageType | EnumType> {
    for (const file of files) {
      const defaults = file.syntax === "proto3" ? PROTO3 : file.syntax === "editions" ? EDITIONS : PROTO2;
      const scope = { name: file.package, features: inherited(defaults, file), isProto3: defaults === PROTO3 };
      this.#declare(scope, file.messageType, file.enumType, file.extension);
    }
    for (const [proto, scope] of this.#fields) {
      const owner = proto.extendee === "" ? this.#types.get(scope.name) : this.#find(scope.name, proto.extendee);
      if (!(owner instanceof MessageType)) continue;
      const field = this.#fieldOf(proto, scope);
      const other = owner.fields.get(field.name);
      if (other !== undefined && other.number !== field.number) {
        throw new TypeError(`${owner.fullName} has two fields with the name ${field.name}`);
      }
      owner.fields.set(field.name, field);
    }
    return this.#types;
  }

  #declare(
    scope: Scope,
    messages: DescriptorProto[],
    enums: EnumDescriptorProto[],
    fields: FieldDescriptorProto[],
  ): void {
    for (const field of fields) this.#fields.push([field, scope]);
    for (const proto of enums) {
      const isOpen = inherited(scope.features, proto).enumType === FeatureSet_EnumType.OPEN;
      const values = proto.value.map(({ name, number }) => [name, number] as const);
      this.#add(new EnumType(within(scope.name, proto.name), values, isOpen));
    }
    for (const proto of messages) {
      const name = within(scope.name, proto.name);
      if (proto.options?.mapEntry) {
        this.#mapEntries.set(name, proto);
        continue;
      }
      this.#add(
        new MessageType(name, (packed) => {
          const found = this.#find("", packed);
          return found instanceof MessageType ? found : undefined;
        }),
      );
      const inner = { ...scope, name, features: inherited(scope.features, proto), oneofs: proto.oneofDecl };
      this.#declare(inner, proto.nestedType, proto.enumType, [...proto.field, ...proto.extension]);
    }
  }

  #add(type: MessageType | EnumType): void {
    this.#types.set(type.fullName, type);
    this.#byShortName.getOrInsertComputed(shortName(type.fullName), () => []).push(type);
  }

  /** Searches from the innermost scope outwards, and then everywhere, as protobufjs does. */
  #find(scope: string, name: string): MessageType | EnumType | undefined {
    if (name.startsWith(".")) return this.#types.get(name.slice(1));
    for (let end = scope.length; end > 0; end = scope.lastIndexOf(".", end - 1)) {
      const found = this.#types.get(within(scope.slice(0, end), name));
      if (found !== undefined) return found;
    }
    return (
      this.#types.get(name) ??
      this.#byShortName.get(shortName(name))?.find(({ fullName }) => fullName.endsWith(`.${name}`))
    );
  }

  #typeOf(proto: FieldDescriptorProto | undefined, scope: Scope): ValueType {
    if (proto === undefined) throw new TypeError(`a map of ${scope.name} lacks its key or its value`);
    const { name, type, typeName } = proto;
    const found =
      typeName === "" ? (Scalars[type]?.toLowerCase() as ScalarType | undefined) : this.#find(scope.name, typeName);
    if (found !== undefined) return found;
    throw new TypeError(`the definition lacks the type ${typeName || type} of ${within(scope.name, name)}`);
  }

  #fieldOf(proto: FieldDescriptorProto, scope: Scope): MessageField {
    const { typeName, number } = proto;
    const features = inherited(scope.features, proto);
    const entryName = typeName.startsWith(".") ? typeName.slice(1) : within(scope.name, shortName(typeName));
    // A message of another scope can have the name of a map's entry.
    const canBeMap = proto.label === FieldDescriptorProto_Label.REPEATED && `..${entryName}`.endsWith(`.${typeName}`);
    const entry = canBeMap ? this.#mapEntries.get(entryName) : undefined;
    const partOfEntry = (part: number): ValueType =>
      this.#typeOf(
        entry?.field.find((field) => field.number === part),
        scope,
      );
    const key = entry && partOfEntry(1);
    if (typeof key === "object") throw new TypeError(`the keys of ${scope.name}.${proto.name} are not scalars`);
    const type = entry === undefined ? this.#typeOf(proto, scope) : partOfEntry(2);
    const named = (name: string): string => (proto.extendee === "" ? name : `.${within(scope.name, name)}`);
    const hasOneof = isFieldSet(proto, FieldDescriptorProtoSchema.field.oneofIndex);
    const isDelimited =
      proto.type === FieldDescriptorProto_Type.GROUP ||
      features.messageEncoding === FeatureSet_MessageEncoding.DELIMITED;
    const label = entry !== undefined ? "map" : hasOneof ? "optional" : labelOf(proto, type, features);
    return {
      name: named(proto[this.#naming] || proto.name),
      protoName: named(proto.name),
      number,
      type,
      label,
      key,
      oneof: hasOneof ? scope.oneofs?.[proto.oneofIndex]?.name : undefined,
      staysUnset: !scope.isProto3 && label === "optional" && !(type instanceof MessageType),
      isGroup: isDelimited && entry === undefined && type instanceof MessageType,
      checksUtf8: features.utf8Validation === FeatureSet_Utf8Validation.VERIFY,
      defaultText: proto.defaultValue || undefined,
    };
  }
}

function labelOf(proto: FieldDescriptorProto, type: ValueType, features: Features): MessageField["label"] {
  const { label, options } = proto;
  if (label === FieldDescriptorProto_Label.REPEATED) {
    const isPacked =
      options !== undefined && isFieldSet(options, FieldOptionsSchema.field.packed)
        ? options.packed
        : features.repeatedFieldEncoding === FeatureSet_RepeatedFieldEncoding.PACKED;
    return isPacked && wireTypeOf(type) !== WIRE.delimited ? "packed" : "repeated";
  }
  const { LEGACY_REQUIRED, IMPLICIT } = FeatureSet_FieldPresence;
  if (label === FieldDescriptorProto_Label.REQUIRED || features.fieldPresence === LEGACY_REQUIRED) return "required";
  return features.fieldPresence === IMPLICIT && proto.extendee === "" && proto.defaultValue === ""
    ? "implicit"
    : "optional";
}
