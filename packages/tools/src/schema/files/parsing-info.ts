import { isJsonArray } from "@pulsewire/schemas";
import type { Definition } from "@pulsewire/workbench/schemas/definition";
import { jsonIn, member, textMember } from "@pulsewire/workbench/schemas/json";
import { UsageError } from "@pulsewire/workbench/usage-error";

const NAME = /^[A-Za-z_]\w*$/;
const SCALAR = /^(double|float|[us]?int(32|64)|s?fixed(32|64)|bool|string|bytes)$/;
/** The scalars that have the same bytes as the types which the property does not describe. */
const STAND_INS: ReadonlyMap<string, string> = new Map([
  ["message", "bytes"],
  ["enum", "int32"],
]);
const ADVICE = "Name the .proto file with --proto";

/**
 * Returns a .proto file for a PROTOBUF schema, from the fields that Java's client lists in a property. `gaps` are the
 * fields with a message or an enum, of which the property says nothing more. Throws a `UsageError`.
 */
export function protoOfParsingInfo(
  name: string,
  properties: Definition["properties"],
): { text: string; gaps: string[] } {
  const fields = jsonIn(properties.__PARSING_INFO__ ?? "");
  if (!isJsonArray(fields) || !NAME.test(name)) {
    throw new UsageError(`the PROTOBUF schema lacks the numbers of its fields. ${ADVICE}`);
  }
  const gaps: string[] = [];
  const lines = fields.map((field) => {
    const [own = "", label, type = ""] = ["name", "label", "type"].map((key) => textMember(field, key));
    const kind = type.toLowerCase().replace(/^type_/, "");
    const scalar = STAND_INS.get(kind) ?? kind;
    const number = member(field, "number");
    if (!NAME.test(own) || !SCALAR.test(scalar) || typeof number !== "bigint") {
      throw new UsageError(`the PROTOBUF schema does not describe its field ${own}. ${ADVICE}`);
    }
    if (scalar !== kind) gaps.push(own);
    if (label === "LABEL_REPEATED") return `repeated ${scalar} ${own} = ${number};`;
    // The property hides oneofs and defaults, so a field that was not sent must stay absent.
    const declared = `${scalar} ${own} = ${number};`;
    return label === "LABEL_REQUIRED" ? `required ${declared}` : `oneof only_${number} { ${declared} }`;
  });
  return { text: `syntax = "proto2"; message ${name} { ${lines.join(" ")} }`, gaps };
}
