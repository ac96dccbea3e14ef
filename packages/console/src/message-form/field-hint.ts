import { type AvroType, branchesOf, branchName, logicalTextOf, shortened } from "@pulsewire/schemas";

const HINTS: Partial<Record<AvroType["kind"], string>> = {
  string: "text",
  int: "a whole number",
  long: "a whole number",
  float: "a number",
  double: "a number",
};

/** Returns what the field for a type expects. The bytes of a JSON schema are base64, and its logical types are raw. */
export function fieldHint(type: AvroType, isAvro: boolean): string {
  const hint = shortened(logicalTextOf(type)?.expected ?? plainHint(type, isAvro));
  return hint.charAt(0).toUpperCase() + hint.slice(1);
}

function plainHint(type: AvroType, isAvro: boolean): string {
  const encoding = isAvro ? 'hexadecimal, such as "00ff"' : "base64";
  switch (type.kind) {
    case "bytes":
      return `bytes in ${encoding}`;
    case "fixed":
      return `${type.size} bytes in ${isAvro ? "hexadecimal" : encoding}`;
    case "array":
      return `a list of ${namesOf(type.items)}`;
    case "map":
      return `an object with values of ${namesOf(type.values)}`;
    case "record":
    case "union":
      return `a value of ${namesOf(type)}`;
    default: {
      const { logicalType } = type.properties;
      return (HINTS[type.kind] ?? type.kind) + (typeof logicalType === "string" ? ` (${logicalType})` : "");
    }
  }
}

function namesOf(type: AvroType): string {
  const names = branchesOf(type).map((branch) => logicalTextOf(branch)?.kind ?? branchName(branch));
  return `type ${names.join(" or ")}`;
}
