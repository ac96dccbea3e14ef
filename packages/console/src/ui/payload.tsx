import { formatBytes, formatCount } from "@pulsewire/runtime/units";
import { compact } from "@pulsewire/workbench/messages/json-source";
import { editableText } from "@pulsewire/workbench/messages/outgoing";
import { type SeenMessage, textOf } from "@pulsewire/workbench/messages/seen-message";
import { type ReactNode, useMemo, useState } from "react";

/** Number of characters or bytes that are shown at first. */
const FIRST_TEXT = 4000;
const FIRST_BYTES = 512;

/** Longer texts are not coloured, because that needs an element for each part. */
const COLOURED_MAX = 50_000;

/** Returns the beginning of a message's content for a list. */
export function lineOf(message: SeenMessage): string {
  const line = textOf(message).slice(0, 300);
  // The decoded value has a large number as a string. Reading the payload again is slower, and therefore the exception.
  const hasLargeNumber = message.content.kind === "value" && /\d{16}|Infinity/.test(line);
  return hasLargeNumber ? compact(editableText(message)).slice(0, 300) : line;
}

/** The payload of a message as a value, a text or bytes. Shows only the beginning of large ones at first. */
export function Payload({ message }: { message: SeenMessage }): ReactNode {
  const { data, content } = message;
  const canRead = content.kind === "value" || content.kind === "text";
  const [isHex, setHex] = useState(!canRead);
  if (content.kind === "nothing") return <p className="soft">This message has no value.</p>;
  return (
    <div className="payload">
      <div className="row">
        <span className="soft">
          {content.kind === "encrypted" ? `Encrypted, ${formatBytes(data.length)}` : formatBytes(data.length)}
        </span>
        <span className="space" />
        {canRead && (
          <button type="button" className="quiet" aria-pressed={isHex} onClick={() => setHex(!isHex)}>
            Bytes
          </button>
        )}
      </div>
      {isHex ? <Bytes data={data} /> : <Text message={message} />}
    </div>
  );
}

function Text({ message }: { message: SeenMessage }): ReactNode {
  const { content } = message;
  const [shown, setShown] = useState(FIRST_TEXT);
  const text = useMemo(() => (message.content.kind === "value" ? editableText : textOf)(message), [message]);
  const part = text.slice(0, shown);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll it. */}
      <pre tabIndex={0}>{content.kind === "value" && part.length <= COLOURED_MAX ? coloured(part) : part}</pre>
      <More left={text.length - shown} unit="characters" onMore={() => setShown(shown * 8)} />
    </>
  );
}

function Bytes({ data }: { data: Uint8Array }): ReactNode {
  const [shown, setShown] = useState(FIRST_BYTES);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard must be able to scroll it. */}
      <pre className="bytes" tabIndex={0}>
        {dump(data.subarray(0, shown))}
      </pre>
      <More left={data.length - shown} unit="bytes" onMore={() => setShown(shown * 8)} />
    </>
  );
}

function More({ left, unit, onMore }: { left: number; unit: string; onMore: () => void }): ReactNode {
  if (left <= 0) return null;
  return (
    <button type="button" onClick={onMore}>
      Show more ({formatCount(left)} {unit} left)
    </button>
  );
}

const TOKEN = /("(?:[^"\\]|\\.)*")(\s*:)?|\b(?:true|false|null)\b|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g;

/** Returns JSON with its names, texts and other values in different colours. */
function coloured(json: string): ReactNode[] {
  const parts: ReactNode[] = [];
  let end = 0;
  for (const match of json.matchAll(TOKEN)) {
    const [whole, text, colon] = match;
    parts.push(json.slice(end, match.index));
    const kind = text === undefined ? "literal" : colon === undefined ? "string" : "name";
    parts.push(
      <span key={match.index} className={`json-${kind}`}>
        {whole}
      </span>,
    );
    end = match.index + whole.length;
  }
  return [...parts, json.slice(end)];
}

/** Returns lines with the position, the bytes and the characters. */
export function dump(data: Uint8Array, perLine = 8): string {
  const lines: string[] = [];
  for (let i = 0; i < data.length; i += perLine) {
    const line = data.subarray(i, i + perLine);
    const numbers = line.toHex().replace(/..(?!$)/g, "$& ");
    const characters = Array.from(line, (byte) => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : "·")).join(
      "",
    );
    lines.push(`${i.toString(16).padStart(6, "0")}  ${numbers.padEnd(perLine * 3 - 1)}  ${characters}`);
  }
  return lines.join("\n");
}
