import type { ClientContext } from "../../../context/client-context.ts";
import type { BeginTransaction } from "../../../coordinators/coordinated-transaction.ts";
import { textOf } from "../../../errors/errors.ts";
import { KeyLanes } from "../../../kit/key-lanes.ts";
import type { ResolvedConsumerOptions } from "../../options/consumer-options.ts";
import { comparePlaces } from "../../partition/entries/places.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";
import { hasLaneKey, laneKeyOf } from "../../subscription/letters/returned-letter.ts";
import type { ReceiveQueue } from "../../subscription/receive-queue.ts";
import { circuitBreakerOf, keepsFailed, ordersKeys, WAYS } from "../failure-policy.ts";
import type { Loan, Pending, Processor } from "../loans/loan.ts";
import { FailureStreak } from "../outages/failure-streak.ts";
import { OutageGate } from "../outages/outage-gate.ts";
import { putBack, statesOf } from "../settling/message-states.ts";
import type { Work, WorkFailure } from "../way-in.ts";
import type { HandlerTransactions } from "./handler-transactions.ts";
import { type AttemptOwner, LoanAttempt } from "./loan-attempt.ts";
import { type Call, type LateCalls, SlowCalls } from "./slow-calls.ts";

/**
 * Maximum time in ms for which later messages of a key wait for a transaction that a handler has left open. The
 * application may want to add them to this transaction before it commits.
 */
const OPEN_TRANSACTION_MS_MAX = 5000;

/** What workers need of their consumer. */
export interface WorkerParts {
  readonly context: ClientContext;
  readonly options: ResolvedConsumerOptions;
  readonly beginTransaction: BeginTransaction | undefined;
  readonly transactionsClass?: typeof HandlerTransactions | undefined;
  /** The source of the messages. An operator has none. */
  readonly queue: ReceiveQueue | undefined;
  readonly lateCalls: LateCalls;
  /** Called when a worker waits for a message. */
  onIdle(): void;
  /** Returns whether the next message may start. If not, the workers are woken later. Default: true. */
  mayStartNext?(): boolean;
  /** Returns whether a message that an outage has failed waits elsewhere. Default: false. */
  awaitsWork?(): boolean;
}

/** Decides which message starts next, in the order of its key if required. Subclasses call the application's code. */
export abstract class Scheduler<W extends Work = Work> implements Processor, AttemptOwner {
  keepsFailed = false;
  orderedByKey = false;
  readonly limitsTime: boolean;
  isStopped = false;
  isPaused = false;
  readonly work: W;
  readonly stopped: PromiseWithResolvers<void> = Promise.withResolvers();
  failure: WorkFailure | undefined;
  /** Acknowledgements that the broker has to confirm. They never reject. */
  readonly unconfirmed: Set<Promise<void>> = new Set();
  readonly outage: OutageGate;
  readonly streak: FailureStreak;
  readonly slowCalls: SlowCalls;
  protected readonly parts: WorkerParts;
  /** Set if each call has a transaction. */
  readonly transactions: HandlerTransactions | undefined;
  /** The messages that wait for a worker, or that hold back their key. */
  protected readonly lanes: KeyLanes<Loan> = new KeyLanes((loan) => loan.awaitsWorker && loan.attempt === undefined);
  protected isFilling = false;
  /** Runs a function in the async context in which the workers were started. */
  readonly #inContext: (run: () => void) => void;
  /**
   * Whether the application collects the messages of several calls in one transaction. Set when a second call adds to a
   * transaction, and cleared when one ends with the messages of a single call, or times out.
   */
  #collects = false;
  /** The transactions that handlers have left open. */
  readonly #leftOpen = new WeakMap<object, { readonly firstCall: object; hasOtherCalls: boolean }>();
  /** Without order by key, retries and new messages alternate, so that failing messages cannot occupy all workers. */
  #prefersRetry = false;
  #isWaking = false;

