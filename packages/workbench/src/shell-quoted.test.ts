import * as fc from "fast-check";
import { expect, it } from "vitest";
import { shellQuoted } from "./shell-quoted.ts";

it.each([
  ["/var/data", "/var/data"],
  ["", "''"],
  ["/my data/$HOME", "'/my data/$HOME'"],
  ["it's", "'it'\\''s'"],
  ["a\nb", "$'a\\012b'"],
  ["C:\\my data\\a", '"C:\\my data\\a"'],
  ["C:\\$a", "'C:\\$a'"],
])("writes %j as one word of a shell", (text, word) => {
  expect(shellQuoted(text)).toBe(word);
});

/** Returns the text that a shell makes of a word. Throws if a character outside of quotes could mean anything else. */
function unquoted(word: string): string {
  const parts = [...word.matchAll(/\$'([^']*)'|'([^']*)'|"((?:[^"$`!\\]|\\[^"$`\\])*)"|\\(')|([\w./:@=,+-])/gy)];
  if (word === "" || parts.map(([whole]) => whole).join("") !== word) throw new Error(`${word} is not one plain word`);
  const decoded = (octal: string): string =>
    Buffer.from(
      octal.replace(/\\(\d{3})/g, (_, code) => String.fromCharCode(Number(`0o${code}`))),
      "latin1",
    ).toString();
  return parts.map(([, octal, ...others]) => (octal === undefined ? others.join("") : decoded(octal))).join("");
}

it("writes any text as a visible word that a shell reads back", async () => {
  const piece = fc.constantFrom(..."a1 '\"\\$`!*~#;&|=\n\0\u202eü😀", "C:\\a", "\\012");
  const property = fc.property(fc.array(piece, { maxLength: 3 }), (pieces) => {
    const word = shellQuoted(pieces.join(""));
    expect([unquoted(word), /\p{C}/u.test(word)]).toEqual([pieces.join(""), false]);
  });
  await fc.assert(property, { seed: 1, numRuns: 150 });
});
