import type { BookKeeperClient } from "../bookkeeper/client/bookkeeper-client.ts";
import type { LedgerWriter } from "../bookkeeper/client/ledger-writer.ts";

/** The part of the BookKeeper client that managed ledgers use. */
export type LedgerClient = Pick<
  BookKeeperClient,
  | "createLedger"
  | "openLedger"
  | "recoverLedger"
  | "markingWrite"
  | "lastEntry"
  | "closeLedger"
  | "deleteLedger"
  | "readerOf"
  | "bookieArrivals"
  | "countWritableBookies"
>;

/** Numbers of operations on ledgers that have started but not ended. */
export interface PendingLedgerOperations {
  readonly opened: number;
  readonly closed: number;
  readonly created: number;
  readonly deleted: number;
}

/** Counts the operations on ledgers that are in progress. */
export class CountingLedgerClient implements LedgerClient {
  readonly #client: LedgerClient;
  readonly #pending = { opened: 0, closed: 0, created: 0, deleted: 0 };

  constructor(client: LedgerClient) {
    this.#client = client;
  }

  get pending(): PendingLedgerOperations {
    return this.#pending;
  }

  get bookieArrivals(): number {
    return this.#client.bookieArrivals;
  }

  createLedger(...options: Parameters<LedgerClient["createLedger"]>): ReturnType<LedgerClient["createLedger"]> {
    return this.#count("created", this.#client.createLedger(...options));
  }

  openLedger(ledgerId: number): ReturnType<LedgerClient["openLedger"]> {
    return this.#count("opened", this.#client.openLedger(ledgerId));
  }

  recoverLedger(ledgerId: number): ReturnType<LedgerClient["recoverLedger"]> {
    return this.#count("opened", this.#client.recoverLedger(ledgerId));
  }

  markingWrite(ledgerId: number): ReturnType<LedgerClient["markingWrite"]> {
    return this.#count("opened", this.#client.markingWrite(ledgerId));
  }

  lastEntry(ledgerId: number): ReturnType<LedgerClient["lastEntry"]> {
    return this.#count("opened", this.#client.lastEntry(ledgerId));
  }

  closeLedger(writer: LedgerWriter): Promise<void> {
    return this.#count("closed", this.#client.closeLedger(writer));
  }

  deleteLedger(ledgerId: number): Promise<void> {
    return this.#count("deleted", this.#client.deleteLedger(ledgerId));
  }

  countWritableBookies(): Promise<number> {
    return this.#client.countWritableBookies();
  }

  readerOf(writer: LedgerWriter): ReturnType<LedgerClient["readerOf"]> {
    return this.#client.readerOf(writer);
  }

  async #count<T>(operation: keyof PendingLedgerOperations, result: Promise<T>): Promise<T> {
    this.#pending[operation]++;
    try {
      return await result;
    } finally {
      this.#pending[operation]--;
    }
  }
}
