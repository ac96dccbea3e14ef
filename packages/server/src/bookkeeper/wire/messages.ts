import type { EntryRange } from "./entry-ranges.ts";
import type { LedgerCopy } from "./ledger-copy.ts";
import type { LedgerEntry } from "./ledger-entry.ts";
import type { ResultCode } from "./result-code.ts";

/** Adds a batch of entries, which can belong to different ledgers. */
export interface AddRequest {
  readonly type: "add";
  readonly requestId: number;
  readonly entries: readonly LedgerEntry[];
  /** Whether the entries are sent by a recovery. Bookies accept such entries even if the ledger is fenced. */
  readonly recovery: boolean;
}

export interface ReadRequest {
  readonly type: "read";
  readonly requestId: number;
  readonly ledgerId: number;
  readonly entryIds: readonly number[];
  /** Fences the ledger before the read. */
  readonly fence: boolean;
}

export interface ReadLacRequest {
  readonly type: "read-lac";
  readonly requestId: number;
  readonly ledgerId: number;
  /** Fences the ledger before the read. */
  readonly fence: boolean;
}

export interface DeleteLedgerRequest {
  readonly type: "delete-ledger";
  readonly requestId: number;
  readonly ledgerId: number;
}

/** Asks a bookie whether a ledger is in limbo, or ends the limbo after the lost entries have been restored. */
export interface LimboRequest {
  readonly type: "limbo";
  readonly requestId: number;
  readonly ledgerId: number;
  /**
   * The name of the limbo to end, from an earlier response. If undefined, the request only asks for the current limbo.
   */
  readonly ended: string | undefined;
  /**
   * Whether to fence the ledger when the limbo ends. Set for closed ledgers, because their fence may have been lost.
   */
  readonly fence: boolean;
}

/** Asks a bookie which entries of a range are intact. */
export interface InspectRequest {
  readonly type: "inspect";
  readonly requestId: number;
  readonly ledgerId: number;
  readonly range: EntryRange;
}

export type BookieRequest =
  InspectRequest | AddRequest | ReadRequest | ReadLacRequest | DeleteLedgerRequest | LimboRequest;

export interface AddResponse {
  readonly type: "added";
  readonly requestId: number;
  /** One code for the whole batch, or one code per entry if the codes differ. */
  readonly codes: ResultCode | readonly ResultCode[];
}

export interface ReadResponse {
  readonly type: "entries";
  readonly requestId: number;
  readonly code: ResultCode;
  /**
   * The entries in the order of `entryIds`. Missing entries are `undefined`. The list is empty unless `code` is `Ok`.
   */
  readonly entries: readonly (LedgerEntry | undefined)[];
}

export interface ReadLacResponse {
  readonly type: "lac";
  readonly requestId: number;
  readonly code: ResultCode;
  /** Whether the request has fenced the ledger durably. */
  readonly fenced: boolean;
  /** The highest LAC in the bookie's entries of the ledger, or -1. */
  readonly lac: number;
}

export interface DeleteLedgerResponse {
  readonly type: "deleted";
  readonly requestId: number;
  readonly code: ResultCode;
}

export interface LimboResponse {
  readonly type: "limbo";
  readonly requestId: number;
  readonly code: ResultCode;
  /**
   * The name of the current limbo, or `undefined` if the ledger is not in limbo. The name changes with each process and
   * each loss, so that a request cannot end a later limbo.
   */
  readonly limbo: string | undefined;
}

export interface InspectResponse {
  readonly type: "inspected";
  readonly requestId: number;
  /** Undefined if the bookie cannot tell, because an operation on its disk has failed. */
  readonly copy: LedgerCopy | undefined;
}

export type BookieResponse =
  InspectResponse | AddResponse | ReadResponse | ReadLacResponse | DeleteLedgerResponse | LimboResponse;
