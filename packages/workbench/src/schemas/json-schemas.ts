import { type Json, jsonText } from "@pulsewire/schemas";
import { UsageError } from "../usage-error.ts";
import { AvscFiles } from "./avsc-file.ts";
import { AVRO_NOTATION, about, avroTypeOf, type Definition, rootNameOf } from "./definition.ts";
import type { FileSource } from "./file-source.ts";
import { textMember } from "./json.ts";
import { definitionIn, parseJsonFile } from "./json-file.ts";

/** A schema from a file. */
export interface JsonSchema {
  readonly definition: Definition;
  /** The full name of the record or message, if the file can have several. */
  readonly root?: string | undefined;
}

/** What the user has said about a file. */
export interface JsonSchemaOptions {
  readonly type?: string | undefined;
  readonly root?: string | undefined;
}

/** Returns whether a file contains Protobuf's language, and not JSON. */
export const isProto = (path: string): boolean => /\.proto$/i.test(path);

/** Reads the schemas in .avsc and JSON files. All methods reject with a `UsageError`. */
export class JsonSchemas {
  readonly #files: FileSource;
  readonly #options: JsonSchemaOptions;
  readonly #avsc: AvscFiles;

  constructor(files: FileSource, options: JsonSchemaOptions) {
    this.#files = files;
    this.#options = options;
    this.#avsc = new AvscFiles(files);
  }

  /** Returns the schema to register with a topic. What the file leaves open is as in the topic's `latest` version. */
  async one(path: string, latest: Definition | undefined): Promise<Definition> {
    const all = await this.all(path, latest);
    const registered = latest && rootNameOf(latest);
    const chosen = all.length === 1 ? all[0] : all.find((schema) => schema.root === registered);
    if (chosen !== undefined) return chosen.definition;
    const names = all.map((own) => own.root).join(", ");
    throw new UsageError(`${path} has several types. ${this.#files.advice.root}: ${names}`);
  }

  /** Returns all schemas of a file, or the one that the option `root` names. */
  async all(path: string, latest?: Definition): Promise<JsonSchema[]> {
    const { root, type: given } = this.#options;
    const option = this.#files.advice.type;
    const json = parseJsonFile(path, this.#files.read(path));
    const definition = definitionIn(json) ?? nativeDefinitionIn(json);
    if (definition !== undefined) {
      if (given === undefined || given === definition.type) return [{ definition }];
      throw new UsageError(`${option}: ${path} has the type ${definition.type}, not ${given}`);
    }
    const type = given ?? (latest !== undefined && AVRO_NOTATION.includes(latest.type) ? latest.type : "AVRO");
    if (!AVRO_NOTATION.includes(type)) throw new UsageError(`${option}: ${path} cannot be ${type}`);
    if (textMember(json, "type") === "object" || textMember(json, "$schema") !== undefined) {
      throw new UsageError(`${path} is JSON Schema, but Pulsar describes JSON with an Avro definition`);
    }
    const all = this.#avsc.definitionsOf(path, json, root);
    for (const { schema } of all) await about(path, () => avroTypeOf(schema, {}));
    return all.map(({ schema, root }) => ({ definition: { type, schema, properties: {} }, root }));
  }
}

/** Returns the schema for what `pulsewire schema get --definition` prints for PROTOBUF_NATIVE. */
function nativeDefinitionIn(json: Json): Definition | undefined {
  if (textMember(json, "fileDescriptorSet") === undefined) return undefined;
  return { type: "PROTOBUF_NATIVE", schema: jsonText(json), properties: {} };
}
