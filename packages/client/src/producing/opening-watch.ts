import type { ClientContext } from "../context/client-context.ts";
import { type PulsarError, toPulsarError } from "../errors/errors.ts";

/** Time in ms after which a producer that is still opening is a stall. */
const SLOW_MS = 10_000;
/**
 * Times in ms for which a failure counts after the latest attempt. They must end, because an unready service may get no
 * request that would make it try again.
 */
const COUNTS_MS = { unready: 30_000, listed: 60_000 };

/** Reports a producer that `client.send` cannot open as a stall. */
export class OpeningWatch {
  readonly #context: ClientContext;
  readonly #topic: string;
  readonly #isStandby: () => boolean;
  #failure: { readonly error: PulsarError; readonly atMs: number } | undefined;
  #isOpening = false;

  constructor(context: ClientContext, topic: string, isStandby: () => boolean) {
    this.#isStandby = isStandby;
    this.#context = context;
    this.#topic = topic;
  }

  /** Returns the result of an attempt to open the producer. */
  async observe<T>(opening: Promise<T>): Promise<T> {
    const { runtime, stalls, pool } = this.#context;
    if (!this.#failedWithin(COUNTS_MS.listed)) stalls.forget(this);
    const onSlow = (): void => {
      if (!this.#isStandby()) this.#report(pool.lastError ?? this.#failure?.error, SLOW_MS, false);
    };
    stalls.after(SLOW_MS, opening, onSlow);
    this.#isOpening = true;
    try {
      const producer = await opening;
      this.#failure = undefined;
      stalls.resolve(this);
      return producer;
    } catch (thrown) {
      const error = toPulsarError(thrown);
      const isIncompatible = [error, this.#failure?.error].every((one) => one?.code === "IncompatibleSchema");
      this.#failure = { error, atMs: runtime.clock.monotonicMs() };
      this.#report(error, 0, isIncompatible);
      throw thrown;
    } finally {
      this.#isOpening = false;
      stalls.forget(opening);
    }
  }

  #report(error: PulsarError | undefined, ageMs: number, isIncompatible: boolean): void {
    this.#context.stalls.report(this, {
      kind: "producer",
      topic: this.#topic,
      reason: "client.send cannot open a producer",
      error,
      ageMs,
      lasts: () => (this.#isOpening && !this.#isStandby()) || this.#failedWithin(COUNTS_MS.listed),
      isUnready: () => isIncompatible && this.#failedWithin(COUNTS_MS.unready),
    });
  }

  #failedWithin(ms: number): boolean {
    return this.#failure !== undefined && this.#context.runtime.clock.monotonicMs() - this.#failure.atMs < ms;
  }
}
