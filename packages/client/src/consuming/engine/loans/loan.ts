import type { CoordinatedTransaction } from "../../../coordinators/coordinated-transaction.ts";
import type { Lane, LaneNode } from "../../../kit/key-lanes.ts";
import type { AttemptOutcome } from "../../../observability/telemetry.ts";
import type { AckPlace } from "../../partition/entries/places.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { Reason } from "../../subscription/letters/letter-reason.ts";
import { hasLaneKey } from "../../subscription/letters/returned-letter.ts";
import type { Reservation } from "../way-in.ts";

/** Where a borrowed message is. `TRANSITIONS` describes each stage. */
export type Stage =
  | "queued"
  | "claimed"
  | "reserved"
  | "ready"
  | "early"
  | "application"
  | "transaction"
  | "aborted"
  | "waiting"
  | "forwarding"
  | "acknowledged"
  | "released";

/** The application can settle a message at any time, also through an earlier delivery or an id. */
const SETTLED: readonly Stage[] = ["acknowledged", "released", "waiting", "transaction", "forwarding"];

/** The stages that can follow each stage. */
export const TRANSITIONS: Readonly<Record<Stage, readonly Stage[]>> = {
  // In the receiver queue.
  queued: ["application", "claimed", "early", ...SETTLED],
  // Waits for a worker or for its key, and still counts as part of the receiver queue.
  claimed: ["application", "ready", "queued", ...SETTLED],
  // The same in an RxJS operator, where it counts as a delivery in flight.
  reserved: ["application", "ready", "queued", ...SETTLED],
  // A due retry, or a message behind a failed or slow one of its key. It counts only as memory, so that other keys go on.
  ready: ["application", "queued", ...SETTLED],
  // Has arrived before its retry or its delivery time is due.
  early: ["queued", ...SETTLED],
  // The application has it.
  application: [...SETTLED, "reserved", "ready", "queued"],
  // An open transaction has acknowledged it.
  transaction: ["acknowledged", "released", "waiting", "forwarding", "aborted"],
  // Its transaction has failed. The attempt fails too, unless the running handler settles it in another way.
  aborted: [...SETTLED, "queued"],
  // Has failed, and waits for its delay.
  waiting: ["acknowledged", "released", "transaction", "forwarding", "ready", "queued"],
  // Is being stored in the retry or dead-letter topic. Only the transaction of its letter can take it.
  forwarding: ["acknowledged", "released", "waiting", "transaction"],
  acknowledged: [],
  // The broker has it back, or the application settles it later.
  released: [],
};

export type FailureCause = Exclude<AttemptOutcome, "succeeded" | "returned">;

export interface Failure {
  cause: FailureCause;
  /** The monotonic time at which the next attempt can start. */
  dueMs: number;
  /** The delay in ms that the consumer's options have given the failure. */
  readonly delayMs?: number;
  /** The processor that retries the message itself, if any. */
  readonly keeper: Processor | undefined;
  /** Set after an outage, or if the application's code has thrown an error and the consumer has a dead-letter topic. */
  readonly detail?: FailureDetail | undefined;
}

/** What an error of the application's code means for its message. */
export interface FailureDetail {
  /** Whether another attempt is useless. */
  isFinal: boolean;
  /** Set if the attempt does not count. */
  readonly isOutage?: true;
  /** Set if it also ends in a retry letter. */
  readonly isPostponed?: true;
  /** The transaction of an attempt that has met an outage. It can hold the message until its timeout. */
  readonly holder?: CoordinatedTransaction | undefined;
  /** Set if dead letters say why they have failed. */
  readonly reason: Reason | undefined;
}

/** A transaction's acknowledgement. `rewinds` means that an abort also undoes those of earlier messages. */
export interface Pending {
  readonly transaction: CoordinatedTransaction;
  readonly cumulative: boolean;
  readonly rewinds: boolean;
  /** How the attempt fails unless the transaction commits. */
  readonly cause: FailureCause;
}

