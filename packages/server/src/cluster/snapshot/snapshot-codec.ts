import { crc32c } from "@pulsewire/protocol";
import { joined } from "@pulsewire/runtime";
import {
  decodeEntries,
  encodeEntries,
  type LedgerEntry,
  type LedgerImage,
  restoredLedgers,
  type StorageImage,
} from "../../bookkeeper/index.ts";
import { KeyTree, type MetadataImage } from "../../metadata/index.ts";
import type { SnapshotContent } from "./snapshot-content.ts";
import { SnapshotError } from "./snapshot-error.ts";

/**
 * A snapshot consists of:
 * - the text `PWSNAP`, and the version as u16,
 * - the CRC-32C of everything that follows, as u32,
 * - the length of the index as u32, and the index as JSON,
 * - the values of the metadata store,
 * - the entries, each only once, although several bookies store it.
 *
 * All numbers are in big-endian order.
 */
const MAGIC = "PWSNAP";
const VERSION_AT = 6;
const CRC_AT = 8;
const INDEX_AT = 12;
const HEAD_BYTES = 16;

/** The positions of a ledger's entries in the list of all entries, and the ledger's state. */
type LedgerIndex = Omit<LedgerImage, "entries"> & { id: number; entries: readonly number[] };

interface Index {
  clusterName: string;
  pulsarVersion?: string | undefined;
  takenAtMs: number;
  nextSessionId: number;
  sequences: readonly (readonly [key: string, next: number])[];
  keys: readonly { key: string; bytes: number; version: number; createdMs: number; modifiedMs: number }[];
  bookies: readonly {
    id: string;
    lost: readonly number[];
    deleted: readonly number[];
    forgottenUpTo: number;
    ledgers: readonly LedgerIndex[];
  }[];
}

/** Encodes the content of a snapshot. */
export function encodeSnapshot(content: SnapshotContent, version: number): Uint8Array {
  const { metadata, bookies, clusterName, pulsarVersion, takenAtMs } = content;
  const positions = new Map<LedgerEntry, number>();
  const positionOf = (entry: LedgerEntry): number => {
    return positions.getOrInsertComputed(entry, () => positions.size);
  };
  const stored = [...metadata.tree.entries()];
  const index: Index = {
    clusterName,
    pulsarVersion,
    takenAtMs,
    nextSessionId: metadata.nextSessionId,
    sequences: [...metadata.sequences],
    keys: stored.map(([key, { value, stat }]) => {
      const { version: keyVersion, createdMs, modifiedMs } = stat;
      return { key, bytes: value.length, version: keyVersion, createdMs, modifiedMs };
    }),
    bookies: [...bookies].map(([id, { lost, deleted, ledgers }]) => ({
      id,
      lost: [...lost],
      deleted: [...deleted.ids()],
      forgottenUpTo: deleted.forgottenUpTo,
      ledgers: [...ledgers].map(([ledgerId, { entries, ...state }]) => ({
        id: ledgerId,
        ...state,
        entries: [...entries.values()].map(positionOf),
      })),
    })),
  };
  const json = new TextEncoder().encode(JSON.stringify(index));
  const parts = [json, ...stored.map(([, { value }]) => value), encodeEntries([...positions.keys()])];
  return assembled(parts, version, json.length);
}

function assembled(parts: readonly Uint8Array[], version: number, indexBytes: number): Uint8Array {
  const bytes = joined([new Uint8Array(HEAD_BYTES), ...parts]);
  const view = new DataView(bytes.buffer);
  new TextEncoder().encodeInto(MAGIC, bytes);
  view.setUint16(VERSION_AT, version);
  view.setUint32(INDEX_AT, indexBytes);
  view.setUint32(CRC_AT, crc32c(bytes, INDEX_AT));
  return bytes;
}

/** Decodes a snapshot. Throws a `SnapshotError` if the bytes are damaged or have another version. */
export function decodeSnapshot(bytes: Uint8Array, version: number): SnapshotContent {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (bytes.length < HEAD_BYTES || new TextDecoder().decode(bytes.subarray(0, VERSION_AT)) !== MAGIC) {
    throw new SnapshotError("Corrupt", "the data is not a snapshot of a cluster");
  }
  const found = view.getUint16(VERSION_AT);
  if (found !== version) {
    const detail = `the snapshot has version ${found}, but this server supports only version ${version}`;
    throw new SnapshotError("UnsupportedVersion", detail);
  }
  if (view.getUint32(CRC_AT) !== crc32c(bytes, INDEX_AT)) {
    throw new SnapshotError("Corrupt", "the snapshot is damaged or incomplete; take a new one");
  }
  const end = HEAD_BYTES + view.getUint32(INDEX_AT);
  const index = JSON.parse(new TextDecoder().decode(bytes.subarray(HEAD_BYTES, end))) as Index;
  const { metadata, endOffset } = decodeMetadata(index, bytes, end);
  const entries = decodeEntries(bytes.subarray(endOffset));
  const { clusterName, pulsarVersion, takenAtMs } = index;
  return { clusterName, pulsarVersion, takenAtMs, metadata, bookies: decodeBookies(index, entries) };
}

function decodeMetadata(
  index: Index,
  bytes: Uint8Array,
  start: number,
): { metadata: MetadataImage; endOffset: number } {
  const tree = new KeyTree();
  let offset = start;
  for (const { key, bytes: length, ...stat } of index.keys) {
    const value = bytes.subarray(offset, offset + length);
    tree.set(key, { value, stat: { ...stat, ephemeral: false }, owner: undefined });
    offset += length;
  }
  const { nextSessionId, sequences } = index;
  return { metadata: { tree, sequences: new Map(sequences), nextSessionId }, endOffset: offset };
}

function decodeBookies(index: Index, entries: readonly LedgerEntry[]): Map<string, StorageImage> {
  return new Map(
    index.bookies.map(({ id, lost, deleted, forgottenUpTo, ledgers }) => {
      const images = ledgers.map(({ id: ledgerId, entries: positions, ...state }): [number, LedgerImage] => {
        const own = positions.map((position) => entries[position] as LedgerEntry);
        return [ledgerId, { ...state, entries: new Map(own.map((entry) => [entry.entryId, entry])) }];
      });
      const image = { ledgers: new Map(images), lost: new Set(lost), deleted: restoredLedgers(deleted, forgottenUpTo) };
      return [id, image];
    }),
  );
}
