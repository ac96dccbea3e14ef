import { escapeControls } from "@pulsewire/runtime";

const HIDDEN = "[redacted]";
const SECRET = "(?:pass(?:word|wd|phrase)|pwd|secret|(?:api|access|account|private|secret)[-_]?key)";
const ANY_SECRET = `(?:${SECRET}|token|credentials?|signature|authorization|cookie)`;

/** Each matches a credential. Its first group is the text before the credential, which stays. */
const CREDENTIALS: readonly RegExp[] = [
  /(:\/\/)(?:[^\s/:@]*:(?!\d+\/)[^\s"]{0,500}|[^\s/:@]+)(?=@)/g,
  /()-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|$)/gs,
  /()\beyJ[\w-]{8,}(?:\.[\w-]*)*/g,
  new RegExp(String.raw`(${ANY_SECRET}\\?["']? ?[:=] ?\\?(["']))(?:\\.|(?!\2).)*`, "gi"),
  /((?:authorization|cookie)[:=] ?)(?:(?:bearer|basic|token) \S+|[\w.-]+=(?:; |\S)*)/gi,
  /(\b(?:[Bb]earer|Basic) )(?![a-z]{1,14}(?:[\s,:]|$))[\w.~+/=-]+/g,
  new RegExp(String.raw`((?:${ANY_SECRET}|[?&](?:key|sig))=)[^\s&;"'\\]+`, "gi"),
  // Before a colon, such a word can also be the end of a topic's name, or of a phrase such as "invalid token: expired".
  new RegExp(String.raw`((?:^|[\s{,(][\w-]{0,30})${SECRET}: ?)[^\s"',]+`, "gi"),
  /((?:^|[\s{,(][\w-]{0,30})(?:token|authorization): ?)(?=[a-z]*[\d_-])[\w.~+/=-]{8,}/gi,
];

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

/** Returns a text without passwords, tokens and private keys, as far as their form reveals them. */
export function withoutCredentials(text: string): string {
  return CREDENTIALS.reduce((rest, pattern) => rest.replace(pattern, `$1${HIDDEN}`), text);
}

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

/** Returns a text as a part of one log line, without credentials and control characters. */
export function logText(text: string, lengthMax = 16_000): string {
  // Cut after the redaction, because half of a credential is not recognized.
  const safe = escapeControls(withoutCredentials(text.slice(0, 4 * lengthMax))).replace(/[\u2028\u2029]/g, " ");
  return safe.length > lengthMax ? `${safe.slice(0, lengthMax).replace(/\p{Surrogate}$/u, "")}…` : safe;
}

/** Returns the key of a message for a log line. */
export function keyText(key: string): string {
  return `"${logText(key, 100)}"`;
}
