import { TimeLimit } from "@pulsewire/runtime";
import type { ConsumerShutdown } from "../consuming/consumer-shutdown.ts";
import type { CloseResult } from "../consuming/options/close-options.ts";
import type { SubscriptionConsumer } from "../consuming/subscription-consumer.ts";
import type { ClientContext } from "../context/client-context.ts";
import { Deadline, STALLED_MS, within } from "../context/deadline.ts";
import type { HeldSends } from "../context/pending-sends.ts";
import type { OpenTransactions } from "../coordinators/open-transactions.ts";
import { AlreadyClosedError } from "../errors/errors.ts";

/** What a shutdown needs of its client. */
export interface ShutdownParts {
  readonly context: ClientContext;
  consumers(): SubscriptionConsumer[];
  transactions(): OpenTransactions | undefined;
  /** Called once, when the client starts to report that it is closed. */
  onClosed(): void;
  /** Rejects the calls that wait for a producer or a consumer. */
  refuseOpenings(): void;
  /** Closes all producers, and the consumers that have opened late. */
  closeRest(): Promise<unknown>;
  /** Waits for the objects that are being opened, and releases the client's resources. */
  release(): Promise<void>;
}

/**
 * Ends a client. All work reports here, and all of it shares one deadline.
 *
 * 1. Consumers start no new work. Sends, transactions and readers still work.
 * 2. The shutdown waits for the work. Each consumer closes when its own work has ended, and readers close last.
 * 3. When the deadline passes, the consumers cut their calls off. The client aborts its open transactions.
 * 4. The producers store what they have.
 * 5. The connections close. When the deadline expires, they are destroyed.
 *
 * `ConsumerShutdown` takes these steps for one consumer.
 */
export class Shutdown {
  /** What `health` reports. */
  state: "draining" | "closed" = "draining";
  /** What the application can still do. Running handlers need both calls and sends. */
  accepts: "calls" | "sends" | "nothing" = "calls";
  readonly #parts: ShutdownParts;
  readonly #isDrain: boolean;
  readonly #deadline: Deadline;
  readonly #closed = Promise.withResolvers<CloseResult>();
  readonly #consumers = new Map<SubscriptionConsumer, ConsumerShutdown>();
  /** The value of `PendingSends.failures` at the start. */
  readonly #failures: number;
  /** The messages that have already used up their time without moving. */
  readonly #stalled = new Set<HeldSends>();
  #sent: Promise<unknown> | undefined;
  #hasBegun = false;

  constructor(parts: ShutdownParts, isDrain: boolean) {
    this.#parts = parts;
    this.#isDrain = isDrain;
    this.#failures = parts.context.sends.failures;
    this.#deadline = new Deadline(parts.context.runtime.clock);
  }

  get closed(): Promise<CloseResult> {
    return this.#closed.promise;
  }

  /** Applies a call of `close`. */
  join(isDrain: boolean, timeoutMs: number): void {
    this.#deadline.limit(timeoutMs, isDrain);
    const isFirst = !this.#hasBegun;
    this.#hasBegun = true;
    if (!isDrain) this.#reportClosed();
    if (isFirst) this.#run().then(this.#closed.resolve, this.#closed.reject);
  }

