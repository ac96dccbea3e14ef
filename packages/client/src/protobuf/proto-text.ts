import { EnumType, isList, type MessageField, type MessageType } from "./message-type.ts";

/** Returns a message and the types that it uses in the notation of .proto files, each under its full name. */
export function protoText(root: MessageType): string {
  const types = new Set<MessageType | EnumType>([root]);
  const blocks: string[] = [];
  for (const type of types) {
    if (type instanceof EnumType) {
      blocks.push(
        block(
          `enum ${type.fullName}`,
          [...type.numbers].map(([name, number]) => `${name} = ${number};`),
        ).join("\n"),
      );
      continue;
    }
    const members = new Map<string | number, MessageField[]>();
    for (const field of type.fields.values()) {
      if (typeof field.type === "object" && !field.type.fullName.startsWith("google.protobuf.")) types.add(field.type);
      const key = hasOneof(field) ? (field.oneof as string) : field.number;
      members.getOrInsert(key, []).push(field);
    }
    const lines = [...members].flatMap(([key, fields]) =>
      typeof key === "string" ? block(`oneof ${key}`, fields.map(lineOf)) : fields.map(lineOf),
    );
    blocks.push(block(`message ${type.fullName}`, lines).join("\n"));
  }
  return blocks.join("\n\n");
}

const block = (head: string, lines: readonly string[]): string[] => [
  `${head} {`,
  ...lines.map((line) => `  ${line}`),
  "}",
];

/** Leaves out the oneof that stands for `optional`. */
const hasOneof = ({ oneof, name, protoName }: MessageField): boolean =>
  oneof !== undefined && oneof !== `_${name}` && oneof !== `_${protoName}`;

function lineOf(field: MessageField): string {
  const { type, key, label, protoName, number, defaultText } = field;
  const name = typeof type === "string" ? type : type.fullName;
  const start = isList(field) ? "repeated " : label === "implicit" || hasOneof(field) ? "" : `${label} `;
  const value = type === "string" ? JSON.stringify(defaultText) : type === "bytes" ? `"${defaultText}"` : defaultText;
  const options = defaultText === undefined ? "" : ` [default = ${value}]`;
  return `${key === undefined ? start + name : `map<${key}, ${name}>`} ${protoName} = ${number}${options};`;
}
