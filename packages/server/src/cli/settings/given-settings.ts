import { printable } from "../printable.ts";
import { UsageError } from "../usage-error.ts";
import { readUserFile } from "../user-file.ts";

/** The prefix of environment variables with settings, as in Pulsar's container image. */
const PREFIX = "PULSAR_PREFIX_";

/** Where settings come from, in the order of increasing precedence. */
export interface SettingSources {
  /** The path of a configuration file, or its settings if it has already been read. */
  file: string | readonly GivenSetting[] | undefined;
  env: Readonly<Record<string, string | undefined>>;
  /** The values of `--set`. */
  set: Readonly<Record<string, string>>;
}

/** A setting as the user wrote it, without spaces around the value. */
export interface GivenSetting {
  name: string;
  value: string;
  /** The file and line, or the environment variable. Undefined for `--set`. */
  place: string | undefined;
}

/** Returns the last value of each setting. Rejects with a `UsageError` if the file is unreadable. */
export async function givenSettings({ file, env, set }: SettingSources): Promise<GivenSetting[]> {
  const all: GivenSetting[] = typeof file === "string" ? await readProperties(file) : [...(file ?? [])];
  for (const [variable, value = ""] of Object.entries(env)) {
    if (variable.startsWith(PREFIX)) all.push({ name: variable.slice(PREFIX.length), value, place: variable });
  }
  for (const [name, value] of Object.entries(set)) all.push({ name: name.trim(), value, place: undefined });
  return [...new Map(all.map((setting) => [setting.name, { ...setting, value: setting.value.trim() }])).values()];
}

/** Reads a file in the format of Java's properties. */
async function readProperties(path: string): Promise<GivenSetting[]> {
  const text = readUserFile("--config", path).replace(/\r\n?/g, "\n");
  if (text.includes("\0")) throw new UsageError(printable(`--config: ${path} is not a text file with key=value lines`));
  const { parseLines } = (await import("dot-properties")).default;
  const settings: GivenSetting[] = [];
  let [line, counted] = [1, 0];
  for (const node of parseLines(text, true)) {
    if (node.type !== "PAIR") continue;
    const { key, value, range } = node as typeof node & { key: string; value: string };
    for (; counted < range[0]; counted++) if (text[counted] === "\n") line++;
    // Java would drop the backslashes of a Windows path, unless they are doubled.
    const written = text.slice(range[2], range[3]);
    const isPath = /^(file:\/*)?([A-Za-z]:|\.\.?)\\[^\\\n]/.test(written);
    if (key !== "") settings.push({ name: key, value: isPath ? written : value, place: `${path}:${line}` });
  }
  return settings;
}