  constructor(parts: WorkerParts, work: W) {
    this.parts = parts;
    this.work = work;
    this.serve(parts.options);
    this.limitsTime = WAYS[work.way].limitsTime;
    this.#inContext = parts.context.runtime.captureContext?.() ?? ((run) => run());
    const hasWork = (): boolean => this.waiting > 0 || this.running().length > 0;
    this.outage = new OutageGate({
      context: parts.context,
      breaker: circuitBreakerOf(work, parts.options),
      isolated: (call) => this.isolated(call),
      wake: this.wake,
      hasWork: () => hasWork() || parts.awaitsWork?.() === true,
      messages: () => [
        ...[...this.running().filter(({ decides }) => decides), ...this.lanes.waiting()].flatMap(
          ({ message }) => message ?? [],
        ),
        ...(parts.queue?.messages ?? []),
      ],
    });
    this.streak = new FailureStreak(parts.context, () => !this.outage.isOn && !this.isStopped && hasWork());
    this.slowCalls = new SlowCalls(parts.context, this.#checkCalls);
    const { transactionTimeoutMs: ms } = work;
    this.transactions =
      ms === undefined ? undefined : parts.transactionsClass && new parts.transactionsClass(parts, ms, this);
  }

  /** Applies the options of a consumer. An operator can serve several, and keeps the order that one of them needs. */
  serve(options: ResolvedConsumerOptions): void {
    this.keepsFailed ||= keepsFailed(this.work, options);
    this.orderedByKey ||= ordersKeys(this.work, options);
  }

  /** The number of messages that could start now. */
  abstract get idle(): number;
  /** The attempts whose code is running synchronously. */
  abstract get calling(): readonly LoanAttempt[];
  /** Yields the attempts in progress, without those that wait for the consumer to close. */
  abstract eachRunning(): Generator<LoanAttempt>;
  /** Records and returns the attempts that are among the calls that wait for the consumer to close. */
  abstract stopWaitingFor(calls: string): LoanAttempt[];
  /** Returns the calls that have not returned. */
  protected abstract calls(): Call[];
  /** Starts as many messages as possible, while `isFilling` is set. */
  protected abstract fill(): void;

  running(): LoanAttempt[] {
    return [...this.eachRunning()];
  }

  /** Whether more messages may start. */
  protected get isOpen(): boolean {
    return !this.isStopped && !this.isPaused && this.outage.room > 0;
  }

  /** The number of messages that wait. Claimed ones are in the lanes, and also count as part of the queue. */
  protected get waiting(): number {
    return Math.max(this.parts.queue?.length ?? 0, this.lanes.waitingCount);
  }

  get requeues(): boolean {
    return this.parts.queue !== undefined;
  }

  /** Follows a call beyond its time limit, which can still report an outage. Resolves as `LateCalls.add` does. */
  protected followLate(attempt: LoanAttempt, result: unknown, waitMs?: number): Promise<boolean> {
    void Promise.resolve(result).catch((error: unknown) => this.outage.onLateFailure(attempt, error));
    return this.parts.lateCalls.add(result, waitMs);
  }

  /** Makes room for other keys if workers are idle while messages wait for a slow one. */
  readonly #checkCalls = (): Call[] => {
    for (const loan of this.lanes.markSlow(this.idle > 0 && !this.outage.isOn)) this.#holdBackKeyOf(loan);
    return this.calls();
  };

  get isHolding(): boolean {
    return !this.lanes.isEmpty;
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
    for (const { loan, message, decides } of this.orderedByKey ? stopped.running() : []) {
      if (!decides) continue;
      statesOf(message).reassign(loan, message, this);
      this.#addToLane(loan);
    }
  }

  /** Starts no more messages. Returns those that wait, and those in `interrupted`, to the receiver queue. */
  stop(interrupted: readonly LoanAttempt[] = [], failure?: WorkFailure): void {
    this.failure ??= failure;
    this.isStopped = true;
    this.outage.stop();
    const waiting = this.lanes.waiting().flatMap(({ message }) => message ?? []);
    putBack([...interrupted.flatMap(({ decides, message }) => (decides ? [message] : [])), ...waiting]);
    this.stopped.resolve();
  }

