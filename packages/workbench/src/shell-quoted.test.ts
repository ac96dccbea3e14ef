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
