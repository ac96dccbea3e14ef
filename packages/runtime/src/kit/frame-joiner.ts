import type { Channel, CloseStatus } from "../network.ts";
import { joined } from "./joined.ts";
import { microtask } from "./microtask.ts";
import { PIECE_BYTES } from "./write-in-pieces.ts";

/** Number of microtasks without a new frame after which a message leaves. Writers often await a promise between frames. */
const QUIET_MICROTASKS = 4;

/** The writing half of a channel. */
export type FrameOutput = Pick<Channel, "write" | "queuedBytes" | "close" | "destroy">;

/**
 * Joins the frames of one turn into WebSocket messages of up to `PIECE_BYTES`. A larger frame travels alone. Waits only
 * for microtasks, because a hidden page may get no further task.
 */
export class FrameJoiner implements FrameOutput {
  readonly #channel: FrameOutput;
  #pieces: Uint8Array[] = [];
  #bytes = 0;
  #microtasksLeft = 0;
  #hasRoom = true;

  constructor(channel: FrameOutput) {
    this.#channel = channel;
  }

  get queuedBytes(): number {
    return this.#channel.queuedBytes + this.#bytes;
  }

  write(head: Uint8Array, body?: Uint8Array): boolean {
    const bytes = head.length + (body?.length ?? 0);
    if (this.#bytes + bytes > PIECE_BYTES) this.#flush();
    this.#pieces.push(head);
    if (body !== undefined) this.#pieces.push(body);
    this.#bytes += bytes;
    if (this.#bytes >= PIECE_BYTES) this.#flush();
    else {
      if (this.#microtasksLeft === 0) microtask(this.#wait);
      this.#microtasksLeft = QUIET_MICROTASKS;
    }
    return this.#hasRoom;
  }

  /** Call it when the channel has room again. */
  onDrain(): void {
    this.#hasRoom = true;
  }

  close(status?: CloseStatus): void {
    this.#flush();
    this.#channel.close(status);
  }

  destroy(error?: Error): void {
    this.#flush();
    this.#channel.destroy(error);
  }

  readonly #wait = (): void => {
    if (--this.#microtasksLeft > 0) microtask(this.#wait);
    else this.#flush();
  };

  #flush(): void {
    const pieces = this.#pieces;
    const first = pieces[0];
    if (first === undefined) return;
    this.#pieces = [];
    this.#bytes = 0;
    this.#hasRoom = pieces.length <= 2 ? this.#channel.write(first, pieces[1]) : this.#channel.write(joined(pieces));
  }
}
