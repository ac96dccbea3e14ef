import { Timeout, type Timer } from "@pulsewire/runtime";
import { turnOf } from "../../../context/turn.ts";
import type { Changes } from "../../../kit/changes.ts";
import { orderKeyOf } from "../../../messages/message.ts";
import { negativeAckDelayMs } from "../../options/redelivery-backoff.ts";
import { laneKeyOf } from "../../subscription/letters/returned-letter.ts";
import type { ReceiveQueue } from "../../subscription/receive-queue.ts";
import { putBack, statesOf } from "../settling/message-states.ts";
import type { BatchWork } from "../way-in.ts";
import { named } from "./awaiting-calls.ts";
import { BatchCall } from "./batch-call.ts";
import type { LoanAttempt } from "./loan-attempt.ts";
import { Scheduler, type WorkerParts } from "./scheduler.ts";
import { type Call, LATE_MS_MAX } from "./slow-calls.ts";

/** The messages that one worker has started together. */
interface Batch {
  readonly name: string;
  readonly attempts: readonly LoanAttempt[];
  /** The attempts behind one of their key that has not succeeded. Their messages have to follow it again. */
  readonly blocked: Set<LoanAttempt>;
  /** The attempts of the call in progress. */
  call?: Call | undefined;
  /** Created when the first message does not succeed. */
  successors?: Map<LoanAttempt, LoanAttempt>;
  /** Whether the handler waits for the consumer to close, so that closing must not wait for it. */
  awaitsClose: boolean;
}

/** An error of a call. */
interface Thrown {
  readonly error: unknown;
  readonly isExpired: boolean;
  /** Whether the call had only one message. */
  readonly isAlone: boolean;
}

/** How a call has ended. */
interface Outcome {
  /** The errors that the handler has passed to `fail`. */
  readonly failures: ReadonlyMap<LoanAttempt, unknown>;
  readonly thrown: Thrown | undefined;
}

/**
 * Processes messages in batches. Messages stay in the receiver queue until their batch starts. A batch that fails as a
 * whole is processed again in halves, so that only a message that also fails alone counts as failed.
 */
export class BatchWorkers extends Scheduler<BatchWork> {
  readonly #batches = new Set<Batch>();
  readonly #queue: ReceiveQueue;
  readonly #changes: Changes;
  readonly #id: string;
  #started = 0;
  /** Set while a free worker waits for more messages. */
  #timer: Timer | undefined;
  #isDue = false;
  #calling: readonly LoanAttempt[] = [];

  constructor(parts: WorkerParts & { readonly queue: ReceiveQueue; readonly changes: Changes }, work: BatchWork) {
    super(parts, work);
    this.#queue = parts.queue;
    this.#changes = parts.changes;
    this.#id = parts.context.runtime.random.bytes(6).join("_");
  }

