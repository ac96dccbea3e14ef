import type { ClientContext } from "../../context/client-context.ts";
import { AlreadyClosedError } from "../../errors/errors.ts";
import type { Changes } from "../../kit/changes.ts";

/** A source of messages for a `for await` loop. */
export interface LoopSource<T> {
  /** Resolves with the next message. */
  next(): Promise<T>;
  /** Makes a pending call of `next` reject with `AlreadyClosedError`, because the loop has ended. */
  cancel(next: Promise<T>): void;
}

/** The `for await` loops over one consumer or reader. */
export class Loops {
  /** The number of loops that have not ended. */
  open = 0;
  /** The number of loops that are processing a message. */
  busy = 0;
  /** Stands for the work on the latest message, so that a test cluster sees the loops move on. */
  call: object = {};
  /** Whether the application has settled a message since a loop last received one. */
  hasSettled = false;
  readonly #context: ClientContext;
  readonly #changes: Changes;
  /** The client's `transactionUses` when the loops last became busy. */
  #usesBefore = 0;

  constructor(context: ClientContext, changes: Changes) {
    this.#context = context;
    this.#changes = changes;
  }

  /** Returns whether a loop has been processing its message since before an operation of a transaction. */
  runsSince(use: number): boolean {
    return this.busy > 0 && this.#usesBefore < use;
  }

  /**
   * Yields messages until their source is closed. `return` also ends a wait for the next message, which a generator would
   * otherwise finish first, and take the message away from the next loop.
   */
  iterate<T>(source: LoopSource<T>): AsyncGenerator<T, void, undefined> {
    const waiting: { for?: Promise<T> } = {};
    const generator = this.#loop(source, waiting);
    const end = generator.return.bind(generator);
    generator.return = (value) => {
      if (waiting.for !== undefined) source.cancel(waiting.for);
      return end(value);
    };
    return generator;
  }

  async *#loop<T>(source: LoopSource<T>, waiting: { for?: Promise<T> }): AsyncGenerator<T, void, undefined> {
    this.open++;
    try {
      for (;;) {
        let message: T;
        try {
          waiting.for = source.next();
          message = await waiting.for;
        } catch (error) {
          if (error instanceof AlreadyClosedError) return;
          throw error;
        }
        if (this.busy++ === 0) this.#usesBefore = this.#context.transactionUses;
        this.hasSettled = false;
        this.call = {};
        try {
          yield message;
        } finally {
          this.busy--;
        }
      }
    } finally {
      this.open--;
      this.#changes.notify();
    }
  }
}
