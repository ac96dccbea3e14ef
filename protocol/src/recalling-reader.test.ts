import { expect, it } from "vitest";
import { Writer } from "./protobufjs.ts";
import { RecallingReader } from "./recalling-reader.ts";

// The characters of "Ã©" have the codes of the bytes of "é".
const TEXTS = ["", "a", "b", "ab", "Ã©", "é", "😀", "x".repeat(127), "x".repeat(128), "x".repeat(300)];

it.each([Buffer, Uint8Array])("reads each text after each other one", (Bytes) => {
  const recent = [];
  for (const text of TEXTS.flatMap((first) => TEXTS.flatMap((second) => [first, second]))) {
    const reader = new RecallingReader(Bytes.from(Writer.create().string(text).string("end").finish()), recent);
    expect([reader.string(), reader.string()]).toEqual([text, "end"]);
  }
});

it("rejects a known text that is cut off", () => {
  expect(() => new RecallingReader(Uint8Array.of(2, 97), ["ab"]).string()).toThrow(RangeError);
});

it.each([Buffer, Uint8Array])("reads any bytes after any others, and rejects those that are cut off", (Bytes) => {
  const recent: string[] = [];
  const all = ["0000000", "00000000", "00000001", "10000000", "000000000"].map((text) => Buffer.from(text));
  for (const bytes of all.flatMap((first) => all.flatMap((second) => [first, second]))) {
    const input = Bytes.from(Writer.create().bytes(bytes).string("end").finish());
    const reader = new RecallingReader(input, recent);
    expect([reader.bytes(), reader.string()]).toStrictEqual([Bytes.from(bytes), "end"]);
    expect(() => new RecallingReader(input.subarray(0, bytes.length), recent).bytes()).toThrow(RangeError);
  }
});
