/** The reason for a `SnapshotError`. */
export type SnapshotErrorCode =
  /** The snapshot was made by another version of this package, in a format that this version does not know. */
  | "UnsupportedVersion"
  /** The bytes are damaged, incomplete or not a snapshot. */
  | "Corrupt"
  /** The file cannot be read or written, or tiered storage cannot be read. */
  | "Unreadable"
  /** The cluster or the options do not allow this operation. */
  | "NotAllowed";

/** Thrown when a snapshot cannot be taken, read or restored. */
export class SnapshotError extends Error {
  /** The reason for the error. The message starts with this code. */
  readonly code: SnapshotErrorCode;
  /** The message without the code. */
  readonly detail: string;

  /** Creates an error with the message `code: detail`. */
  constructor(code: SnapshotErrorCode, detail: string, options?: ErrorOptions) {
    super(`${code}: ${detail}`, options);
    this.name = "SnapshotError";
    this.code = code;
    this.detail = detail;
  }
}
