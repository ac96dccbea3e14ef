import { type AvroType, parseAvro, repeatedName, typesIn, valueText } from "@pulsewire/schemas";

/** Returns the text of a definition, in which a default can be a `bigint`. */
export function definitionText(definition: object | string): string {
  if (typeof definition === "string") return definition;
  try {
    return JSON.stringify(definition);
  } catch {
    return valueText(definition);
  }
}

/** Parses every definition that a broker may have accepted. Throws if it describes no type. */
export function definedType(definition: string | Uint8Array, namespace = ""): AvroType {
  const text = typeof definition === "string" ? definition : new TextDecoder().decode(definition);
  const root = parseAvro(text, { lenient: true, ignoresFlaws: true, namespace });
  for (const type of typesIn(root)) {
    if (type.kind !== "record") continue;
    const repeated = repeatedName(type.fields.map(({ name }) => name));
    if (repeated !== undefined) throw new TypeError(`the record ${type.fullName} has a duplicate field: "${repeated}"`);
  }
  return root;
}
