/**
 * Looks into the exact JSON of `@pulsewire/schemas`. `JSON.parse` would round a default such as 9223372036854775807 and turn
 * 1.0 into 1, and Pulsar would register the result as a new version.
 */
import { isJsonObject, type Json, jsonText, LimitError, parseJson } from "@pulsewire/schemas";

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
