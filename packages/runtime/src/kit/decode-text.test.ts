import { describe, expect, it } from "vitest";
import { decodeExactText, decodeText } from "./decode-text.ts";

const TEXT = "a=grün\r\nb=🙂\n";
const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");

function reject(line: number): never {
  throw new Error(`line ${line}`);
}

describe.each([
  ["decodeText", decodeText],
  ["decodeExactText", (bytes: Uint8Array) => decodeExactText(bytes, reject)],
])("%s", (_, decode) => {
  it.each([
    ["UTF-8", Buffer.from(TEXT)],
    ["UTF-8 with a byte order mark", Buffer.from(`\ufeff${TEXT}`)],
    ["UTF-16 with a byte order mark", utf16(`\ufeff${TEXT}`)],
    ["UTF-16 without one", utf16(TEXT)],
    ["big-endian UTF-16 with a byte order mark", utf16(`\ufeff${TEXT}`).swap16()],
    ["big-endian UTF-16 without one", utf16(TEXT).swap16()],
  ])("reads %s", (_, bytes) => {
    expect(decode(bytes)).toBe(TEXT);
  });

  it("reads an empty file", () => {
    expect(decode(new Uint8Array())).toBe("");
  });
});

it("decodeText reads other bytes as Latin-1", () => {
  expect(decodeText(Buffer.from("a\nMüller", "latin1"))).toBe("a\nMüller");
});

it("decodeExactText reports the first line in another encoding", () => {
  expect(() => decodeExactText(Buffer.from("a\r\nb\nMüller\nü", "latin1"), reject)).toThrow("line 3");
  expect(() => decodeExactText(utf16("a\nb").subarray(0, 5), reject)).toThrow("line 2");
});
