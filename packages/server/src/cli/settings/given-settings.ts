import { printable } from "../printable.ts";
import { UsageError } from "../usage-error.ts";
import { readUserFile } from "../user-file.ts";
import { escapedValue } from "./backslashes.ts";
import { checkComment, checkValue } from "./hidden-settings.ts";
import { isOff, isSecuritySetting } from "./security-settings.ts";

/** The prefix of environment variables with settings, as in Pulsar's container image. */
const PREFIX = "PULSAR_PREFIX_";
/** A backslash, with the line break or the character after it. */
const ESCAPE = /\\(?:\n[ \t\f]*|(.))/gs;
/** A continued line that looks like a setting, and does not follow the separator of a list. */
const SWALLOWED = /[^\s,;&{=\\][ \t]*\\\n[ \t]*([a-z]\w+)[ \t]*=[^=\n]/;

/** Where settings come from, in the order of increasing precedence. */
export interface SettingSources {
  /** The paths of configuration files, or their settings if they have already been read. */
  file: string | readonly (string | GivenSetting)[] | undefined;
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
  /** Set if the line may not mean what the user expects. Continues a sentence that starts with the name. */
  problem?: string | undefined;
}

/**
 * Returns the last value of each setting. Rejects with a `UsageError` if a file is unreadable, or if a value hides a
 * security setting.
 */
export async function givenSettings({ file = [], env, set }: SettingSources): Promise<GivenSetting[]> {
  const all = new Map<string, GivenSetting>();
  for (const source of typeof file === "string" ? [file] : file) {
    const settings = typeof source === "string" ? await readProperties(source) : [source];
    for (const setting of settings) all.set(setting.name, overriding(all.get(setting.name), setting));
  }
  const add = (name: string, value: string, place: string | undefined): void => {
    checkValue(name, value, place);
    all.set(name, { name, value: value.trim(), place });
  };
  for (const [variable, value = ""] of Object.entries(env)) {
    if (variable.startsWith(PREFIX)) add(variable.slice(PREFIX.length), value, variable);
  }
  for (const [name, value] of Object.entries(set)) add(name.trim(), value, undefined);
  return [...all.values()];
}

/** Returns the setting of a later file. Notes if it turns protection off, as the defaults in Pulsar's files do. */
function overriding(earlier: GivenSetting | undefined, later: GivenSetting): GivenSetting {
  if (earlier === undefined || !isSecuritySetting(later.name) || isOff(earlier.value) || !isOff(later.value)) {
    return later;
  }
  return { ...later, problem: `is turned off, although ${earlier.place} sets it. The last file counts` };
}

/** Reads a file in the format of Java's properties. Returns the last value of each setting. */
async function readProperties(path: string): Promise<Iterable<GivenSetting>> {
  const text = readUserFile("--config", path).replace(/\r\n?/g, "\n");
  if (text.includes("\0")) throw new UsageError(printable(`--config: ${path} is not a text file with key=value lines`));
  const { parseLines } = (await import("dot-properties")).default;
  const settings = new Map<string, GivenSetting>();
  let [line, counted] = [1, 0];
  for (const node of parseLines(text, true)) {
    if (node.type === "EMPTY_LINE") continue;
    const { key: name, value, range } = node as typeof node & { key: string; value: string };
    for (; counted < range[0]; counted++) if (text[counted] === "\n") line++;
    const place = `${path}:${line}`;
    if (node.type === "COMMENT") {
      checkComment(text.slice(range[0], range[1]), place);
      continue;
    }
    const afterName = text.slice(range[1], range[3]);
    checkValue(name, afterName, place);
    const setting: GivenSetting = { name, value: value.trim(), place };
    if (afterName.includes("\\")) {
      const joined = text.slice(range[2], range[3]).replace(ESCAPE, (found, character) => (character ? found : ""));
      const { escaped, problem } = escapedValue(name, joined);
      const [[, unescaped]] = parseLines(`name=${escaped}`) as [[string, string]];
      const swallowed = SWALLOWED.exec(afterName)?.[1];
      setting.value = unescaped.trim();
      setting.problem = swallowed
        ? `ends with a backslash, so the line with ${swallowed} is part of its value`
        : problem;
    }
    if (name !== "") settings.set(name, setting);
  }
  return settings.values();
}
