import type { PendingSend } from "./pending-send.ts";

/** The smallest window, which holds a full batch by default. */
const MESSAGES_MIN = 1000;
const BYTES_MIN = 1024 * 1024;
/** A receipt that takes this many ms more than one of the smallest window shows that entries wait at the broker. */
const PROMPT_MS = 1000;
/** The longest time in ms that distance or a slow disk explains. A slower broker gets only the smallest window. */
const LATENCY_MS_MAX = 2000;

/**
 * Limits the entries that a producer has written without a receipt. A throttled broker reads them late and stores them even
 * after their timeout, whereas the client can still withdraw the entries that it holds.
 *
 * The size follows the age of receipts and not their number, so that a burst after an idle time does not start slowly.
 */
export class SendWindow {
  #messagesMax = MESSAGES_MIN;
  #bytesMax = BYTES_MIN;
  #messages = 0;
  #bytes = 0;
  /** Whether an entry has had to wait since the window was last empty. Only then does the window need to grow. */
  #isLimiting = false;
  /** The entry that measures the latency. It was written while the window had its smallest size. */
  #probe: PendingSend | undefined;
  #latencyMs = 0;

  /** Takes room for an entry. Returns false if there is none. An entry of any size can go alone. */
  take(send: PendingSend): boolean {
    const { count, payload } = send;
    if (this.#messages === 0) this.#isLimiting = false;
    else if (this.#messages + count > this.#messagesMax || this.#bytes + payload.length > this.#bytesMax) {
      this.#isLimiting = true;
      return false;
    }
    if (this.#messagesMax === MESSAGES_MIN) this.#probe ??= send;
    this.#messages += count;
    this.#bytes += payload.length;
    return true;
  }

  release(send: PendingSend): void {
    if (send === this.#probe) this.#probe = undefined;
    this.#messages -= send.count;
    this.#bytes -= send.payload.length;
  }

  /** Adapts the size to a receipt that has arrived `ageMs` after its entry was written. */
  onReceipt(send: PendingSend, ageMs: number): void {
    const { count, payload } = send;
    if (send === this.#probe) this.#latencyMs = Math.min(ageMs, LATENCY_MS_MAX);
    if (ageMs > this.#latencyMs + PROMPT_MS) this.shrink();
    else if (this.#isLimiting) {
      this.#messagesMax += count;
      this.#bytesMax += payload.length;
    }
  }

  shrink(): void {
    this.#messagesMax = MESSAGES_MIN;
    this.#bytesMax = BYTES_MIN;
  }
}
