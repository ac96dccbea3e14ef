import { readProblems } from "@pulsewire/schemas";
import { AVRO_NOTATION, avroTypeOf, type Definition, isJsonSchema, type Version } from "./definition.ts";

/** Number of fields that are named for each direction. */
const NAMED_MAX = 3;

/**
 * Returns a sentence for the latest version that a schema cannot read, and one for the latest version that cannot read the
 * schema. Each names the fields. Which of them a cluster rejects depends on its strategy.
 */
export function conflictsOf(next: Definition, versions: readonly Version[]): string[] {
  const latestFirst = [...versions].reverse();
  const other = latestFirst.find(({ type }) => type !== next.type);
  if (other !== undefined) return [`Version ${other.version} has the type ${other.type}.`];
  const unread = latestFirst.find((version) => problemsOf(next, version) !== "");
  const unreading = latestFirst.find((version) => problemsOf(version, next) !== "");
  return [
    ...(unread ? [`It cannot read messages of version ${unread.version}: ${problemsOf(next, unread)}.`] : []),
    ...(unreading ? [`Version ${unreading.version} cannot read its messages: ${problemsOf(unreading, next)}.`] : []),
  ];
}

function problemsOf(reader: Definition, writer: Definition): string {
  if (!AVRO_NOTATION.includes(reader.type) || isJsonSchema(reader) || isJsonSchema(writer)) return "";
  return readProblems(avroTypeOf(reader.schema), avroTypeOf(writer.schema))
    .slice(0, NAMED_MAX)
    .map(({ path, message }) => (path === "" ? message : `in the field ${path}, ${message}`))
    .join("; ");
}
