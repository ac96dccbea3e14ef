import { readdirSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { about, type Definition, rootNameOf } from "@pulsewire/workbench/schemas/definition";
import type { FileSource } from "@pulsewire/workbench/schemas/file-source";
import { isProto, type JsonSchema, JsonSchemas } from "@pulsewire/workbench/schemas/json-schemas";
import { UsageError } from "@pulsewire/workbench/usage-error";
import type { Type } from "protobufjs";
import { readUserFile } from "../../files/user-file.ts";
import type { FileOptions } from "../schema-options.ts";
import { loadProtobuf } from "./load-protobuf.ts";

/** A schema from a file. */
export interface FileSchema extends JsonSchema {
  /** The message, if the file is a .proto file. */
  readonly message?: Type;
}

/** Returns whether an argument names a file and not a topic. */
export function isFileName(argument: string): boolean {
  return /\.(avsc|proto|json)$/i.test(argument) && !argument.includes("://");
}

/** Returns whether an argument names a file of JavaScript or TypeScript. */
export function isModuleName(argument: string): boolean {
  return /\.([cm]?[jt]s|tsx)$/i.test(argument) && !argument.includes("://");
}

/** Reads the schemas in .avsc, .proto and JSON files. All methods reject with a `UsageError`. */
export class SchemaFiles {
  readonly #options: FileOptions;
  readonly #include: readonly string[];
  readonly #json: JsonSchemas;

  /** @param paths The files on the command line, which can refer to each other's types. */
  constructor(paths: readonly string[], options: FileOptions) {
    this.#options = options;
    this.#include = options.include ?? [];
    const missing = this.#include.find((folder) => !isFolder(folder));
    if (missing !== undefined) throw new UsageError(`--include: ${missing} is not a folder`);
    const given = paths.filter((path) => !isProto(path));
    this.#json = new JsonSchemas(filesOnDisk(given, this.#include), options);
  }

  /** Returns all schemas of a file, or the one that `--root` names. */
  async all(path: string): Promise<FileSchema[]> {
    const { root } = this.#options;
    if (!isProto(path)) return this.#json.all(path);
    const { readProtoFile, allMessages, messageNamed } = await loadProtobuf();
    const file = readProtoFile(path, this.#include);
    const messages = root === undefined ? allMessages(path, file) : [messageNamed(path, file, root)];
    return Promise.all(messages.map((message) => this.#ofMessage(path, message, undefined)));
  }

  /** Returns the schema to register with a topic. What the file leaves open is as in the topic's `latest` version. */
  async one(path: string, latest: Definition | undefined): Promise<Definition> {
    if (!isProto(path)) return this.#json.one(path, latest);
    const { root } = this.#options;
    const { readProtoFile, mainMessage, messageNamed } = await loadProtobuf();
    const file = readProtoFile(path, this.#include);
    const message =
      root === undefined ? mainMessage(path, file, latest && rootNameOf(latest)) : messageNamed(path, file, root);
    return (await this.#ofMessage(path, message, latest)).definition;
  }

  async #ofMessage(path: string, message: Type, latest: Definition | undefined): Promise<FileSchema> {
    const type = this.#options.type ?? (latest?.type === "PROTOBUF" ? "PROTOBUF" : "PROTOBUF_NATIVE");
    if (type !== "PROTOBUF" && type !== "PROTOBUF_NATIVE") throw new UsageError(`--type: ${path} cannot be ${type}`);
    const { definitionOf } = await loadProtobuf();
    const definition = await about(path, () => definitionOf(message, type));
    return { definition, root: message.fullName.slice(1), message };
  }
}

/** Searches for types in the `given` files, then in the folder of a file, and then in the folders of `include`. */
function filesOnDisk(given: readonly string[], include: readonly string[]): FileSource {
  const pathsByFolder = new Map<string, string[]>();
  const pathsIn = (folder: string): string[] => {
    const paths = pathsByFolder.getOrInsertComputed(folder, () =>
      readdirSync(folder)
        .filter((name) => /\.avsc$/i.test(name))
        .sort()
        .map((name) => join(folder, name)),
    );
    return paths;
  };
  const known = new Map<string, string | undefined>();
  return {
    read: (path) => readUserFile("schema", path),
    identify(path) {
      if (!known.has(path)) {
        known.set(path, statSync(path, { throwIfNoEntry: false })?.isFile() ? resolve(path) : undefined);
      }
      return known.get(path);
    },
    neighbours: (path) => [() => given, ...[dirname(path), ...include].map((folder) => () => pathsIn(folder))],
    advice: { type: "--type", root: "Choose one with --root", include: "add the folder of its file with --include" },
  };
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}
