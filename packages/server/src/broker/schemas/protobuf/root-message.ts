import { fromAnyBase64 } from "@pulsewire/runtime";
import { isJsonObject, parseJson, shortened, WorkLimit } from "@pulsewire/schemas";
import { Descriptor, FILE } from "./descriptor.ts";
import { LinkedFile } from "./linked-file.ts";

/**
 * Returns the full name of the message that a PROTOBUF_NATIVE definition describes. Returns an error if Pulsar cannot
 * load the definition.
 */
export function protobufRootMessage(definition: Uint8Array): string | Error {
  try {
    const json = parseJson(new TextDecoder().decode(definition));
    const text = (key: string): string => {
      const value = isJsonObject(json) ? json[key] : undefined;
      if (typeof value !== "string") throw new TypeError(`"${key}" must be a string`);
      return value;
    };
    const file = linkFiles(descriptorBytes(text("fileDescriptorSet")), text("rootFileDescriptorName"));
    return findRoot(file, text("rootMessageTypeName"));
  } catch (error) {
    return error as Error;
  }
}

function descriptorBytes(base64: string): Uint8Array {
  const compact = base64.replaceAll(/\s/g, "");
  if (compact.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(compact)) return fromAnyBase64(compact);
  throw new TypeError('"fileDescriptorSet" must be base64 with padding');
}

/** Links a file and those that it imports. Pulsar ignores the other files of the set. */
function linkFiles(set: Uint8Array, rootName: string): LinkedFile {
  const work = new WorkLimit();
  const files = new Map(new Descriptor(set, work).children(1).map((file) => [file.name, file]));
  const linked = new Map<string, LinkedFile | "started">();
  const link = (name: string): LinkedFile => {
    const known = linked.get(name);
    if (known === "started") throw new TypeError(`the file "${shortened(name)}" imports itself`);
    if (known !== undefined) return known;
    const file = files.get(name);
    if (file === undefined) throw new TypeError(`the file "${shortened(name)}" is missing`);
    linked.set(name, "started");
    const imports = file.texts(FILE.imports).map((imported) => work.nested(() => link(imported)));
    const result = new LinkedFile(file, imports, work);
    linked.set(name, result);
    return result;
  };
  return link(rootName);
}

/** Pulsar removes the package and then the first dot, so it finds no nested message in a file without a package. */
function findRoot(file: LinkedFile, written: string): string {
  const path = written.replace(file.package, "").replace(".", "");
  const fullName = file.package === "" ? path : `${file.package}.${path}`;
  if (file.definesMessage(fullName)) return fullName;
  throw new TypeError(`the root file has no message "${shortened(written)}" that Pulsar can find`);
}
