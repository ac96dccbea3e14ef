import type { NodeId } from "@pulsewire/runtime";
import { EntryDigest, type LedgerEntry } from "../wire/ledger-entry.ts";
import type { ReadLacResponse } from "../wire/messages.ts";
import type { BookiePool } from "./bookie-pool.ts";
import { BookKeeperError, DamageError } from "./bookkeeper-error.ts";
import { lastFragment, lastKeptId, writeSetOf } from "./ledger-metadata.ts";
import type { LedgerMetadataStore, VersionedLedgerMetadata } from "./ledger-metadata-store.ts";
import { LedgerWriter } from "./ledger-writer.ts";
import type { LedgerAppendListener } from "./pending-add.ts";
import { ReplicaReader } from "./replica-reader.ts";

/** Waits until all rewritten entries have been acknowledged or one of them has failed. */
class Rewrite implements LedgerAppendListener {
  #outstanding = 0;
  #failure: BookKeeperError | undefined;
  #finish: (() => void) | undefined;

  expectOne(): void {
    this.#outstanding++;
  }

  onAcknowledged(): void {
    this.#outstanding--;
    if (this.#outstanding === 0) this.#finish?.();
  }

  onFailed(error: BookKeeperError): void {
    this.#failure ??= error;
    this.#finish?.();
  }

  async done(): Promise<void> {
    if (this.#outstanding > 0 && this.#failure === undefined) {
      await new Promise<void>((resolve) => {
        this.#finish = resolve;
      });
    }
    if (this.#failure !== undefined) throw this.#failure;
  }
}

/**
 * Finds the end of a ledger that its writer did not close, and closes the ledger there. Once the ledger is fenced, no
 * further entry of the writer is acknowledged. If several recoveries run at the same time, the first one to close the
 * ledger decides where it ends. Their results can differ only in entries that were never acknowledged.
 */
export class LedgerRecovery {
  readonly #pool: BookiePool;
  readonly #store: LedgerMetadataStore;
  readonly #digest = new EntryDigest();

  constructor(pool: BookiePool, store: LedgerMetadataStore) {
    this.#pool = pool;
    this.#store = store;
  }

  /**
   * Recovers and closes a ledger. Returns its metadata. Rejects with `NoSuchLedger`, `RecoveryFailed`,
   * `NotEnoughBookies` or `MetadataUnavailable`.
   */
  async recover(ledgerId: number): Promise<VersionedLedgerMetadata> {
    const ledger = await this.#markInRecovery(ledgerId);
    if (ledger.metadata.state === "CLOSED") return ledger;
    const lac = await this.#fenceAtLac(ledger);
    const lengthBytes = await this.#lengthUpTo(ledger, lac);
    const recovery = { lastConfirmed: lac, lengthBytes };
    const writer = new LedgerWriter({ pool: this.#pool, store: this.#store, ledger, recovery });
    try {
      await this.#rewriteFrom(ledger, lac + 1, writer);
      await writer.close();
    } finally {
      writer.abandon();
    }
    return this.#store.read(ledgerId);
  }

  /** Fences the writer and returns the last entry, without closing the ledger. Rejects like `recover`. */
  async lastEntry(ledgerId: number): Promise<LedgerEntry | undefined> {
    const ledger = await this.#markInRecovery(ledgerId);
    const { metadata } = ledger;
    const isClosed = metadata.state === "CLOSED";
    const lac = isClosed ? lastKeptId(metadata) : await this.#fenceAtLac(ledger);
    let last: LedgerEntry | undefined;
    for (let next = isClosed ? undefined : await this.#find(ledger, lac + 1); next !== undefined;) {
      last = next;
      next = await this.#find(ledger, next.entryId + 1);
    }
    return last ?? this.#read(ledger, lac);
  }

  /**
   * Fences the writer without closing the ledger. Also counts the responses of bookies that have lost entries, because
   * these bookies only have to reject new ones.
   */
  async fence(ledgerId: number): Promise<VersionedLedgerMetadata> {
    const ledger = await this.#markInRecovery(ledgerId);
    if (ledger.metadata.state !== "CLOSED") await this.#fence(ledger, ({ fenced }) => fenced);
    return ledger;
  }

  /** Fences the writer and returns the LAC. Later entries may have been acknowledged too. */
  async #fenceAtLac(ledger: VersionedLedgerMetadata): Promise<number> {
    // Ignore the responses of bookies that have lost entries of the ledger, because they may have lost the last entry.
    const answered = await this.#fence(ledger, ({ code }) => code !== "StorageFailed");
    // Start at the last fragment if the LAC is lower. All entries before a fragment were acknowledged when the fragment
    // was created.
    return Math.max(answered, lastFragment(ledger.metadata).firstEntryId - 1);
  }

  async #markInRecovery(ledgerId: number): Promise<VersionedLedgerMetadata> {
    for (;;) {
      const found = await this.#store.read(ledgerId);
      if (found.metadata.state !== "OPEN") return found;
      const marked = await this.#store.update(found, { ...found.metadata, state: "IN_RECOVERY" });
      if (marked !== undefined) return marked;
    }
  }

  /**
   * Fences the bookies of the last fragment until new entries can no longer reach their ack quorum. Returns the highest
   * LAC.
   * @param counts Returns whether a bookie's response counts.
   */
  #fence(
    { ledgerId, metadata }: VersionedLedgerMetadata,
    counts: (answer: ReadLacResponse) => boolean,
  ): Promise<number> {
    const { bookies } = lastFragment(metadata);
    const answers = new Map<NodeId, number>();
    let waiting = bookies.length;
    let responses = 0;
    return new Promise((resolve, reject) => {
      for (const bookie of bookies) {
        const asked = this.#pool
          .link(bookie)
          .call((requestId) => ({ type: "read-lac", requestId, ledgerId, fence: true }));
        void asked.then((result) => {
          if (typeof result !== "string") responses++;
          waiting--;
          if (typeof result !== "string" && result.type === "lac" && counts(result)) {
            answers.set(bookie, result.lac);
            if (isCovered(bookies, answers, metadata)) resolve(Math.max(...answers.values()));
          }
          if (waiting === 0) reject(tooFewAnswers(ledgerId, responses, bookies.length));
        });
      }
    });
  }

  async #lengthUpTo(ledger: VersionedLedgerMetadata, lac: number): Promise<number> {
    return (await this.#read(ledger, lac))?.lengthBytes ?? 0;
  }

  /** Reads an acknowledged entry. Returns `undefined` for entry -1. */
  async #read({ ledgerId, metadata }: VersionedLedgerMetadata, entryId: number): Promise<LedgerEntry | undefined> {
    if (entryId < 0) return undefined;
    const reader = new ReplicaReader({ ledgerId, metadata, lastConfirmed: entryId }, this.#pool);
    const [entry] = await reader.read(entryId, entryId);
    return entry;
  }

  async #rewriteFrom(ledger: VersionedLedgerMetadata, first: number, writer: LedgerWriter): Promise<void> {
    const rewrite = new Rewrite();
    for (let entryId = first; ; entryId++) {
      const entry = await this.#find(ledger, entryId);
      if (entry === undefined) break;
      rewrite.expectOne();
      writer.append(entry.payload, rewrite);
    }
    await rewrite.done();
  }

