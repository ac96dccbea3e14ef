import { isJsonObject, type Json, LimitError, parseJson } from "@pulsewire/schemas";
import { UsageError } from "../usage-error.ts";
import { type Definition, propertiesIn } from "./definition.ts";
import { asText, member, textMember } from "./json.ts";

const COMMENT = /\s*(?:\/\/.*|\/\*[\s\S]*?\*\/)/gy;

/** Parses the text of a file with JSON. Throws a `UsageError` with the path and the line. */
export function parseJsonFile(path: string, text: string): Json {
  try {
    return parseJson(text);
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof LimitError)) throw error;
    // Avro's tools allow comments after a definition in a file, although Pulsar does not.
    const end = Number(/the end of the text at position (\d+)/.exec(error.message)?.[1] ?? 0);
    if (end > 0 && text.slice(end).replace(COMMENT, "").trim() === "") return parseJson(text.slice(0, end));
    const message = error.message.replace(/at position (\d+)/, (_, position: string) => {
      const lines = text.slice(0, Number(position)).split(/\r\n?|\n/);
      return `in line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}`;
    });
    throw new UsageError(`${path}: ${text.trim() === "" ? "the file is empty" : message}`);
  }
}

/**
 * Returns the schema in a file for `pulsar-admin schemas upload`, or in the output of `pulsewire schema get`, of
 * `pulsar-admin schemas get` or of the REST API. Returns `undefined` for other JSON, such as an Avro definition.
 */
export function definitionIn(file: Json): Definition | undefined {
  const json = member(file, "schemaInfo") ?? file;
  const type = textMember(json, "type")?.trim();
  const given = member(json, "schema") ?? member(json, "data");
  // Avro's own types are in lower case.
  if (type === undefined || isAvro(json) || (given === undefined && !/^[A-Z][A-Z\d_]+$/.test(type))) return undefined;
  return {
    type: type.toUpperCase(),
    schema: asText(type === "KEY_VALUE" ? withBareParts(given ?? "") : (given ?? "")),
    properties: propertiesIn(member(json, "properties")),
  };
}

function isAvro(json: Json): boolean {
  return ["fields", "symbols", "size", "items", "values"].some((name) => member(json, name) !== undefined);
}

/** `pulsar-admin schemas get` wraps each part of a KEY_VALUE schema in its name, type and properties. */
function withBareParts(schema: Json): Json {
  if (!isJsonObject(schema)) return schema;
  const bare = (part: Json): Json => (isAvro(part) ? part : (member(part, "schema") ?? part));
  return Object.fromEntries(Object.entries(schema).map(([name, part]) => [name, bare(part)]));
}
