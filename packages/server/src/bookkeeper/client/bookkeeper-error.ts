/** The reason for a `BookKeeperError`. */
export type BookKeeperErrorCode =
  /** The ensemble size and quorums are invalid. */
  | "InvalidQuorum"
  /** Too few writable bookies are available for an ensemble. */
  | "NotEnoughBookies"
  | "NoSuchLedger"
  | "NoSuchEntry"
  /** Another client is recovering or has recovered the ledger. Its writer can no longer append. */
  | "LedgerFenced"
  | "LedgerClosed"
  /** The ack quorum did not store an entry within `addEntryQuorumTimeoutSec`. */
  | "AddQuorumTimeout"
  /** All copies of an entry are damaged or missing. */
  | "DigestMismatch"
  | "ReadFailed"
  /** Too few bookies responded to find the end of the ledger. */
  | "RecoveryFailed"
  /** Auto-recovery could not restore a copy. */
  | "ReplicationFailed"
  /** A bookie could not be decommissioned. */
  | "DecommissionFailed"
  | "MetadataUnavailable"
  | "ClientClosed";

/** Thrown when an operation on a ledger fails. */
export class BookKeeperError extends Error {
  /** The reason for the error. The message starts with this code. */
  readonly code: BookKeeperErrorCode;
  /** The message without the code. */
  readonly detail: string;
  /** Creates an error with the message `code: detail`. */
  constructor(code: BookKeeperErrorCode, detail: string, options?: ErrorOptions) {
    super(`${code}: ${detail}`, options);
    this.name = "BookKeeperError";
    this.code = code;
    this.detail = detail;
  }

  /** Returns a `BookKeeperError` unchanged. Converts any other error to `MetadataUnavailable`. */
  static from(error: unknown): BookKeeperError {
    if (error instanceof BookKeeperError) return error;
    return new BookKeeperError("MetadataUnavailable", error instanceof Error ? error.message : String(error), {
      cause: error,
    });
  }
}

/** A failure although all bookies have responded, so waiting for one of them does not help. */
export class DamageError extends BookKeeperError {}
