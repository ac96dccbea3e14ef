import { crc32c } from "@pulsewire/protocol";
import { expect, test } from "vitest";
import { entryOf as newEntry } from "./entry-fixture.ts";
import {
  encodeRecord,
  entryOf,
  isEntry,
  payloadMatches,
  RECORD_HEAD_BYTES,
  RecordKind,
  readHead,
  writeEntry,
  writeHead,
} from "./entry-record.ts";

const ENTRY = newEntry(7, 3, "ab");

function written(offset, kind) {
  const bytes = new Uint8Array(offset + RECORD_HEAD_BYTES + ENTRY.payload.length);
  writeEntry(bytes, new DataView(bytes.buffer), offset, ENTRY, kind);
  return bytes;
}

const hex = (number) => number.toString(16).padStart(8, "0");

test("the record of an entry has the documented layout", () => {
  const head = Buffer.from(
    `505752450000000100000002${hex(ENTRY.crc32c)}401c000000000000400800000000000040000000000000004020000000000000`,
    "hex",
  );
  expect(Buffer.from(written(0)).toString("hex")).toBe(`${head.toString("hex")}${hex(crc32c(head))}6162`);
});

test("the kinds of records keep their stored numbers", () => {
  const kinds = { Entry: 1, Fence: 2, DeleteLedger: 3, Group: 4, LedgerMap: 5, EndOfLimbo: 6, RecoveredEntry: 7 };
  expect(RecordKind).toMatchObject(kinds);
});

test.each([RecordKind.Entry, RecordKind.RecoveredEntry])("an entry of kind %d is read back at any offset", (kind) => {
  const bytes = written(60, kind).subarray(5);
  const head = readHead(bytes, 55);
  const payload = bytes.subarray(55 + RECORD_HEAD_BYTES);
  expect(head).toMatchObject({ kind, payloadLength: 2 });
  expect(entryOf(head, payload)).toEqual(ENTRY);
  expect([isEntry(head), payloadMatches(head, payload), payloadMatches(head, Uint8Array.of(1, 2))]).toEqual([
    true,
    true,
    false,
  ]);
  const copy = new Uint8Array(55 + RECORD_HEAD_BYTES);
  writeHead(copy, new DataView(copy.buffer), 55, head);
  expect(copy).toEqual(bytes.subarray(0, copy.length));
});

test("a record that is not an entry has the checksum of its payload", () => {
  const payload = Uint8Array.of(1, 2, 3);
  const bytes = encodeRecord(RecordKind.LedgerMap, 4, 9, payload);
  const head = readHead(bytes, 0);
  const fields = { payloadLength: 3, digest: crc32c(payload), ledgerId: 4, entryId: 9, lac: -1, lengthBytes: 0 };
  expect(head).toEqual({ kind: RecordKind.LedgerMap, ...fields });
  expect(bytes.subarray(RECORD_HEAD_BYTES)).toEqual(payload);
  expect([isEntry(head), payloadMatches(head, payload), payloadMatches(head, Uint8Array.of(1))]).toEqual([
    false,
    true,
    false,
  ]);
});

test("a head is rejected if it is incomplete, or if any byte has changed", () => {
  expect(readHead(written(0).slice(0, RECORD_HEAD_BYTES), 0)).toBeDefined();
  expect(readHead(written(0).slice(0, RECORD_HEAD_BYTES - 1), 0)).toBeUndefined();
  for (let i = 0; i < RECORD_HEAD_BYTES; i++) {
    const bytes = written(0);
    bytes[i] ^= 1;
    expect(readHead(bytes, 0)).toBeUndefined();
  }
});

test("a head of another format is rejected even if its checksum matches", () => {
  const bytes = written(0);
  bytes[3]++;
  new DataView(bytes.buffer).setUint32(48, crc32c(bytes, 0, 48));
  expect(readHead(bytes, 0)).toBeUndefined();
});
