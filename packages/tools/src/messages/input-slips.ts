// Messages cannot be taken back, so `send` looks at the start of its input for files that are not one message per line.
import { isObject } from "@pulsewire/schemas";
import { isBlank, type TextLine } from "@pulsewire/workbench/messages/text-lines";

const AS_LINES = "To send each line as it is, add --lines";

/**
 * Passes on groups of lines. Throws a `TypeError` with a hint before the first message if the input is indented JSON, a
 * list of objects or an export.
 * @param isValue Returns whether the topic's schema describes a text as one value.
 */
export async function* withoutSlips(
  groups: AsyncIterable<readonly TextLine[]> | Iterable<readonly TextLine[]>,
  isValue: (text: string) => boolean,
): AsyncGenerator<readonly TextLine[]> {
  /** The lines from the first message on, until it is clear what they are. */
  let held: TextLine[] | undefined = [];
  for await (const group of groups) {
    if (held === undefined) {
      yield group;
      continue;
    }
    const start: number = held.length > 0 ? 0 : group.findIndex((line) => !isBlank(line));
    yield start < 0 ? group : group.slice(0, start);
    if (start < 0) continue;
    held = held.concat(group.slice(start));
    const [first, second] = held.filter((line) => !isBlank(line));
    if (typeof first === "string") {
      const value = parsed(first);
      if (value === undefined && isUnfinished(first)) throw indented(first);
      if (isExported(value)) throw new TypeError(`This is an export. Add --json to send its messages. ${AS_LINES}`);
      // Only the next line tells a list of messages from a stream of lists.
      if (second === undefined && isList(value) && !isValue(first)) continue;
    }
    yield held;
    held = undefined;
  }
  if (held !== undefined && held.length > 0) throw list();
}

function indented(first: string): TypeError {
  if (first.trimStart()[0] === "[") return list();
  return new TypeError(
    `This JSON has several lines. Add --whole to send it as one message, or put each value on one line with jq -c. ${AS_LINES}`,
  );
}

function list(): TypeError {
  return new TypeError(
    `This is a JSON array. Add --whole to send it as one message, or put each item on one line with jq -c '.[]'. ${AS_LINES}`,
  );
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

/** Returns whether a line has only the tokens of JSON, and leaves an object or an array open. */
function isUnfinished(line: string): boolean {
  if (!/^\s*[[{]/.test(line)) return false;
  const brackets = line.replace(/\\./g, "").replace(/"[^"]*"|true|false|null|-?\d[\d.eE+-]*|[\s,:]/g, "");
  return !/[^[\]{}]/.test(brackets) && 2 * brackets.replace(/[\]}]/g, "").length > brackets.length;
}

/** Returns whether a value is a line of `tail --json`, or of a topic that a cluster has exported. */
function isExported(value: unknown): boolean {
  if (!isObject(value) || !/^(persistent|non-persistent|topic):\/\//.test(String(value.topic))) return false;
  const isMessage = "publishTime" in value && ("value" in value || "base64" in value);
  return (
    isMessage || Object.keys(value).every((name) => /^(topic|partitions|schema|subscriptions|messages)$/.test(name))
  );
}

function isList(value: unknown): boolean {
  return Array.isArray(value) && value.length > 1 && value.every(isObject);
}
