/** Reads a schema from the files that a user has chosen, as `pulsewire schema upload` reads them from a disk. */
import { decodeText } from "@pulsewire/runtime/decode-text";
import { conflictsOf } from "@pulsewire/workbench/schemas/conflicts";
import {
  about,
  avroTypeOf,
  type Definition,
  isJsonSchema,
  partsOf,
  SCHEMA_TYPES,
  unfitDefault,
} from "@pulsewire/workbench/schemas/definition";
import { type JsonSchemaOptions, JsonSchemas } from "@pulsewire/workbench/schemas/json-schemas";
import { schemasOf, versionOf } from "@pulsewire/workbench/topics/schemas";
import { type TopicRef, wholeName } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import type { Cluster } from "../access/cluster.ts";

/** The limit of the command line. */
const SIZE_MAX_MB = 4;

export interface SchemaChoice extends JsonSchemaOptions {
  /** The name of the file with the schema. The other files can define the types that it uses. */
  readonly main: string;
}

/** Rejects with a `UsageError` if the file is too large, is not a text, or can no longer be read. */
async function textOf(file: File): Promise<string> {
  if (file.size > SIZE_MAX_MB * 2 ** 20) throw new UsageError(`${file.name} is larger than ${SIZE_MAX_MB} MB`);
  try {
    return decodeText(await file.bytes(), file.name);
  } catch (cause) {
    throw new UsageError((cause as Error).message, { cause });
  }
}

/** Resolves with the schema in a file. Rejects with a `UsageError`. */
async function schemaIn(
  files: readonly File[],
  choice: SchemaChoice,
  latest: Definition | undefined,
): Promise<Definition> {
  const texts = new Map<string, string>();
  for (const file of files) texts.set(file.name, await textOf(file));
  const source = {
    read: (name: string) => texts.get(name) ?? "",
    identify: (name: string) => name,
    neighbours: () => [() => [...texts.keys()].filter((name) => /\.avsc$/i.test(name))],
    advice: { type: "Type", root: "Enter one as the record", include: "choose its .avsc file too" },
  };
  const definition = await new JsonSchemas(source, choice).one(choice.main, latest);
  // The preview of a first version does not ask the cluster, which would notice these.
  if (!SCHEMA_TYPES.includes(definition.type)) {
    throw new UsageError(`${choice.main}: Pulsar has no schema type ${JSON.stringify(definition.type)}`);
  }
  if (["AVRO", "JSON"].includes(definition.type) && !isJsonSchema(definition)) {
    await about(choice.main, () => avroTypeOf(definition.schema, { lenient: definition.type === "JSON" }));
  }
  return definition;
}

/** What the cluster does with a schema. */
export type UploadPlan = { readonly definition: Definition } & (
  | { readonly outcome: "first" | "next" }
  | { readonly outcome: "known"; readonly version: number }
  | { readonly outcome: "incompatible"; readonly reasons: readonly string[] }
);

/** Resolves with what an upload would do. Rejects if a file has no usable schema. */
export async function planUpload(
  cluster: Cluster,
  topic: TopicRef,
  files: readonly File[],
  choice: SchemaChoice,
): Promise<UploadPlan> {
  const versions = (await schemasOf(cluster, topic)).map((own) => ({ ...own, schema: own.data }));
  const last = versions.at(-1);
  const definition = await schemaIn(files, choice, last);
  const version = last && (await versionOf(cluster, topic, definition));
  if (version !== undefined) return { definition, outcome: "known", version };
  // Pulsar accepts any default in the first schema of a topic, and rejects every producer afterwards.
  const parts = definition.type === "KEY_VALUE" ? Object.values(partsOf(definition)) : [definition];
  const unfit = parts.map(unfitDefault).find(Boolean);
  if (unfit !== undefined) throw new UsageError(`${choice.main}: ${unfit}`);
  if (last === undefined) return { definition, outcome: "first" };
  const isCompatible = await cluster.admin.schemas.isCompatible(wholeName(topic.name), definition);
  if (isCompatible) return { definition, outcome: "next" };
  return { definition, outcome: "incompatible", reasons: conflictsOf(definition, versions) };
}

/** Returns the arguments of the command that uploads a file from the working directory. */
export function uploadCommand({ name }: TopicRef, { main, type, root }: SchemaChoice): string[] {
  const options = [
    ...(type === undefined ? [] : [`--type=${type}`]),
    ...(root === undefined ? [] : [`--root=${root}`]),
  ];
  return ["schema", "upload", wholeName(name), `./${main}`, ...options];
}