  /** Only logs an error, because the broker then redelivers the message. */
  awaitReceipt(message: ReceivedMessage, sent: Promise<void> | undefined): void {
    if (sent === undefined) return;
    const confirmed = sent.catch((error: unknown) => {
      this.parts.context.logger.warn(`${message.topic}: cannot acknowledge ${message.messageId}: ${textOf(error)}`);
    });
    this.unconfirmed.add(confirmed);
    void confirmed.then(() => this.unconfirmed.delete(confirmed));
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
      this.#wakeSoon();
    }
  }

  /** Calls the application's code in a scope of its own, so that a change of the async context ends with the call. */
  protected isolated(call: () => unknown): unknown {
    let result: unknown;
    this.#inContext(() => {
      result = call();
    });
    return result;
  }

  /** Makes a message wait in the lane of its key. */
  #addToLane(loan: Loan): void {
    const { lanes } = this;
    if (!lanes.review(loan)) {
      const key = this.orderedByKey ? laneKeyOf(loan.message as ReceivedMessage) : undefined;
      // In an outage, keys alternate, and a message without one stays first.
      lanes.add(key, loan, precedes, key === undefined && loan.detail?.isOutage);
    }
    if (this.#waitsLong(loan)) this.#holdBackKeyOf(loan);
  }

  /** Returns whether the messages of a key have to make room for those of other keys. */
  #waitsLong(loan: Loan): boolean {
    const { lanes, outage } = this;
    if (outage.isOn || !this.orderedByKey || loan.stage === "ready") return false;
    return lanes.isSlow(loan) || lanes.headOf(loan)?.failure !== undefined;
  }

  #holdBackKeyOf(loan: Loan): void {
    for (const later of this.lanes.backwards(loan)) {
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
  protected startNext(sharesKeys = false): LoanAttempt | undefined {
    const { queue, mayStartNext } = this.parts;
    if (mayStartNext?.() === false) return undefined;
    const { isOn } = this.outage;
    this.#prefersRetry = !isOn && !this.#prefersRetry && !this.orderedByKey;
    let loan = this.#prefersRetry ? this.lanes.next() : undefined;
    const isAlone = sharesKeys || this.work.concurrency === 1;
    // With order by key, this otherwise claims all messages. They still count as part of the queue, so that no more are fetched.
    for (let message = loan ? undefined : queue?.claim(); message !== undefined; message = queue?.claim()) {
      loan = statesOf(message).claim(message, this, this.#needsLane(message, isAlone));
      if (loan.stage === "queued") break;
      loan = undefined;
    }
    loan ??= this.lanes.next();
    if (loan === undefined) return undefined;
    if (sharesKeys) this.lanes.finished(loan);
    return new LoanAttempt(loan, this);
  }

  /** Returns whether a message has to wait in the lane of its key. `isAlone`: no other call can run beside its own. */
  #needsLane(message: ReceivedMessage, isAlone: boolean): boolean {
    if (!this.orderedByKey) return false;
    // In an outage, keys alternate. A waiting message may have the same key.
    if (this.outage.isOn || !this.lanes.isEmpty) return true;
    return !isAlone && hasLaneKey(message);
  }

  /** `call` stands for the call of the application's code, if that had several attempts. */
  protected finish(attempt: LoanAttempt, call: object = attempt): void {
    const { loan, message, outcome } = attempt;
    if (outcome === "succeeded") {
      this.outage.onSuccess(attempt);
      this.streak.end();
    } else if (outcome !== "outage") this.outage.onEnded(attempt, outcome === "failed");
    if (this.orderedByKey && loan.stage === "transaction" && loan.attempt === attempt) this.#holdKey(loan, call);
    statesOf(message).finish(loan, attempt);
  }

  /**
   * Holds back the key of a message whose transaction can still fail. If the handler has left the transaction open, it has
   * either forgotten it, and later messages have to wait for its timeout, or it collects messages, and they must not wait.
   */
  #holdKey(loan: Loan, call: object): void {
    const { transaction } = loan.pending as Pending;
    const isLeftOpen = (): boolean =>
      loan.stage === "transaction" && loan.pending?.cause === "aborted" && transaction.state === "OPEN";
    const known = this.#leftOpen.get(transaction) ?? { firstCall: call, hasOtherCalls: false };
    if (isLeftOpen() && known.firstCall !== call) {
      known.hasOtherCalls = true;
      this.#collects = true;
    } else if (isLeftOpen()) {
      this.#leftOpen.set(transaction, known);
      const timer = this.parts.context.runtime.clock.setTimer(OPEN_TRANSACTION_MS_MAX, () => {
        if (isLeftOpen()) this.lanes.delete(loan);
        this.wake();
      });
      transaction.onEnd(() => {
        timer.cancel();
        if (!known.hasOtherCalls || transaction.state === "TIMED_OUT") this.#collects = false;
      });
    }
    if (!this.#collects || !isLeftOpen()) this.#addToLane(loan);
  }
}

/** Returns whether a message starts before another one of its key. A failed message keeps its place. */
function precedes(loan: Loan, other: Loan): boolean {
  if (loan.message?.entry.owner !== other.message?.entry.owner) return loan.attempt !== undefined;
  return comparePlaces(loan.place, other.place) < 0;
}
