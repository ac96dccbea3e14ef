import { type Clock, Ring, TimeLimit, type Timer } from "@pulsewire/runtime";
import { timedOut } from "../../connection/disconnection.ts";
import type { FailurePace } from "../../context/failure-pace.ts";
import type { Turn } from "../../context/turn.ts";
import { failure, forCaller } from "../../errors/caller-errors.ts";
import { InvalidConfigurationError, PulsarError } from "../../errors/errors.ts";
import { describe, signalError, suggestion } from "../../options/check-options.ts";
import type { ResolvedBatchPolicy } from "../options/batch-receive-policy.ts";
import type { ReceiveOptions } from "../options/consumer.ts";
import { comparePlaces } from "../partition/entries/places.ts";
import type { ReceivedMessage } from "../partition/entries/received-message.ts";

/** The options of a receive without arguments. They need no check. */
export const NO_OPTIONS: ReceiveOptions = Object.freeze({});
const RECEIVE_OPTIONS: Readonly<Record<keyof ReceiveOptions, true>> = { timeoutMs: true, signal: true };

/** Time in ms between two checks whether a batch without a time limit can get more messages. */
const BACKLOG_CHECK_MS = 50;
/** Time in ms without a message after which the rest of a backlog probably belongs to other consumers. */
const QUIET_MS = 1000;

type Waiter = PromiseWithResolvers<ReceivedMessage>;

interface BatchWaiter {
  readonly answer: PromiseWithResolvers<ReceivedMessage[]>;
  readonly policy: ResolvedBatchPolicy;
  timer: Timer | undefined;
}

/** The source of a receive queue's messages. */
export interface MessageSource {
  /** Whether no further message can arrive until the application receives messages or `fill` fetches more. */
  readonly exhausted: boolean;
  /** Whether the messages of a partition fill the receiver queue that it had before `fill` enlarged it. */
  readonly hasWholeQueue: boolean;
  /** Resolves with whether the last entries of all topics have arrived. Never rejects. */
  isCaughtUp(): Promise<boolean>;
  /** Why one of the topics has no connection. `undefined` while all of them are connected. */
  readonly connectionError: PulsarError | undefined;
  /** Fetches as many messages as fit into the queue, after enlarging it to at least `size`. */
  fill(size: number): void;
  /** Reacts to an increased number of waiting receives. */
  demand(): void;
}

export interface ReceiveQueueOptions {
  readonly clock: Clock;
  readonly turn: Turn;
  readonly pace: FailurePace;
  readonly source: MessageSource;
  /** Whether a new subscription of this consumer skips the messages that the topic already has. */
  readonly startsAtLatest?: boolean;
  /** Called when the time limit of a receive expires. */
  onTimeout?(): void;
  /** Called when a message leaves the queue. Returns the message that the application receives. */
  taken(message: ReceivedMessage): ReceivedMessage;
}

/** Holds messages that no receive has requested yet, and receives that wait for a message or for the event loop. */
export class ReceiveQueue {
  readonly #options: ReceiveQueueOptions;
  #messages = new Ring<ReceivedMessage>();
  #bytes = 0;
  #hasReceived = false;
  /** Number of messages that workers have claimed but not started to process. */
  #claimed = 0;
  /** The waiting receives, oldest first. */
  readonly #waiters = new Set<Waiter>();
  readonly #batchWaiters: BatchWaiter[] = [];
  #ended: PulsarError | undefined;
  /** Set if receives end once the queue is empty. */
  #ending: PulsarError | undefined;

  constructor(options: ReceiveQueueOptions) {
    this.#options = options;
  }

  /** The number of messages in the queue. */
  get length(): number {
    return this.#messages.length + this.#claimed;
  }

  /**
   * The messages in the queue that the application can receive now, without those that a worker has claimed. Empty while a
   * batch receive without a timeout waits for more of them.
   */
  get messages(): Iterable<ReceivedMessage> {
    return this.#batchWaiters.some(({ policy }) => policy.timeoutMs === 0) ? [] : this.#messages;
  }

  /** All messages in the queue, without those that a worker has claimed. */
  get all(): Iterable<ReceivedMessage> {
    return this.#messages;
  }

