import { expect, test } from "vitest";
import { type TextLine, TextLines } from "./text-lines.ts";

function linesOf(bytes: Uint8Array, chunkBytes: number): TextLine[] {
  const lines = new TextLines();
  const found: TextLine[] = [];
  for (let at = 0; at < bytes.length; at += chunkBytes) found.push(...lines.push(bytes.subarray(at, at + chunkBytes)));
  return [...found, ...lines.end()];
}

const TEXT = "a ü\r\n\r\n😀\nb\rlast";

test.each([
  ["UTF-8", Buffer.from(TEXT)],
  ["UTF-8 with a byte order mark and a final line break", Buffer.from(`\ufeff${TEXT}\r\n`)],
  ["UTF-16 from PowerShell", Buffer.from(`\ufeff${TEXT}\r\n`, "utf16le")],
  ["UTF-16 without a byte order mark", Buffer.from(TEXT, "utf16le")],
  ["big-endian UTF-16", Buffer.from(`\ufeff${TEXT}`, "utf16le").swap16()],
])("splits %s wherever the chunks end", (_, bytes) => {
  for (const size of [1, 2, 3, 5, 100]) expect(linesOf(bytes, size)).toEqual(["a ü", "", "😀", "b", "last"]);
});

test("keeps the bytes of a line that is not UTF-8, and an input of one byte", () => {
  expect(linesOf(Uint8Array.of(97, 13, 10, 0xfc, 10, 98), 100)).toEqual(["a", Uint8Array.of(0xfc), "b"]);
  expect(linesOf(Uint8Array.of(97), 1)).toEqual(["a"]);
  expect(linesOf(new Uint8Array(), 1)).toEqual([]);
});

test("rejects UTF-16 that ends within a character", () => {
  expect(() => linesOf(Uint8Array.of(0xff, 0xfe, 97), 100)).toThrow("starts as UTF-16");
});
