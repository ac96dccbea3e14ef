import type { Bits64 } from "@pulsewire/protocol";
import type { BatchProgress } from "../../../context/client-context.ts";

/** The unacknowledged messages of a batch, as one bit each. */
export class AckSet {
  readonly ledgerId: number;
  readonly entryId: number;
  readonly #words: Uint32Array;
  #remaining: number;
  /** Whether the set has acknowledgements that have not been sent to the broker. */
  dirty = false;

  /** Whether the acknowledgements were made before the consumer last subscribed, so that the broker may lack them. */
  isOld = false;
  /** The messages that the broker has delivered, if it has left out others. */
  delivered: readonly Bits64[] | undefined;
  /** Whether the messages that the broker has left out are certainly acknowledged. */
  isLeftOutFinal = false;
  /** Also counts the acknowledgements of earlier attachments, and of the client's other consumers. */
  ofClient: BatchProgress | undefined;

  /** Creates the set of a batch without acknowledgements. */
  constructor(ledgerId: number, entryId: number, batchSize: number) {
    this.ledgerId = ledgerId;
    this.entryId = entryId;
    this.#words = new Uint32Array(Math.ceil(batchSize / 64) * 2).fill(0xffffffff, 0, batchSize >> 5);
    if ((batchSize & 31) > 0) this.#words[batchSize >> 5] = 2 ** (batchSize & 31) - 1;
    this.#remaining = batchSize;
  }

  isAcknowledged(index: number): boolean {
    return ((this.#words[index >> 5] ?? 0) & (1 << (index & 31))) === 0;
  }

  /** Whether the broker has left out some messages, and all others are acknowledged. */
  get isRestAcknowledged(): boolean {
    return (
      this.delivered?.every(({ low, high }, i) => {
        return (low & (this.#words[2 * i] ?? 0)) === 0 && (high & (this.#words[2 * i + 1] ?? 0)) === 0;
      }) === true
    );
  }

  /** Whether all messages are known to be finished, including those that the broker has left out. */
  get isFinished(): boolean {
    return this.complete || ((this.isLeftOutFinal || this.ofClient?.complete === true) && this.isRestAcknowledged);
  }

  get complete(): boolean {
    return this.#remaining === 0;
  }

  acknowledge(index: number): void {
    const word = this.#words[index >> 5] ?? 0;
    const bit = 1 << (index & 31);
    if ((word & bit) === 0) return;
    this.#words[index >> 5] = word & ~bit;
    this.#remaining--;
    this.dirty = true;
    this.ofClient?.acknowledge(index);
  }

  acknowledgeAll(): void {
    this.#words.fill(0);
    this.#remaining = 0;
  }

  /** Acknowledges all messages up to and including this one. */
  acknowledgeUpTo(index: number): void {
    for (let i = 0; i <= index; i++) this.acknowledge(i);
  }

  /** Returns the bits as Java's `long` words, lowest first, as in the protocol. */
  toBits(): Bits64[] {
    const bits: Bits64[] = [];
    for (let i = 0; i < this.#words.length; i += 2) {
      bits.push({ low: this.#words[i] as number, high: this.#words[i + 1] as number });
    }
    return bits;
  }
}

/** Returns whether the bit of a message is set, which means that the message is unacknowledged. */
export function hasBit(words: readonly Bits64[], index: number): boolean {
  const word = words[index >> 6];
  if (word === undefined) return false;
  const half = (index & 32) === 0 ? word.low : word.high;
  return ((half >>> (index & 31)) & 1) === 1;
}
