import { expect, test } from "vitest";
import { decodeJson } from "../managed-ledger-record.ts";
import { RecordEncoder } from "./record-encoder.ts";

test("encoded states of any size stay intact when more states are encoded", () => {
  const encoder = new RecordEncoder();
  const records = Array.from({ length: 400 }, (_, entryId) => ({
    markDeleted: { ledgerId: 1, entryId },
    acked: [],
    partial: [],
    properties: { text: "€".repeat(entryId) },
    lastActiveMs: 0,
  }));
  expect(records.map((record) => encoder.encode(record)).map(decodeJson)).toEqual(records);
});