  /** The number of messages that the next batch lacks, but at least 1 while a worker is free. */
  get idle(): number {
    if (!this.isOpen || this.#batches.size >= this.work.concurrency) return 0;
    return Math.max(1, this.#messagesMax - this.#queue.length);
  }

  get #messagesMax(): number {
    return Math.min(this.work.batches.maxMessages, this.outage.room);
  }

  protected calls(): Call[] {
    return [...this.#batches].flatMap(({ call }) => (call === undefined ? [] : [call]));
  }

  *eachRunning(): Generator<LoanAttempt> {
    for (const { attempts, awaitsClose } of this.#batches) if (!awaitsClose) yield* attempts;
  }

  get calling(): readonly LoanAttempt[] {
    return this.#calling;
  }

  sharesCall(attempt: object, other: object): boolean {
    const has = ({ attempts }: Batch, one: object): boolean => attempts.includes(one as LoanAttempt);
    return [...this.#batches].some((batch) => has(batch, attempt) && has(batch, other));
  }

  stopWaitingFor(calls: string): LoanAttempt[] {
    const waiting = [...this.#batches].filter(({ name }) => calls.includes(name));
    for (const batch of waiting) batch.awaitsClose = true;
    return waiting.flatMap(({ attempts }) => attempts);
  }

  override stop(...args: Parameters<Scheduler["stop"]>): void {
    this.#timer?.cancel();
    super.stop(...args);
  }

  protected fill(): void {
    this.isFilling = true;
    let isYielding = false;
    while (this.idle > 0 && this.#isReady()) {
      isYielding = turnOf(this.parts.context).yields(this.wake);
      if (isYielding || !this.#start()) break;
    }
    this.isFilling = false;
    if (this.idle === 0 || isYielding) return;
    this.parts.onIdle();
    this.#queue.fetch(this.work.batches.maxMessages);
  }

  /** Returns whether a batch should start now. Otherwise, starts the wait for more messages. */
  #isReady(): boolean {
    const queue = this.#queue;
    const { maxBytes, maxWaitMs } = this.work.batches;
    const { waiting } = this;
    if (waiting === 0) return false;
    if (this.#isDue || maxWaitMs === 0 || waiting >= this.#messagesMax || queue.bytes >= maxBytes || queue.isEnding)
      return true;
    this.#timer ??= this.parts.context.runtime.clock.setTimer(maxWaitMs, this.#onDue, { collects: true });
    return false;
  }

  readonly #onDue = (): void => {
    this.#timer = undefined;
    this.#isDue = true;
    this.wake();
  };

  /** Starts a batch. Returns false if all messages have to wait for their keys or their delays. */
  #start(): boolean {
    const { maxBytes } = this.work.batches;
    const maxMessages = this.#messagesMax;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#isDue = false;
    const attempts: LoanAttempt[] = [];
    for (let bytes = 0; attempts.length < maxMessages && bytes < maxBytes;) {
      const attempt = this.startNext(true);
      if (attempt === undefined) break;
      bytes += attempt.message.size;
      attempts.push(attempt);
    }
    if (attempts.length === 0) return false;
    const keys =
      this.orderedByKey && this.work.concurrency > 1 ? attempts.map(({ message }) => laneKeyOf(message)) : [];
    const release = this.lanes.hold(keys);
    const name = `batch_${this.#id}_${this.#started++}_`;
    const batch: Batch = { name, attempts, blocked: new Set(), awaitsClose: false };
    this.#batches.add(batch);
    void named(name, async () => {
      await this.#process(batch, attempts);
      this.#batches.delete(batch);
      release();
      this.#changes.notify();
      this.wake();
    })();
    return true;
  }

  /** Calls the handler for a part of a batch, and ends all its attempts. Never rejects. */
  async #process(batch: Batch, attempts: readonly LoanAttempt[]): Promise<void> {
    const call = new BatchCall(attempts);
    const thrown = await this.#call(batch, call);
    const failures = call.end();
    // The first message stands for all in an outage, and the others return without another call.
    const first = thrown?.isAlone === false ? attempts.find(({ canSucceed }) => canSucceed) : undefined;
    const outage = first && (await this.outage.onFailure(first, thrown?.error, false, failures));
    if (outage !== undefined && this.outage.isOn) failures.set(first as LoanAttempt, thrown?.error);
    // After an error, or if the transaction was not committed, the other messages need another call.
    const repeats = thrown === undefined ? this.transactions !== undefined : !thrown.isAlone;
    const isOpen = (attempt: LoanAttempt): boolean => attempt.canSucceed && !failures.has(attempt);
    const open = repeats ? attempts.filter(isOpen) : [];
    await this.#settle(batch, repeats ? attempts.filter((attempt) => !isOpen(attempt)) : attempts, {
      failures,
      thrown,
    });
    if (thrown === undefined && open.length === attempts.length) return this.#giveBack(batch, open);
    const splits = thrown !== undefined && failures.size === 0;
    if (splits && open[0] !== undefined) this.streak.onFailure(open[0].message, thrown.error);
    if (splits && attempts === batch.attempts && !this.outage.isOn)
      open[0]?.observer.split(open[0].message, open.length, thrown.error);
    call.releaseValues();
    for (const part of (splits ? halvesOf(open) : [open]).filter(({ length }) => length > 0)) {
      // A handler that fails without any I/O would otherwise block the event loop.
      await this.parts.context.pace.wait();
      const wanted = this.#stillWanted(batch, part);
      for (const attempt of wanted) attempt.onRepeated();
      if (wanted.length > 0) await this.#process(batch, wanted);
    }
  }

  /** Calls the handler within its time limit. Resolves with its error, if any. */
  async #call(batch: Batch, call: BatchCall): Promise<Thrown | undefined> {
    const first = call.attempts[0] as LoanAttempt;
    const { limitMs } = first;
    const { clock } = this.parts.context.runtime;
    const late = (): never => {
      throw first.timeoutError(limitMs as number);
    };
    const onFailed = (error: unknown): void => first.abort(error);
    const timeout = limitMs === undefined ? undefined : new Timeout(clock, limitMs, late, { onFailed });
    if (timeout !== undefined) call.watchSignal();
    batch.call = call.attempts;
    this.slowCalls.onStarted();
    let result: unknown;
    try {
      // A late call is awaited again, which would repeat a lazy query.
      result = Promise.resolve(this.#callNow(call));
      await (timeout?.race(result) ?? result);
      return undefined;
    } catch (error) {
      const isExpired = timeout?.isExpired === true;
      const isAlone = call.attempts.length === 1;
      if (!isAlone) call.hideValues();
      if (!isExpired || batch.awaitsClose || first.awaitsTransaction) return { error, isExpired, isAlone };
      const waitMs = Math.max(LATE_MS_MAX, negativeAckDelayMs(this.parts.options, first.failures));
      const returned = this.followLate(first, result, waitMs);
      // The halves of a batch wait for its late call, because a timeout undoes nothing:
      // 1. The call exceeds its time limit, and goes on.
      // 2. If the halves started now, they would write the same messages a second time.
      // 3. The call returns. If it knew nothing of its limit, that is a success, and the halves are not needed.
      const hasSucceeded = !isAlone && (await returned) && !call.mayHaveGivenUp;
      return hasSucceeded ? undefined : { error, isExpired, isAlone };
    } finally {
      timeout?.cancel();
      batch.call = undefined;
      this.slowCalls.onEnded(first);
    }
  }

  #callNow(call: BatchCall): unknown {
    this.#calling = call.attempts;
    try {
      if (this.transactions === undefined) return this.#handle(call);
      return this.transactions.run({
        attempts: call.attempts,
        signal: call.signal,
        handle: (transaction) => this.#handle(Object.assign(call, { transaction })),
        hasFailures: () => call.hasFailures,
      });
    } finally {
      this.#calling = [];
    }
  }

