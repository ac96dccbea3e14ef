import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type TextLine, TextLines } from "./text-lines.ts";

function linesOf(bytes: Uint8Array, chunkBytes: number, keepsBytes = false): TextLine[] {
  const lines = new TextLines("a.txt", { keepsBytes });
  const found: TextLine[] = [];
  for (let at = 0; at < bytes.length; at += chunkBytes) found.push(...lines.push(bytes.subarray(at, at + chunkBytes)));
  const last = lines.end();
  if (last.length > 1) throw new Error("a complete line has waited for the end of the file");
  return [...found, ...last];
}

const TEXT = "a ü\r\n\r\n😀\ufffd\u0a0d\nb\rlast";

test.each([
  ["UTF-8", (text) => Buffer.from(text)],
  ["UTF-8 with a byte order mark", (text) => Buffer.from(`\ufeff${text}`)],
  ["UTF-16 from PowerShell", (text) => Buffer.from(`\ufeff${text}`, "utf16le")],
  ["big-endian UTF-16", (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16()],
])("reads back the lines of %s wherever the chunks end", async (_, encode) => {
  const line = fc.constantFrom("", " ", "a ü", "😀\ufffd", "\u0a0d\u0d0a");
  const ends = fc.constantFrom("\n", "\r\n", "\r");
  const lines = fc.array(line, { minLength: 1, maxLength: 4 });
  const property = fc.property(lines, ends, fc.boolean(), fc.boolean(), (lines, end, isEnded, keepsBytes) => {
    const bytes = encode(lines.join(end) + (isEnded || lines.at(-1) === "" ? end : ""));
    for (const size of [1, 2, 3, 5, 100]) expect(linesOf(bytes, size, keepsBytes)).toEqual(lines);
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
});

test("keeps the bytes of a line that is not UTF-8 on request, and an input of one byte", () => {
  expect(linesOf(Uint8Array.of(97, 13, 10, 0xfc, 10, 98), 100, true)).toEqual(["a", Uint8Array.of(0xfc), "b"]);
  expect(linesOf(Uint8Array.of(97), 1)).toEqual(["a"]);
  expect(linesOf(new Uint8Array(), 1)).toEqual([]);
});

test.each([
  ["Latin-1", Buffer.from("a\r\n\r\nü\r\nb", "latin1"), 3],
  ["a NUL", Buffer.from("a\nb\0"), 2],
  ["UTF-16 without a byte order mark", Buffer.from(TEXT, "utf16le"), 1],
  ["half of a surrogate pair", Buffer.from("\ufeffa\r\nb\r\n\ud800\r\nc", "utf16le"), 3],
  ["UTF-16 that ends within a character", Uint8Array.of(0xff, 0xfe, 10, 0, 97), 2],
])("rejects %s and names its line wherever the chunks end", (_, bytes, line) => {
  for (const size of [1, 2, 3, 5, 100]) expect(() => linesOf(bytes, size)).toThrow(`a.txt, line ${line} is not UTF-8`);
});
