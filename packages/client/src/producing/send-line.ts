import { type Clock, deferred, Ring } from "@pulsewire/runtime";

/** Maximum time in ms for which `close` waits for messages that have no producer yet. The broker may be unreachable. */
const CLOSING_MS_MAX = 3000;

/** Resolves once waiting messages have moved on, or after a short time. */
export async function beforeClosing(clock: Clock, movedOn: Promise<unknown>): Promise<void> {
  const late = deferred<void>();
  const timer = clock.setTimer(CLOSING_MS_MAX, late.resolve, { keepAlive: true });
  await Promise.race([movedOn, late.promise]);
  timer.cancel();
}

/** Keeps messages in the order of their calls while some of them wait, as for a schema or a transaction. */
export class SendLine {
  /** `leave` is set once a message waits only for those before it. */
  readonly #places = new Ring<{ leave: (() => void) | undefined }>();

  /** Whether a message that needs nothing can skip the line. */
  get isEmpty(): boolean {
    return this.#places.length === 0;
  }

  /**
   * Calls `send` once `ready` has resolved and all earlier messages have left. If `ready` rejects, only this message
   * fails.
   */
  enter<T>(ready: Promise<unknown> | undefined, send: () => T | Promise<T>): Promise<T> {
    const { promise, resolve, reject } = deferred<T>();
    const place: { leave: (() => void) | undefined } = { leave: undefined };
    this.#places.push(place);
    const leaveWith = (outcome: () => T | Promise<T>): void => {
      place.leave = () => {
        try {
          resolve(outcome());
        } catch (error) {
          reject(error);
        }
      };
      while (this.#places.at(0)?.leave !== undefined) this.#places.shift()?.leave?.();
    };
    if (ready === undefined) leaveWith(send);
    else {
      ready.then(
        () => leaveWith(send),
        (error: unknown) => leaveWith(() => Promise.reject(error)),
      );
    }
    return promise;
  }

  /** Resolves once the messages so far have left. Never rejects. */
  whenLeft(): Promise<void> {
    return this.enter(undefined, () => undefined);
  }
}
