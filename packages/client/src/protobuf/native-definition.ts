// protobufjs describes single types well, but its set of files is one that only it can read: the files have no imports
// and one syntax. This module builds the files anew. It imports only types, because the compat entry loads protobufjs
// on demand.
import type { Enum, NamespaceBase, ReflectionObject, Service, Type } from "protobufjs";
import { defaultText } from "./protobuf-defaults.ts";
import type { ProtobufNativeDefinition } from "./registered-type.ts";
import {
  correctTypeNames,
  editionOf,
  isEnum,
  isService,
  isType,
  mapEntryName,
  staysUnset,
  typeNamed,
} from "./type-names.ts";

interface FieldProto {
  name: string;
  typeName?: string;
  oneofIndex?: number;
  defaultValue?: string;
  options?: { packed?: boolean } | null;
}

interface MessageProto {
  name: string;
  field: FieldProto[];
  nestedType: MessageProto[];
  oneofDecl: ({ name: string } | undefined)[];
}

interface FileProto {
  name: string;
  package?: string;
  syntax: string;
  options?: unknown;
  dependency: string[];
  messageType: MessageProto[];
  enumType: unknown[];
  service: unknown[];
}

/** What the import of `protobufjs/ext/descriptor` adds to a root and to each declaration. */
interface Describing<T> {
  toDescriptor(syntax: string): T;
}
type Root = Describing<{ file: FileProto[]; $type: Type }>;

/** What a file contains. Extensions are left out, so readers treat them as unknown fields. */
type Declaration = Type | Enum | Service;

const WELL_KNOWN_FILES: readonly (readonly [RegExp, string])[] = [
  [/^(Any|Duration|Empty|Timestamp)$/, ""],
  [/^FieldMask$/, "field_mask"],
  [/^(Struct|(List|Null|)Value)$/, "struct"],
  [/^(Double|Float|U?Int\d\d|Bool|String|Bytes)Value$/, "wrappers"],
];

const outermost = (object: Declaration): Declaration => (isType(object.parent) ? outermost(object.parent) : object);
const packageOf = ({ parent }: Declaration): string => parent?.fullName.slice(1) ?? "";

/**
 * Returns the definition of a message type: its whole package, and the types of other packages that this one uses.
 * Throws if a type is missing, or if packages use each other in a way that `protoc` does not allow.
 */
export function nativeDefinition(
  type: Type,
  rootFile: { name?: string; syntax?: string | undefined } = {},
): ProtobufNativeDefinition {
  correctTypeNames(type.root);
  const { file: headers, $type } = (type.root.resolveAll() as unknown as Root).toDescriptor("proto3");
  const top = outermost(type);
  const syntax = (of: Declaration): string => (of.parent === top.parent && rootFile.syntax) || syntaxOf(of);
  const kindOfFile = (of: Declaration): string => `${wellKnownFile(of) ?? packageOf(of)} ${syntax(of)}`;
  const depths = importDepths(top, kindOfFile);
  const files = new Map<string, FileProto>();
  const fileOf = (of: Declaration): FileProto => {
    const key = `${kindOfFile(of)} ${depths.get(of)}`;
    const known = files.get(key);
    if (known !== undefined) return known;
    const header = headers.find((file) => file.package === packageOf(of));
    const wanted = (of === top && rootFile.name) || wellKnownFile(of) || header?.name || "root.proto";
    const isTaken = [...files.values()].some(({ name }) => name === wanted);
    const file: FileProto = {
      name: isTaken ? `${files.size}/${wanted}` : wanted,
      ...(packageOf(of) === "" ? {} : { package: packageOf(of) }),
      syntax: syntax(of),
      options: header?.options,
      dependency: [],
      messageType: [],
      enumType: [],
      service: [],
    };
    files.set(key, file);
    return file;
  };
  const rootFileDescriptorName = fileOf(top).name;
  const deepestFirst = [...depths].sort(([, a], [, b]) => b - a).map(([declaration]) => declaration);
  for (const declaration of deepestFirst) {
    const file = fileOf(declaration);
    const described = (declaration as unknown as Describing<MessageProto>).toDescriptor(file.syntax);
    if (isType(declaration)) file.messageType.push(repaired(declaration, described));
    else file[isEnum(declaration) ? "enumType" : "service"].push(described);
    for (const { name } of usedBy(declaration).map(fileOf)) {
      if (name !== file.name && !file.dependency.includes(name)) file.dependency.push(name);
    }
  }
  const set = { file: [...new Set(deepestFirst.map(fileOf))] };
  removeFeatures(set);
  return {
    fileDescriptorSet: $type.encode(set).finish().toBase64(),
    rootMessageTypeName: type.fullName.slice(1),
    rootFileDescriptorName,
  };
}

/**
 * Returns the needed declarations, each with its largest number of imports from the root's package. Declarations of
 * different depths go into different files, so that imports cannot form a cycle even if packages use each other.
 */
