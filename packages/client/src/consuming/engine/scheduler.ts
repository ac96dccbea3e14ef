import type { ClientContext } from "../../context/client-context.ts";
import { KeyLanes } from "../../kit/key-lanes.ts";
import { orderKeyOf } from "../../messages/message.ts";
import { comparePlaces } from "../partition/entries/places.ts";
import type { ReceivedMessage } from "../partition/entries/received-message.ts";
import type { ReceiveQueue } from "../subscription/receive-queue.ts";
import type { Loan, Pending, Processor } from "./loan.ts";
import { Attempt } from "./loan-attempt.ts";
import { statesOf } from "./message-states.ts";

/**
 * Maximum time in ms for which later messages of a key wait for a transaction that a handler has left open. The
 * application may want to add them to this transaction before it commits.
 */
const OPEN_TRANSACTION_MS_MAX = 5000;

/** What workers do with each message. */
export interface Work extends Pick<Processor, "keepsFailed" | "orderedByKey"> {
  /** Maximum number of calls of the application's code at the same time. */
  readonly concurrency: number;
  /** The source of the messages. Without it, the workers get them through `MessageStates.reserve`. */
  readonly queue?: ReceiveQueue;
  succeeded?(attempt: Attempt): void;
  /** Never rejects. `expired` tells whether the attempt has exceeded its time limit. */
  failed(attempt: Attempt, error: unknown, expired: boolean): Promise<void> | undefined;
  /** Set if the work has a time limit of its own, which replaces the ack timeout. */
  readonly limit?: { msOf(attempt: Attempt): number | undefined; errorOf(attempt: Attempt, ms: number): unknown };
  /** Called when a message that was reserved is in another stage. */
  onUnreserved?(loan: Loan): void;
  /** Called when a worker waits for a message. */
  onIdle(): void;
  /** Called when an attempt has ended or settled its message. */
  onProgress(): void;
}

/** Decides which message starts next, in the order of its key if required. Subclasses call the application's code. */
export abstract class Scheduler<W extends Work = Work> implements Processor {
  readonly keepsFailed: boolean;
  readonly orderedByKey: boolean;
  readonly limitsTime: boolean;
  isStopped = false;
  isPaused = false;
  protected readonly context: ClientContext;
  protected readonly work: W;
  /** The messages that wait for a worker, or that hold back their key. */
  protected readonly lanes: KeyLanes<Loan> = new KeyLanes((loan) => loan.awaitsWorker && loan.attempt === undefined);
  protected isFilling = false;
  /** Runs a function in the async context in which the workers were started. */
  readonly #inContext: (run: () => void) => void;
  /**
   * Whether the application collects the messages of several attempts in one transaction. The latest transaction that a
   * handler has left open shows this: it had several messages, or the application committed it later.
   */
  #collects = false;
  #leftOpen: object | undefined;
  /** Without order by key, retries and new messages take turns, so that failing messages cannot occupy all workers. */
  #prefersRetry = false;
  #isWaking = false;

  constructor(context: ClientContext, work: W) {
    this.context = context;
    this.work = work;
    this.keepsFailed = work.keepsFailed;
    this.orderedByKey = work.orderedByKey;
    this.limitsTime = work.limit !== undefined;
    this.#inContext = context.runtime.captureContext?.() ?? ((run) => run());
  }

  /** The number of messages that could start now. */
  abstract get idle(): number;
  /** The attempts whose code is running synchronously. */
  abstract get calling(): readonly Attempt[];
  /** Returns the attempts in progress, without those that wait for the consumer to close. */
  abstract running(): Attempt[];
  /** Records and returns the attempts that are among the calls that wait for the consumer to close. */
  abstract stopWaitingFor(calls: string): Attempt[];
  /** Starts as many messages as possible, while `isFilling` is set. */
  protected abstract fill(): void;

  /** Whether more messages may start. */
  protected get isOpen(): boolean {
    return !this.isStopped && !this.isPaused;
  }

  get isBusyWithRetries(): boolean {
    return this.isOpen && this.idle <= 0 && this.running().every(({ failures }) => failures > 0);
  }

  /** Starts as many messages as possible. */
  readonly wake = (): void => {
    if (!this.isFilling && this.idle > 0) this.#inContext(this.#fill);
  };

  readonly #fill = (): void => this.fill();

  /** Takes over the attempts that stopped workers are still running, so that later messages of their keys wait. */
  follow(stopped: Scheduler): void {
    for (const { loan, message, decides } of this.work.orderedByKey ? stopped.running() : []) {
      if (!decides) continue;
      loan.processor = this;
      // A commit with an unknown outcome drops the copy of a message that had no order.
      loan.message ??= message;
      this.#addToLane(loan);
    }
  }

