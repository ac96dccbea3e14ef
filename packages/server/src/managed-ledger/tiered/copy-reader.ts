import { parseMetadata, verifyChecksum } from "@pulsewire/protocol";
import type { LedgerReader, ReadEntry } from "../../bookkeeper/client/ledger-reader.ts";
import { OffloadError } from "../../offload/offload-error.ts";

type Open = () => Promise<LedgerReader>;

/**
 * Reads and checks an offloaded copy. After a damaged answer, it opens the copy again, because the index, the remembered
 * offsets and the buffered data can all be wrong. Rejects with `ObjectDamaged` if the second answer is damaged too.
 */
export class CopyReader implements LedgerReader {
  readonly lastConfirmed: number;
  readonly #open: Open;
  #reader: Promise<LedgerReader> | undefined;

  constructor(lastConfirmed: number, open: Open) {
    this.lastConfirmed = lastConfirmed;
    this.#open = open;
  }

  read(first: number, last: number): Promise<readonly ReadEntry[]> {
    return this.#read(first, last).catch((error) =>
      isDamage(error) ? this.#read(first, last) : Promise.reject(error),
    );
  }

  async #read(first: number, last: number): Promise<readonly ReadEntry[]> {
    this.#reader ??= this.#open();
    const opening = this.#reader;
    let reader: LedgerReader | undefined;
    try {
      reader = await opening;
      const entries = await reader.read(first, last);
      const damaged = entries.find(({ payload }) => !isIntact(payload));
      if (damaged === undefined) return entries;
      throw new OffloadError("ObjectDamaged", `the checksum of the offloaded entry ${damaged.entryId} is wrong`);
    } catch (error) {
      if (this.#reader === opening && (reader === undefined || isDamage(error))) this.#reader = undefined;
      throw error;
    }
  }
}

function isDamage(error: unknown): boolean {
  return error instanceof OffloadError && error.code === "ObjectDamaged";
}

function isIntact(entry: Uint8Array): boolean {
  try {
    // A message starts with 0x0e01, or with 0x0e02 if a broker has stamped it. Damage there hides the checksum, but also
    // makes the message unreadable. Entries without either byte, such as records of transactions, have no checksum.
    if (entry[0] === 0x0e ? entry[1] !== 0x01 : entry[1] === 0x01 || entry[1] === 0x02) parseMetadata(entry);
    return verifyChecksum(entry);
  } catch {
    return false;
  }
}
