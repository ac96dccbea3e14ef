// `send` looks at the start of its input for files that are not one message per line.
import { isObject } from "@pulsewire/avro";
import { isBlank, type TextLine } from "@pulsewire/workbench/messages/text-lines";

const INDENTED =
  "This JSON has several lines. Add --whole to send it as one message, or put each value on one line with jq -c.";
const LIST =
  "This is a JSON array. Add --whole to send it as one message, or put each item on one line with jq -c '.[]'.";
const EXPORT = "This is an export. Add --json to send its messages.";

/**
 * Passes on groups of lines, and gives a hint if the input is indented JSON, a list of objects or an export.
 * @param isValue Returns whether the topic's schema describes a text as one value.
 */
export async function* noticingSlips(
  groups: AsyncIterable<readonly TextLine[]> | Iterable<readonly TextLine[]>,
  isValue: (text: string) => boolean,
  notify: (notice: string) => void,
): AsyncGenerator<readonly TextLine[]> {
  const hint = (text: string): void => notify(`${text} Each line is sent as it is; --lines turns this hint off.`);
  let count = 0;
  let startsWithList = false;
  for await (const group of groups) {
    for (const line of group) {
      if (count > 1) break;
      if (isBlank(line) || ++count > 1 || typeof line !== "string") continue;
      const value = parsed(line);
      if (value === undefined && isUnfinished(line)) hint(line.trimStart()[0] === "[" ? LIST : INDENTED);
      if (isExported(value)) hint(EXPORT);
      startsWithList = isList(value) && !isValue(line);
    }
    yield group;
  }
  // Only the end of the input tells a list of messages from a stream of lists.
  if (startsWithList && count === 1) hint(LIST);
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
