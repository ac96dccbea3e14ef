// Pulsar stores the properties of a schema only with a new version. If only the events of a union have changed, an
// attribute makes a copy of the latest version new. That copy is a revision.
import { dialectOfDefinition, parseWrittenJson, writeJson } from "@pulsewire/schemas";
import type { Definition, Version } from "@pulsewire/workbench/schemas/definition";

const ATTRIBUTE = "eventsRevision";

/** Returns the revision that follows a topic's latest version, if that version can have one. */
export function revisionOf(latest: Version, properties: Definition["properties"]): Definition | undefined {
  // In a dialect, a producer converts and checks each value once the latest version differs from its own.
  if (!isEditable(latest) || dialectOfDefinition(latest.schema, latest.properties) !== undefined) return undefined;
  const schema = withRevision(latest, String(latest.version + 1));
  return { type: "JSON", schema, properties: { ...latest.properties, ...properties } };
}

/** Returns the text of the version that a revision has copied, or `undefined` for a definition that is no revision. */
export function textBeforeRevision(definition: Definition): string | undefined {
  const isRevision = isEditable(definition) && definition.schema.includes(`"${ATTRIBUTE}":`);
  return isRevision ? withRevision(definition, undefined) : undefined;
}

function isEditable({ type, schema }: Definition): boolean {
  return type === "JSON" && schema.startsWith("{");
}

function withRevision({ schema }: Definition, revision: string | undefined): string {
  const { [ATTRIBUTE]: _, ...root } = parseWrittenJson(schema) as Record<string, unknown>;
  return writeJson(revision === undefined ? root : { ...root, [ATTRIBUTE]: revision }, JSON.stringify);
}
