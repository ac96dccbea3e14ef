import { realpathSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, resolve } from "node:path";
import { correctTypeNames } from "@pulsewire/client/protobuf-names";
import { UsageError } from "@pulsewire/workbench/usage-error";
import protobuf, { type Root, type Type } from "protobufjs";
import { readUserFile } from "../../files/user-file.ts";

const FILES_MAX = 1000;
const PARSE_OPTIONS = { keepCase: true, alternateCommentMode: true };
/** These files come with protoc or its plugins. They define only options for the code of one language. */
const FEATURES_FILE = /^google\/protobuf\/(\w+\/)*\w+_features\.proto$/;

/** A parsed .proto file. */
export interface ProtoFile {
  /** The declarations of the file and of all its imports. */
  readonly root: Root;
  /** The outermost messages of the file itself. */
  readonly messages: readonly Type[];
}

/**
 * Reads a .proto file and its imports. An import is searched in the folders of `include`, and then from the folder of the
 * importing file upwards. Throws a `UsageError`.
 */
export function readProtoFile(path: string, include: readonly string[]): ProtoFile {
  const root = new protobuf.Root();
  const first = parseInto(root, path, basename(path));
  const messages = messagesIn(root);
  const seen = new Set([realpathSync(path)]);
  const pending = [{ path, ...first }];
  for (const { path: importer, imports = [], weakImports = [] } of pending) {
    for (const name of [...imports, ...weakImports]) {
      const wellKnown = name.startsWith("google/protobuf/") ? protobuf.common.get(name) : null;
      const found = wellKnown ? name : findImport(name, importer, include);
      if (found === undefined && (weakImports.includes(name) || FEATURES_FILE.test(name))) continue;
      if (found === undefined) {
        throw new UsageError(`${importer}: cannot find the import ${name}. Add the folder that has it with --include`);
      }
      if (seen.size === seen.add(found).size) continue;
      if (seen.size > FILES_MAX) throw new UsageError(`${path} imports more than ${FILES_MAX} files`);
      if (wellKnown) reported(name, () => root.addJSON(wellKnown.nested ?? {}));
      else pending.push({ path: found, ...parseInto(root, found, name) });
    }
  }
  reported(path, () => correctTypeNames(root));
  reported(path, () => root.resolveAll());
  return { root, messages };
}

/** @param name The name of the file in the registered definition. It does not depend on the working directory. */
function parseInto(root: Root, path: string, name: string): protobuf.IParserResult {
  // protobufjs ends a comment only at a line feed, and keeps a carriage return in its text.
  const text = readUserFile("schema", path).replace(/\r\n?/g, "\n");
  if (text.includes("__proto__")) reported(path, () => rejectDroppedName(text));
  Object.assign(protobuf.parse, { filename: name });
  return reported(path, () => protobuf.parse(text, root, PARSE_OPTIONS));
}

/** protobufjs silently leaves out a declaration with this name, so its schema would be incomplete. */
function rejectDroppedName(text: string): void {
  const tokens = protobuf.tokenize(text, false);
  for (let token = tokens.next(); token !== null; token = tokens.next()) {
    if (token.split(".").includes("__proto__")) {
      throw new Error(`protobufjs cannot use the name __proto__ (line ${tokens.line}). Rename it`);
    }
  }
}

function findImport(name: string, importer: string, include: readonly string[]): string | undefined {
  const folders = [...include, resolve(dirname(importer))];
  for (let folder = resolve(dirname(importer)); folder !== dirname(folder); folder = dirname(folder)) {
    folders.push(dirname(folder));
  }
  // protobufjs has the remaining files of Protobuf itself, such as descriptor.proto.
  if (name.startsWith("google/protobuf/")) {
    folders.push(dirname(createRequire(import.meta.url).resolve("protobufjs/package.json")));
  }
  const found = folders.map((folder) => join(folder, name)).find(isFile);
  return found && realpathSync(found);
}

function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    // A folder that cannot be searched does not have the file.
    return false;
  }
}

/** Returns the outermost messages of all packages. */
export function messagesIn({ nestedArray }: protobuf.NamespaceBase): Type[] {
  return nestedArray.flatMap((nested) => {
    if (nested instanceof protobuf.Type) return [nested];
    return nested instanceof protobuf.Namespace ? messagesIn(nested) : [];
  });
}

/** Runs a step of protobufjs, which throws plain errors for invalid input. Throws a `UsageError` instead. */
export function reported<T>(source: string, step: () => T): T {
  try {
    return step();
  } catch (error) {
    const { message } = error as Error;
    const isDeep = /max depth exceeded|call stack/.test(message);
    const reason = isDeep ? "declarations are nested too deeply. Protobuf allows 32 levels of messages" : message;
    throw new UsageError(`${source}: ${reason}`, { cause: error });
  }
}
