import type { BookKeeperError } from "../../bookkeeper/client/bookkeeper-error.ts";
import type { LedgerWriter } from "../../bookkeeper/client/ledger-writer.ts";
import type { LedgerAppendListener } from "../../bookkeeper/client/pending-add.ts";
import { fromBookKeeperError } from "../managed-ledger-error.ts";
import type { Position } from "../position.ts";
import { encodeCompacted } from "./compacted-entry.ts";

/** Number of bytes that are written at the same time. */
const WINDOW_BYTES = 8 * 1024 * 1024;

/** Writes a new compacted ledger. */
export class CompactedWriter implements LedgerAppendListener {
  readonly #writer: LedgerWriter;
  readonly #sizes: number[] = [];
  #pendingBytes = 0;
  #failure: BookKeeperError | undefined;
  #progress: PromiseWithResolvers<void> | undefined;
  entries = 0;
  sizeBytes = 0;

  constructor(writer: LedgerWriter) {
    this.#writer = writer;
  }

  get ledgerId(): number {
    return this.#writer.ledgerId;
  }

  /** Adds an entry. Waits only while many others are being written. Rejects if an earlier one could not be stored. */
  async add(position: Position, data: Uint8Array): Promise<void> {
    await this.#until(WINDOW_BYTES);
    const { ledgerId, entryId } = position;
    const bytes = encodeCompacted({ ledgerId, entryId }, data);
    this.entries++;
    this.sizeBytes += bytes.length;
    this.#pendingBytes += bytes.length;
    this.#sizes.push(bytes.length);
    this.#writer.append(bytes, this);
  }

  /** Waits until all entries are stored, and closes the ledger. Rejects with a `ManagedLedgerError`. */
  async close(): Promise<void> {
    await this.#until(0);
    try {
      await this.#writer.close();
    } catch (error) {
      throw fromBookKeeperError(error, `compacted ledger ${this.ledgerId}`);
    }
  }

  abandon(): void {
    this.#writer.abandon();
  }

  onAcknowledged(): void {
    this.#pendingBytes -= this.#sizes.shift() ?? 0;
    this.#progress?.resolve();
  }

  onFailed(error: BookKeeperError): void {
    this.#failure ??= error;
    this.#progress?.resolve();
  }

  async #until(bytesMax: number): Promise<void> {
    while (this.#failure === undefined && this.#pendingBytes > bytesMax) {
      this.#progress = Promise.withResolvers<void>();
      await this.#progress.promise;
    }
    if (this.#failure !== undefined) throw fromBookKeeperError(this.#failure, `compacted ledger ${this.ledgerId}`);
  }
}