function importDepths(top: Declaration, kindOfFile: (of: Declaration) => string): Map<Declaration, number> {
  const isDeclaration = (object: ReflectionObject): object is Declaration =>
    isType(object) || isEnum(object) || isService(object);
  const siblings: ReflectionObject[] =
    wellKnownFile(top) === undefined ? (top.parent as NamespaceBase).nestedArray : [top];
  const depths = new Map<Declaration, number>(siblings.filter(isDeclaration).map((declaration) => [declaration, 0]));
  const pending = new Set(depths.keys());
  for (const user of pending) {
    pending.delete(user);
    for (const used of usedBy(user)) {
      const depth = (depths.get(user) ?? 0) + (kindOfFile(used) === kindOfFile(user) ? 0 : 1);
      if (depth <= (depths.get(used) ?? -1)) continue;
      if (depth > depths.size) throw new TypeError(`the .proto file of ${used.fullName.slice(1)} imports itself`);
      depths.set(used, depth);
      pending.add(used);
    }
  }
  return depths;
}

/** Returns the declarations that contain the types of a declaration's fields and methods. */
function usedBy(declaration: ReflectionObject): Declaration[] {
  const used = isService(declaration)
    ? declaration.methodsArray.flatMap((method) => [method.resolvedRequestType, method.resolvedResponseType])
    : ownFields(declaration).map((field) => field.resolvedType);
  const nested = isType(declaration) ? declaration.nestedArray.flatMap(usedBy) : [];
  return [...used.flatMap((type) => (type === null ? [] : [outermost(type)])), ...nested];
}

/** Returns the fields of a message type, without extensions. */
function ownFields(object: ReflectionObject): Type["fieldsArray"] {
  return isType(object) ? object.fieldsArray.filter(({ declaringField }) => declaringField === null) : [];
}

function wellKnownFile(declaration: Declaration): string | undefined {
  if (packageOf(declaration) !== "google.protobuf") return undefined;
  const [, file] = WELL_KNOWN_FILES.find(([names]) => names.test(declaration.name)) ?? [];
  return file === undefined ? undefined : `google/protobuf/${file || declaration.name.toLowerCase()}.proto`;
}

/** Returns the syntax that can express a declaration. Editions become proto2, which Pulsar's Java code can read. */
function syntaxOf(object: ReflectionObject): string {
  // Older versions of protobufjs do not record the syntax, so the contents also count.
  const isProto3 =
    ((object as { _edition?: string | null })._edition ?? "proto3") === "proto3" &&
    !(isEnum(object) && Object.values(object.values)[0] !== 0) &&
    !ownFields(object).some((field) => field.required || field.options?.default !== undefined) &&
    !(isType(object) && object.nestedArray.some((nested) => syntaxOf(nested) !== "proto3"));
  return isProto3 ? "proto3" : "proto2";
}

/** Corrects protobufjs's descriptor of a message type, and those of its nested types. */
function repaired(type: Type, proto: MessageProto): MessageProto {
  // The oneofs that stand for `optional` fields must come last.
  const rank = ({ fieldsArray }: Type["oneofsArray"][number]): number =>
    fieldsArray[0]?.options?.proto3_optional ? 1 : 0;
  const oneofs = type.oneofsArray.toSorted((a, b) => rank(a) - rank(b));
  proto.oneofDecl = oneofs.map((oneof) => proto.oneofDecl[type.oneofsArray.indexOf(oneof)]);
  // The entry types of the maps come first, in the order of their fields.
  let next = 0;
  proto.field = ownFields(type).map((field) => {
    const described = proto.field[type.fieldsArray.indexOf(field)] as FieldProto;
    if (field.partOf) described.oneofIndex = oneofs.indexOf(field.partOf);
    else if (staysUnset(field) && !editionOf(field).startsWith("proto"))
      described.oneofIndex = addOneof(proto, type, described.name);
    const canPack = field.repeated && !isType(field.resolvedType) && field.type !== "string" && field.type !== "bytes";
    if (described.options?.packed && !canPack) delete described.options.packed;
    if (field.options?.default !== undefined) described.defaultValue = defaultText(field);
    let holder = described;
    if (field.map) {
      const entry = proto.nestedType[next++] as MessageProto;
      entry.name = mapEntryName(field);
      described.typeName = entry.name;
      holder = entry.field[1] as FieldProto;
    }
    const { resolvedType } = field;
    if (resolvedType && typeNamed(type, holder.typeName ?? "") !== resolvedType)
      holder.typeName = resolvedType.fullName;
    return described;
  });
  for (const nested of type.nestedArray.filter(isType)) repaired(nested, proto.nestedType[next++] as MessageProto);
  return proto;
}

/** Adds a oneof for a field of an edition, and returns its index. Some readers of proto2 fill in the default otherwise. */
function addOneof(proto: MessageProto, type: Type, field: string): number {
  const members = [...proto.field, ...proto.oneofDecl, ...type.nestedArray];
  let name = `_${field}`;
  while (members.some((member) => member?.name === name)) name = `X${name}`;
  return proto.oneofDecl.push({ name }) - 1;
}

/** Removes the options of editions from descriptors, because proto2 does not allow them. */
function removeFeatures(descriptor: object): void {
  Reflect.deleteProperty(descriptor, "features");
  for (const part of Object.values(descriptor)) if (typeof part === "object" && part !== null) removeFeatures(part);
}
