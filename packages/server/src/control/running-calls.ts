import type { Clock, ContextStore, ObservedConsumer, ServerRuntime } from "@pulsewire/runtime";

/** Real time without the end of a call after which the running calls count as hanging, in ms. */
const SILENCE_MS = 2000;

/** Longest real time of all waits of one move, in ms. It ends the wait for a consumer that never runs out of work. */
export const WAIT_MS_MAX = 10_000;

/** The share of its time that a consumer keeps when its calls are passed. A test can have many calls that hang. */
const KEPT_SHARE = 0.25;

/** Time between two looks at the calls, in ms. */
const POLL_MS = 1;

/** Calls with their consumers. */
type Calls = Map<object, ObservedConsumer>;

/** The calls of the application's handlers. A move of the clock waits for those that can end without it. */
export class RunningCalls {
  readonly #clock: Clock;
  readonly #observed: { readonly consumers: readonly ObservedConsumer[] };
  /** Has the attempts of the call that the running code belongs to. Undefined in a browser. */
  readonly #context: ContextStore<readonly object[]> | undefined;
  /** For each attempt that has an async context, those that began with it. A `for await` loop has no context of its own. */
  readonly #batches = new WeakMap<object, readonly object[]>();
  /** For each pending timer or move of the application, the calls that wait for it. */
  readonly #waits = new Set<{ readonly calls: readonly object[] }>();
  #passed = new WeakSet<object>();
  readonly #shares = new WeakMap<ObservedConsumer, number>();

  /** @param platform Has a clock whose time always passes. */
  constructor(platform: ServerRuntime, observed: { readonly consumers: readonly ObservedConsumer[] }) {
    this.#clock = platform.clock;
    this.#context = platform.createContextStore?.();
    this.#observed = observed;
  }

  /** See `ClientRuntime.observeCall`. */
  onCall(attempts: readonly object[]): void {
    // A part of a failed batch is a new call, during which all attempts of the batch still run.
    const batch = this.#batches.get(attempts[0] as object) ?? attempts;
    this.#context?.enterWith(batch);
    for (const attempt of batch) {
      if (this.#context !== undefined) this.#batches.set(attempt, batch);
      this.#passed.delete(attempt);
    }
  }

  /**
   * Called when the application sets a timer on the movable clock. Its call counts as waiting until the result is called.
   * A timer from outside the known contexts can belong to any running call that has no context.
   */
  onTimer(): () => void {
    const own = this.#context?.getStore();
    return this.#wait(own ?? [...this.#running().keys()].filter((call) => !this.#batches.has(call)));
  }

  /** Called when a move is requested. A handler that requests it counts as waiting until the result is called. */
  onMove(): () => void {
    return this.#wait(this.#context?.getStore() ?? []);
  }

  /** Returns whether a move has to wait for a call. */
  isAwaited(): boolean {
    return this.#awaited(this.#running()).size > 0;
  }

  /**
   * Resolves when no call is left to wait for. Passes the running calls if the time is over.
   * @param timeoutMs Replaces both limits of the wait.
   * @param becomeStill Waits for what the end of a call sets off, which can be the next call.
   * @param spentMs The time of the earlier waits of this move.
   */
  async ended(timeoutMs: number | undefined, becomeStill: () => Promise<void>, spentMs = 0): Promise<void> {
    const limitMs = timeoutMs ?? WAIT_MS_MAX;
    const startMs = this.#clock.monotonicMs();
    let endedMs = startMs;
    for (let before = this.#running(); ;) {
      await new Promise<void>((resolve) => void this.#clock.setTimer(POLL_MS, resolve, { keepAlive: true }));
      if (!this.isAwaited()) await becomeStill();
      const running = this.#running();
      const awaited = this.#awaited(running);
      if (awaited.size === 0) return;
      const nowMs = this.#clock.monotonicMs();
      if (before.keys().some((call) => !running.has(call))) endedMs = nowMs;
      before = running;
      const consumers = new Set(awaited.values());
      const share = Math.max(...consumers.values().map((consumer) => this.#shareOf(consumer)));
      const isSilent = nowMs - endedMs >= share * (timeoutMs ?? SILENCE_MS);
      if (!isSilent && nowMs - startMs < Math.min(share * limitMs, limitMs - spentMs)) continue;
      for (const call of awaited.keys()) this.#passed.add(call);
      for (const consumer of consumers) this.#shares.set(consumer, this.#shareOf(consumer) * KEPT_SHARE);
      return;
    }
  }

  #shareOf(consumer: ObservedConsumer): number {
    return this.#shares.get(consumer) ?? 1;
  }

  #wait(calls: readonly object[]): () => void {
    const wait = { calls };
    this.#waits.add(wait);
    return () => this.#waits.delete(wait);
  }

  #running(): Calls {
    const running: Calls = new Map();
    for (const consumer of this.#observed.consumers)
      for (const call of consumer.listCalls()) running.set(call, consumer);
    // All probes of a consumer have the same object, so a call is forgotten once it has ended.
    this.#passed = new WeakSet([...running.keys()].filter((call) => this.#passed.has(call)));
    return running;
  }

  #awaited(running: Calls): Calls {
    if (running.size === 0) return running;
    const waiting = new Set([...this.#waits].flatMap(({ calls }) => calls));
    return new Map([...running].filter(([call]) => !this.#passed.has(call) && !waiting.has(call)));
  }
}
