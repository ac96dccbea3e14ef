import { escapeControls } from "./escape-controls.ts";

/** Stands for a secret in the log. */
export const HIDDEN = "[redacted]";
const SECRET = "(?:pass(?:word|wd|phrase)|pwd|secret|(?:api|access|account|private|secret)[-_]?key)";
const ANY_SECRET = `(?:${SECRET}|token|credentials?|signature|authorization|cookie)`;

/** Each matches a credential. Its first group is the text before the credential, which stays. */
const CREDENTIALS: readonly RegExp[] = [
  /(:\/\/)(?:[^\s/:@]*:(?!\d+\/)[^\s"]{0,500}|[^\s/:@]+)(?=@)/g,
  /()-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|$)/gs,
  /()\beyJ[\w-]{8,}(?:\.[\w-]*)*/g,
  new RegExp(String.raw`(${ANY_SECRET}\\?["']? ?[:=] ?\\?(["']))(?![a-z]{3}" claim)(?:\\.|(?!\2).)*`, "gi"),
  // After the name of the header, a scheme is always followed by a credential.
  /(authorization(?: header\b)?(?: ?[^\w\s.;!?]{1,3}){1,3} *)(?:digest(?: +\w+=(?:\\?"[^"]*"|[^\s,]*),?)+|(?:bearer|basic|token|digest|negotiate|ntlm|apikey) +[^\s"']+)/gi,
  /((?:authorization|cookie)[:=] ?)(?:(?:bearer|basic|token) \S+|[\w.-]+=(?:; |\S)*)/gi,
  // Elsewhere, it can be followed by a word, as in "Basic plan limit reached". Base64 has no hyphen, but a token can.
  /(\bBasic )(?![A-Z]?[a-z]{1,14}(?:-[a-z]{1,14})?\.{0,3}(?![\w.~+/=-]))[\w.~+/=-]+/g,
  /(\b[Bb]earer )(?![A-Z]?[a-z]{1,14}[.!?;)]{0,3}(?:[\s,:]|$))[\w.~+/=-]+/g,
  new RegExp(String.raw`((?:${ANY_SECRET}|[?&](?:key|sig))=)[^\s&;"'\\]+`, "gi"),
  // Before a colon, such a word can also be the end of a topic's name, or of a phrase such as "invalid token: expired".
  new RegExp(String.raw`((?:^|[\s{,(])[\w-]{0,30}${SECRET}: ?)[^\s"',]+`, "gi"),
  /((?:^|[\s{,(])[\w-]{0,30}(?:token|authorization): ?)(?=[a-z]*[\d_-])[\w.~+/=-]{8,}/gi,
];

/** Matches a part of whatever `CREDENTIALS` match. Most texts have none, and then need only this one search. */
const CREDENTIAL_HINT = new RegExp(`://|-----BEGIN|eyJ|basic|bearer|(?:key|sig)=|${ANY_SECRET}`, "i");

/** Returns a text without passwords, tokens and private keys, as far as their form reveals them. */
export function withoutCredentials(text: string): string {
  if (!CREDENTIAL_HINT.test(text)) return text;
  return CREDENTIALS.reduce((rest, pattern) => rest.replace(pattern, `$1${HIDDEN}`), text);
}

/** Returns a text as a part of one log line, without credentials and control characters. */
export function logText(text: string, lengthMax = 16_000): string {
  // Cut after the redaction, because half of a credential is not recognized.
  const safe = escapeControls(withoutCredentials(text.slice(0, 4 * lengthMax)));
  return safe.length > lengthMax ? `${safe.slice(0, lengthMax).replace(/\p{Surrogate}$/u, "")}…` : safe;
}

/** Joins the lines of indented JSON, such as the message of a `ZodError`, whose breaks a log would escape. */
export function withJoinedJson(text: string): string {
  return text.replace(/\n *(?=["[\]{}]|-?\d+,?$)/gm, " ");
}

/** Returns a text without its numbers and ids, which often differ for the same cause. */
export function withoutIds(text: string): string {
  return text.replace(/[\w-]+/g, (word) => (/\d/.test(word) ? "" : word));
}
