/**
 * Looks into the exact JSON of `@pulsewire/avro`. `JSON.parse` would round a default such as 9223372036854775807 and turn
 * 1.0 into 1, and Pulsar would register the result as a new version.
 */
import { isJsonArray, isJsonObject, type Json, jsonText, LimitError, parseJson } from "@pulsewire/avro";

/** Returns the parsed text, or `undefined` if it is not JSON or exceeds a limit. */
export function jsonIn(text: string): Json | undefined {
  try {
    return parseJson(text);
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof LimitError) return undefined;
    throw error;
  }
}

/** Returns a member of an object, or `undefined` for any other value. */
export function member(json: Json | undefined, name: string): Json | undefined {
  return isJsonObject(json) && Object.hasOwn(json, name) ? json[name] : undefined;
}

/** Returns a member of an object if it is a string. */
export function textMember(json: Json | undefined, name: string): string | undefined {
  const value = member(json, name);
  return typeof value === "string" ? value : undefined;
}

/** Returns a string as it is, and any other value as JSON. */
export function asText(json: Json): string {
  return typeof json === "string" ? json : jsonText(json);
}

/** Returns JSON with a line for each member. */
export function indented(json: Json, indent = ""): string {
  const inner = `${indent}  `;
  if (isJsonArray(json)) {
    if (json.every((item) => typeof item !== "object" || item === null)) return `[${json.map(jsonText).join(", ")}]`;
    return `[\n${json.map((item) => inner + indented(item, inner)).join(",\n")}\n${indent}]`;
  }
  if (!isJsonObject(json)) return jsonText(json);
  const lines = Object.entries(json).map(([name, item]) => `${inner}${JSON.stringify(name)}: ${indented(item, inner)}`);
  return lines.length === 0 ? "{}" : `{\n${lines.join(",\n")}\n${indent}}`;
}
