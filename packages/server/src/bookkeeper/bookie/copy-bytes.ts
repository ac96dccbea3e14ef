import { crc32c } from "@pulsewire/protocol";
import type { DiskFile } from "@pulsewire/runtime";
import { StorageError } from "./storage-error.ts";

const PIECE_BYTES = 4 * 1024 * 1024;

/** Reads the first bytes of a file, writes them to another file if one is given, and returns their checksum. */
export async function copyBytes(
  from: DiskFile,
  sizeBytes: number,
  to?: DiskFile,
  signal?: AbortSignal,
): Promise<number> {
  let checksum = crc32c(new Uint8Array(0));
  for (let offset = 0; offset < sizeBytes;) {
    signal?.throwIfAborted();
    const piece = await from.read(offset, Math.min(PIECE_BYTES, sizeBytes - offset));
    if (piece.length === 0) throw new StorageError("Corrupt", `a file ends at byte ${offset} instead of ${sizeBytes}`);
    checksum = crc32c(piece, 0, piece.length, checksum);
    await to?.append(piece);
    offset += piece.length;
  }
  return checksum;
}