  #handle(call: BatchCall): unknown {
    const { handler } = this.work;
    const { observer } = call.attempts[0] as LoanAttempt;
    return this.isolated(() => observer.processingBatch(call.attempts, () => handler(call.messages(), call)));
  }

  /** Ends attempts in their order. Returns those to the receiver queue that follow a failed one of their key. */
  async #settle(batch: Batch, attempts: readonly LoanAttempt[], { failures, thrown }: Outcome): Promise<void> {
    const returned: LoanAttempt[] = [];
    for (const attempt of attempts) {
      const isNamed = failures.size > 0 && failures.has(attempt);
      // An error is that of a message if it was alone, or if its transaction has failed.
      const hasThrown = thrown !== undefined && attempt.canFail && (thrown.isAlone || !attempt.canSucceed);
      const wasOpen = attempt.canSucceed;
      if (wasOpen && batch.blocked.has(attempt)) {
        returned.push(attempt);
        continue;
      }
      if (isNamed) await attempt.fail(failures.get(attempt), false, failures);
      else if (hasThrown) await attempt.fail(thrown.error, thrown.isExpired, failures);
      else if (this.transactions === undefined) this.awaitReceipt(attempt.message, attempt.succeed());
      this.finish(attempt, batch);
      const { stage } = attempt.loan;
      const isDone = (wasOpen && !hasThrown) || stage === "acknowledged" || stage === "transaction";
      // The handler can have skipped the later messages of a failed key, whatever becomes of the failed one.
      if (isNamed || !isDone || hasFailed(attempt)) this.#blockAfter(batch, attempt);
    }
    this.#giveBack(batch, returned);
  }

  /** Returns the attempts that can have another call, and ends the others. */
  #stillWanted(batch: Batch, attempts: readonly LoanAttempt[]): LoanAttempt[] {
    const wanted: LoanAttempt[] = [];
    const returned: LoanAttempt[] = [];
    for (const attempt of attempts) {
      const { canSucceed, message } = attempt;
      const isWanted =
        canSucceed &&
        this.isOpen &&
        !this.outage.isOn &&
        !batch.blocked.has(attempt) &&
        statesOf(message).mayStart(message);
      (isWanted ? wanted : returned).push(attempt);
      if (!isWanted && (attempt.loan.stage !== "acknowledged" || hasFailed(attempt))) this.#blockAfter(batch, attempt);
    }
    this.#giveBack(batch, returned);
    return wanted;
  }

  #giveBack(batch: Batch, attempts: readonly LoanAttempt[]): void {
    const open = attempts.filter(({ canSucceed }) => canSucceed);
    for (const attempt of open) this.#blockAfter(batch, attempt);
    putBack(open.map(({ message }) => message));
    for (const attempt of attempts) this.finish(attempt, batch);
  }

  /** Makes the later messages of a key follow one that has not succeeded. */
  #blockAfter(batch: Batch, attempt: LoanAttempt): void {
    if (!this.orderedByKey) return;
    batch.successors ??= successorsOf(batch.attempts);
    const { successors, blocked } = batch;
    for (let next = successors.get(attempt); next && !blocked.has(next); next = successors.get(next)) blocked.add(next);
  }
}

/** A message that the handler has rejected itself can be a dead letter by now, and so be acknowledged. */
function hasFailed({ loan, failures }: LoanAttempt): boolean {
  return loan.failures > failures;
}

function halvesOf(attempts: readonly LoanAttempt[]): LoanAttempt[][] {
  const middle = attempts.length >> 1;
  return [attempts.slice(0, middle), attempts.slice(middle)];
}

/** Returns the next attempt with the same key for each attempt that has one. */
function successorsOf(attempts: readonly LoanAttempt[]): Map<LoanAttempt, LoanAttempt> {
  const successors = new Map<LoanAttempt, LoanAttempt>();
  const latest = new Map<string, LoanAttempt>();
  for (const attempt of attempts) {
    // A handler that skips the rest of a failed key cannot tell returned letters apart.
    const key = orderKeyOf(attempt.message);
    if (key === undefined) continue;
    const previous = latest.get(key);
    if (previous !== undefined) successors.set(previous, attempt);
    latest.set(key, attempt);
  }
  return successors;
}