/** Calls the application's code for messages. */
export interface Processor {
  /** Whether failed messages wait in this processor for their next attempt, instead of returning to the broker. */
  readonly keepsFailed: boolean;
  /** Whether messages with the same key are processed in order. Needs `keepsFailed`. */
  readonly orderedByKey: boolean;
  /** Whether the processor applies the ack timeout itself. */
  readonly limitsTime: boolean;
  /** Whether the processor starts no more messages. */
  readonly isStopped: boolean;
  /** Whether a message that an outage has failed returns to the receiver queue. */
  readonly requeues: boolean;
  readonly isBusyWithRetries: boolean;
  /** Whether a message waits for its key or its retry, or holds a key while it runs. */
  readonly isHolding: boolean;
  readonly outage: { readonly isOn: boolean };
  /** Called when the ack timeout fails a call that goes on. Returns whether an outage is the cause. */
  onAckTimeout?(attempt: object): boolean | Promise<boolean>;
  /** Returns whether one call of the application's code has both attempts. Default: no call has several. */
  sharesCall?(attempt: object, other: object): boolean;
  /** Called when the stage of one of its messages has changed, or its attempt has ended. */
  onChanged(loan: Loan): void;
}

/** A message that the consumer has borrowed from the broker. */
export class Loan {
  /** Only `Loans.enter` changes it. */
  stage: Stage;
  /** The delivery of the current or next attempt, or only its position. */
  place: AckPlace;
  /** The latest delivery. `undefined` while only the broker can provide the next one. */
  message: ReceivedMessage | undefined;
  /** The partition's generation at the latest delivery. `undefined` once the broker has taken this entry back. */
  generation: number | undefined;
  processor: Processor | undefined;
  /** The call of the application's code that has the message now. */
  attempt: object | undefined;
  /** The latest acknowledgement of the current attempt in a transaction. */
  pending: Pending | undefined;
  /** The transaction that the consumer has given to the message's latest handler, and in which it will acknowledge it. */
  managed: CoordinatedTransaction | undefined;
  /** The number of failed attempts, including those that the broker has counted for other consumers. */
  failures = 0;
  /** The latest failure in this consumer. */
  failure: Failure | undefined;
  /** Set once the current attempt has thrown an error. */
  detail: FailureDetail | undefined;
  /** The broker's count of redeliveries at its latest delivery, or -1. */
  redeliveries = -1;
  /** The bytes that the loan uses of the memory limit. */
  bytes = 0;
  /** The furthest message that the application has received before this delayed one. */
  declare overtakenUpTo?: AckPlace;
  /** See `ClaimedLoans`. */
  claimedBefore: Loan | undefined;
  claimedAfter: Loan | undefined;
  /** See `LaneValue`. */
  waitsAt: LaneNode<Loan> | undefined;
  runsIn: Lane<Loan> | undefined;
  /** Set while the message is reserved. */
  reservation: Reservation | undefined;
  /** Whether an attempt has started whose outcome the observer has yet to learn. */
  awaitsOutcome: boolean;

  constructor(stage: Stage, place: AckPlace, generation: number) {
    this.stage = stage;
    this.awaitsOutcome = stage === "application";
    this.place = place;
    this.generation = generation;
  }

  get isOver(): boolean {
    return this.stage === "acknowledged" || this.stage === "released";
  }

  get isWithApplication(): boolean {
    return this.stage === "application" || this.stage === "aborted";
  }

  /** Whether work on the message has begun that cannot be recalled. */
  get isInProgress(): boolean {
    return this.isWithApplication || this.stage === "transaction" || this.stage === "forwarding";
  }

  get awaitsWorker(): boolean {
    return this.stage === "claimed" || this.stage === "reserved" || this.stage === "ready";
  }

  get awaitsDelay(): boolean {
    return this.stage === "waiting" || this.stage === "early";
  }

  /** Whether the message has a key whose order its processor keeps. */
  get isOrdered(): boolean {
    return this.processor?.orderedByKey === true && this.message !== undefined && hasLaneKey(this.message);
  }

  /** Whether the broker has delivered the message again since the current attempt began. */
  get isRepeated(): boolean {
    return this.message !== undefined && this.message !== this.place;
  }

  takeReservation(): Reservation | undefined {
    const { reservation } = this;
    this.reservation = undefined;
    return reservation;
  }

  /** Makes a delivery the one for the next attempt. */
  link(message: ReceivedMessage): void {
    this.place = message;
    this.message = message;
    message.note = this;
  }
}