  /**
   * Searches for an entry after the LAC. One copy is enough to return the entry. Returns `undefined` if so many bookies
   * lack the entry that it cannot have been acknowledged. Rejects if the responses prove neither, so that no
   * acknowledged entry is lost.
   */
  #find({ ledgerId, metadata }: VersionedLedgerMetadata, entryId: number): Promise<LedgerEntry | undefined> {
    const bookies = writeSetOf(metadata, entryId);
    const absentEnough = metadata.writeQuorum - metadata.ackQuorum + 1;
    let absent = 0;
    let waiting = bookies.length;
    let responses = 0;
    return new Promise((resolve, reject) => {
      for (const bookie of bookies) {
        const asked = this.#pool
          .link(bookie)
          .call((requestId) => ({ type: "read", requestId, ledgerId, entryIds: [entryId], fence: true }));
        void asked.then((result) => {
          if (typeof result !== "string") responses++;
          waiting--;
          const answered = typeof result !== "string" && result.type === "entries" && result.code === "Ok";
          const entry = answered ? result.entries[0] : undefined;
          if (entry !== undefined && this.#digest.matches(entry)) resolve(entry);
          else if (answered && entry === undefined && ++absent >= absentEnough) resolve(undefined);
          if (waiting === 0) reject(tooFewAnswers(ledgerId, responses, bookies.length));
        });
      }
    });
  }
}

function tooFewAnswers(ledgerId: number, answered: number, asked: number): BookKeeperError {
  if (answered === asked) {
    return new DamageError(
      "RecoveryFailed",
      `cannot recover ledger ${ledgerId}: its bookies cannot read its last entries`,
    );
  }
  return new BookKeeperError(
    "RecoveryFailed",
    `cannot recover ledger ${ledgerId}: only ${answered} of ${asked} bookies responded`,
  );
}

/**
 * Returns whether at least Qw - Qa + 1 members of each write quorum have responded. The remaining members are then
 * fewer than an ack quorum, so they cannot acknowledge an entry.
 */
function isCovered(
  bookies: readonly NodeId[],
  answers: ReadonlyMap<NodeId, number>,
  { writeQuorum, ackQuorum }: { writeQuorum: number; ackQuorum: number },
): boolean {
  for (let first = 0; first < bookies.length; first++) {
    let answered = 0;
    for (let i = 0; i < writeQuorum; i++) {
      if (answers.has(bookies[(first + i) % bookies.length] as NodeId)) answered++;
    }
    if (answered < writeQuorum - ackQuorum + 1) return false;
  }
  return true;
}
