import { joinLengthPrefixed } from "@pulsewire/protocol";

/**
 * Converts the definition of a KEY_VALUE schema from the JSON of the REST API to the form of the protocol. The JSON
 * contains the definitions of both parts, each as an object or a string.
 */
export function keyValueSchemaBytes(json: string): Uint8Array {
  const { key, value } = (json === "" ? {} : JSON.parse(json)) as { key?: unknown; value?: unknown };
  return joinLengthPrefixed([definitionBytes(key), definitionBytes(value)]);
}

function definitionBytes(part: unknown): Uint8Array {
  const text = typeof part === "string" ? part : part === undefined ? "" : JSON.stringify(part);
  return new TextEncoder().encode(text);
}
