import type { ClientContext } from "../../../context/client-context.ts";
import { AlreadyClosedError, type PulsarError, TimeoutError } from "../../../errors/errors.ts";
import { notStored } from "../../../errors/not-stored.ts";

/** The part of the memory of a client's sends that its letters can use. */
const SHARE = 1 / 4;
/** Maximum time in ms for which a letter waits for earlier ones. It equals the send timeout of letters. */
const WAIT_MS_MAX = 30_000;

interface Waiter {
  readonly bytes: number;
  /** Without an error, the letter can go. */
  end(error?: PulsarError): void;
}

/**
 * Limits the letters on their way to one topic, because a topic that takes none would let them fill the memory of the
 * client's other sends. One letter can always go, so that such a topic does not stop the letters of other topics either.
 */
export class LetterWindow {
  readonly #context: ClientContext;
  readonly #topic: string;
  readonly #waiting = new Set<Waiter>();
  #sending = 0;

  constructor(context: ClientContext, topic: string) {
    this.#context = context;
    this.#topic = topic;
  }

  /** Calls `send` once a letter of this size has room, and settles like it. Rejects if the wait takes too long. */
  async pass(bytes: number, send: () => Promise<void>): Promise<void> {
    if (this.#waiting.size > 0 || !this.#take(bytes)) await this.#wait(bytes);
    try {
      await send();
    } finally {
      this.#sending--;
      this.#context.letterBytes -= bytes;
      for (const waiter of this.#waiting) {
        if (!this.#take(waiter.bytes)) break;
        waiter.end();
      }
    }
  }

  close(): void {
    for (const { end } of this.#waiting) end(new AlreadyClosedError(`${this.#topic}: the consumer was closed`));
  }

  #take(bytes: number): boolean {
    const { limitBytes } = this.#context.memoryLimit;
    if (this.#sending > 0 && limitBytes > 0 && this.#context.letterBytes + bytes > SHARE * limitBytes) return false;
    this.#sending++;
    this.#context.letterBytes += bytes;
    return true;
  }

  #wait(bytes: number): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const timer = this.#context.runtime.clock.setTimer(WAIT_MS_MAX, () =>
      waiter.end(new TimeoutError(`${this.#topic}: the earlier letters were not stored within ${WAIT_MS_MAX} ms`)),
    );
    const waiter: Waiter = {
      bytes,
      end: (error) => {
        timer.cancel();
        this.#waiting.delete(waiter);
        if (error === undefined) resolve();
        else reject(notStored(error));
      },
    };
    this.#waiting.add(waiter);
    return promise;
  }
}
