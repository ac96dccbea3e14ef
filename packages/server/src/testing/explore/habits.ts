import type { Receiver } from "./observed-clients.ts";

/** What the runs of one search have shown about the test, so that later runs know how long to wait. */
export class Habits {
  /** The places at which an undisturbed run has waited for work that did not end. */
  readonly inVain: Set<string> = new Set();
  /** The number of entries that an undisturbed run sends. */
  sends = 0;
  /** The longest real time that an undisturbed run has waited between two sends, in ms. */
  pauseMs = 0;
  /** The longest real time that the application has worked without traffic in an undisturbed run, in ms. */
  workMs = 0;
  /** Whether the application has held a message for longer than `timeoutMs` in a disturbed run, and then gone on. */
  holdsLong = false;
  /** Whether a move must keep acknowledged messages, because the test calls `t.messages` or has no `pulsarVersion`. */
  needsRetention = false;
  /** Whether a receiver is a loop, by its topics and subscription, and by its index for names that differ in each run. */
  readonly #isLoop = new Map<string | number, boolean>();

  /** Returns whether the test itself calls `receive`, so that nothing happens while the test waits. */
  isByHand(receiver: Receiver): boolean {
    if (receiver.mode !== "pulls") return false;
    const [name, index] = keysOf(receiver);
    return (this.#isLoop.get(name) ?? this.#isLoop.get(index)) === false;
  }

  noteLoop(receiver: Receiver): void {
    for (const key of keysOf(receiver)) this.#isLoop.set(key, true);
  }

  noteByHand(receiver: Receiver): void {
    for (const key of keysOf(receiver)) if (!this.#isLoop.has(key)) this.#isLoop.set(key, false);
  }
}

function keysOf({ topics, subscription, index }: Receiver): [name: string, index: number] {
  // Readers have no name that tells those of one topic apart.
  return [`${topics.join()} ${subscription ?? index}`, index];
}
