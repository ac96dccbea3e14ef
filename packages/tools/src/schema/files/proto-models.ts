import { correctTypeNames, staysUnset } from "@pulsewire/client/protobuf-names";
import { jsonIn, textMember } from "@pulsewire/workbench/schemas/json";
import { UsageError } from "@pulsewire/workbench/usage-error";
import protobuf, { type Field, type Root, type Type } from "protobufjs";
import descriptor from "protobufjs/ext/descriptor/index.js";
import { reported } from "./proto-file.ts";
import type { ProtoEnum, ProtoField, ProtoMessage } from "./proto-model.ts";

/** What the import of the descriptor adds to protobufjs. The path that all versions have lacks these types. */
const { FileDescriptorSet } = descriptor as unknown as { FileDescriptorSet: Type };
const Roots = protobuf.Root as unknown as { fromDescriptor(set: unknown): Root };

type Models = Map<Type | protobuf.Enum, ProtoEnum | ProtoMessage>;

/** Reads PROTOBUF_NATIVE definitions as the client does. Definitions with the same descriptors share their models. */
export class ProtoModels {
  readonly #roots = new Map<string, Root>();
  readonly #models: Models = new Map();

  /**
   * Returns the message of a definition. Throws a `UsageError`.
   * @param documented The message in its .proto file. A definition has no comments.
   */
  of(schema: string, documented?: Type): ProtoMessage {
    const json = jsonIn(schema);
    const [set, name] = [textMember(json, "fileDescriptorSet"), textMember(json, "rootMessageTypeName")];
    if (set === undefined || name === undefined) {
      throw new UsageError('a PROTOBUF_NATIVE definition must have "fileDescriptorSet" and "rootMessageTypeName"');
    }
    return reported("invalid PROTOBUF_NATIVE definition", () => {
      const root = this.#roots.getOrInsertComputed(set, () => rootOf(set));
      return modelOf(root.lookupType(`.${name.replace(/^\./, "")}`), this.#models, documented?.root);
    });
  }
}

interface MessageProto {
  name: string;
  field: { typeName: string }[];
  nestedType: MessageProto[];
  options: { mapEntry?: boolean } | null;
}

function rootOf(base64: string): Root {
  const set = FileDescriptorSet.decode(Buffer.from(base64, "base64"));
  for (const file of (set as unknown as { file: { package: string; messageType: MessageProto[] }[] }).file) {
    for (const message of file.messageType) renameEntries(message, file.package && `.${file.package}`);
  }
  const root = Roots.fromDescriptor(set);
  correctTypeNames(root);
  return root;
}

/** Gives the entries of maps names that no message has, because protobufjs finds them by their last part alone. */
function renameEntries({ name, field, nestedType }: MessageProto, scope: string): void {
  for (const nested of nestedType) {
    renameEntries(nested, `${scope}.${name}`);
    if (!nested.options?.mapEntry) continue;
    const map = field.find(
      ({ typeName }) => typeName === nested.name || typeName === `${scope}.${name}.${nested.name}`,
    );
    if (map === undefined) continue;
    nested.name += "__";
    map.typeName = nested.name;
  }
}

function modelOf(main: Type, models: Models, documented: Root | undefined): ProtoMessage {
  const unfilled: Type[] = [];
  const modelFor = (type: Type | protobuf.Enum): ProtoEnum | ProtoMessage => {
    const known = models.get(type);
    if (known !== undefined) return known;
    if (type instanceof protobuf.Type) unfilled.push(type);
    const names = [type.name];
    let outer = type.parent;
    for (; outer instanceof protobuf.Type; outer = outer.parent) names.unshift(outer.name);
    const named = {
      package: outer?.fullName.slice(1) ?? "",
      names,
      doc: documented?.lookup(type.fullName)?.comment || undefined,
    };
    const model = type instanceof protobuf.Enum ? { ...named, values: { ...type.values } } : { ...named, fields: [] };
    models.set(type, model);
    return model;
  };
  const model = modelFor(main) as ProtoMessage;
  for (const type of unfilled) {
    const fields = (models.get(type) as ProtoMessage).fields as ProtoField[];
    const comments = (documented?.lookup(type.fullName) as Type | null | undefined)?.fieldsById;
    for (const field of type.fieldsArray) {
      const { name, id, partOf } = field.resolve();
      const entry = entryOf(field);
      const item = entry?.fieldsById[2]?.resolve() ?? field;
      const presence = field.required ? "required" : partOf || staysUnset(field) ? "optional" : "defaulted";
      fields.push({
        name,
        number: id,
        type: item.resolvedType === null ? item.type : modelFor(item.resolvedType),
        key: field instanceof protobuf.MapField ? field.keyType : entry?.fieldsById[1]?.type,
        label: field.map || entry ? "map" : field.repeated ? "repeated" : presence,
        oneof: partOf && partOf.oneof.length > 1 ? partOf.name : undefined,
        default: field.options?.default ? String(field.options.default) : undefined,
        doc: comments?.[id]?.comment || undefined,
      });
    }
  }
  return model;
}

/** Older versions of protobufjs read a map as a list of its entries. The client restores the map. */
function entryOf({ repeated, resolvedType: entry }: Field): Type | undefined {
  const isEntry = repeated && entry instanceof protobuf.Type && (entry.options?.map_entry ?? entry.options?.mapEntry);
  return isEntry ? (entry as Type) : undefined;
}
