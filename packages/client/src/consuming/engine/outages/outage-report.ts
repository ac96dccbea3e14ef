import { type PulsarError, TimeoutError } from "../../../errors/errors.ts";
import { findInCauses, type Outage, outageOf } from "../../../errors/outage.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { isFinalFor } from "../failure-policy.ts";
import type { Loan } from "../loans/loan.ts";

/** A call of the application's code for a message. */
export interface GatedCall {
  readonly message: ReceivedMessage;
  readonly loan: Readonly<Loan>;
  /** Counts the calls of its workers. */
  readonly serial: number;
  readonly limitMs: number | undefined;
  readonly awaitsTransaction?: boolean;
}

/**
 * Returns the outage that the error or the transaction of a call reports. Without an error, the call is at its time limit.
 * See `outageOf` for `withSends`.
 */
export function reportedOutage(call: GatedCall, error?: unknown, withSends = false): Outage | undefined {
  const { managed, pending, failure } = call.loan;
  // A transaction that could not be ended keeps the message until its timeout.
  const isOwnConflict =
    failure?.detail?.isOutage &&
    failure.detail.holder?.hasLongExpired !== true &&
    findInCauses(error, (cause) => (cause as PulsarError).code === "TransactionConflict" || undefined);
  const transaction = managed ?? pending?.transaction;
  // A slow cluster is the cause only if the time has run out.
  const isOutOfTime =
    error === undefined ||
    findInCauses(error, (cause) => cause instanceof TimeoutError || undefined) ||
    transaction?.mayHaveExpired;
  const isDelayed = isOutOfTime && transaction?.hasWaitedHalfOf(call.limitMs);
  const isOfCluster = call.awaitsTransaction || isOwnConflict || transaction?.isInOutage || isDelayed;
  return outageOf(error, withSends) ?? (isOfCluster && !isFinalFor(call.message, error) ? {} : undefined);
}
