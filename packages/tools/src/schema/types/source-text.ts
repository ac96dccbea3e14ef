/** Writes texts and values as TypeScript, so that nothing in a schema can end a string or a comment. */
import { escapeControls } from "@pulsewire/runtime";

export const WIDTH = 120;

const IDENTIFIER = /^[A-Za-z_$][\w$]*$/;

function escaped(text: string): string {
  return escapeControls(text).replaceAll("\ufeff", "\\ufeff");
}

/** Returns a string literal, with the quotes that need fewer escapes. */
export function stringLiteral(text: string): string {
  const literal = escaped(JSON.stringify(text));
  if (text.split('"').length <= text.split("'").length) return literal;
  const requoted = literal.slice(1, -1).replace(/\\.|'/g, (found) => ({ '\\"': '"', "'": "\\'" })[found] ?? found);
  return `'${requoted}'`;
}

/** Returns the name of a property in a type. */
export function propertyName(name: string): string {
  return IDENTIFIER.test(name) ? name : stringLiteral(name);
}

/** Returns a documentation comment and a line break, or nothing for an empty text. */
export function docComment(text: string | undefined, indent = ""): string {
  const lines = (text ?? "")
    .replace(/\p{Surrogate}/gu, "\ufffd")
    .trim()
    .split(/\r\n|[\n\r\u2028\u2029]/)
    // Tools obey words such as @ts-expect-error and `# sourceMappingURL` also within a comment.
    .map((line) => escaped(line.replaceAll("\t", "  ").trimEnd()).replace(/(?<=\*)\/|(?<!\w)@|#(?= ?source)/g, "\\$&"));
  if (lines.length > 1)
    return `${indent}/**\n${lines.map((line) => `${indent} * ${line}`.trimEnd()).join("\n")}\n${indent} */\n`;
  return lines[0] ? `${indent}/** ${lines[0]} */\n` : "";
}

/**
 * Returns the literal of a JSON value.
 * @param taken The characters that the line has besides the value. `WIDTH` or more gives each member a line.
 */
export function valueLiteral(value: unknown, indent = "", taken: number = WIDTH): string {
  if (typeof value === "string") return stringLiteral(value);
  if (typeof value !== "object" || value === null) return String(value).replace("e+", "e");
  const line = inOneLine(value, WIDTH - taken);
  if (line !== undefined) return line;
  const inner = `${indent}  `;
  const lines = membersOf(value).map(
    ([label, item]) => `${inner}${label}${valueLiteral(item, inner, inner.length + label.length + 1)},\n`,
  );
  return Array.isArray(value) ? `[\n${lines.join("")}${indent}]` : `{\n${lines.join("")}${indent}}`;
}

function membersOf(value: object): [label: string, item: unknown][] {
  if (Array.isArray(value)) return value.map((item) => ["", item]);
  // Without the brackets, this name would set the prototype.
  return Object.entries(value).map(([name, item]) => [
    `${name === "__proto__" ? '["__proto__"]' : propertyName(name)}: `,
    item,
  ]);
}

/** Returns a literal in one line, or `undefined` if it needs more than `room` characters or is a list of objects. */
function inOneLine(value: unknown, room: number): string | undefined {
  if (typeof value !== "object" || value === null) return valueLiteral(value);
  const isArray = Array.isArray(value);
  const members = membersOf(value);
  if (members.length === 0) return isArray ? "[]" : "{}";
  const isRow = (item: unknown): boolean => typeof item === "object" && Object.keys(item ?? {}).length > 1;
  if (isArray && members.length > 1 && value.every(isRow)) return undefined;
  let line = "";
  for (const [label, item] of members) {
    const text = line.length < room ? inOneLine(item, room - line.length - 2) : undefined;
    if (text === undefined) return undefined;
    line += `${line === "" ? "" : ", "}${label}${text}`;
  }
  line = isArray ? `[${line}]` : `{ ${line} }`;
  return line.length <= room ? line : undefined;
}

/** Returns words in PascalCase, with only the characters of an identifier. It can be empty or start with a digit. */
export function pascalCase(text: string): string {
  const words = text
    .normalize("NFC")
    .replace(/[\u{10000}-\u{10ffff}]/gu, " ")
    .split(/[^\p{L}\p{Nd}]+/u);
  const joined = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join("");
  return joined.replace(/\P{ID_Continue}/gu, "").slice(0, 200);
}
