import type { StoredSchema } from "@pulsewire/client/admin";
import { indentedJson, parseJson } from "@pulsewire/schemas";
import { partsOf } from "@pulsewire/workbench/schemas/definition";

/** Returns a definition as indented JSON. */
export function pretty(definition: string): string {
  try {
    return indentedJson(parseJson(definition));
  } catch {
    // Simple types have no definition.
    return definition;
  }
}

/** Returns a schema for reading. The descriptors of Protobuf, which are stored in base64, become declarations. */
export async function schemaText({ type, data, properties }: StoredSchema): Promise<string> {
  if (![type, ...Object.values(properties)].includes("PROTOBUF_NATIVE")) return pretty(data);
  const { describeProtobuf } = await import("@pulsewire/client/protobuf-es");
  const textOf = (own: string, text: string): string =>
    own === "PROTOBUF_NATIVE" ? describeProtobuf(text) : pretty(text);
  try {
    if (type !== "KEY_VALUE") return textOf(type, data);
    const parts = Object.entries(partsOf({ type, schema: data, properties }));
    return parts.map(([name, part]) => `// The ${name}: ${part.type}\n${textOf(part.type, part.schema)}`).join("\n\n");
  } catch (error) {
    return `// The definition is invalid: ${(error as Error).message}\n${pretty(data)}`;
  }
}
