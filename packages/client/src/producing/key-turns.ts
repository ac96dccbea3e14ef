import type { PulsarError } from "../errors/errors.ts";
import { wireKey } from "../messages/producer-message.ts";

type Key = string | Uint8Array | undefined;

/** Consecutive messages of one key that have the same producer. */
interface Turn {
  readonly producer: object;
  /** Resolves once the turn before has ended, with the error of an outage, if any. */
  readonly start: Promise<PulsarError | undefined> | undefined;
  readonly end: PromiseWithResolvers<PulsarError | undefined>;
  pending: number;
}

/**
 * Keeps the order of keys on a topic with several producers. A broker orders only the messages of one producer, so a
 * message waits until the other producers have stored the earlier messages of its key.
 */
export class KeyTurns {
  readonly #latest = new Map<string, Turn>();

  /**
   * Calls `send` at once, with the promise that the message has to wait for, if any. That promise rejects if the earlier
   * messages have timed out, as a producer's later messages do. Otherwise, the time limits of all turns would add up.
   */
  take<T>(
    [key, orderingKey]: readonly [Key, Key],
    producer: object,
    send: (ready: Promise<unknown> | undefined) => Promise<T>,
  ): Promise<T> {
    // Compaction follows the key, and Key_Shared the ordering key, so both keep their order.
    return this.#take(key, producer, (first) =>
      this.#take(orderingKey, producer, (second) =>
        send(first && second ? Promise.all([first, second]) : (first ?? second)),
      ),
    );
  }

  #take<T>(key: Key, producer: object, send: (ready: Promise<void> | undefined) => Promise<T>): Promise<T> {
    if (key === undefined) return send(undefined);
    const { text } = wireKey(key);
    const before = this.#latest.get(text);
    const turn: Turn =
      before?.producer === producer
        ? before
        : { producer, start: before?.end.promise, end: Promise.withResolvers(), pending: 0 };
    this.#latest.set(text, turn);
    turn.pending++;
    const leave = (error?: PulsarError): void => {
      if (--turn.pending > 0) return;
      if (this.#latest.get(text) === turn) this.#latest.delete(text);
      turn.end.resolve(isUnanswered(error) ? error : undefined);
    };
    if (turn !== before && turn.start !== undefined) {
      // The messages of a turn can time out before it starts. Later ones must still wait for the turn before.
      turn.pending++;
      void turn.start.then(leave);
    }
    const sent = send(turn.start?.then((outage) => outage && Promise.reject(outage)));
    sent.then(() => leave(), leave);
    return sent;
  }
}

/** Returns whether a send has failed without an answer of a broker. */
export function isUnanswered(error: PulsarError | undefined): boolean {
  return error?.code === "Timeout" || error?.name === "ConnectionError";
}
