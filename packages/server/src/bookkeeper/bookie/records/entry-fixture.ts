import { EntryDigest, type LedgerEntry } from "../../wire/ledger-entry.ts";

const digest = new EntryDigest();
const utf8 = new TextEncoder();

/** Creates an entry whose LAC is the previous entry. */
export function entryOf(ledgerId: number, entryId: number, text = `${ledgerId}:${entryId}`): LedgerEntry {
  const payload = utf8.encode(text);
  const [lac, lengthBytes] = [entryId - 1, payload.length * (entryId + 1)];
  return {
    ledgerId,
    entryId,
    lac,
    lengthBytes,
    payload,
    crc32c: digest.of(ledgerId, entryId, lac, lengthBytes, payload),
  };
}
