import { HIDDEN, logText, withoutCredentials } from "@pulsewire/runtime";
import type { MessageValues } from "./message-values.ts";

/** The excerpts in the errors of `JSON.parse`, in V8 and JavaScriptCore. */
const JSON_EXCERPT = /(?:'.{1,2}', )?(?:\.\.\.)?".{0,80}"(?:\.\.\.)?(?= is not valid JSON)|(?<=JSON Parse error: ).*/gs;
/** What a decoder or a validator says in a `SchemaError`. */
const SCHEMA_REASON = /(?<=(?:cannot be decoded|does not match the \w{1,20} schema): ).*/s;
/** The rest of such a reason, from where it can quote a value. */
const QUOTATION =
  /(?:["`{]|(?<!\w)(?:'|\[(?!redacted))|(?<=(?:received|was|got|actual|, not|the key):? )(?!(?:an? )?(?:string|number|boolean|object|array|null|undefined|missing|written)\b)).*/is;
/** Minimum length at which a match with a payload is no coincidence. */
const PAYLOAD_LENGTH_MIN = 12;

/** Returns the text of an error without what it quotes of messages. `payload` is empty if it is unknown. */
export function withoutPayload(text: string, payload: string, values: readonly MessageValues[]): string {
  const copies = [payload, JSON.stringify(payload).slice(1, -1)];
  const rest = copies
    .reduce(withoutCopies, text.replace(JSON_EXCERPT, HIDDEN))
    .replace(SCHEMA_REASON, (reason) => reason.replace(QUOTATION, HIDDEN));
  // Credentials go first, because a value such as "password" can be what reveals one.
  return values.reduce(
    (left, some) => some.hide(left, SCHEMA_REASON.exec(left)?.index ?? left.length),
    withoutCredentials(rest),
  );
}

/** Removes the copies of a payload, also those that are cut short. */
function withoutCopies(text: string, payload: string): string {
  const start = payload.length < PAYLOAD_LENGTH_MIN ? -1 : text.indexOf(payload.slice(0, PAYLOAD_LENGTH_MIN));
  if (start < 0) return text;
  let end = start;
  while (end < text.length && text[end] === payload[end - start]) end++;
  // JSON that only begins alike is the same value in another layout, or another message of the batch.
  if (end - start < payload.length && /^[[{]/.test(payload)) end = text.length;
  return `${text.slice(0, start)}${HIDDEN}${withoutCopies(text.slice(end), payload)}`;
}

/** Returns the key of a message for a log line. */
export function keyText(key: string): string {
  return `"${logText(key, 100)}"`;
}
