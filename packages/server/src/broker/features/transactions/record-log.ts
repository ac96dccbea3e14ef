import type { ManagedCursor, ManagedLedger, Position } from "../../../managed-ledger/index.ts";
import { readRemaining } from "../../../managed-ledger/read-remaining.ts";

const utf8 = new TextEncoder();
const fromUtf8 = new TextDecoder();

/**
 * A log of JSON records in a managed ledger. A cursor marks the records that are no longer needed. When the log opens,
 * it returns all others again, in order.
 */
export class RecordLog<R> {
  readonly ledger: ManagedLedger;
  /** Whether the replay has missed records that are given up. */
  readonly hasLostRecords: boolean;
  readonly #cursor: ManagedCursor;

  private constructor(ledger: ManagedLedger, cursor: ManagedCursor, hasLostRecords: boolean) {
    this.hasLostRecords = hasLostRecords;
    this.ledger = ledger;
    this.#cursor = cursor;
  }

  /**
   * Opens the log and calls `replay` for each record that is still needed. Rejects with a `ManagedLedgerError`.
   * @param cursorName The name of the cursor.
   */
  static async open<R>(
    ledger: ManagedLedger,
    cursorName: string,
    replay: (record: R, position: Position) => void,
  ): Promise<RecordLog<R>> {
    const cursor = await ledger.openCursor(cursorName, { initialPosition: "earliest" });
    const lost: Position[] = [];
    await readRemaining(cursor, ({ ledgerId, entryId, data, isLost }) => {
      if (isLost) lost.push({ ledgerId, entryId });
      else replay(JSON.parse(fromUtf8.decode(data)) as R, { ledgerId, entryId });
    });
    const log = new RecordLog<R>(ledger, cursor, lost.length > 0 || ledger.wasCutShort);
    log.forget(lost);
    return log;
  }

  /** Stores a record. Records are stored in the order of the calls. Rejects with a `ManagedLedgerError`. */
  append(record: R): Promise<Position> {
    return new Promise((resolve, reject) => {
      this.ledger.append(utf8.encode(JSON.stringify(record)), { onAppended: resolve, onAppendFailed: reject });
    });
  }

  /** Marks records as no longer needed. Ledgers that only contain such records are deleted. */
  forget(positions: Iterable<Position>): void {
    for (const position of positions) this.#cursor.acknowledge(position);
  }

  close(): Promise<void> {
    return this.ledger.close();
  }
}
