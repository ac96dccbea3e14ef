import { escapeControls } from "@pulsewire/runtime";
import { fromUtf8, textIn } from "@pulsewire/workbench/messages/bytes";
import { inPieces } from "@pulsewire/workbench/messages/in-pieces";
import { compact } from "@pulsewire/workbench/messages/json-source";
import { jsonOf, MessageView, type SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { parseTopic, shortName, type TopicRef, wholeName } from "@pulsewire/workbench/topics/topic-name";
import type { Colors } from "../terminal/colors.ts";

/** The types whose payloads are their text. */
const TEXT_TYPES: readonly (string | undefined)[] = [undefined, "NONE", "BYTES", "STRING", "JSON"];

/** Returns the value of a message in one line, without control characters. Bytes are hexadecimal. */
export function valueText(message: SeenMessage): string {
  const { data, schema } = message;
  const gap = MessageView.gapOf(message);
  if (gap !== undefined) return gap === "nothing" ? "(no value)" : `(encrypted, ${data.length} bytes)`;
  // The text of JSON has every digit.
  const text = TEXT_TYPES.includes(schema?.type) ? (schema === undefined ? textIn : fromUtf8)(data) : undefined;
  if (text !== undefined)
    return oneLine(text.includes("\n") && message.content.kind === "value" ? compact(text) : text);
  const { content } = message;
  if (content.kind === "text") return oneLine(content.text);
  if (content.kind !== "value") return `0x${data.toHex()}`;
  return inPieces(typeof content.value === "bigint" ? String(content.value) : jsonOf(content.value), escapeControls);
}

function oneLine(text: string): string {
  if (!/[\t\n\r]/.test(text)) return inPieces(text, escapeControls);
  return inPieces(text, (piece) =>
    piece
      .split("\t")
      .map((part) => escapeControls(part.replace(/[\n\r]/g, (end) => (end === "\n" ? "\\n" : "\\r"))))
      .join("\t"),
  );
}

/** Returns a line for people: the local time, the id, the key and the properties, and then the value. */
export function detailedText(message: SeenMessage, hasTopic: boolean, { dim, cyan, yellow }: Colors): string {
  const { id, publishTime, sentKey, properties, problem } = message;
  const pairs = Object.entries(properties).map(([name, value]) => `${name}=${value}`);
  const key = typeof sentKey === "object" ? (textIn(sentKey) ?? `0x${sentKey.toHex()}`) : sentKey;
  return [
    dim(`${localTime(publishTime)}  ${hasTopic ? `${topicText(message.topic)}  ` : ""}${id}`),
    ...(key === undefined ? [] : [cyan(`key=${escapeControls(key)}`)]),
    ...(pairs.length === 0 ? [] : [dim(`[${escapeControls(pairs.join(", "))}]`)]),
    valueText(message),
    ...(problem === undefined ? [] : [yellow(`(not decoded: ${escapeControls(problem)})`)]),
  ].join("  ");
}

function topicText(name: string): string {
  return escapeControls(shortName(parseTopic(wholeName(name)) as TopicRef).replace(/^public\/default\//, ""));
}

/** Returns a time in a form that `--from` accepts. */
function localTime(ms: number): string {
  return new Date(ms - new Date(ms).getTimezoneOffset() * 60_000).toJSON()?.slice(0, -1) ?? String(ms);
}
