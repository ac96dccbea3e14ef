import { hasOwnJson, isPlain } from "./payload-value.ts";

const PARTS = ["protocol", "username", "password", "host", "hash"] as const;

/** Returns whether a URL has all of the input that a transform has made it from. The transform can have added parts. */
export function keepsInput(url: URL, input: unknown): boolean {
  if (input === undefined || input === null) return true;
  if (Array.isArray(input) || (typeof input === "object" && isPlain(input)))
    return Object.values(input).every((part) => keepsInput(url, part));
  const text = String(hasOwnJson(input) ? input.toJSON() : input).trim();
  if (url.href.includes(text) || decoded(url.href).includes(text)) return true;
  const start = `${url.protocol}//`;
  // The parser writes a host in lower case, and leaves a default port out.
  if (url.hostname.includes(text.toLowerCase())) return true;
  if (URL.parse(`${start}${url.hostname}:${text}`)?.href === `${url.origin}/`) return true;
  // It also changes the spelling of a whole URL. The text can lack its base or its scheme.
  return hasParts(url, text) || hasParts(url, text, start + url.host) || hasParts(url, start + text);
}

function hasParts(url: URL, text: string, base?: string): boolean {
  if (!URL.canParse(text, base)) return false;
  const given = new URL(text, base);
  return (
    PARTS.every((part) => given[part] === "" || given[part] === url[part]) &&
    url.pathname.includes(given.pathname) &&
    [...given.searchParams].every(([name, value]) => url.searchParams.getAll(name).includes(value))
  );
}

/** Unlike `decodeURIComponent`, accepts any text. */
function decoded(href: string): string {
  return new URLSearchParams(`a=${href.replaceAll("&", "%26")}`).get("a") as string;
}
