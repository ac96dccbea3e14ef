import { expect, test, vi } from "vitest";
import { encodeRecord, RECORD_HEAD_BYTES, RecordKind } from "./entry-record.ts";
import { RecordScanner } from "./record-scanner.ts";

const BLOCK_BYTES = 1024 * 1024;

/** Returns a record. With the default payload, it has 54 bytes. */
const record = (id, payload = Uint8Array.of(id, id)) => encodeRecord(RecordKind.LedgerMap, id, -1, payload);

function fileOf(...parts) {
  const bytes = new Uint8Array(Buffer.concat(parts));
  return {
    bytes,
    sizeBytes: bytes.length,
    read: vi.fn(async (offset, length) => bytes.subarray(offset, offset + length)),
  };
}

test("a scanner returns records and the end of the file with one read", async () => {
  const file = fileOf(record(1), record(2), record(3));
  const scanner = new RecordScanner(file);
  for (const id of [2, 3]) {
    const range = { offset: 54 * (id - 1), endOffset: 54 * id };
    const expected = { kind: "record", ...range, head: { ledgerId: id }, payload: Uint8Array.of(id, id) };
    expect(await scanner.at(range.offset)).toMatchObject(expected);
  }
  expect(await scanner.at(162)).toEqual({ kind: "end", offset: 162 });
  expect(file.read.mock.calls).toEqual([[54, 108]]);
  expect(await scanner.at(0)).toMatchObject({ kind: "record", head: { ledgerId: 1 } });
});

test.each([
  [54, "end"],
  [55, "broken"],
  [107, "broken"],
  [108, "record"],
])("with a limit of %d bytes, the second record is %s", async (sizeBytes, kind) => {
  const scanner = new RecordScanner(fileOf(record(1), record(2), record(3)), sizeBytes);
  expect(await scanner.at(54)).toMatchObject({ kind, offset: 54 });
});

test("a scanner stops at the end of the file even if its limit is higher", async () => {
  expect(await new RecordScanner(fileOf(record(1)), 999).at(54)).toEqual({ kind: "end", offset: 54 });
});

test("a record is broken if the file has become shorter", async () => {
  const file = { ...fileOf(record(1).subarray(0, 53)), sizeBytes: 54 };
  expect(await new RecordScanner(file).at(0)).toEqual({ kind: "broken", offset: 0 });
});

test("a scanner tells a damaged payload from a damaged head", async () => {
  const file = fileOf(record(1), record(2));
  file.bytes[53] ^= 1;
  file.bytes[60] ^= 1;
  const scanner = new RecordScanner(file);
  expect(await scanner.at(0)).toMatchObject({ kind: "damaged", offset: 0, endOffset: 54, head: { ledgerId: 1 } });
  expect(await scanner.at(54)).toEqual({ kind: "broken", offset: 54 });
});

test("a scanner reads a record that is larger than a block, and the one after it", async () => {
  const large = record(1, new Uint8Array(BLOCK_BYTES + 1));
  const scanner = new RecordScanner(fileOf(large, record(2)));
  expect((await scanner.at(0)).kind).toBe("record");
  expect(await scanner.at(large.length)).toMatchObject({ kind: "record", head: { ledgerId: 2 } });
});

test("a search returns the first accepted head, even at the very end of the file", async () => {
  const scanner = new RecordScanner(fileOf(new Uint8Array(3), record(1), record(2, new Uint8Array(0))));
  expect(await scanner.find(0, () => true)).toBe(3);
  expect(await scanner.find(1, ({ ledgerId }, offset) => ledgerId === 2 && offset === 57)).toBe(57);
  expect(await scanner.find(57, () => true)).toBe(57);
  expect(await scanner.find(58, () => true)).toBeUndefined();
  expect(await scanner.find(0, () => false)).toBeUndefined();
});

test("a search finds a head that crosses the end of a block", async () => {
  const offset = BLOCK_BYTES - RECORD_HEAD_BYTES + 1;
  const file = fileOf(new Uint8Array(offset), record(1));
  expect(await new RecordScanner(file).find(0, () => true)).toBe(offset);
  expect(file.read).toHaveBeenCalledTimes(2);
});
