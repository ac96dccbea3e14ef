import { HIDDEN, logText } from "@pulsewire/runtime";

/** The excerpts in the errors of `JSON.parse`, in V8 and JavaScriptCore. */
const JSON_EXCERPT = /(?:'.{1,2}', )?(?:\.\.\.)?".{0,80}"(?:\.\.\.)?(?= is not valid JSON)|(?<=JSON Parse error: ).*/gs;
/** What a decoder or a validator says in a `SchemaError`. */
const SCHEMA_REASON = /(?<=(?:cannot be decoded|does not match the \w{1,20} schema): ).*/s;
/** The rest of such a reason, from where it can quote a value. */
const QUOTATION =
  /(?:["`{]|(?<!\w)(?:'|\[(?!redacted))|(?<=(?:received|was|got|actual|, not|the key):? )(?!(?:an? )?(?:string|number|boolean|object|array|null|undefined|missing|written)\b)).*/is;
/** A string or a number of JSON. The name of a field has the second group. */
const JSON_TOKEN = /"((?:[^"\\]|\\.)*)"?(\s*:)?|[\d.]+/g;
/** Minimum lengths at which a match with a payload, or with one of its values, is no coincidence. */
const PAYLOAD_LENGTH_MIN = 12;
const VALUE_LENGTH_MIN = 4;

/** Returns the text of an error without what it quotes of a payload. `payload` is empty if it is unknown. */
export function withoutPayload(text: string, payload: string): string {
  const copies = [payload, JSON.stringify(payload).slice(1, -1)];
  const rest = copies
    .reduce(withoutCopies, text.replace(JSON_EXCERPT, HIDDEN))
    .replace(SCHEMA_REASON, (reason) => withoutValues(reason.replace(QUOTATION, HIDDEN), payload, ""));
  return /["']/.test(rest) ? withoutValues(rest, payload, `["']`) : rest;
}

/** Removes the values of a JSON payload that stand between two matches of `quote`. */
function withoutValues(text: string, payload: string, quote: string): string {
  const values = Array.from(payload.matchAll(JSON_TOKEN), ([all, inner, colon]) => (colon ? "" : (inner ?? all)));
  const patterns = [...new Set(values)]
    .filter((value) => value.length >= VALUE_LENGTH_MIN && text.includes(value))
    .sort((a, b) => b.length - a.length)
    .map((value) => value.replace(/\W/g, "\\$&"));
  // Replace all in one pass. Values that are a part of the replacement would otherwise make the text grow exponentially.
  return patterns.length === 0
    ? text
    : text.replace(new RegExp(`${quote}(?:${patterns.join("|")})${quote}`, "g"), HIDDEN);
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
