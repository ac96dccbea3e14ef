import { Backoff, type Clock, type Random, Timeout } from "@pulsewire/runtime";
import { type PulsarError, toPulsarError } from "../errors/errors.ts";
import { hedged } from "./hedged.ts";

/** The longest time in ms between two dials of an address that is needed. */
export const DIAL_MS_MAX = 1600;
/** Number of rejections in a row that delay nothing. The application may have corrected their cause. */
const FREE_REJECTIONS = 4;

export interface DialerOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly backoff: { readonly initialMs: number; readonly maxMs: number };
}

/** Opens a connection. The signal is aborted if its result is not needed any more. */
type Attempt<T> = (signal: AbortSignal) => Promise<T>;

/** Paces the attempts to connect to one address. All callers share one attempt until the address has answered. */
export class Dialer {
  /** Why the last dial failed. `undefined` after a success. */
  failure: PulsarError | undefined;
  /** When the last attempt began. */
  dialedMs: number;
  readonly #clock: Clock;
  readonly #backoff: Backoff;
  readonly #whileSilent: Backoff;
  readonly #onRecovered: () => void;
  /** One controller per attempt, because Node warns of a leak if many listeners share a signal. */
  readonly #attempts = new Set<AbortController>();
  #leading: Promise<unknown> | undefined;
  #turn: PromiseWithResolvers<void> | undefined;
  #delayMs = 0;
  #rejections = 0;
  #ended: PulsarError | undefined;

  /** @param onRecovered Called when the address answers after it has failed or been silent. */
  constructor({ clock, random, backoff }: DialerOptions, onRecovered: () => void) {
    const maxMs = Math.min(backoff.maxMs, DIAL_MS_MAX);
    this.#clock = clock;
    this.#backoff = new Backoff(random, { initialMs: Math.min(backoff.initialMs, maxMs), maxMs });
    this.#whileSilent = new Backoff(random, { initialMs: DIAL_MS_MAX, maxMs: DIAL_MS_MAX });
    this.#onRecovered = onRecovered;
    this.dialedMs = clock.monotonicMs();
  }

  /** The time in ms until the next attempt can begin. */
  get waitMs(): number {
    return Math.max(0, this.dialedMs + this.#delayMs - this.#clock.monotonicMs());
  }

  /** Connects when it is time. `discard` gets the results of attempts that another one has overtaken. */
  dial<T>(attempt: Attempt<T>, discard?: (surplus: T) => void): Promise<T> {
    const run = (): Promise<T> => this.#run(attempt, discard);
    if (this.#leading !== undefined) return this.#leading.then(run);
    const leading = this.waitMs > 0 ? this.#awaitTurn().then(run) : run();
    const done = (): void => {
      this.#leading = undefined;
    };
    this.#leading = leading;
    leading.then(done, done);
    return leading;
  }

  /** Delays the next attempt, because the last one has failed or its connection was of no use. */
  onFailed(error: PulsarError): void {
    this.failure = error;
    const isFree = !error.retryable && ++this.#rejections <= FREE_REJECTIONS;
    this.#delayMs = isFree ? 0 : this.#backoff.nextMs();
  }

  /** Begins again after a working connection has ended. Its users wait for the first delay themselves. */
  onLost(): void {
    if (this.failure !== undefined) return;
    this.reset();
    this.#backoff.nextMs();
  }

  /** Ends the current delay, and begins again with the shortest one. */
  reset(): void {
    this.#backoff.reset();
    this.#delayMs = 0;
    this.#rejections = 0;
    this.#turn?.resolve();
  }

  /** Rejects all current and later dials. */
  end(error: PulsarError): void {
    this.#ended = error;
    this.#turn?.resolve();
    for (const attempt of this.#attempts) attempt.abort();
  }

  async #awaitTurn(): Promise<void> {
    const turn = Promise.withResolvers<void>();
    this.#turn = turn;
    await new Timeout(this.#clock, this.waitMs, () => undefined, { keepAlive: true }).run(() => turn.promise);
  }

  async #run<T>(attempt: Attempt<T>, discard: ((surplus: T) => void) | undefined): Promise<T> {
    const pending = new Set<AbortController>();
    let isOver = false;
    let wasSilent = false;
    const start = async (isFirst: boolean): Promise<T> => {
      if (this.#ended !== undefined) throw this.#ended;
      const controller = new AbortController();
      pending.add(controller);
      this.#attempts.add(controller);
      this.dialedMs = this.#clock.monotonicMs();
      try {
        const result = await attempt(controller.signal);
        if (isOver) discard?.(result);
        else wasSilent = !isFirst;
        isOver = true;
        return result;
      } finally {
        isOver ||= isFirst;
        pending.delete(controller);
        this.#attempts.delete(controller);
      }
    };
    try {
      const delayMs = (): number => this.#whileSilent.nextMs();
      const result = await hedged(this.#clock, start(true), { delayMs, again: () => start(false) });
      const wasDown = wasSilent || this.failure !== undefined;
      this.failure = undefined;
      this.#delayMs = 0;
      if (wasDown) this.#onRecovered();
      return result;
    } catch (error) {
      this.onFailed(toPulsarError(error));
      throw this.#ended ?? error;
    } finally {
      for (const controller of pending) controller.abort();
    }
  }
}
