/** A setting that a variable of the environment has changed. */
export interface AppliedSetting {
  name: string;
  value: string;
}

/** A comment, or a setting with the lines that continue it. Includes the final line break. */
const LOGICAL_LINE = /[ \t]*[#!][^\r\n]*(?:\r\n?|\n|$)|(?:\\(?:\r\n|.)|[^\r\n])*(?:\r\n?|\n|$)/gs;
/** The name of a setting, also if the line is a comment. */
const NAME = /^\s*#?\s*([^\s=#]+)\s*=/;

/**
 * Writes variables of the environment into the text of a configuration file, by the rules of Pulsar's image. A variable
 * replaces the setting with its name, even if that is only a comment. A variable with the prefix wins, and also adds a
 * setting that the file lacks. All other lines stay as they are.
 */
export function applyEnvironment(
  text: string,
  environment: Readonly<Record<string, string | undefined>>,
  prefix: string,
): { text: string; applied: AppliedSetting[] } {
  const lines: string[] = (text.match(LOGICAL_LINE) ?? []).filter((line) => line !== "");
  // The last line with a name counts, because it overrides the earlier ones.
  const places = new Map(lines.map((line, place) => [NAME.exec(line)?.[1], place]));
  const variables = Object.entries(environment).sort(([a], [b]) => (a < b ? -1 : 1));
  const values = new Map([
    ...variables.filter(([name]) => places.has(name)),
    ...variables.flatMap(([name, value]) =>
      name.startsWith(prefix) && name !== prefix ? [[name.slice(prefix.length), value] as const] : [],
    ),
  ]);
  const applied = [...values].map(([name, value = ""]) => ({ name, value: value.trim() }));
  const added: string[] = [];
  for (const { name, value } of applied) {
    const line = `${name}=${inOneLine(value)}\n`;
    const place = places.get(name);
    if (place === undefined) added.push(line);
    else lines[place] = line;
  }
  // The empty line ends a last line that is unfinished or continued.
  return { text: [...lines, ...(added.length > 0 ? ["\n", ...added] : [])].join(""), applied };
}

/** Keeps a value from starting or swallowing another setting. Other backslashes stay escapes, as in Pulsar's image. */
function inOneLine(value: string): string {
  return value.replace(/\\[^\r\n]|[\\\r\n]/g, (found) =>
    found.length > 1 ? found : JSON.stringify(found).slice(1, -1),
  );
}