  /** Payload bytes in the queue. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The number of waiting receives. */
  get waiting(): number {
    return this.#waiters.size + this.#batchWaiters.length;
  }

  /** Whether no more messages arrive, because the consumer drains. */
  get isEnding(): boolean {
    return this.#ending !== undefined;
  }

  /** Fetches messages for a batch, and enlarges the queue only if the batch could not fill otherwise. */
  fetch(batchSize: number): void {
    const { source } = this.#options;
    source.fill(0);
    if (source.exhausted) source.fill(batchSize);
  }

  push(messages: readonly ReceivedMessage[]): void {
    if ((this.#ended ?? this.#ending) !== undefined) return;
    for (const message of messages) {
      this.#hasReceived = true;
      const waiter = this.#messages.length === 0 ? this.#nextWaiter() : undefined;
      if (waiter === undefined) {
        this.#messages.push(message);
        this.#count(message, 1);
      } else {
        waiter.resolve(this.#options.taken(message));
      }
    }
    if (this.#batchWaiters.length > 0) this.#serveBatches();
  }

  /** Puts sorted messages of one partition back into the queue, before its later ones. */
  putBack(messages: readonly ReceivedMessage[]): void {
    const last = messages.at(-1);
    if (this.#ended !== undefined || last === undefined) return;
    this.#hasReceived = true;
    const queued = this.#messages;
    const merged = new Ring<ReceivedMessage>();
    // Messages of other partitions stay in front as long as an earlier one of this partition follows them.
    let earlier = 0;
    for (const other of queued) if (precedes(other, last)) earlier++;
    for (const message of messages) {
      for (
        let next = queued.at(0);
        next !== undefined && earlier > 0 && !precedes(message, next);
        next = queued.at(0)
      ) {
        if (next.entry.owner === last.entry.owner) earlier--;
        merged.push(next);
        queued.shift();
      }
      message.keepsIdentity = true;
      merged.push(message);
      this.#count(message, 1);
    }
    for (const message of queued) merged.push(message);
    this.#messages = merged;
    this.#serve();
  }

  /** Removes and returns the next message of a queue that is not empty. */
  #take(): ReceivedMessage {
    return this.takeClaimed(this.claim() as ReceivedMessage);
  }

  /** Removes and returns the next message, if any. The message still counts until `takeClaimed` or `unclaim`. */
  claim(): ReceivedMessage | undefined {
    const message = this.#messages.shift()?.renewed();
    if (message !== undefined) this.#claimed++;
    return message;
  }

  /** Returns a claimed message as the application receives it. */
  takeClaimed(message: ReceivedMessage): ReceivedMessage {
    this.unclaim(message);
    return this.#options.taken(message);
  }

  /** Drops a claimed message. */
  unclaim(message: ReceivedMessage): void {
    this.#claimed--;
    this.#count(message, -1);
  }

  /** Returns the next message if a receive would not have to wait for it. */
  poll(): ReceivedMessage | undefined {
    const isReady = this.#messages.length > 0 && this.#waiters.size === 0 && !this.#options.turn.yields(this.#serve);
    return isReady ? this.#take() : undefined;
  }

  receive(options: ReceiveOptions): Promise<ReceivedMessage> {
    if (this.#ended !== undefined) return this.#options.pace.reject(forCaller(this.#ended));
    const invalid = options === NO_OPTIONS ? undefined : optionsError(options);
    if (invalid !== undefined) return this.#options.pace.reject(invalid);
    const { timeoutMs, signal } = options;
    if (signal?.aborted === true) return this.#options.pace.reject(aborted(signal));
    const message = this.poll();
    if (message !== undefined) return Promise.resolve(message);
    const hasMessage = this.#messages.length > this.#waiters.size;
    if (!hasMessage && this.#ending !== undefined) return this.#options.pace.reject(forCaller(this.#ending));
    const waiter: Waiter = Promise.withResolvers();
    this.#waiters.add(waiter);
    if (!hasMessage) this.#options.source.demand();
    if (timeoutMs === undefined && signal === undefined) return waiter.promise;
    return this.#bounded(waiter, timeoutMs && Math.ceil(timeoutMs), signal);
  }

  /** Rejects a waiting receive. */
  cancel(receive: Promise<ReceivedMessage>, error: PulsarError): void {
    for (const waiter of this.#waiters) if (waiter.promise === receive) this.#reject(waiter, error);
  }

  batchReceive(policy: ResolvedBatchPolicy): Promise<ReceivedMessage[]> {
    const ended = this.#ended ?? (this.#messages.length === 0 ? this.#ending : undefined);
    if (ended !== undefined) return Promise.reject(forCaller(ended));
    const waiter: BatchWaiter = { answer: Promise.withResolvers<ReceivedMessage[]>(), policy, timer: undefined };
    this.#batchWaiters.push(waiter);
    if (policy.timeoutMs > 0) {
      waiter.timer = this.#options.clock.setTimer(policy.timeoutMs, () => this.#serveBatch(waiter));
    }
    this.#serveBatches();
    if (this.#batchWaiters.includes(waiter)) this.#options.source.demand();
    return waiter.answer.promise;
  }

  /** Removes and returns all messages for which `picked` returns true, without delivering them. */
  discard(picked: (message: ReceivedMessage) => boolean): ReceivedMessage[] {
    const discarded: ReceivedMessage[] = [];
    if (this.#messages.length === 0) return discarded;
    const kept = new Ring<ReceivedMessage>();
    for (const message of this.#messages) (picked(message) ? discarded : kept).push(message);
    this.#messages = kept;
    for (const message of discarded) this.#count(message, -1);
    return discarded;
  }

  /** Rejects all waiting receives, and later ones once the queue is empty. */
  endWhenEmpty(error: PulsarError): void {
    this.#ending = error;
    if (this.#messages.length === 0) this.#rejectWaiting(error);
  }

  /** Drops all messages, and rejects all current and later receives. */
  end(error: PulsarError): void {
    if (this.#ended !== undefined) return;
    this.#ended = error;
    this.discard(() => true);
    this.#rejectWaiting(error);
  }

  /** Passes the messages in the queue to the waiting receives. */
  readonly #serve = (): void => {
    while (this.#messages.length > 0 && this.#waiters.size > 0) {
      this.#nextWaiter()?.resolve(this.#take());
    }
    if (this.#waiters.size > 0) this.#options.source.demand();
    if (this.#batchWaiters.length > 0) this.#serveBatches();
    if (this.#ending !== undefined) this.endWhenEmpty(this.#ending);
  };

  #rejectWaiting(error: PulsarError): void {
    for (const waiter of this.#waiters) this.#reject(waiter, error);
    for (const waiter of this.#batchWaiters.splice(0)) {
      waiter.timer?.cancel();
      waiter.answer.resolve(failure(error));
    }
  }

  #count({ size, heldBytes, entry }: ReceivedMessage, sign: 1 | -1): void {
    this.#bytes += sign * size;
    entry.owner.memory.change(sign * heldBytes);
  }

  #nextWaiter(): Waiter | undefined {
    const [waiter] = this.#waiters;
    if (waiter !== undefined) this.#waiters.delete(waiter);
    return waiter;
  }

  #reject(waiter: Waiter, error: PulsarError): void {
    if (this.#waiters.delete(waiter)) waiter.resolve(failure(error));
  }

  #timeoutError(timeoutMs: number): PulsarError {
    const { source, startsAtLatest } = this.#options;
    const advice =
      startsAtLatest && !this.#hasReceived && source.connectionError === undefined
        ? '; a new subscription skips earlier messages, unless it is created with initialPosition: "Earliest"'
        : "";
    return timedOut(`no message arrived within ${timeoutMs} ms${advice}`, source.connectionError);
  }

  #bounded(waiter: Waiter, timeoutMs: number | undefined, signal: AbortSignal | undefined): Promise<ReceivedMessage> {
    const give = (error: PulsarError): void => {
      // A receive that only waits for the event loop has not timed out.
      if (error.code === "Timeout") {
        this.#serve();
        this.#options.onTimeout?.();
      }
      this.#reject(waiter, error);
    };
    const onAbort = (): void => give(aborted(signal as AbortSignal));
    signal?.addEventListener("abort", onAbort, { once: true });
    const timer =
      timeoutMs === undefined
        ? undefined
        : new TimeLimit(this.#options.clock, timeoutMs, () => give(this.#timeoutError(timeoutMs))).start();
    return waiter.promise.finally(() => {
      timer?.cancel();
      signal?.removeEventListener("abort", onAbort);
    });
  }

  #serveBatches(): void {
    for (;;) {
      const waiter = this.#batchWaiters[0];
      if (waiter === undefined) return;
      const { maxNumMessages, maxNumBytes } = waiter.policy;
      const enough = this.#messages.length >= maxNumMessages || this.#bytes >= maxNumBytes;
      if (!enough) {
        this.#options.source.fill(maxNumMessages < Number.MAX_SAFE_INTEGER ? maxNumMessages : 0);
        if (waiter.timer === undefined) this.#serveAfterBacklog(waiter, 0);
        if (this.#messages.length === 0 || !this.#options.source.exhausted) return;
      }
      if (this.#options.turn.yields(this.#serve)) return;
      this.#serveBatch(waiter);
    }
  }

  /** Ends the wait of a batch without a time limit once it has a whole receiver queue, and the backlog is exhausted. */
  #serveAfterBacklog(waiter: BatchWaiter, quietMs: number): void {
    const { clock, source } = this.#options;
    const { length } = this.#messages;
    const check = async (): Promise<void> => {
      const isExhausted = (await source.isCaughtUp()) || (quietMs >= QUIET_MS && this.#messages.length === length);
      if (this.#batchWaiters[0] !== waiter) return;
      if (isExhausted && source.hasWholeQueue) this.#serveBatch(waiter);
      else this.#serveAfterBacklog(waiter, this.#messages.length === length ? quietMs + BACKLOG_CHECK_MS : 0);
      this.#serveBatches();
    };
    waiter.timer = source.hasWholeQueue ? clock.setTimer(BACKLOG_CHECK_MS, () => void check()) : undefined;
  }

  #serveBatch(waiter: BatchWaiter): void {
    const at = this.#batchWaiters.indexOf(waiter);
    if (at < 0) return;
    this.#batchWaiters.splice(at, 1);
    waiter.timer?.cancel();
    const { maxNumMessages, maxNumBytes } = waiter.policy;
    const batch: ReceivedMessage[] = [];
    let bytes = 0;
    while (batch.length < maxNumMessages) {
      const next = this.#messages.at(0);
      // Always return at least one message, however large it is.
      if (next === undefined || (batch.length > 0 && bytes + next.size > maxNumBytes)) break;
      bytes += next.size;
      batch.push(this.#take());
    }
    waiter.answer.resolve(batch);
  }
}

/** Returns whether the first message comes before the second in the same topic. */
function precedes(a: ReceivedMessage, b: ReceivedMessage): boolean {
  return a.entry.owner === b.entry.owner && comparePlaces(a, b) < 0;
}

/** Returns the error for invalid options, if any. */
function optionsError(options: ReceiveOptions): PulsarError | undefined {
  if (typeof options !== "object" || options === null) {
    return new InvalidConfigurationError(
      `receive accepts { timeoutMs, signal } or a timeout in ms, not ${describe(options)}`,
    );
  }
  if (typeof (options as Partial<AbortSignal>).addEventListener === "function") {
    return new InvalidConfigurationError("receive accepts { signal }, not the signal itself");
  }
  for (const name in options) {
    if (name in RECEIVE_OPTIONS) continue;
    const hint = suggestion(name, RECEIVE_OPTIONS);
    return new InvalidConfigurationError(`receive has no option ${JSON.stringify(name)}${hint}`);
  }
  const { timeoutMs, signal } = options;
  if (timeoutMs !== undefined && !(Number.isFinite(timeoutMs) && timeoutMs > 0)) {
    return new InvalidConfigurationError(`timeoutMs must be a number above 0, not ${describe(timeoutMs)}`);
  }
  return signalError(signal);
}

function aborted(signal: AbortSignal): PulsarError {
  return new PulsarError("Aborted", "receiving was aborted", { cause: signal.reason });
}