  /** Starts no more messages. Returns those that wait, and those in `interrupted`, to the receiver queue. */
  stop(interrupted: readonly ReceivedMessage[] = []): void {
    this.isStopped = true;
    const waiting = this.lanes.waiting().flatMap(({ message }) => message ?? []);
    putBack([...interrupted, ...waiting]);
  }

  onChanged(loan: Loan): void {
    const { stage } = loan;
    const lanes = this.lanes;
    const isKept = this.keepsFailed && (stage === "waiting" || stage === "forwarding") && loan.message !== undefined;
    const waits = isKept || loan.awaitsWorker;
    if (waits || !lanes.isEmpty) {
      if (waits) this.#addToLane(loan);
      else if (stage !== "transaction") lanes.delete(loan);
      if (loan.attempt === undefined) lanes.finished(loan);
      if (loan.stage !== "reserved") this.work.onUnreserved?.(loan);
      this.#wakeSoon();
    }
    this.onProgress();
  }

  protected onProgress(): void {
    this.work.onProgress();
  }

  /** Makes a message wait in the lane of its key. */
  #addToLane(loan: Loan): void {
    const lanes = this.lanes;
    if (!lanes.review(loan))
      lanes.add(this.orderedByKey ? orderKeyOf(loan.message as ReceivedMessage) : undefined, loan, precedes);
    if (!this.orderedByKey || loan.stage === "ready" || lanes.headOf(loan)?.failure === undefined) return;
    for (const later of lanes.backwards(loan)) {
      if (later.stage !== "claimed" && later.stage !== "reserved") break;
      statesOf(later.message as ReceivedMessage).holdBack(later);
    }
  }

  /** Wakes the workers once all changes of this call are made. An abort, for example, fails several messages of a key. */
  #wakeSoon(): void {
    // Busy workers look for the next message when they finish.
    if (this.#isWaking || this.isFilling || this.idle <= 0) return;
    this.#isWaking = true;
    void Promise.resolve().then(() => {
      this.#isWaking = false;
      this.wake();
    });
  }

  /** Starts the next message, if any. With `sharesKeys`, it does not hold back later ones of its key. */
  protected startNext(sharesKeys = false): Attempt | undefined {
    const { queue } = this.work;
    this.#prefersRetry = !this.#prefersRetry && !this.orderedByKey;
    let loan = this.#prefersRetry ? this.lanes.next() : undefined;
    // With order by key, this claims all messages. They still count as part of the queue, so that no more are fetched.
    for (let message = loan ? undefined : queue?.claim(); message !== undefined; message = queue?.claim()) {
      loan = statesOf(message).claim(message, this, this.orderedByKey && !(sharesKeys && this.lanes.isEmpty));
      if (loan.stage === "queued") break;
      loan = undefined;
    }
    loan ??= this.lanes.next();
    if (loan === undefined) return undefined;
    if (sharesKeys) this.lanes.finished(loan);
    return new Attempt(loan);
  }

  protected finish(attempt: Attempt): void {
    const { loan, message } = attempt;
    if (this.orderedByKey && loan.stage === "transaction" && loan.attempt === attempt) this.#holdKey(loan);
    statesOf(message).finish(loan, attempt);
    this.onProgress();
  }

  /**
   * Holds back the key of a message whose transaction can still fail. If the handler has left the transaction open, it has
   * either forgotten it, and later messages have to wait for its timeout, or it collects messages, and they must not wait.
   */
  #holdKey(loan: Loan): void {
    const { transaction } = loan.pending as Pending;
    const isLeftOpen = (): boolean =>
      loan.stage === "transaction" && loan.pending?.cause === "aborted" && transaction.state === "OPEN";
    if (isLeftOpen() && this.#leftOpen === transaction) this.#collects = true;
    else if (isLeftOpen()) {
      this.#leftOpen = transaction;
      const timer = this.context.runtime.clock.setTimer(OPEN_TRANSACTION_MS_MAX, () => {
        if (isLeftOpen()) this.lanes.delete(loan);
        this.wake();
      });
      transaction.onEnd((outcome) => {
        timer.cancel();
        if (outcome === "committed") this.#collects = true;
        else if (transaction.state === "TIMED_OUT") this.#collects = false;
      });
    }
    if (!this.#collects || !isLeftOpen()) this.#addToLane(loan);
  }
}

/** Returns whether a message starts before another one of its key. A failed message keeps its turn. */
function precedes(loan: Loan, other: Loan): boolean {
  if (loan.message?.entry.owner !== other.message?.entry.owner) return loan.attempt !== undefined;
  return comparePlaces(loan.place, other.place) < 0;
}

/** Returns unprocessed messages to their consumers. */
export function putBack(messages: readonly ReceivedMessage[]): void {
  for (const states of new Set(messages.map(statesOf))) {
    states.putBack(messages.filter((message) => statesOf(message) === states));
  }
}