  /** Stops waiting for the handlers among `calls`, which await a call of `close`. A call without `drain` ends each drain. */
  onAwaited(calls: string, isDrain: boolean): void {
    for (const consumer of this.#parts.consumers()) consumer.onAwaited(calls, isDrain);
    if (this.#isDrain && !isDrain) this.#deadline.pass();
  }

  async #run(): Promise<CloseResult> {
    const { waits, pool, runtime } = this.#parts.context;
    const deadline = this.#deadline;
    // This comes before the consumers abort their handlers, which could otherwise still commit.
    void deadline.passed.then(() => this.#cutOff());
    const cutOff = deadline.expired.then(() => {
      waits.end(closedMeanwhile());
      pool.destroy();
      // Let the calls that have waited for the broker reject.
      return new Promise<boolean>((resolve) => runtime.clock.soon(() => resolve(false)));
    });
    try {
      const isComplete = await Promise.race([this.#takeSteps(), cutOff]);
      return { drained: this.#isDrain && isComplete && !deadline.isExpired };
    } finally {
      deadline.cancel();
    }
  }

  /** Resolves with whether nothing was cut off. */
  async #takeSteps(): Promise<boolean> {
    const { waits, pool, sends } = this.#parts.context;
    const deadline = this.#deadline;
    await (this.#isDrain ? this.#drain() : this.#finish());
    this.#cutOff();
    const ended = this.#parts.transactions()?.whenEnded() ?? true;
    // Code that has just settled its message can still send.
    await deadline.wait(this.#whenConsumersClosed());
    this.accepts = "nothing";
    if (deadline.isPassed) this.#stop(this.#parts.consumers());
    const flushed = deadline.isPassed && this.#isDrain ? [sends.flushProducers(), sends.flush()] : [];
    // A drain has already waited for its streams, whose sources can be endless.
    const passed = this.#passOn(!this.#isDrain || deadline.isPassed);
    if (!this.#isDrain) void this.#expireAfter(passed);
    const [areFinished] = await Promise.all([this.#whenConsumersClosed(), passed]);
    const [areEnded] = await Promise.all([ended, this.#parts.closeRest()]);
    waits.end(closedMeanwhile());
    await pool.close();
    await this.#parts.release();
    await Promise.all(flushed);
    return areFinished && areEnded && sends.unsettled === 0 && sends.failures === this.#failures;
  }

  /** Without a drain, sends can outlast the deadline. The half second for the last steps follows them. */
  async #expireAfter(passed: Promise<void>): Promise<void> {
    await Promise.all([this.#deadline.passed, passed]);
    await this.#parts.context.sends.flushProducers();
    this.#deadline.limit(0);
  }

  /** Waits for all work, in an order in which each kind can still use the later ones. */
  async #drain(): Promise<void> {
    const { context, consumers, transactions } = this.#parts;
    const deadline = this.#deadline;
    const readers = (): SubscriptionConsumer[] => consumers().filter(({ isReader }) => isReader);
    const workers = consumers().filter(({ isReader }) => !isReader);
    await deadline.wait(this.#stop(workers));
    const isInLoop = (use: number): boolean => workers.some(({ loops }) => loops.runsSince(use));
    const wait = { deadline, sinceMs: context.runtime.clock.monotonicMs(), isInLoop };
    const flush = (): Promise<void> => context.sends.flush();
    const steps = [
      () =>
        Promise.all([this.#stop(readers().filter(({ loops }) => loops.busy > 0)), transactions()?.whenFinished(wait)]),
      () => this.#stop(readers()),
      () => this.#whenConsumersClosed(),
      flush,
      // An application can begin transactions without end, so the ones that it has now are the last.
      () => transactions()?.finishLast(wait)?.then(flush),
    ];
    for (const step of steps) if (!deadline.isPassed) await deadline.wait(step());
  }

  /** Waits for the handlers and letters in progress. Without any, refuses further calls before it returns. */
  async #finish(): Promise<void> {
    const { consumers } = this.#parts;
    for (const areReaders of [false, true]) {
      const working = this.#stop(consumers().filter(({ isReader }) => isReader === areReaders));
      if (working !== undefined) await working;
    }
    this.#refuseCalls();
  }

  /** Shuts consumers down. Returns a promise for the end of their work, or `undefined` if they have none. */
  #stop(consumers: readonly SubscriptionConsumer[]): Promise<unknown> | undefined {
    const order = { isDrain: this.#isDrain, deadline: this.#deadline, whenSent: () => this.#whenSent() };
    const working = consumers.flatMap((consumer) => {
      const shutdown = this.#consumers.getOrInsertComputed(consumer, () => consumer.shutDown(order));
      return shutdown.working ?? [];
    });
    return working.length > 0 ? Promise.allSettled(working) : undefined;
  }

  /** Resolves with whether the consumers have finished all their messages. */
  async #whenConsumersClosed(): Promise<boolean> {
    const closed = await Promise.allSettled(Array.from(this.#consumers.values(), ({ closed }) => closed));
    return closed.every((result) => result.status === "fulfilled" && result.value.drained);
  }

  #reportClosed(): void {
    if (this.state === "closed") return;
    this.state = "closed";
    this.#parts.onClosed();
  }

  #refuseCalls(): void {
    if (this.accepts !== "calls") return;
    this.accepts = "sends";
    this.#reportClosed();
    this.#parts.refuseOpenings();
  }

  #cutOff(): void {
    this.#refuseCalls();
    const count = this.#parts.transactions()?.abortAll() ?? 0;
    if (count === 0 || !this.#isDrain) return;
    this.#parts.context.logger.warn(`closing the client although ${count} transactions are open; aborting them`);
  }

  /** Resolves once the pending sends are stored, or no receipt has come for a short time. */
  #whenSent(): Promise<unknown> {
    const { sends, memoryLimit } = this.#parts.context;
    this.#sent ??= this.#passOn(true)
      .then(() => sends.whenAwake())
      .then(() =>
        this.#whileMoving({
          get passed(): number {
            return memoryLimit.storedEntries;
          },
          isStoring: false,
          whenPassed: () => sends.flushProducers(sends.storing()),
        }),
      );
    return this.#sent;
  }

  /** Lets the messages that wait for a producer reach it. A stream whose producer has no connection cannot move. */
  async #passOn(withStreams: boolean): Promise<void> {
    const { sends } = this.#parts.context;
    const { sender, streams } = sends;
    const awake = withStreams && streams.size > 0 ? sends.whenAwake() : undefined;
    if (awake !== undefined) await awake;
    const all = [sender ?? [], withStreams ? [...streams].filter(({ isStoring }) => isStoring) : []].flat();
    await Promise.all(
      all.map(async (held) => {
        if (held.isHolding && !this.#stalled.has(held) && !(await this.#whileMoving(held))) this.#stalled.add(held);
      }),
    );
  }

  /** Waits for as long as messages make progress. Resolves with false if it gives up. */
  async #whileMoving(held: Omit<HeldSends, "isHolding">): Promise<boolean> {
    const { runtime, operationTimeoutMs } = this.#parts.context;
    const ended = Promise.race([held.whenPassed(), this.#deadline.expired]);
    const limit = new TimeLimit(runtime.clock, operationTimeoutMs).start();
    try {
      for (let before = held.passed; !(await within(runtime.clock, STALLED_MS, ended)); before = held.passed) {
        if (held.passed > before) limit.start();
        // A slow broker that is connected gets as long as for any other operation.
        else if (!held.isStoring || limit.remainingMs === 0) return false;
      }
      return true;
    } finally {
      limit.cancel();
    }
  }
}

export function closedMeanwhile(): AlreadyClosedError {
  return new AlreadyClosedError("the client was closed in the meantime");
}
