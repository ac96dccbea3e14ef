// Works on the text of JSON, because parsing loses spaces, the spelling of numbers and the digits of 64-bit integers.
// The functions that take a source expect valid JSON.

import { type Json, parseValue, sameJson } from "@pulsewire/schemas";
import { inPieces } from "./in-pieces.ts";

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COMMA = 0x2c;
const COLON = 0x3a;
const PARTS_MAX = 4096;

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Returns the source of an object's member, or undefined if it has none. The last of several with one name counts. */
export function memberOf(source: string, name: string): string | undefined {
  let found: string | undefined;
  eachPart(source, (start, colon, end) => {
    const written = source.slice(source.indexOf('"', start) + 1, source.lastIndexOf('"', colon));
    const own = written.includes("\\") ? JSON.parse(`"${written}"`) : written;
    if (own === name) found = source.slice(colon + 1, end).trim();
  });
  return found;
}

/** Returns the sources of an array's items. */
export function itemsOf(source: string): string[] {
  const items: string[] = [];
  eachPart(source, (start, _colon, end) => items.push(source.slice(start, end).trim()));
  return items;
}

/** Calls `visit` with the limits of each member or item. */
function eachPart(source: string, visit: (start: number, colon: number, end: number) => void): void {
  let depth = 0;
  let start = 0;
  let colon = 0;
  for (let at = 0; at < source.length; at++) {
    const code = source.charCodeAt(at);
    if (code === QUOTE) at = endOfString(source, at);
    // Brackets and braces differ in one bit.
    else if ((code | 0x20) === 0x7b) start = ++depth === 1 ? at + 1 : start;
    else if ((code | 0x20) === 0x7d) {
      if (--depth === 0 && source.slice(start, at).trim() !== "") visit(start, colon, at);
    } else if (depth === 1 && code === COLON) colon = at;
    else if (depth === 1 && code === COMMA) {
      visit(start, colon, at);
      start = at + 1;
    }
  }
}

/** Returns the position of the quotation mark that closes a string. */
function endOfString(source: string, opening: number): number {
  for (let at = source.indexOf('"', opening + 1); ; at = source.indexOf('"', at + 1)) {
    let before = at - 1;
    while (source.charCodeAt(before) === BACKSLASH) before--;
    if ((at - before) % 2 === 1) return at;
  }
}

/** Changes the text between the strings. */
function outsideStrings(source: string, change: (text: string) => string): string {
  // A text that grows by `+=` keeps an object for each part, so the parts are joined in pieces.
  const pieces: string[] = [];
  const parts: string[] = [];
  let at = 0;
  for (let opening = source.indexOf('"'); opening >= 0; opening = source.indexOf('"', at)) {
    const end = endOfString(source, opening) + 1;
    parts.push(change(source.slice(at, opening)), source.slice(opening, end));
    if (parts.length >= PARTS_MAX) pieces.push(parts.splice(0).join(""));
    at = end;
  }
  return [...pieces, ...parts, change(source.slice(at))].join("");
}

/** Removes the spaces and line breaks between the tokens. */
export function compact(source: string): string {
  return outsideStrings(source, (text) => inPieces(text, (piece) => piece.replace(/\s+/g, "")));
}

/** Returns whether JSON has an integer that a number cannot hold. */
export function hasLongInteger(source: string): boolean {
  if (!/\d{16}/.test(source)) return false;
  const tokens = /"|-?\d[\d.eE+-]*/g;
  for (let match = tokens.exec(source); match !== null; match = tokens.exec(source)) {
    const [token] = match;
    if (token === '"') tokens.lastIndex = endOfString(source, match.index) + 1;
    else if (/^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token))) return true;
  }
  return false;
}

/**
 * Compares two values. Spaces, escapes and the order of members do not matter. They are `rounded` if they differ only in
 * digits that floating-point numbers do not have.
 */
export function compareJson(a: string, b: string): "same" | "rounded" | "different" {
  if (a === b) return "same";
  if (!sameJson(JSON.parse(a), JSON.parse(b))) return "different";
  return sameJson(parseValue(a) as Json, parseValue(b) as Json) ? "same" : "rounded";
}
